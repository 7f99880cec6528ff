#pragma once
// Decides whether a program may use a vault on a database server, which may have fallen back (office/vault/recovery/fallback.h).

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <mutex>

#include "api/client.h"
#include "client/profile.h"
#include "office/vault/recovery/fallback.h"

namespace symbolon::office {

// Thread-safe.
class VaultWatch {
 public:
  // `on_recovery` is called before the first check passes after a recovery. Open vaults have stale caches then.
  explicit VaultWatch(std::function<void()> on_recovery) : on_recovery_(std::move(on_recovery)) {}

  // Fails with `vault_behind`, and tells all servers, if the vault lacks what this server has seen or the ledger has. It asks
  // the ledger unless it has within `max_age`; a node that is away or lags proves nothing. After a recovery, it first repeats
  // what this server knows, so the caller must not have the turn to sign. A vault in a file always passes.
  absl::StatusOr<FallbackState> Check(const ClientProfile& profile, Vault& vault,
                                      std::chrono::seconds max_age = std::chrono::seconds(30));
  // Returns true if Check has nothing to refuse or to repeat. It needs no refreshed vault, and asks no node.
  bool IsCurrent(Vault& vault);

 private:
  bool IsLedgerAhead(const ClientProfile& profile, Vault& vault, uint64_t last_lost,
                     std::chrono::seconds max_age);
  absl::StatusOr<bool> CompareWithLedger(ClientProfile profile, Vault& vault, uint64_t last_lost);
  absl::Status Rejoin(const ClientProfile& profile, Vault& vault);

  const std::function<void()> on_recovery_;
  std::atomic<uint64_t> recovery_ = UINT64_MAX;  // of the last check that has passed
  std::timed_mutex rejoining_;
  std::mutex comparing_;  // guards the members below
  std::optional<std::chrono::steady_clock::time_point> compared_;
  std::unique_ptr<api::Client> client_;
  std::pair<uint64_t, uint64_t> harmless_;  // counts of ledger and vault whose difference was no loss
};

}  // namespace symbolon::office
