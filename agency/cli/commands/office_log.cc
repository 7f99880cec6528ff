// `symbolon log`: who has done what in an office.

#include <fmt/format.h>

#include "app/admin/log.h"
#include "cli/commands/command.h"
#include "cli/replies.h"

namespace symbolon::cli {
namespace {

void PrintOfficeLog(const Console& console, const app::ShowLog::Reply& log) {
  if (log.more) console.Line(fmt::format("  older lines: --before {}", log.lines.front().line.number));
  PrintLogEntries(console, log.lines);
  console.Line("head " + log.head);
}

void PrintLogExport(const Console& console, const app::LogExport& log, const std::string& good) {
  if (!log.ok) return console.Bad(fmt::format("{}: {}", log.file, log.fault));
  console.Good(fmt::format("{}: {} lines, {}", log.file, *log.lines, good));
  console.Line("  key  " + log.key);
  console.Line("  head " + *log.head);
}

void PrintWrittenLog(const Console& console, const app::LogExport& log) {
  PrintLogExport(console, log, "written. Keep the head outside the office");
}

void PrintCheckedLog(const Console& console, const app::LogExport& log) {
  PrintLogExport(console, log,
                 log.earlier_lines
                     ? fmt::format("sound, and the first {} are the earlier ones", *log.earlier_lines)
                     : "as this key has signed them. Only --since or --head shows a log that was rewritten");
}

void PrintUnusualDays(const Console& console, const app::ListUnusualDays::Reply& reply) {
  for (const app::ListUnusualDays::Day& one : reply.unusual) {
    console.Doubtful(fmt::format("{}  {}{}  {}: {}; {} {:.1f}", one.day, one.actor,
                                 one.actor_office.empty() ? "" : ", " + one.actor_office, one.act, one.count,
                                 one.is_first ? "the others:" : "usually", one.usual));
  }
  if (reply.more > 0) console.Line(fmt::format("  and {} more", reply.more));
  if (reply.unusual.empty())
    reply.counted ? console.Good("nobody was unusually busy in the last seven days")
                  : console.Line("only a vault with offices counts what its clerks do");
}

void AddLogFilters(CLI::App& command, auto& request) {
  command.add_option("--id", request.id,
                     "Only about the record with this id in the vault, in all its versions");
  command.add_option("--number", request.number, "The same by its register number, or OFFICE:NUMBER");
  command.add_option("--actor", request.actor, "Only what this person has done or approved");
  command.add_option("--act", request.act, "Only this act, such as revoke");
  command.add_option("--by-office", request.by_office, "Only what was done for the office with this code");
  command.add_option("--from", request.from, "First day, as YYYY-MM-DD in UTC");
  command.add_option("--to", request.to, "Last day");
}

}  // namespace

void AddOfficeLog(CLI::App& app, Context& context) {
  CLI::App* log = app.add_subcommand(
      "log", "Read, export and check an office's log of who did what (docs/guides/clerks.md)");
  log->require_subcommand(1);
  auto& show = AddOperation<app::ShowLog>(*log, context, "show", "Show the newest lines", PrintOfficeLog);
  AddLogFilters(*show.command, show.request);
  show.command->add_option("--before", show.request.before, "Only lines with smaller numbers");
  show.command->add_option("--lines", show.request.most, "How many at most")
      ->capture_default_str()
      ->check(CLI::Range(1, 10'000));

  auto& write = AddOperation<app::ExportLog>(*log, context, "export", "Export the log", PrintWrittenLog);
  write.command
      ->add_option("--out", write.request.out,
                   "File to write: signed JSON lines; .csv: a table, which cannot be checked")
      ->required();
  write.command->add_option(
      "--merged", write.request.merged,
      "Instead: the log that the vault of the office with this code had before it was merged");
  write.command->add_option("--head", write.request.head, "Only the lines after this head, LINES:HASH");
  AddLogFilters(*write.command, write.request);

  AddOperation<app::ListUnusualDays>(
      *log, context, "unusual", "List clerks and services that were unusually busy in the last seven days",
      PrintUnusualDays);

  auto o = std::make_shared<app::CheckLog>();
  CLI::App* check = log->add_subcommand("check", "Check an export; needs no vault");
  check->add_option("FILE", o->file, "What `log export` wrote")->required();
  CLI::Option* since =
      check->add_option("--since", o->since, "An earlier export, which this one must continue");
  check->add_option("--head", o->head, "The same by its head, LINES:HASH")->excludes(since);
  OnRun(check, context,
        [=](const Console& console) { return CallAndPrint(console, {}, *o, PrintCheckedLog); });
}

}  // namespace symbolon::cli
