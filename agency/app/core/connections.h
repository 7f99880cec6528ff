#pragma once
// The state that the application keeps between calls: the key of the vault (the encrypted record store), the write
// queue, and bounded connection pools.

#include <atomic>
#include <chrono>
#include <memory>
#include <optional>
#include <string>

#include "app/core/application.h"
#include "app/core/pool.h"
#include "base/gatherer.h"
#include "client/offline/post_link.h"
#include "client/passports/known_tags.h"
#include "client/profile/profile.h"
#include "office/executor/vault_watch.h"
#include "office/executor/write_queue.h"
#include "office/vault/vault.h"

namespace symbolon {
class PaperChecker;
}

namespace symbolon::office {
class RecordReporter;
}

namespace symbolon::app {

// Thread-safe.
class Connections {
 public:
  explicit Connections(ApplicationOptions options);
  ~Connections();

  const ApplicationOptions& options() const { return options_; }
  // Reads the profile anew, because a renewal or a migration changes it while a server runs.
  absl::StatusOr<ClientProfile> Profile() const { return LoadProfile(options_.profile_file, options_.note); }
  // Returns the profile's role, which is read once.
  absl::StatusOr<std::string> ProfileRole();

  // Leases an open vault, not yet bound to a caller. With `create`, a missing vault is created, unless it belongs on a
  // database server. `from_reserve` uses a separate pool, so that callers who wait for the signing lock cannot block
  // log-ins, verification and background work.
  absl::StatusOr<std::shared_ptr<office::Vault>> LeaseVault(const ClientProfile& profile,
                                                            const AskPassphrase& ask_passphrase,
                                                            bool create = false,
                                                            const office::VaultKey* callers_key = nullptr,
                                                            bool from_reserve = false);
  absl::StatusOr<std::shared_ptr<api::Client>> LeaseNodes(const ClientProfile& profile);
  // Leases a document checker that queries the profile's nodes, or uses the offline trust bundle. If both flags are
  // set, the bundle is the fallback.
  absl::StatusOr<std::shared_ptr<PaperChecker>> LeaseChecker(bool asks_nodes, bool uses_bundle);
  // Starts updating the offline trust bundle and status snapshot in the background.
  offline::PostLink& StartSyncing() {
    return link_.emplace(offline::Post{options_.post.trust_file, options_.profile_file});
  }
  passports::OpenChecks& open_checks() { return open_checks_; }
  // Closes the connections that no call uses.
  void CloseIdle();

  // Caches the vault's key, so that the vault opens without a passphrase from now on.
  void KeepKeyOf(const office::Vault& vault);
  // Defers unlocking the vault, and caching its key, until the database is reachable. `passphrase` is null if a key
  // file opens the vault.
  void UnlockLater(AskPassphrase passphrase);
  // Reads the current key from the vault, so it returns the new key after a re-keying. It asks for no passphrase.
  absl::StatusOr<office::VaultKey> CurrentVaultKey();
  // Returns the cached vault key, or null if there is none yet.
  std::shared_ptr<const office::VaultKey> key();
  // Returns the write queue on a server that has the vault's key. Otherwise returns null, and each call signs by
  // itself.
  office::WriteQueue* queue() { return options_.is_server && key() != nullptr ? &queue_ : nullptr; }
  // Returns the object that reports the statuses and receipts of records. It works only while the vault opens without a
  // passphrase.
  office::RecordReporter& reporter() { return *reporter_; }
  // Returns a second reporter, for printing certificates. Printing waits for the nodes' signatures, so it has a
  // separate queue and delays no other call.
  office::RecordReporter& printer() { return *printer_; }

  // Returns the object that detects a rollback of the vault's database.
  office::VaultWatch& watch() { return watch_; }
  // Checks quickly, for a call that has leased no vault, that the vault was not rolled back. If it returns false, run
  // the full VaultWatch::Check.
  bool IsVaultCurrent();

 private:
  // Answers a batch of concurrent IsVaultCurrent calls.
  void AnswerRollbackChecks(const std::vector<bool*>& answers);

  struct NodeLink {
    std::unique_ptr<api::Client> client;
    std::chrono::steady_clock::time_point opened;
  };

  std::optional<AskPassphrase> later();
  absl::StatusOr<std::unique_ptr<office::Vault>> OpenUnlockedVault();
  absl::StatusOr<std::unique_ptr<office::Vault>> OpenVault(const ClientProfile& profile,
                                                           const AskPassphrase& ask_passphrase, bool create,
                                                           const office::VaultKey* callers_key = nullptr);

  const ApplicationOptions options_;
  absl::Mutex mutex_;
  std::string profile_role_ ABSL_GUARDED_BY(mutex_);
  std::shared_ptr<const office::VaultKey> key_ ABSL_GUARDED_BY(mutex_);
  // The argument of UnlockLater, stored until `key_` is set.
  std::optional<AskPassphrase> later_ ABSL_GUARDED_BY(mutex_);
  std::atomic<bool> was_file_ = false;      // whether the vault was a file when `key_` was set
  std::atomic<bool> has_mappings_ = false;  // whether an older release's mapping files were imported
  // The web interface runs up to 64 jobs at once.
  Pool<office::Vault> vaults_{"connections to the vault", {.leased = 64, .idle = 8}};
  Pool<office::Vault> reserve_{"connections to the vault", {.leased = 16, .idle = 4}};
  // IsVaultCurrent uses the connection in `watched_`, and `watchers_` batches its concurrent calls.
  Pool<office::Vault> watched_{"connections to the vault", {.leased = 1, .idle = 1}};
  Gatherer<bool> watchers_{[this](const Gatherer<bool>::Take& take) { AnswerRollbackChecks(take()); },
                           absl::Seconds(1)};
  Pool<NodeLink> nodes_{"connections to the nodes", {.leased = 64, .idle = 4}};
  std::optional<offline::PostLink> link_;
  Pool<PaperChecker> checkers_;
  passports::OpenChecks open_checks_;
  office::WriteQueue queue_;
  const std::unique_ptr<office::RecordReporter> reporter_, printer_;
  office::VaultWatch watch_;
};

// Returns the means to open the profile's vault: its key file, or else the passphrase. If a passphrase is required and
// `ask_passphrase` is null, opening fails with the reason `passphrase_needed`.
office::Opener OpenerOf(const ClientProfile& profile, const AskPassphrase& ask_passphrase);

}  // namespace symbolon::app
