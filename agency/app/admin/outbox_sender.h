#pragma once
// Sends what the vault has accepted, but the ledger or the nodes' status lists still lack. It decides nothing.

#include <chrono>
#include <optional>
#include <utility>

#include "app/core/application.h"
#include "app/core/connections.h"
#include "office/vault/outbox/ledger_outbox.h"

namespace symbolon::app {

// Not thread-safe.
class OutboxSender {
 public:
  // `connections` must outlive this object.
  OutboxSender(Connections& connections, CallOptions call)
      : connections_(&connections), call_(std::move(call)) {}

  // Call this every few seconds. It uses the network only for what the previous call has also found waiting, because an
  // act in progress sends its own changes. It does nothing while the vault is missing, locked or away.
  absl::Status Run();

 private:
  struct Waiting {
    std::optional<office::WaitingChange> change{};
    bool has_lists = false;
    bool operator==(const Waiting&) const = default;
  };

  Connections* connections_;
  CallOptions call_;
  Waiting seen_;
  absl::Status outcome_;
  std::chrono::steady_clock::time_point next_attempt_;
};

}  // namespace symbolon::app
