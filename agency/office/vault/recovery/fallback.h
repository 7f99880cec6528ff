#pragma once
// Detects and handles the rollback of a vault on a database server. A restore, or the promotion of a lagging standby,
// can roll the vault back while application servers use it. Each server therefore saves the latest state that it has
// seen in local files, and the vault stores whether it needs a recovery.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "office/model/recovery.h"
#include "office/vault/search/vault_with_search.h"
#include "office/vault/staff/staff_removals.h"

namespace symbolon::office {

// Returns the error for a vault that was rolled back: Unavailable with the reason `vault_behind`. Its message states
// `cause` and the remedy.
absl::Status VaultBehind(std::string_view cause);

struct FallbackState {
  // The number of the last recovery, or 0 if there was none. The numbers increase.
  uint64_t recovery = 0;
  // The ledger entry of the last batch that a recovery found missing from the vault, and did not revoke.
  uint64_t last_lost = 0;
  bool is_marked = false;   // A server has detected a rollback since the last recovery.
  bool lacks_seen = false;  // The log lacks the last line that this server has seen.
  // The vault was recovered, and this server has yet to repeat its locally saved changes in it, by calling Rejoin.
  bool must_repeat = false;
  bool is_current() const { return !is_marked && !lacks_seen && !must_repeat; }
};

// Gives one application server access to the rollback state. It is cheap to construct. Several programs may share a
// server's local files.
class Fallback {
 public:
  explicit Fallback(VaultWithSearch& vault);

  // Compares the vault with what this server has seen, in two SQL statements.
  absl::StatusOr<FallbackState> State();
  // Tells whether the vault lacks any of these batches (keyed by ledger entry) or statuses, which were read from the
  // ledger. `known` is the vault's count of its ledger transactions from before that read.
  absl::StatusOr<bool> LacksAnyOf(const std::map<uint64_t, Bytes>& batches,
                                  const std::map<AttestationNumber, ledger::Status>& statuses,
                                  uint64_t known);
  // Between these two calls, status changes that reach the ledger before the vault do not count as lost. Call
  // EndSubmitting only if BeginSubmitting has returned true.
  absl::StatusOr<bool> BeginSubmitting();
  absl::Status EndSubmitting() { return settings_.Remove("submitting"); }
  // Saves the head of the audit log and the removals of staff in this server's files, unless the vault was rolled
  // back. It may wait for the standby database.
  absl::Status Remember();
  // Marks the vault as rolled back, which stops all servers from using it. Does nothing if a recovery has finished
  // since `state` was read.
  absl::Status MarkBehind(const FallbackState& state);

  // BeginRecovery stops all servers from using the vault. After EndRecovery, each server may continue once it has
  // called Rejoin.
  absl::Status BeginRecovery();
  absl::Status EndRecovery(const Lost& lost);
  // Clears FallbackState::last_lost. Call it after the missing batches were revoked.
  absl::Status NoteLostAreRevoked() { return settings_.Remove("recovery lost"); }
  // Replays the removals of staff that this server knows of, copies the server's traces (short hashes of records) to
  // the vault, and accepts the recovery.
  absl::Status Rejoin(uint64_t recovery);

  // Returns the tasks that remind the current user's office to re-enter work that a rollback has lost. The key is the
  // task's name, and the value is the time after which work was lost.
  absl::StatusOr<std::map<std::string, uint64_t>> ToEnterAgain();
  // Removes the task named `item` from ToEnterAgain, only for the current user's office.
  absl::Status Dismiss(const std::string& item);

  // Saves a trace of each record: a short hash of its register number and person. If a rollback loses the record, the
  // trace identifies the table rows that may contain it. Call this before records are suspended, replaced, revoked or
  // erased. A failure only means that more rows are blocked from publication after a rollback.
  absl::Status NoteTraces(const std::vector<RecordId>& ids);
  // Tells whether this record may be in the lost batch that `hold` describes. Returns true if the record matches a
  // trace from that batch, or if a trace is missing.
  absl::StatusOr<bool> MayConcern(const RowHold& hold, const identity::Record& record, ByteView number);

 private:
  std::string File(const char* extension) const;
  absl::StatusOr<uint64_t> TraceOf(const identity::Record& record, ByteView number);
  // Adds the task to re-enter the work that was done after `time_ms`.
  absl::Status NoteLossSince(uint64_t recovery, uint64_t time_ms);
  // Replays the removals of staff that the rollback has undone.
  absl::Status RepeatRemovals();
  // Removes the staff whose removal is pending, and disables the old passphrases that the rollback has brought back.
  absl::Status ApplyPendingRemovals();
  // Copies the traces of lost records from this server's file to the vault.
  absl::Status GiveTraces();

  VaultWithSearch& vault_;
  Settings settings_;
  StaffRemovals removals_{vault_};
};

}  // namespace symbolon::office
