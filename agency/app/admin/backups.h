#pragma once
// Operations on the vault as a whole: its backups, and what unlocks it (docs/guides/recovery.md).

#include "app/core/application.h"
#include "app/tasks/tasks.h"

namespace symbolon::app {

// Writes the vault to one encrypted file. A vault on a database server is refused.
struct BackUpVault {
  static constexpr Policy kPolicy{"records backup", Right::kAdminister, Audit::kChange};
  std::string out{};
  AskPassphrase new_passphrase{};
  struct Reply {
    std::string backup;
    SYMBOLON_FIELDS(backup);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Copies a backup to the place of a missing or empty vault. The vault shows no record until FinishRestore has run.
struct PlaceBackup {
  static constexpr Policy kPolicy{"records place-backup", Right::kAdminister, Audit::kChange};
  std::string backup{};
  AskPassphrase backup_passphrase{};
  // The log names this clerk instead of the caller. Only the backup can authenticate a clerk.
  std::string clerk{};
  AskPassphrase clerk_passphrase{};
  using Reply = Done;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Compares a restored vault with the ledger, and tells what has happened since the backup.
struct FinishRestore {
  static constexpr Policy kPolicy{"records restore", Right::kAdminister, Audit::kChange};
  bool database = false;                  // PostgreSQL was restored with its own tools
  std::vector<std::string> erasures{};    // with `database`: the files of erasures that other servers have
  bool revoke_lost = false, yes = false;  // revoke the attestations that the vault lacks; `yes`: do not ask
  struct Event {
    std::string time, change, attestations;
    SYMBOLON_FIELDS(time, change, attestations);
  };
  struct Reply : RecoveryTasks {
    std::string vault;
    Omittable<bool> needs_reattest;  // it is a predecessor's vault, so nothing was compared
    std::vector<Event> happened;
    Omittable<bool> has_partners;
    uint64_t erased = 0, replaced = 0;
    std::optional<uint64_t> lost;  // attestations that the vault lacks; none: not known yet
    std::string about_lost;        // when they were signed, or why that is not known
    Omittable<bool> lost_revoked;
    bool on_server = false;
    SYMBOLON_MORE_FIELDS(RecoveryTasks, vault, needs_reattest, happened, has_partners, erased, replaced, lost,
                         lost_revoked);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Locks the vault with a passphrase, or with `remove` by its key file again.
struct SetVaultPassphrase {
  static constexpr Policy kPolicy{"records passphrase", Right::kAdminister, Audit::kChange};
  bool remove = false;
  AskPassphrase new_passphrase{};
  struct Reply {
    std::string key_file{};  // empty: the passphrase opens the vault
    std::vector<std::string> former_key_files{};
    SYMBOLON_FIELDS(former_key_files);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Replaces the vault's key, its key file or passphrase, and its notice key. The vault pauses meanwhile. After an
// interruption, repeating the request resumes it.
struct RekeyVault {
  static constexpr Policy kPolicy{"records rekey", Right::kAdminister, Audit::kChange};
  bool yes = false;                // do not ask
  AskPassphrase new_passphrase{};  // only for a vault that has a passphrase
  struct Reply {
    std::string key_file;  // empty: the new passphrase opens the vault
    std::vector<std::string> former_key_files;
    std::string log_key;
    uint64_t damaged = 0;  // values that the old key did not open
    std::string old_key_reveals;
    SYMBOLON_FIELDS(key_file, former_key_files, log_key, damaged, old_key_reveals);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives the first attestation in any vault's file, by which the ledger tells whose vault it is. It needs no profile.
struct IdentifyVault {
  static constexpr Policy kPolicy{"network identify-vault", Right::kAdminister, Audit::kNone};
  std::string file{};
  struct Reply {
    std::optional<AttestationNumber> first_attestation{};
    SYMBOLON_FIELDS(first_attestation);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
