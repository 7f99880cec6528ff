#pragma once
// A vault on a database server can be rolled back while its servers run: by a restore, or when a lagging standby is
// promoted. So each server remembers in files what it has seen, and the vault says whether it waits for a recovery.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "office/model/recovery.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Returns Unavailable with the reason `vault_behind`, this cause and the remedy.
absl::Status VaultBehind(std::string_view cause);

struct FallbackState {
  uint64_t recovery = 0;     // Each recovery has a greater number than those before it. 0: there was none.
  uint64_t last_lost = 0;    // This entry has the last lost batch that a recovery has found and not revoked.
  bool is_marked = false;    // Some server has found the vault behind since that recovery.
  bool lacks_seen = false;   // The log lacks the last line that this server has seen.
  bool must_repeat = false;  // This server has not replayed what it knows since that recovery.
  bool is_current() const { return !is_marked && !lacks_seen && !must_repeat; }
};

// The class is cheap to make. Several programs may share a server's files.
class Fallback {
 public:
  explicit Fallback(Vault& vault);

  // Compares the vault with what this server has seen, in two statements.
  absl::StatusOr<FallbackState> State();
  // Tells whether the vault lacks one of these batches, given by entry, or one of these statuses. It had counted `known`
  // transactions before they were read from the ledger.
  absl::StatusOr<bool> LacksAnyOf(const std::map<uint64_t, Bytes>& batches,
                                  const std::map<AttestationNumber, ledger::Status>& statuses,
                                  uint64_t known);
  // Between these two calls, status changes that reach the ledger before the vault do not count as lost. Call EndSubmitting
  // only if BeginSubmitting has returned true.
  absl::StatusOr<bool> BeginSubmitting();
  absl::Status EndSubmitting() { return settings_.Remove("submitting"); }
  // Remembers the head of the log and the removals of staff, if the vault is current. It may wait for the standby.
  absl::Status Remember();
  // Stops all servers, unless a recovery has ended since `state` was read.
  absl::Status MarkBehind(const FallbackState& state);

  // BeginRecovery stops all servers. EndRecovery lets each continue once it has replayed what it knows.
  absl::Status BeginRecovery();
  absl::Status EndRecovery(const Lost& lost);
  absl::Status NoteLostAreRevoked() { return settings_.Remove("recovery lost"); }
  // Replays the removals of staff that this server knows of, copies its traces (below) to the vault, and
  // accepts the recovery.
  absl::Status Rejoin(uint64_t recovery);

  // Returns the acting office's tasks to enter lost work again. Each item's name maps to the time after which work was lost.
  absl::StatusOr<std::map<std::string, uint64_t>> ToEnterAgain();
  // Takes an item off the list of the acting office alone.
  absl::Status Dismiss(const std::string& item);

  // Staff calls these in its transactions. They do nothing for a vault in a file.
  absl::Status NoteRemoved(const std::string& name);
  absl::Status NoteAdded(const std::string& name);
  // Returns a name that no person can have. With it, NoteRemoved and NoteAdded track a person's passphrase.
  static std::string PassphraseOf(const std::string& name) { return name + "\npassphrase"; }
  // Returns true once for a name whose removal was to be replayed while the vault did not know it.
  absl::StatusOr<bool> TakeRemoval(const std::string& name);

  // A trace is a short hash of a record's number and person. It tells which rows a lost attestation may have been.
  // Call this before records are suspended, replaced or ended. If it fails, a later RowHold merely holds more rows.
  absl::Status NoteTraces(const std::vector<RecordId>& ids);
  // Returns true if a trace of the hold fits this record. A missing trace fits every record.
  absl::StatusOr<bool> MayConcern(const RowHold& hold, const identity::Record& record, ByteView number);

 private:
  std::string File(const char* extension) const;
  absl::StatusOr<uint64_t> Hash(ByteView text);
  absl::StatusOr<uint64_t> TraceOf(const identity::Record& record, ByteView number);
  absl::Status NoteLossSince(uint64_t recovery, uint64_t time_ms);
  absl::Status RepeatRemovals();
  absl::Status ShutOutBarred();
  absl::Status GiveTraces();

  Vault& vault_;
  Settings settings_;
  Bytes salt_;
};

}  // namespace symbolon::office
