#pragma once
// Operations that back up and restore the vault (an office's encrypted record store), and change its passphrase or key
// (docs/guides/recovery.md).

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

// Installs a backup as the vault, which must be missing or empty. No record is readable until FinishRestore has run.
struct PlaceBackup {
  static constexpr Policy kPolicy{"records place-backup", Right::kAdminister, Audit::kChange};
  std::string backup{};
  AskPassphrase backup_passphrase{};
  // The clerk to log instead of the caller. The clerk is authenticated against the backup, since there is no vault yet.
  std::string clerk{};
  AskPassphrase clerk_passphrase{};
  // Asked if the vault is to have a passphrase. Without an answer, nothing is restored.
  AskPassphrase new_passphrase{};
  bool remove_passphrase = false;  // The vault gets a key file in place of its passphrase.
  bool add_passphrase = false;     // The vault gets one even if the backup is from before it had one.
  using Reply = Done;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Compares a restored vault with the ledger, and tells what has happened since the backup.
struct FinishRestore {
  static constexpr Policy kPolicy{"records restore", Right::kAdminister, Audit::kChange};
  bool database = false;  // PostgreSQL was restored with its own tools
  // With `database`, the paths of other servers' records.vault.erasures files, which list the erased records.
  // Another kind of file is refused with the reason `no_erasures_file`, before anything changes.
  std::vector<std::string> erasures{};
  // `revoke_lost` revokes the office's attestations (record hashes on the ledger) whose records the vault lacks. `yes`
  // skips the confirmation prompt.
  bool revoke_lost = false, yes = false;
  struct Event {
    std::string time, change, attestations;
    SYMBOLON_FIELDS(time, change, attestations);
  };
  struct TakenErasures {
    std::string file;
    uint64_t notes = 0, new_notes = 0;  // how many the file has, and how many of them this server lacked
    SYMBOLON_FIELDS(file, notes, new_notes);
  };
  struct Reply : RecoveryTasks {
    std::string vault;
    // True if the vault belongs to the network that the current network has replaced. Nothing was compared then.
    Omittable<bool> needs_reattest;
    std::vector<Event> happened;   // what has changed on the ledger since the backup
    Omittable<bool> has_partners;  // whether the office has partners with which it exchanges notices
    // `erased` counts the records that were erased after the backup, and have now been erased again. `replaced` counts
    // the records whose newer version the backup lacks, and which therefore wait for a clerk's decision.
    uint64_t erased = 0, replaced = 0;
    std::optional<uint64_t> lost;  // the number of attestations that the vault lacks, if known yet
    std::string about_lost;        // when those attestations were signed, or why that is unknown
    Omittable<bool> lost_revoked;
    std::vector<TakenErasures> erasures;
    bool on_server = false;  // whether the vault is on a database server
    SYMBOLON_MORE_FIELDS(RecoveryTasks, vault, needs_reattest, happened, has_partners, erased, replaced, lost,
                         lost_revoked, erasures);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Protects the vault with a passphrase. With `remove`, switches back to a key file.
struct SetVaultPassphrase {
  static constexpr Policy kPolicy{"records passphrase", Right::kAdminister, Audit::kChange};
  bool remove = false;
  AskPassphrase new_passphrase{};
  struct Reply {
    std::string key_file{};  // empty if the passphrase opens the vault
    std::vector<std::string> former_key_files{};
    SYMBOLON_FIELDS(former_key_files);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Replaces the vault's encryption key, its key file or passphrase, and the key that decrypts partners' notices. Other
// use of the vault pauses meanwhile. After an interruption, repeat the request to resume.
struct RekeyVault {
  static constexpr Policy kPolicy{"records rekey", Right::kAdminister, Audit::kChange};
  bool yes = false;                // skips the confirmation prompt
  AskPassphrase new_passphrase{};  // only for a vault that has a passphrase
  struct Reply {
    std::string key_file;  // empty if the new passphrase opens the vault
    std::vector<std::string> former_key_files;
    std::string log_key;          // the key that verifies later exports of the audit log
    uint64_t damaged = 0;         // the number of values that the old key could not decrypt
    std::string old_key_reveals;  // tells the user what the old key can still decrypt
    SYMBOLON_FIELDS(key_file, former_key_files, log_key, damaged, old_key_reveals);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Returns the first attestation number in a vault file. Looking that number up on the ledger identifies the vault's
// owner. No client profile is needed.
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
