#include "app/admin/backups.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>

#include "app/core/context.h"
#include "app/tasks/tasks.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/nodes/patience.h"
#include "files/atomic_file.h"
#include "office/backup_labels.h"
#include "office/executor/begin.h"
#include "office/executor/executor.h"
#include "office/notices/partners.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/database/open_database.h"
#include "office/vault/maintenance/rekeying.h"
#include "office/vault/maintenance/unpack_backup.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/recovery/erasures_copy.h"
#include "office/vault/recovery/scheduled_backups.h"
#include "office/vault/staff/staff.h"

namespace symbolon::app {
namespace {

absl::Status WrongKindOfRestore(const ClientProfile& profile) {
  return absl::InvalidArgumentError(profile.vault_url.empty()
                                        ? "name the backup's file"
                                        : "this vault is on PostgreSQL: restore that with its own tools, "
                                          "and then run `symbolon records restore --database`");
}

// Somebody may have run `publish` before `restore`.
absl::StatusOr<bool> IsEmptyVault(const ClientProfile& profile, const AskPassphrase& ask_passphrase) {
  const auto vault = office::Vault::Open(profile.vault_file, OpenerOf(profile, ask_passphrase), false);
  if (!vault.ok()) return false;
  ASSIGN_OR_RETURN(const office::RecordId next, (*vault)->records().NextId());
  ASSIGN_OR_RETURN(const bool has_clerks, office::HasClerks(profile.vault_file));
  return next == office::kFirstRecord && !has_clerks;
}

// The copy opens with the backup's passphrase, and from then on with the kind of lock that the vault had. Returns
// whether that is a passphrase.
absl::StatusOr<bool> AdoptBackup(Context& context, const PlaceBackup& request, const std::string& file) {
  const office::Opener opener = OpenerOf(context.profile(), request.backup_passphrase);
  ASSIGN_OR_RETURN(const office::VaultOfBackup opened, office::UnpackBackup(request.backup, opener, file));
  office::Vault& vault = *opened.vault;
  office::Actor actor = context.caller().actor();
  if (!request.clerk.empty()) {
    ASSIGN_OR_RETURN(std::string passphrase, request.clerk_passphrase());
    const WipeOnExit wipe(passphrase);
    ASSIGN_OR_RETURN(actor, office::Staff(vault).LogIn(request.clerk, passphrase, NowMs()));
    RETURN_IF_ERROR(office::CheckMayChange(actor));
  }
  const office::OfficeLog::As acting(vault.log(), {actor});
  RETURN_IF_ERROR(vault.backups().NoteRestored());
  const bool keeps_passphrase =
      (opened.had_passphrase || request.add_passphrase) && !request.remove_passphrase;
  if (keeps_passphrase && !request.new_passphrase)
    return WithReason(absl::FailedPreconditionError("the restored vault needs a passphrase"),
                      "passphrase_needed");
  ASSIGN_OR_RETURN(std::string passphrase, keeps_passphrase ? request.new_passphrase() : std::string());
  const WipeOnExit wipe(passphrase);
  RETURN_IF_ERROR(vault.backups().ChangeLock(passphrase, opener.key_file));
  return keeps_passphrase;
}

// The events are in the order of the ledger.
std::vector<FinishRestore::Event> EventsSinceBackup(const office::Lost& lost) {
  std::multimap<uint64_t, FinishRestore::Event> by_entry;
  for (const office::LostBatch& batch : lost.batches) {
    const std::string numbers =
        office::IdRanges::Span(office::RecordId(batch.first_attestation.value()), batch.count).Text();
    by_entry.insert({batch.entry_index, {TimeText(batch.time_ms), "published", numbers}});
  }
  for (const office::LostChange& c : lost.latest) {
    const std::string_view what = c.successor                          ? "replaced"
                                  : c.status == ledger::Status::kValid ? "reinstated"
                                                                       : ledger::StatusName(c.status);
    by_entry.insert({c.entry_index, {TimeText(c.time_ms), std::string(what), fmt::to_string(c.attestation)}});
  }
  std::vector<FinishRestore::Event> events;
  events.reserve(by_entry.size());
  for (auto& [entry, event] : by_entry) events.push_back(std::move(event));
  return events;
}

absl::StatusOr<office::Lost> CompareRestoredVault(office::Registrar& registrar, FinishRestore::Reply& reply) {
  const absl::Status finished = office::Executor(registrar).FinishPending().status();
  if (IsAway(finished))
    return Annotate(finished,
                    reply.on_server
                        ? "to finish, run this command again"
                        : "the backup is in place; to finish, run `symbolon records waiting --send`");
  RETURN_IF_ERROR(finished);
  reply.erased = registrar.caught_up().erased;
  reply.replaced = registrar.caught_up().replaced;
  absl::StatusOr<office::Lost> lost = office::Executor(registrar).FindLost();
  reply.about_lost = std::string(lost.status().message());
  // The vault is whole by now. The next publication searches again.
  if (absl::IsUnavailable(lost.status())) return office::Lost();
  RETURN_IF_ERROR(lost.status());
  reply.happened = EventsSinceBackup(*lost);
  reply.lost = 0;
  for (const office::LostBatch& batch : lost->batches) *reply.lost += batch.count;
  if (!lost->batches.empty()) reply.about_lost = office::WhenSigned(*lost);
  return lost;
}

// Takes over nothing unless all files are files of erasures.
absl::StatusOr<std::vector<FinishRestore::TakenErasures>> TakeOverErasures(
    Context& context, const std::vector<std::string>& copies) {
  office::RecoveryNotes notes(context.vault());
  ASSIGN_OR_RETURN(std::set<std::string> all, notes.Erasures());
  std::vector<FinishRestore::TakenErasures> taken;
  for (const std::string& file : copies) {
    ASSIGN_OR_RETURN(const std::set<std::string> lines, office::ReadErasuresCopy(file));
    if (office::AreOfAnotherVault(lines, notes.NumbersMark()))
      context.options().warn(
          fmt::format("warning: {} belongs to another vault, so its notes have no effect here. Repeat this "
                      "command with the right file",
                      file));
    const size_t before = all.size();
    all.insert(lines.begin(), lines.end());
    taken.push_back({file, lines.size(), all.size() - before});
  }
  RETURN_IF_ERROR(office::AddErasures(std::move(all), context.vault().erasures_file()));
  return taken;
}

// Nobody has named these two files, so a wrong one does not stop the restore.
absl::Status TakeOverErasuresOfFolder(Context& context, const std::string& backup) {
  const auto read = [&](const std::string& file) -> absl::StatusOr<std::set<std::string>> {
    if (!files::FileExists(file)) return std::set<std::string>();
    absl::StatusOr<std::set<std::string>> lines = office::ReadErasuresCopy(file);
    if (ReasonOf(lines.status()) != "no_erasures_file") return lines;
    context.options().warn(
        fmt::format("warning: {}. Erasures and restrictions since the backup may be lost: put the right file "
                    "there, and restore again",
                    std::string(lines.status().message())));
    return std::set<std::string>();
  };
  const std::string own = office::ErasuresFile(context.profile().vault_file);
  RETURN_IF_ERROR(read(own).status());
  ASSIGN_OR_RETURN(std::set<std::string> lines, read(office::ErasuresIn(Path(backup).parent_path())));
  return office::AddErasures(std::move(lines), own);
}

// Returns false if only the revocation is left to do. Another recovery would end the request for its approval.
absl::StatusOr<bool> BeginDatabaseRecovery(Context& context, const FinishRestore& request,
                                           FinishRestore::Reply& reply) {
  office::Vault& vault = context.vault();
  RETURN_IF_ERROR(Annotate(office::CheckIsStateWide(vault.log().actor()),
                           "the administrator recovers the vault, without --clerk and --office"));
  ASSIGN_OR_RETURN(reply.erasures, TakeOverErasures(context, request.erasures));
  const bool has_new_notes =
      std::ranges::any_of(reply.erasures, [](const auto& one) { return one.new_notes > 0; });
  if (request.revoke_lost && !has_new_notes) {
    const auto state = context.connections().watch().Check(context.profile(), vault);
    if (state.ok() && state->last_lost != 0) return false;
  }
  RETURN_IF_ERROR(office::Fallback(vault).BeginRecovery());
  return true;
}

// No office can register until this is done, and the backup may lack a second clerk of the whole agency. So the rules
// do not stop the administrator, who could lift them anyway.
absl::Status RevokeLostInRecovery(Context& context, bool yes) {
  office::Vault& vault = context.vault();
  office::Author author = vault.log().author();
  author.actor.is_exempt |= vault.is_on_server() && HasWholeVault(author.actor);
  const office::OfficeLog::As as(vault.log(), std::move(author));
  return RevokeMissingAttestations(context, yes);
}

absl::Status WarnOfRestoredRequests(Context& context) {
  ASSIGN_OR_RETURN(const auto lapsed, office::Approvals(context.vault(), NowMs()).Lapsed());
  std::set<uint64_t> numbers;
  for (const office::LapsedRequest& one : lapsed) {
    if (one.why == "vault_restored") numbers.insert(one.number);
  }
  if (!numbers.empty())
    context.options().warn(
        fmt::format("warning: these requests for approval have lapsed, because the vault was restored: {}. "
                    "See `symbolon clerk requests`",
                    fmt::join(numbers, ", ")));
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<BackUpVault::Reply> BackUpVault::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  RETURN_IF_ERROR(context.vault().backups().CheckIsFile());
  ASSIGN_OR_RETURN(std::string passphrase, new_passphrase());
  const WipeOnExit wipe(passphrase);
  RETURN_IF_ERROR(context.vault().backups().BackUp(out, passphrase));
  return Reply{out};
}

absl::StatusOr<Done> PlaceBackup::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenProfile());
  const ClientProfile& profile = context.profile();
  if (!profile.vault_url.empty() || backup.empty()) return WrongKindOfRestore(profile);
  if (files::FileExists(profile.vault_file)) {
    ASSIGN_OR_RETURN(const bool is_empty, IsEmptyVault(profile, context.options().ask_passphrase));
    if (!is_empty) {
      return absl::AlreadyExistsError(profile.vault_file +
                                      " exists, and nothing is overwritten: move it away if it is damaged");
    }
  }
  const std::string unfinished = profile.vault_file + ".unfinished";
  std::error_code error;
  const auto remove_unfinished = [&] {
    for (const char* const ending : {"", "-wal", "-shm", "-journal"})
      std::filesystem::remove(unfinished + ending, error);
  };
  remove_unfinished();  // A restore may have been killed.
  const absl::StatusOr<bool> has_passphrase = AdoptBackup(context, *this, unfinished);
  if (!has_passphrase.ok()) {
    remove_unfinished();
    if (ReasonOf(has_passphrase.status()) == "wrong_passphrase") {
      return WithReason(
          absl::InvalidArgumentError(fmt::format("{}. {}", std::string(has_passphrase.status().message()),
                                                 office::kTryOriginalPassphraseFile)),
          "wrong_passphrase");
    }
    if (!absl::IsDataLoss(has_passphrase.status())) return has_passphrase.status();
    return absl::DataLossError(backup +
                               " is cut off or damaged, or is no backup: copy it again, or take another");
  }
  RETURN_IF_ERROR(TakeOverErasuresOfFolder(context, backup));
  // SQLite would apply what the former vault has left in its write-ahead log.
  for (const char* const ending : {"-wal", "-shm"})
    std::filesystem::rename(profile.vault_file + ending, profile.vault_file + ".former" + ending, error);
  std::filesystem::rename(unfinished, profile.vault_file, error);
  if (error) return absl::InternalError(fmt::format("renaming {}: {}", unfinished, error.message()));
  RETURN_IF_ERROR(files::SyncDirectory(std::filesystem::absolute(profile.vault_file).parent_path().string()));
  // ChangeLock has kept a copy.
  if (*has_passphrase) std::filesystem::remove(OpenerOf(profile, nullptr).key_file, error);
  return Done();
}

absl::StatusOr<FinishRestore::Reply> FinishRestore::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenProfile());
  if (context.profile().vault_url.empty() == database) return WrongKindOfRestore(context.profile());
  RETURN_IF_ERROR(context.OpenVault({.any_network = true, .even_if_rolled_back = true}));
  office::Vault& vault = context.vault();
  Reply reply;
  ASSIGN_OR_RETURN(const bool recovers, database ? BeginDatabaseRecovery(context, *this, reply) : false);
  reply.on_server = database;
  reply.vault = vault.file();
  ASSIGN_OR_RETURN(const bool has_replaced_key, office::HasReplacedKey(vault));
  if (has_replaced_key)
    context.options().warn(
        "warning: this backup has a key that was replaced: run `symbolon records rekey` again");
  RETURN_IF_ERROR(WarnOfRestoredRequests(context));
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(context.profile()));
  // Only a network with an agreement can be a successor. There, the vault is compared when it moves.
  if (trust.genesis().agreement != Digest{} &&
      ReasonOf(vault.network().CheckNetwork(trust.network())) == "other_network") {
    reply.needs_reattest = reply.restoring = true;
    if (recovers) RETURN_IF_ERROR(office::Fallback(vault).EndRecovery({}));
    return reply;
  }
  RETURN_IF_ERROR(context.OpenRegistrar());
  ASSIGN_OR_RETURN(const office::Lost lost, CompareRestoredVault(context.registrar(), reply));
  if (recovers) RETURN_IF_ERROR(office::Fallback(vault).EndRecovery(lost));
  if (!database && !lost.batches.empty())
    RETURN_IF_ERROR(office::RecoveryNotes(vault).NoteLastLostBatch(lost.batches.back().entry_index));
  if (revoke_lost) {
    RETURN_IF_ERROR(RevokeLostInRecovery(context, yes));
    reply.lost_revoked = true;
  }
  ASSIGN_OR_RETURN(const std::vector<office::Partner> partners, office::PartnersOf(vault));
  reply.has_partners = !partners.empty();
  RETURN_IF_ERROR(ListRecoveryTasks(context, reply));
  return reply;
}

absl::StatusOr<SetVaultPassphrase::Reply> SetVaultPassphrase::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenVault({.any_network = true}));
  const std::string key_file = OpenerOf(context.profile(), nullptr).key_file;
  ASSIGN_OR_RETURN(std::string passphrase, remove ? std::string() : new_passphrase());
  const WipeOnExit wipe(passphrase);
  RETURN_IF_ERROR(context.vault().backups().ChangeLock(passphrase, key_file));
  if (passphrase.empty()) return Reply{key_file};
  std::error_code ignored;  // ChangeLock has kept a copy.
  std::filesystem::remove(key_file, ignored);
  ASSIGN_OR_RETURN(auto former, context.vault().backups().RetiredKeyFiles(key_file));
  return Reply{"", std::move(former)};
}

absl::StatusOr<RekeyVault::Reply> RekeyVault::Run(Context& context) const {
  RETURN_IF_ERROR(context.OpenProfile());
  std::string passphrase;
  const WipeOnExit wipe(passphrase);
  const office::Opener next = OpenerOf(context.profile(), [&]() -> absl::StatusOr<std::string> {
    ASSIGN_OR_RETURN(passphrase, passphrase.empty() ? new_passphrase() : passphrase);
    return passphrase;
  });
  const absl::Status opened = context.OpenVault({.any_network = true});
  if (ReasonOf(opened) != "rekeying") RETURN_IF_ERROR(opened);
  ASSIGN_OR_RETURN(auto database, office::OpenDatabase(VaultPlace(context.profile()), /*create=*/false));
  ASSIGN_OR_RETURN(const bool has_begun, office::IsBeingRekeyed(*database));
  if (!has_begun) {
    RETURN_IF_ERROR(opened);
    RETURN_IF_ERROR(office::CheckIsStateWide(context.vault().log().actor()));
    RETURN_IF_ERROR(
        context.Confirm(yes, "Nobody can use the vault until it has its new key, and all log-ins end."));
    RETURN_IF_ERROR(office::BeginRekeying(context.vault(), next));
  }
  context.CloseVault();
  ASSIGN_OR_RETURN(const office::RekeyedVault done,
                   office::FinishRekeying(std::move(database), next, context.options().progress));
  context.options().progress("", 0, 0);
  return Reply{done.key_file, done.former_key_files, done.log_key, done.damaged,
               "The old key still opens all earlier copies of the vault, and notices for the old card. It "
               "also tells the places in status lists, and confirms guessed numbers in the file of erasures "
               "(docs/guides/stolen-computer.md)."};
}

absl::StatusOr<IdentifyVault::Reply> IdentifyVault::Run(Context& context) const {
  ClientProfile owner;
  owner.vault_file = file;
  ASSIGN_OR_RETURN(
      const auto vault,
      office::Vault::Open(file, OpenerOf(owner, context.options().ask_passphrase), /*create=*/false));
  ASSIGN_OR_RETURN(const std::optional<office::AttestedBatch> batch, vault->records().NextBatch(RecordId()));
  return batch ? Reply{batch->first_attestation} : Reply();
}

}  // namespace symbolon::app
