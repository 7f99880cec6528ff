#include "cli/lookup.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iostream>

#include "app/verifying/lookups.h"
#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/confirm.h"
#include "cli/propose.h"
#include "client/holders/described_person.h"
#include "client/online/lookup.h"
#include "client/verdict/validity.h"

namespace symbolon::cli {
namespace {

struct LookupArguments {
  OfficeOptions office;
  app::LookUpTable table{{.by = {"strict"}}};  // also says who is asked about one person
  std::vector<std::string> said;               // "birth_date=2024-01-12"
};

// Others on this machine can see what stands in a command, but not what is typed or piped into it.
void AskForTheRest(const Console& console, const LookupWish& wish, std::vector<std::string>& said) {
  std::string line;
  if (!IsPersonThere(console)) {
    if (!said.empty()) return;
    while (std::getline(std::cin, line)) {
      if (!line.empty()) said.push_back(line);
    }
    return;
  }
  for (const identity::LookupProfile* by : wish.profiles) {
    for (const std::string& name : AttributesAsked(*wish.type, *by)) {
      const auto is_it = [&](const std::string& one) { return one.starts_with(name + "="); };
      if (std::ranges::any_of(said, is_it)) continue;
      console.Note(fmt::format("{} (nothing if it is not known):", name));
      if (!std::getline(std::cin, line)) return;
      said.push_back(fmt::format("{}={}", name, line));
    }
  }
}

void PrintPerson(const Console& console, const app::LookUpPerson::Reply& reply) {
  Print(console, reply.findings, reply.of_certificate, reply.unchecked);
  if (reply.may_have_two_names)
    console.Line("  next: if the person may have two family names, one is enough with --by one_family_name");
}

absl::StatusOr<ExitCode> OnePerson(const Console& console, const LookupArguments& o) {
  app::LookUpPerson request{o.table, o.said};
  RETURN_IF_ERROR(LoadProfile(o.office.profile).status());  // before anything is typed
  ASSIGN_OR_RETURN(const LookupWish wish, request.Wish());
  AskForTheRest(console, wish, request.words);
  absl::StatusOr<ExitCode> code = CallAndPrint(console, o.office, request, PrintPerson);
  for (std::string& one : request.words) sodium_memzero(one.data(), one.size());
  return code;
}

void SayTotals(const Console& console, const app::LookUpTable::Reply& s) {
  const auto total = [&](std::string_view answer) {
    const auto counted = s.totals.find(std::string(answer));
    return counted == s.totals.end() ? 0 : counted->second;
  };
  const uint64_t one = total(FoundName(Found::kOne)), not_valid = total(FoundName(Found::kNotValid)),
                 several = total(FoundName(Found::kSeveral)),
                 missed = total(FoundName(Found::kNobody)) + s.not_searchable, bad = total(app::kBadLine);
  const std::string found = fmt::format(
      "{} of {} people have one valid record{}", one, s.people,
      s.before > 0 ? fmt::format("; earlier runs have answered {} of the {}", s.before, s.people) : "");
  one > 0 ? console.Good(found) : console.Doubtful(found);
  if (s.validity && one > 0) console.Doubtful(fmt::format("of each record, {}", ValidityWords(*s.validity)));
  if (not_valid > 0)
    console.Bad(fmt::format("found, but not valid, such as revoked or suspended: {}", not_valid));
  if (several > 0) console.Doubtful(fmt::format("with several records: {}", several));
  if (missed > 0) console.Doubtful(fmt::format("not found: {}", missed));
  if (s.not_searchable > 0)
    console.Doubtful(
        fmt::format("{} of these may be among the issuer's records that are not searchable yet: run the same "
                    "command again later",
                    s.not_searchable));
  if (bad > 0) console.Bad(fmt::format("lines that have a mistake, or say too little: {}", bad));
  for (const auto& [line, why] : s.mistakes) console.Line(fmt::format("  line {}: {}", line, why));
  if (bad > s.mistakes.size()) console.Line("  the answers name the others as bad_line");
  if (s.not_answered > 0) {
    console.Bad(
        fmt::format("{} were not answered: the issuer's node is away, or permits no such questions, or no "
                    "more today. Run the same command again later: it goes on where it was",
                    s.not_answered));
  }
  if (s.unchecked && one > 0) SayLimitsOfCertificate(console, *s.unchecked);
}

void SayOfSpellings(const Console& console, const app::LookUpTable::Reply& s) {
  if (!s.respelled.empty())
    console.Line(fmt::format("  lines found in another spelling or order: {}", fmt::join(s.respelled, ", ")));
  if (!s.spellings_left_out.empty())
    console.Doubtful(fmt::format("Rows that were not found in their spelling: {}. {}",
                                 s.spellings_left_out.size(), kSpellingsNotTried));
  if (s.sibling_may_match) console.Doubtful(kSiblingMayMatch);
  for (const auto& [line, latin] : s.transliterated)
    console.Line(fmt::format("  line {}: {}", line, AskedAsWords(latin)));
  if (s.queries > 0) console.Line("  " + CostWords(s.queries, s.further_queries));
}

absl::StatusOr<ExitCode> ManyPeople(const Console& console, LookupArguments o) {
  o.table.on_question = [&](const office::Question& question) {
    for (const std::string& line : QuestionLines(console, question)) console.Note(line);
  };
  return CallAndPrint(console, o.office, o.table, [&](const Console&, const app::LookUpTable::Reply& reply) {
    PrintAccount(console, reply.table);
    SayTotals(console, reply);
    SayOfSpellings(console, reply);
    console.Line(fmt::format("  the answers are in {}", o.table.answers));
  });
}

}  // namespace

void AddLookup(CLI::App& app, Context& context) {
  auto o = std::make_shared<LookupArguments>();
  CLI::App* lookup = app.add_subcommand(
      "lookup", "Blind look-up: find a person without documents, or check a paper without a code");
  auto* said = lookup->add_option("ATTRIBUTES", o->said,
                                  "Known attributes, such as birth_date=2018-02-09. Omit them to be "
                                  "prompted, which keeps them out of the process list");
  lookup
      ->add_option("--issuer", o->table.issuer,
                   "Agency that may have the record, such as BGD-ORG; may be repeated")
      ->required()
      ->delimiter(',')
      ->allow_extra_args(false);
  lookup->add_option("--type", o->table.type, "Record type, such as birth")->required();
  lookup
      ->add_option("--by", o->table.by,
                   "Look-up profile; if nobody is found, the next one is tried. certificate: check the lines "
                   "of a paper")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->capture_default_str();
  lookup
      ->add_option("--purpose", o->table.purpose,
                   "Purpose of the query, as the issuer's quotas name it, such as registration")
      ->required();
  lookup->add_flag("--exact", o->table.exact, "Try no further spellings after a miss, which saves quota");
  lookup->add_flag("--linearizable", o->table.linearizable,
                   "Linearizable read: include every change acknowledged so far");
  auto* table =
      lookup->add_option("--table", o->table.file, "Table of people, with headings that publish knows")
          ->excludes(said);
  auto* answers = lookup
                      ->add_option("--answers", o->table.answers,
                                   "File for the answers; a rerun skips the rows already answered")
                      ->needs(table);
  table->needs(answers);
  lookup
      ->add_option("--answer", o->table.said,
                   "QUESTION=ANSWER: settle the table's sheet, encoding, dates or sex codes")
      ->needs(table)
      ->allow_extra_args(false);
  AddVerifierOptions(*lookup, o->office)->description("Verifier's or registrar's client profile");
  OnRun(lookup, context, [=](const Console& console) {
    return o->table.file.empty() ? OnePerson(console, *o) : ManyPeople(console, *o);
  });
}

}  // namespace symbolon::cli
