#pragma once
// Decides whether a program may use a vault on a database server, which a restore or a failover may have rolled back
// (office/vault/recovery/fallback.h).

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <mutex>

#include "api/client.h"
#include "client/profile/profile.h"
#include "office/vault/recovery/fallback.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Thread-safe.
class VaultWatch {
 public:
  // `on_recovery` is called before the first check passes after a recovery. Open vaults have stale caches then.
  explicit VaultWatch(std::function<void()> on_recovery) : on_recovery_(std::move(on_recovery)) {}

  // Fails with `vault_behind`, and tells all servers, if the vault lacks changes that this server has seen or that the
  // ledger has. It asks the ledger at most once per `max_age`, and ignores an unreachable or lagging node. After a
  // recovery, it first replays the changes that this server has recorded, so the caller must not hold the signing lock.
  // A file-based vault always passes.
  absl::StatusOr<FallbackState> Check(const ClientProfile& profile, Vault& vault,
                                      std::chrono::seconds max_age = std::chrono::seconds(30));
  // Returns true if no rollback is known and no changes need replaying. The vault need not be refreshed first, and no
  // node is contacted.
  bool IsCurrent(Vault& vault);

 private:
  // These tell whether the ledger has changes that the vault lacks. They skip the entries up to `last_lost`, which is
  // the last batch that a recovery has already found missing. IsLedgerAhead asks at most once per `max_age`.
  bool IsLedgerAhead(const ClientProfile& profile, Vault& vault, uint64_t last_lost,
                     std::chrono::seconds max_age);
  absl::StatusOr<bool> CompareWithLedger(ClientProfile profile, Vault& vault, uint64_t last_lost);
  // After a recovery, replays the erasures and restrictions that this server has recorded.
  absl::Status Rejoin(const ClientProfile& profile, Vault& vault);

  const std::function<void()> on_recovery_;
  std::atomic<uint64_t> recovery_ = UINT64_MAX;  // FallbackState::recovery at the last successful check
  std::mutex rejoining_;
  std::mutex comparing_;  // guards the members below
  std::optional<std::chrono::steady_clock::time_point> compared_;
  std::unique_ptr<api::Client> client_;
  // The last pair of counts, from the ledger and from the vault, that differed although no data was missing.
  std::pair<uint64_t, uint64_t> harmless_;
};

}  // namespace symbolon::office
