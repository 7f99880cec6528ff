#pragma once
// Lists the changes that a vault has stored, but that the ledger or the signed status lists do not have yet. Each
// change is stored before it is sent, so any later process can finish it after a crash.

#include <absl/status/statusor.h>

#include <map>
#include <optional>
#include <vector>

#include "office/model/version.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

class VaultWithRecords;

// A status list older than this is signed again when a document that it covers is issued.
inline constexpr uint64_t kListIsNewMs = 3'600'000;

struct WaitingChange {
  RecordId id{};
  uint64_t since_ms = 0;  // when the vault accepted it
  bool operator==(const WaitingChange&) const = default;
};

// If the error may pass, this adds that `what` is stored but not yet in effect, and what will send it.
absl::Status AsUnsent(const absl::Status& status, std::string_view what);

// This reason tells a caller that the vault has its whole act, and sends it when a node answers.
inline constexpr char kUnsent[] = "unsent";
// Gives that reason to an error that may pass, unless it has a reason already.
absl::Status WithReasonUnsent(const absl::Status& status);

class LedgerOutbox {
 public:
  explicit LedgerOutbox(VaultWithRecords& vault);

  // Returns the first id of each batch that has no receipt, the oldest first.
  absl::StatusOr<std::vector<RecordId>> Pending();
  absl::StatusOr<VaultBatch> PendingBatch(RecordId first);
  // Returns the revocations, replacements and erasures that can be sent now.
  absl::StatusOr<std::vector<DueChange>> Due(size_t most);
  // Returns the attestations whose suspension or reinstatement is to be sent.
  absl::StatusOr<std::vector<AttestationNumber>> DueSuspensions(uint64_t most = INT64_MAX,
                                                                AttestationNumber from = {});
  // Tells whether the ledger may lack this version, or a change of its status.
  absl::StatusOr<bool> IsUnsent(const Version& version);
  // Returns the oldest new record or status change that waits for the ledger, if there is one.
  absl::StatusOr<std::optional<WaitingChange>> Oldest();

  // Queues the status list that covers this record version for signing, unless the list was last signed after
  // `unless_signed_after_ms`. Every status change queues its list.
  absl::Status MarkListDue(RecordId id, uint64_t unless_signed_after_ms = INT64_MAX);
  absl::Status MarkAllListsDue();
  absl::StatusOr<std::vector<uint64_t>> DueLists();
  absl::Status MarkListSigned(uint64_t list, uint64_t now_ms);
  // Returns when each list was last signed. A list that is queued for signing has the time 0.
  absl::StatusOr<std::map<uint64_t, uint64_t>> SignedLists();

 private:
  VaultWithRecords& vault_;
  Database& database_;
};

}  // namespace symbolon::office
