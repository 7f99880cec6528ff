#pragma once
// Refusals that a client can act on. After each of them the proposal is surely not in the log.

#include <absl/status/status.h>

#include <optional>

#include "consensus/types.h"

namespace symbolon::consensus {

// Reasons (base/error_reason.h) of a refused message. The leader says that this node has lost what it acknowledged:
inline constexpr char kEntriesLost[] = "entries_lost";
// The sender was heard in a later life before:
inline constexpr char kOldIncarnation[] = "old_incarnation";

// FailedPrecondition: this node does not lead. `leader` does, if it is known.
absl::Status NotLeaderError(std::optional<NodeId> leader);
bool IsNotLeader(const absl::Status& status);

// Unavailable: leadership is moving to `target`. Try there, or here again if the transfer fails.
absl::Status TransferringError(NodeId target);
bool IsTransferring(const absl::Status& status);

// ResourceExhausted: too much is waiting already. Try again after a pause.
absl::Status BusyError(size_t waiting, size_t limit);
bool IsBusy(const absl::Status& status);

// ResourceExhausted: the leader's disk is full. Try again when another node leads, or when space
// is free again.
absl::Status NoSpaceError();
bool IsNoSpace(const absl::Status& status);

// InvalidArgument, from Raft::Step: the leader has shown this node two logs in its term, which differ up to `index`.
absl::Status TwoLogsError(Index index);
bool IsTwoLogs(const absl::Status& status);

// The node to ask instead: the leader of a NotLeaderError, the target of a TransferringError.
std::optional<NodeId> RetryAt(const absl::Status& status);

}  // namespace symbolon::consensus
