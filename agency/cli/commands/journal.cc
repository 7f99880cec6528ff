#include "client/audit/journal.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "files/atomic_file.h"

namespace symbolon::cli {
namespace {

struct JournalArguments {
  JournalSource source;
  std::string first;
  std::string last;
  std::string out;
  bool one_file = false;
};

absl::StatusOr<uint32_t> DayNamed(const std::string& date, uint32_t otherwise) {
  if (date.empty()) return otherwise;
  const auto day = ledger::ParseJournalDayName(date);
  return day ? absl::StatusOr<uint32_t>(*day) : absl::InvalidArgumentError("write a day as 2026-12-24");
}

// What is wrong is an answer, and not a failure of this command.
ExitCode Refuse(const Console& console, const absl::Status& finding) {
  const std::string what(finding.message());
  console.Bad(fmt::format("THE JOURNAL IS NOT WHAT THE NODE HAS WRITTEN: {}", what));
  console.Object({{"ok", false}, {"finding", what}});
  return kNotVerified;
}

Json FactsJson(const JournalFacts& facts) {
  return {{"node", facts.node},
          {"first_line", facts.first_line},
          {"last_line", facts.last_line},
          {"heads", facts.heads},
          {"are_missing", facts.are_missing},
          {"head_time", TimeText(facts.head_time_ms)}};
}

// The first journal's facts also stand at the top, where jobs for an agency with one node read them.
Json JournalsJson(const Journals& journals) {
  Json json = {{"ok", true}, {"journals", Json::array()}, {"unread", Json::array()}};
  json.update(FactsJson(journals.read.front()));
  for (const JournalFacts& facts : journals.read) json["journals"].push_back(FactsJson(facts));
  for (const auto& [node, why] : journals.unread)
    json["unread"].push_back({{"node", node}, {"why", std::string(why.message())}});
  return json;
}

void PrintFacts(const Console& console, const JournalFacts& facts) {
  if (facts.last_line < facts.first_line || facts.last_line == 0)
    return console.Good(fmt::format("nobody has asked {} for anything yet", facts.node));
  const std::string lines =
      fmt::format("lines {} to {} of the journal of {}, the last one of {}", facts.first_line,
                  facts.last_line, facts.node, TimeText(facts.head_time_ms));
  if (facts.heads > 0) {
    console.Good(fmt::format("{}: {} heads that others have kept agree", lines, facts.heads));
  } else {
    console.Doubtful(fmt::format(
        "{}: they fit together. Only this node says that these are all. Compare with heads that desks of "
        "other agencies have kept (--head)",
        lines));
  }
  if (facts.are_missing) {
    console.Doubtful(fmt::format("lines 1 to {} are not there any more: ask who has deleted them, and why",
                                 facts.first_line - 1));
  }
}

void PrintJournals(const Console& console, const Journals& journals) {
  for (const JournalFacts& facts : journals.read) PrintFacts(console, facts);
  for (const auto& [node, why] : journals.unread) {
    console.Doubtful(
        fmt::format("the journal of {} cannot be read, so the look-ups at that node are left out: {}", node,
                    std::string(why.message())));
  }
}

Json CountsByDayName(const std::map<uint32_t, uint64_t>& by_day) {
  Json days = Json::object();
  for (const auto& [day, count] : by_day) days[ledger::JournalDayName(day)] = count;
  return days;
}

absl::StatusOr<ExitCode> ShowJournal(const Console& console, const JournalArguments& o) {
  ASSIGN_OR_RETURN(const uint32_t last_day, DayNamed(o.last, UINT32_MAX));
  JournalSums sums;
  const auto journals = ReadJournals(o.source, [&](const ledger::JournalLine& line) {
    const uint64_t day = line.time_ms / ledger::kMsOfDay;
    if (day >= o.source.first_day && day <= last_day) sums.Add(line);
  });
  if (absl::IsDataLoss(journals.status())) return Refuse(console, journals.status());
  RETURN_IF_ERROR(journals.status());
  PrintJournals(console, *journals);
  console.Line(fmt::format("  {:<12} {:<17} {:<16} {:<26} {:>8} {:>8}  most on a day", "agency", "desk",
                           "purpose", "look-up", "asked", "refused"));
  Json rows = Json::array();
  for (const auto& [who, sum] : sums.Sorted()) {
    const auto& [asker, client, record_type, profile, purpose] = who;
    const auto most = std::ranges::max_element(sum.by_day, {}, [](const auto& day) { return day.second; });
    const std::string busiest =
        most == sum.by_day.end() ? ""
                                 : fmt::format("{} on {}", most->second, ledger::JournalDayName(most->first));
    const std::string shown = purpose.empty() ? "(unknown)" : purpose;
    console.Line(fmt::format("  {:<12} {:<17} {:<16} {:<26} {:>8} {:>8}  {}", asker, client, shown,
                             LookupKindText(record_type, profile), sum.asked, sum.refused, busiest));
    rows.push_back(
        {{"agency", asker},
         {"client", client},
         {"purpose", purpose},
         {"look_up", LookupKindText(record_type, profile)},
         {"asked", sum.asked},
         {"refused", sum.refused},
         {"days", CountsByDayName(sum.by_day)},
         {"refused_days", CountsByDayName(sum.refused_by_day)},
         {"over_limit_days", CountsByDayName(sum.over_limit_by_day)},
         {"per_day", ledger::BudgetOf(journals->read.front().rules, asker, record_type, profile, purpose)}});
  }
  console.Line("  Nobody can say for whom: the node does not learn it.");
  Json json = JournalsJson(*journals);
  json["rows"] = rows;
  console.Object(json);
  return kOk;
}

absl::StatusOr<ExitCode> VerifyJournal(const Console& console, const JournalArguments& o) {
  const auto journals = ReadJournals(o.source, [](const ledger::JournalLine&) {});
  if (absl::IsDataLoss(journals.status())) return Refuse(console, journals.status());
  RETURN_IF_ERROR(journals.status());
  PrintJournals(console, *journals);
  console.Object(JournalsJson(*journals));
  return kOk;
}

absl::StatusOr<ExitCode> ExportJournal(const Console& console, const JournalArguments& o) {
  const auto journals = ExportJournals(o.source, o.out, o.one_file);
  if (absl::IsDataLoss(journals.status())) return Refuse(console, journals.status());
  RETURN_IF_ERROR(journals.status());
  PrintJournals(console, *journals);
  console.Line(
      fmt::format("  in {}. Later, anywhere: symbolon journal show {} --trust trust.json", o.out, o.out));
  Json json = JournalsJson(*journals);
  json["out"] = o.out;
  console.Object(json);
  return kOk;
}

}  // namespace

void AddJournal(CLI::App& app, Context& context) {
  auto o = std::make_shared<JournalArguments>();
  o->source.note = Remark;
  CLI::App* journal = app.add_subcommand("journal", "Read the journal of look-ups in your agency's records");
  journal->require_subcommand(1);
  using Command = absl::StatusOr<ExitCode> (*)(const Console&, const JournalArguments&);
  const auto add = [&](const char* name, const char* help, Command run, bool from_folder) {
    CLI::App* command = journal->add_subcommand(name, help);
    auto* profile =
        command->add_option("--profile", o->source.profile, "Client profile of the agency's auditor")
            ->capture_default_str();
    auto* node = command->add_option("--node", o->source.node,
                                     "Node to ask (default: all of the agency's nodes that answer look-ups)");
    command->add_option("--first", o->first,
                        "Day from which to read, such as 2026-03-01 (default: the first)");
    if (from_folder) {
      auto* folder =
          command->add_option("PATH", o->source.exported, "An exported journal (default: ask the nodes)")
              ->excludes(profile)
              ->excludes(node);
      command->add_option("--trust", o->source.trust, "Trust bundle, for an exported journal")
          ->capture_default_str()
          ->needs(folder);
      command->add_option("--head", o->source.heads,
                          "Signed heads that others kept: files, a verifier's directory "
                          "client.toml.journals, or an earlier single-file export");
    }
    OnRun(command, context, [=](const Console& console) -> absl::StatusOr<ExitCode> {
      JournalArguments all = *o;
      ASSIGN_OR_RETURN(all.source.first_day, DayNamed(all.first, 0));
      all.source.progress = console.Watch("reading").progress;
      return run(console, all);
    });
    return command;
  };
  add("show", "Count queries by client and purpose, the most first", ShowJournal, true)
      ->add_option("--last", o->last, "Last day to be counted");
  add("verify", "Check that no line was removed or changed", VerifyJournal, true);
  CLI::App* write = add("export", "Export the journal, one file per day", ExportJournal, false);
  write->add_option("--out", o->out, "Directory to write")->required();
  write->add_flag("--one-file", o->one_file, "Write a single file, named by --out");
}

}  // namespace symbolon::cli
