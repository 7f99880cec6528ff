// `symbolon records migrate`: from a file to PostgreSQL, and from many vaults to one.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "app/admin/migration.h"
#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/passphrase.h"

namespace symbolon::cli {
namespace {

struct MigrateOptions : OperationCommand<app::MergeVaults> {
  std::string url;
};

// "birth CM01:12/2024 (attestation 7)"
std::string NameConflicting(const app::MergedOffice::Record& record) {
  const std::string code = record.office ? record.office->code + ":" : "";
  const std::string name =
      record.number ? record.record_type + " " + code + *record.number : "an erased record";
  return record.attestation_number ? fmt::format("{} (attestation {})", name, *record.attestation_number)
                                   : name;
}

void PrintMergedOffice(const Console& console, const app::MergedOffice& result) {
  console.Good(fmt::format("{}: {} versions of records {}", result.office, result.records,
                           result.is_new ? "are merged and compared" : "were merged before"));
  if (!result.staff_left_out.empty())
    console.Doubtful(fmt::format("not taken over, as auditors, tokens or names that are taken: {}",
                                 fmt::join(result.staff_left_out, ", ")));
  if (result.had_rules)
    console.Doubtful("its rules for approvals have ended, and this vault's apply (symbolon clerk list)");
  for (const auto& [kind, advice, records] : result.conflicts)
    console.Doubtful(
        fmt::format("{} and {}: {}", NameConflicting(records[0]), NameConflicting(records[1]), advice));
}

void PrintWhatIsLeft(const Console& console, const app::MergeVaults::Reply& reply) {
  for (size_t i = 0; i < reply.used_since.size(); ++i) {
    console.Bad(
        fmt::format("the key of {} has signed {} transactions since the merge, which this vault lacks. "
                    "Does a copy of its vault still work? "
                    "Keep that copy, and see docs/operating/national.md#merging-vaults",
                    reply.used_since[i], reply.transactions_since[i]));
  }
  if (reply.keys_to_stop.empty() && reply.files_to_delete.empty()) {
    if (reply.ok) console.Good("nothing is left to do");
    return;
  }
  console.Line(fmt::format("Left to do; the same command checks it. Keep {}, also outside this machine.",
                           reply.key_file));
  int step = 0;
  for (const auto& [code, number] : reply.keys_to_stop) {
    console.Line(
        fmt::format("  {}. Stop the key of {}, which can still revoke records. `symbolon network "
                    "list-offices` has its name, as office {}:",
                    ++step, code, number));
    console.Line(
        fmt::format("       symbolon network stop-office NET --agency {} --name NAME", reply.agency));
  }
  for (const std::string& file : reply.files_to_delete)
    console.Line(fmt::format(
        "  {}. Once the database has a backup, delete {} and its backups. Erasures no longer reach them.",
        ++step, file));
}

absl::StatusOr<ExitCode> Migrate(const Console& console, MigrateOptions o) {
  // No clerk can log in to a vault whose move was interrupted.
  const OfficeOptions as_system_user{o.office.profile, o.office.passphrase_file};
  ASSIGN_OR_RETURN(const auto moved,
                   Session(console, as_system_user).Call(app::MoveVault{o.url, o.request.yes}));
  if (moved.copied) {
    console.Good(
        fmt::format("copied and compared: {} versions of records, with the log. {} names the database now",
                    *moved.copied, o.office.profile));
    console.Line(
        "  Restart desks and services. Further servers need a copy of this profile's directory, without the "
        "old vault.");
  }
  o.request.on_merged = [&](const app::MergedOffice& merged) { PrintMergedOffice(console, merged); };
  o.request.passphrase_of = [&](const std::string& code) {
    return AskPassphrase(console, "vault of " + code, o.office.passphrase_file);
  };
  ASSIGN_OR_RETURN(auto reply, Session(console, o.office).Call(o.request));
  reply.copied = moved.copied;
  if (reply.handed_over)
    console.Good(fmt::format("{} records are handed over to {}", *reply.handed_over, o.request.as_office));
  PrintWhatIsLeft(console, reply);
  console.Object(app::ReplyJson(reply));
  return reply.ok ? kOk : kNotVerified;
}

}  // namespace

void AddMigrate(CLI::App& records, Context& context) {
  auto o = std::make_shared<MigrateOptions>();
  CLI::App* command = records.add_subcommand(
      "migrate",
      "Move the vault to PostgreSQL, and merge other offices' vaults (docs/operating/national.md)");
  command->add_option("--to,ADDRESS", o->url, "postgresql://USER@HOST/DATABASE, without a password");
  command
      ->add_option("--merge", o->request.merge,
                   "CODE=PROFILE: take over that office's vault, under this code; may be repeated")
      ->allow_extra_args(false);
  command->add_option("--as-office", o->request.as_office,
                      "Code of the office that gets this vault's own records; give --local-numbers no later");
  AddLocalNumbers(*command, o->request.local_types);
  command->add_flag("--yes", o->request.yes, "Do not ask (needed in scripts)");
  AddOfficeOptions(*command, o->office);
  OnRun(command, context, [=](const Console& console) { return Migrate(console, *o); });
}

}  // namespace symbolon::cli
