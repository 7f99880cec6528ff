// `symbolon records publications` and `records undo`.

#include "app/publishing/publications.h"

#include <fmt/format.h>

#include "cli/commands/command.h"

namespace symbolon::cli {
namespace {

void PrintPublications(const Console& console, const app::ListPublications::Reply& reply) {
  for (const app::ListPublications::Item& one : reply.publications) {
    console.Line(fmt::format(
        "  {:<4} {}  {} ({}) by {}, {}: {} added, {} corrected, {} revoked, {} suspended, {} reinstated",
        one.publication, one.time, one.name, one.record_type, one.by, one.state, one.added, one.corrected,
        one.revoked, one.suspended, one.reinstated));
  }
  if (reply.publications.empty()) console.Line("no table was published with this release");
}

void PrintUndonePublication(const Console& console, const app::UndoPublication::Reply& reply) {
  if (reply.missing > 0) {
    console.Doubtful(
        fmt::format("records whose former values are destroyed: {}. Give the table that had them, with "
                    "--earlier FILE --mapping FILE, or correct them by hand",
                    reply.missing));
  }
  if (!reply.ok) return console.Bad("nothing was changed. --skip-missing undoes the rest");
  console.Good(fmt::format(
      "{}{} revoked, {} attested anew, {} suspended, {} reinstated; {} stay erased, and {} as they are",
      reply.checked_only ? "it would be: " : "", reply.revoked, reply.restored, reply.suspended,
      reply.reinstated, reply.erased, reply.unchanged));
  if (!reply.checked_only)
    console.Line(
        "  next: publish the right table, and print the new certificates (symbolon records waiting)");
}

}  // namespace

void AddPublications(CLI::App& records, Context& context) {
  auto& list = AddOperation<app::ListPublications>(records, context, "publications",
                                                   "List the tables that were published, the newest first",
                                                   PrintPublications);
  list.command->add_option("--before", list.request.before,
                           "Only those that are older than this publication");
  auto& o = AddOperation<app::UndoPublication>(
      records, context, "undo", "Undo one publication, and keep all other decisions", PrintUndonePublication);
  o.command->add_option("PUBLICATION", o.request.publication, "Its number in `records publications`")
      ->required();
  o.command->add_option("--earlier", o.request.earlier, "A table with the values that it has replaced");
  o.command->add_option("--mapping", o.request.mapping, "Mapping file of that table");
  o.command->add_flag("--skip-missing", o.request.skip_missing,
                      "Leave records whose former values are missing for a later run");
  o.command->add_flag("--check", o.request.check, "Dry run: show what would change");
  o.command->add_flag("--yes", o.request.yes, "Do not ask (needed in scripts)");
  AddReasonOptions(*o.command, o.office);
  o.prepare = [](const Console& console, app::UndoPublication& request) {
    request.preview = [&](const app::UndoPublication::Reply& reply) {
      for (const auto& one : reply.records)
        console.Line(fmt::format("  {}: {}", one.number, one.act == "missing" ? "needs --earlier" : one.act));
    };
  };
}

}  // namespace symbolon::cli
