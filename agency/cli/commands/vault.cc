// `symbolon records backup|restore|passphrase|rekey`: the vault as a file.

#include <fmt/format.h>

#include "app/admin/backups.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "cli/commands/command.h"
#include "cli/confirm.h"
#include "cli/passphrase.h"
#include "cli/replies.h"
#include "office/model/recovery.h"

namespace symbolon::cli {
namespace {

struct VaultOptions : OperationCommand<app::FinishRestore> {
  std::string backup;
  std::string backup_passphrase_file;
  bool remove_passphrase = false;
};

void PrintVaultBackup(const Console& console, const app::BackUpVault::Reply& reply) {
  console.Good(
      fmt::format("all records are in {}. Keep it, and the passphrase, in another building", reply.backup));
}

void PrintRestoredVault(const Console& console, const app::FinishRestore::Reply& reply) {
  for (const auto& [file, notes, new_notes] : reply.erasures)
    console.Line(
        fmt::format("notes taken over from {}: {}, of which this server lacked {}", file, notes, new_notes));
  if (reply.needs_reattest) {
    console.Good(
        fmt::format("the records are back in {}. They were attested on another network", reply.vault));
    console.Line(
        "  next, if that is the predecessor: symbolon records reattest --predecessor EXPORT --agreement "
        "FILE");
    return;
  }
  console.Good(fmt::format("the records are back in {}", reply.vault));
  console.Line(
      "  Its log, clerks and rules are those of the backup's day: see `symbolon clerk list`, and tell your "
      "auditor.");
  if (reply.on_server)
    console.Line(
        "  Repeat later hand-overs and merges. Clerks whose passphrase was changed since need a new one.");
  if (!reply.happened.empty()) console.Line("  Signed with your key since the backup:");
  for (const auto& [time, change, attestations] : reply.happened)
    console.Line(fmt::format("    {}  {:<10}  attestation {}", time, change, attestations));
  if (reply.erased > 0) {
    console.Line(
        fmt::format("  {} erased since the backup: destroyed here, too",
                    reply.erased == 1 ? "1 record was" : fmt::format("{} records were", reply.erased)));
  }
  const uint64_t count = reply.lost.value_or(0);
  if (count > 0) {
    console.Line(fmt::format(
        "  {} published, corrected or issued again with your key, and cannot be shown from this vault: {}",
        count == 1 ? "1 record was" : fmt::format("{} records were", count), reply.about_lost));
  }
  if (!reply.lost) console.Note("what was published since the backup is not known yet: " + reply.about_lost);
  if (reply.lost_revoked) {
    if (count > 0) console.Line("  Their attestations are revoked.");
  } else if (reply.on_server && reply.lost != 0U) {
    console.Line(fmt::format("  {}", office::kSecondOffice));
    console.Line("  Otherwise next: symbolon records restore --database --revoke-lost");
  } else if (count > 0 || !reply.lost) {
    console.Line(fmt::format("  {}", office::kSecondOffice));
    console.Line(fmt::format("  Otherwise next{}: symbolon publish TABLE --mapping FILE --revoke-lost",
                             reply.lost ? "" : ", when that node answers"));
    console.Line(
        "        with the whole register as it is today. Everybody whom it attests anew needs a new "
        "certificate.");
    console.Line("        Records that were entered one by one are in no table: enter them again.");
  }
  if (*reply.has_partners) {
    console.Line(
        "  Decisions on notices since the backup are lost, and so are the notices that have arrived since. "
        "Withhold or withdraw again: symbolon notices list");
  }
  PrintRecoveryTasks(console, reply);
}

// Returns the passphrase that the vault has got, or an empty text.
absl::StatusOr<std::string> PlaceBackupFile(const Console& console, const VaultOptions& o) {
  const std::string& file = o.office.passphrase_file;
  std::string passphrase;
  const app::PlaceBackup place{
      o.request.database ? "" : o.backup,  // asking for both is refused like asking for neither
      [&] { return AskPassphrase(console, "backup", o.backup_passphrase_file, "--backup-passphrase-file"); },
      o.office.clerk,
      [&] {
        return AskPassphrase(console, "clerk", o.office.clerk_passphrase_file, "--clerk-passphrase-file");
      },
      [&]() -> absl::StatusOr<std::string> {
        const bool is_typed = file.empty() && IsPersonThere(console);
        if (is_typed) console.Note("The vault had a passphrase. Type it, or a new one.");
        absl::StatusOr<std::string> given = NewPassphrase(console, "restored vault", file);
        if (given.ok()) passphrase = *given;
        if (given.ok() || is_typed) return given;
        return WithReason(
            absl::FailedPreconditionError(
                fmt::format("nothing was restored, because the vault had a passphrase: {}. To give it a key "
                            "file instead, add --remove-passphrase",
                            std::string(given.status().message()))),
            "passphrase_needed");
      },
      o.remove_passphrase,
      /*add_passphrase=*/!file.empty()};
  const OfficeOptions as_system_user{o.office.profile, file};
  RETURN_IF_ERROR(Session(console, as_system_user).Call(place).status());
  return passphrase;
}

absl::StatusOr<ExitCode> Restore(const Console& console, const VaultOptions& o) {
  ASSIGN_OR_RETURN(std::string passphrase,
                   !o.request.database || !o.backup.empty() ? PlaceBackupFile(console, o) : std::string());
  const WipeOnExit wipe(passphrase);
  Session session(console, o.office);
  // Nobody should type it a third time, and a pipe gives it only once.
  if (!passphrase.empty()) RETURN_IF_ERROR(session.application().Unlock([&] { return passphrase; }));
  ASSIGN_OR_RETURN(const app::FinishRestore::Reply reply, session.Call(o.request));
  PrintRestoredVault(console, reply);
  if (!passphrase.empty()) console.Good("the vault opens with the passphrase");
  console.Object(app::ReplyJson(reply));
  return app::ExitCodeOfReply(reply);
}

void PrintFormerKeyFiles(const Console& console, const std::vector<std::string>& files) {
  for (const std::string& file : files)
    console.Line(
        fmt::format("  Earlier dumps and copies of the database need {}. Move it off this machine, and keep "
                    "it as long as them.",
                    file));
}

void PrintRekeyedVault(const Console& console, const app::RekeyVault::Reply& reply) {
  console.Good("the vault has a new key, and opens with " +
               (reply.key_file.empty() ? "the new passphrase" : reply.key_file));
  if (reply.damaged > 0)
    console.Doubtful(fmt::format("values that were damaged before, and stay unreadable: {}", reply.damaged));
  console.Line(
      reply.key_file.empty()
          ? "  Start desks and services with it. Earlier dumps and copies of the database need the old one."
          : "  Copy that file to each server of this vault.");
  PrintFormerKeyFiles(console, reply.former_key_files);
  console.Line(
      "  Make a backup now. Backups hold the new key, so give them a new passphrase, also scheduled ones.");
  console.Line("  Send your partners a new card (symbolon notices address).");
  console.Line("  Renew clerks' passphrases and tokens, because the old ones still work.");
  console.Line("  Tell your auditor the new key of the log: " + reply.log_key);
  console.Line("  " + reply.old_key_reveals);
}

// Nobody can log in to a paused vault. Its log already names the clerk who began, and going on needs the new key.
void SkipLogInWhileRekeying(const Console& console, OfficeOptions& options) {
  if (options.clerk.empty()) return;
  const auto unasked = [] { return absl::CancelledError(); };
  const auto tried = Session(console, options).application().LogIn(options.clerk, unasked, unasked);
  if (ReasonOf(tried.status()) == "rekeying") options.clerk.clear();
}

void PrintVaultLock(const Console& console, const app::SetVaultPassphrase::Reply& reply) {
  if (!reply.key_file.empty()) return console.Good("the vault opens with " + reply.key_file);
  console.Good(
      "the vault opens with the passphrase. Nobody can open it without, so write it down and lock it away");
  PrintFormerKeyFiles(console, reply.former_key_files);
  console.Line("  Only the lock has changed. After a theft, run `symbolon records rekey`.");
}

}  // namespace

void AddVault(CLI::App& records, Context& context) {
  auto& backup = AddOperation<app::BackUpVault>(records, context, "backup",
                                                "Back up the vault to one encrypted file", PrintVaultBackup);
  backup.command->add_option("--out", backup.request.out, "File to write")->required();
  AddNewPassphrase(
      backup, "the backup's", [] { return "backup"; }, "--backup-passphrase-file");

  auto o = std::make_shared<VaultOptions>();
  CLI::App* restore = records.add_subcommand("restore", "Restore the vault from a backup");
  restore->add_option("BACKUP", o->backup, "File that `records backup` wrote");
  auto* database = restore->add_flag("--database", o->request.database,
                                     "Instead: PostgreSQL was restored; compare it with the ledger");
  restore
      ->add_option("--erasures", o->request.erasures,
                   "records.vault.erasures of another server; may be repeated")
      ->check(CLI::ExistingFile)
      ->allow_extra_args(false)
      ->needs(database);
  restore
      ->add_flag("--revoke-lost", o->request.revoke_lost,
                 "Also revoke, for ever, the attestations that the database has lost")
      ->needs(database);
  restore->add_flag("--yes", o->request.yes, "Do not ask before revoking");
  restore->add_option("--backup-passphrase-file", o->backup_passphrase_file,
                      "File whose first line is the backup's passphrase (default: asks)");
  restore
      ->add_flag("--remove-passphrase", o->remove_passphrase,
                 "Give the restored vault a key file, although it had a passphrase")
      ->excludes(database);
  AddOfficeOptions(*restore, o->office);
  restore->get_option("--passphrase-file")
      ->description(
          "File whose first line is the vault's passphrase, which a backup's vault gets if it had one "
          "(default: asks)");
  OnRun(restore, context, [=](const Console& console) { return Restore(console, *o); });

  auto& lock = AddOperation<app::SetVaultPassphrase>(
      records, context, "passphrase", "Protect the vault with a passphrase instead of the key file",
      PrintVaultLock);
  lock.command->add_flag("--remove", lock.request.remove, "Go back to the key file");
  AddNewPassphrase(lock, "the new", [] { return "vault"; });

  auto& rekey = AddOperation<app::RekeyVault>(records, context, "rekey",
                                              "Replace the vault's key; repeat it if it was interrupted",
                                              PrintRekeyedVault);
  rekey.command->add_flag("--yes", rekey.request.yes, "Do not ask (needed in scripts)");
  AddNewPassphrase(rekey, "a passphrase-locked vault's new", [] { return "vault from now on"; });
  rekey.prepare = [&rekey, add_passphrase = rekey.prepare](const Console& console, app::RekeyVault& request) {
    add_passphrase(console, request);
    SkipLogInWhileRekeying(console, rekey.office);
  };
}

}  // namespace symbolon::cli
