// `symbolon log`: who has done what in an office.

#include "office/vault/office_log.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "cli/commands/command.h"
#include "cli/log_lines.h"
#include "cli/office.h"
#include "client/files.h"
#include "office/vault/activity.h"
#include "office/vault/log_export.h"
#include "office/vault/staff.h"

namespace symbolon::cli {
namespace {

struct OfficeLogOptions {
  OfficeOptions office;
  office::LogQuery query;
  std::string file;
  std::string since;  // an earlier export
  std::string head;
  std::string merged;
};

absl::StatusOr<ExitCode> ShowOfficeLog(const Console& console, const OfficeLogOptions& o) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kLog));
  ASSIGN_OR_RETURN(const office::LogHead head, office.vault->log().Head());
  ASSIGN_OR_RETURN(const std::vector<office::LogLine> lines, office::SearchLog(*office.vault, o.query));
  const bool has_more = lines.size() == o.query.most && lines.back().number > 1;
  if (has_more) console.Line(fmt::format("  older lines: --before {}", lines.back().number));
  ASSIGN_OR_RETURN(const Json list, ListLogLines(console, *office.vault, lines));
  const bool is_sound = std::ranges::none_of(lines, &office::LogLine::is_damaged);
  console.Line("head " + office::LogHeadText(head));
  console.Object(
      {{"ok", is_sound}, {"head", office::LogHeadText(head)}, {"more", has_more}, {"lines", list}});
  return is_sound ? kOk : kNotVerified;
}

ExitCode SayExportedLog(const Console& console, const std::string& file, const office::ExportedLog& log,
                        const std::string& good) {
  Json json = {{"ok", log.fault.empty()}, {"file", file}, {"key", ToHex(log.key)}, {"fault", log.fault}};
  if (log.fault.empty()) {
    console.Good(fmt::format("{}: {} lines, {}", file, log.head.lines, good));
    console.Line("  key  " + ToHex(log.key));
    console.Line("  head " + office::LogHeadText(log.head));
    json.update({{"lines", log.head.lines}, {"head", office::LogHeadText(log.head)}});
  } else {
    console.Bad(fmt::format("{}: {}", file, log.fault));
  }
  console.Object(json);
  return log.fault.empty() ? kOk : kNotVerified;
}

absl::StatusOr<ExitCode> ExportOfficeLog(const Console& console, const OfficeLogOptions& o) {
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kLog));
  ASSIGN_OR_RETURN(const office::ExportedLog log, office::ExportLog(*office.vault, o.file, o.merged));
  return SayExportedLog(console, o.file, log, "written. Keep the head outside the office");
}

absl::StatusOr<ExitCode> ShowUnusual(const Console& console, const OfficeLogOptions& o) {
  constexpr size_t kMostUnusualShown = 200;
  ASSIGN_OR_RETURN(const Office office, OpenOffice(console, o.office, OfficeNeeds::kLog));
  ASSIGN_OR_RETURN(const bool is_counted, office.vault->log().IsIndexed());
  ASSIGN_OR_RETURN(const auto database, office.vault->Connect());
  ASSIGN_OR_RETURN(const auto all, office::FindUnusualDays(*database, office.vault->key(), NowMs()));
  Json days = Json::array();
  for (const office::UnusualDay& one : std::span(all).first(std::min(all.size(), kMostUnusualShown))) {
    const std::string day = TimeText(one.time_ms).substr(0, 10);
    ASSIGN_OR_RETURN(const std::string code, office::Staff(*office.vault).OfficeCodeOf(one.actor));
    console.Doubtful(fmt::format("{}  {}{}  {}: {}; {} {:.1f}", day, one.actor,
                                 code.empty() ? "" : ", " + code, one.act, one.count,
                                 one.is_first ? "the others:" : "usually", one.usual));
    days.push_back({{"day", day},
                    {"actor", one.actor},
                    {"actor_office", code},
                    {"act", one.act},
                    {"count", one.count},
                    {"usual", one.usual},
                    {"is_first", one.is_first}});
  }
  if (all.size() > days.size()) console.Line(fmt::format("  and {} more", all.size() - days.size()));
  if (all.empty())
    is_counted ? console.Good("nobody was unusually busy in the last seven days")
               : console.Line("only a vault with offices counts what its clerks do");
  console.Object(
      {{"ok", true}, {"counted", is_counted}, {"unusual", days}, {"more", all.size() - days.size()}});
  return kOk;
}

absl::StatusOr<ExitCode> CheckOfficeLog(const Console& console, const OfficeLogOptions& o) {
  std::optional<office::LogHead> earlier;
  std::optional<PublicKey> earlier_key;
  if (!o.head.empty()) {
    ASSIGN_OR_RETURN(earlier, office::ParseLogHead(o.head));
  }
  if (!o.since.empty()) {
    ASSIGN_OR_RETURN(const office::ExportedLog before, office::CheckLogExport(o.since, std::nullopt));
    if (!before.fault.empty()) return SayExportedLog(console, o.since, before, "");
    earlier = before.head;
    earlier_key = before.key;
  }
  ASSIGN_OR_RETURN(const office::ExportedLog log, office::CheckLogExport(o.file, earlier));
  if (earlier_key && *earlier_key != log.key) {
    return absl::InvalidArgumentError(
        "these are the logs of two different vaults. If both are from one office, its vault was replaced");
  }
  return SayExportedLog(
      console, o.file, log,
      earlier ? fmt::format("sound, and the first {} are the earlier ones", earlier->lines)
              : "as this key has signed them. Only --since or --head shows a log that was rewritten");
}

}  // namespace

void AddOfficeLog(CLI::App& app, Context& context) {
  auto o = std::make_shared<OfficeLogOptions>();
  CLI::App* log = app.add_subcommand(
      "log", "Read, export and check an office's log of who did what (docs/guides/clerks.md)");
  log->require_subcommand(1);
  CLI::App* show = log->add_subcommand("show", "Show the newest lines");
  show->add_option("--id", o->query.record,
                   "Only about the record with this id in the vault, in all its versions");
  show->add_option("--actor", o->query.actor, "Only what this person has done or approved");
  show->add_option("--act", o->query.act, "Only this act, such as revoke");
  show->add_option("--before", o->query.before, "Only lines with smaller numbers");
  show->add_option("--lines", o->query.most, "How many at most")
      ->capture_default_str()
      ->check(CLI::Range(1, 10'000));
  AddOfficeOptions(*show, o->office);
  OnRun(show, context, [=](const Console& console) { return ShowOfficeLog(console, *o); });

  CLI::App* write = log->add_subcommand("export", "Export the whole log");
  write
      ->add_option("--out", o->file,
                   "File to write: signed JSON lines; .csv: a table, which cannot be checked")
      ->required();
  write->add_option("--merged", o->merged,
                    "Instead: the log that the vault of the office with this code had before it was merged");
  AddOfficeOptions(*write, o->office);
  OnRun(write, context, [=](const Console& console) { return ExportOfficeLog(console, *o); });

  CLI::App* unusual = log->add_subcommand(
      "unusual", "List clerks and services that were unusually busy in the last seven days");
  AddOfficeOptions(*unusual, o->office);
  OnRun(unusual, context, [=](const Console& console) { return ShowUnusual(console, *o); });

  CLI::App* check = log->add_subcommand("check", "Check an export; needs no vault");
  check->add_option("FILE", o->file, "What `log export` wrote")->required();
  CLI::Option* since =
      check->add_option("--since", o->since, "An earlier export, which this one must continue");
  check->add_option("--head", o->head, "The same by its head, LINES:HASH")->excludes(since);
  OnRun(check, context, [=](const Console& console) { return CheckOfficeLog(console, *o); });
}

}  // namespace symbolon::cli
