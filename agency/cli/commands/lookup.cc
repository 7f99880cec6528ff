#include "cli/lookup.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iostream>
#include <optional>

#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/confirm.h"
#include "cli/lookup_table.h"
#include "client/described_person.h"

namespace symbolon::cli {
namespace {

struct LookupArguments {
  std::vector<std::string> said;  // "birth_date=2024-01-12"
  std::vector<std::string> issuers;
  std::string type;
  std::vector<std::string> by = {"strict"};
  std::string purpose;
  bool linearizable = false;
  LookupTable table;
  std::string profile = "client.toml";
};

absl::StatusOr<LookupWish> ReadWish(const LookupArguments& o) {
  ASSIGN_OR_RETURN(LookupWish wish, WishFor(o.type, o.by));
  SetIssuers(o.issuers, wish);
  wish.purpose = o.purpose;
  wish.linearizable = o.linearizable;
  return wish;
}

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

absl::StatusOr<ExitCode> OnePerson(const Console& console, LookupArguments o, const ClientProfile& profile,
                                   LookupWish wish) {
  AskForTheRest(console, wish, o.said);
  const absl::Status added = AddPerson(o.said, wish);
  const std::set<std::string> unchecked = UncheckedLines(*wish.type, o.said);
  for (std::string& one : o.said) sodium_memzero(one.data(), one.size());
  RETURN_IF_ERROR(added);
  ASSIGN_OR_RETURN(const auto findings, LookUp(profile, wish));
  const bool of_certificate = wish.profiles[0]->is_certificate();
  Print(console, findings[0], of_certificate, unchecked);
  const identity::LookupProfile* const one_name = identity::FindLookupProfile("one_family_name");
  if (SumUp(findings[0]) == Found::kNobody && !of_certificate &&
      std::ranges::count(wish.profiles, one_name) == 0 &&
      identity::LookupQuestions(*one_name, wish.people[0]).size() > 1) {
    console.Line("  next: if the person may have two family names, one is enough with --by one_family_name");
  }
  Json json = ToJson(findings[0]);
  if (of_certificate) json["unchecked"] = unchecked;
  console.Object(json);
  return ExitCodeOf(SumUp(findings[0]));
}

// Returns the mistakes, for scripts.
Json SayTotals(const Console& console, const TableSummary& s) {
  const uint64_t one = s.Total(FoundName(Found::kOne)), not_valid = s.Total(FoundName(Found::kNotValid)),
                 several = s.Total(FoundName(Found::kSeveral)),
                 missed = s.Total(FoundName(Found::kNobody)) + s.not_searchable, bad = s.Total(kBadLine);
  const std::string found = fmt::format(
      "{} of {} people have one valid record{}", one, s.people,
      s.before > 0 ? fmt::format("; earlier runs have answered {} of the {}", s.before, s.people) : "");
  one > 0 ? console.Good(found) : console.Doubtful(found);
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
  Json mistakes = Json::array();
  for (const auto& [line, why] : s.mistakes) {
    console.Line(fmt::format("  line {}: {}", line, why));
    mistakes.push_back({{"line", line}, {"why", why}});
  }
  if (bad > s.mistakes.size()) console.Line("  the answers name the others as bad_line");
  return mistakes;
}

absl::StatusOr<ExitCode> ManyPeople(const Console& console, const LookupArguments& o,
                                    const ClientProfile& profile, LookupWish wish) {
  if (wish.issuers.size() != 1 || wish.profiles.size() != 1)
    return absl::InvalidArgumentError(
        "a table is looked up at one issuer, and in one way: give --issuer and --by once");
  const bool of_certificate = wish.profiles[0]->is_certificate();
  std::optional<Progress> progress(std::in_place, console, "looking up", 0);
  ASSIGN_OR_RETURN(const TableSummary s, LookUpTable(console, profile, std::move(wish), o.table,
                                                     [&](uint64_t done) { progress->Set(done); }));
  progress.reset();
  const Json mistakes = SayTotals(console, s);
  if (s.not_answered > 0) {
    console.Bad(
        fmt::format("{} were not answered: the issuer's node is away, or permits no such questions, or no "
                    "more today. Run the same command again later: it goes on where it was",
                    s.not_answered));
  }
  if (of_certificate && s.Total(FoundName(Found::kOne)) > 0) SayLimitsOfCertificate(console, s.unchecked);
  console.Line(fmt::format("  the answers are in {}", o.table.answers));
  Json json = {{"ok", s.not_answered == 0},
               {"people", s.people},
               {"before", s.before},
               {"one", s.one},
               {"other", s.other},
               {"not_searchable", s.not_searchable},
               {"bad", s.bad},
               {"not_answered", s.not_answered},
               {"totals", s.totals},
               {"mistakes", mistakes}};
  if (of_certificate) json["unchecked"] = s.unchecked;
  console.Object(json);
  return s.not_answered > 0 ? kNotChecked : kOk;
}

absl::StatusOr<ExitCode> Run(const Console& console, const LookupArguments& o) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(o.profile, Remark));
  ASSIGN_OR_RETURN(LookupWish wish, ReadWish(o));
  return o.table.file.empty() ? OnePerson(console, o, profile, std::move(wish))
                              : ManyPeople(console, o, profile, std::move(wish));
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
      ->add_option("--issuer", o->issuers,
                   "Agency that may have the record, such as BGD-ORG; may be repeated")
      ->required()
      ->delimiter(',')
      ->allow_extra_args(false);
  lookup->add_option("--type", o->type, "Record type, such as birth")->required();
  lookup
      ->add_option("--by", o->by,
                   "Look-up profile; if nobody is found, the next one is tried. certificate: check the lines "
                   "of a paper")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->capture_default_str();
  lookup
      ->add_option("--purpose", o->purpose,
                   "Purpose of the query, as the issuer's quotas name it, such as registration")
      ->required();
  lookup->add_flag("--linearizable", o->linearizable,
                   "Linearizable read: include every change acknowledged so far");
  auto* table =
      lookup->add_option("--table", o->table.file, "Table of people; its header names the attributes")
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
  lookup->add_option("--profile", o->profile, "Verifier's or registrar's client profile")
      ->capture_default_str();
  OnRun(lookup, context, [=](const Console& console) { return Run(console, *o); });
}

}  // namespace symbolon::cli
