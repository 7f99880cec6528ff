#pragma once
// The inbox keeps this vault's deaths and partners' notices, and follows what becomes of them
// (docs/guides/notices.md). It changes no record.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/client.h"
#include "ledger/proofs/trust.h"
#include "office/notices/partners.h"
#include "office/vault/notices/notice_store.h"

namespace symbolon::office {

// Not thread-safe.
class Inbox {
 public:
  Inbox(Vault& vault, uint64_t now_ms) : vault_(vault), store_(vault), now_ms_(now_ms) {}

  // Compares up to `most` new deaths and as many other new records, and follows changed deaths. Returns false
  // if more are left.
  absl::StatusOr<bool> Compare(uint64_t most = UINT64_MAX);
  // Updates the notice of one death from its record, and runs its comparison if that is due.
  absl::Status Refresh(uint64_t id);
  // Makes the next comparison cover all deaths.
  absl::Status CompareAgain();
  // Returns the number of the notice that a death in this vault has.
  absl::StatusOr<uint64_t> NoticeOf(RecordId death);
  // Asks the ledger for the statuses of partners' records: for each once a day, or for `all` now.
  absl::Status Follow(api::Client& client, const ledger::Trust& trust, bool all = false);
  // Asks the ledger now for the statuses of these notices' records.
  absl::Status FollowNow(api::Client& client, const ledger::Trust& trust, const std::vector<uint64_t>& ids);

  // Says whether this message, or a later one of its thread, was stored before.
  absl::StatusOr<bool> Has(const Partner& partner, const NoticeMessage& message);
  // Stores a message that the caller has checked against the ledger. `type` is null for a withdrawal.
  absl::Status Take(const Partner& partner, const NoticeMessage& message, const identity::RecordType* type,
                    const Digest& network, AttestationNumber attestation);

 private:
  absl::Status FollowOwn(StoredNotice& notice);
  absl::Status AskThoseWhoConfirmed(uint64_t id);
  absl::Status SetStatus(const StoredNotice& seen, const std::string& status, bool is_of_predecessor);
  absl::StatusOr<bool> SaysTheSame(const StoredNotice& known, const NoticeMessage& message);
  absl::Status Store(StoredNotice& notice, bool reopens);

  Vault& vault_;
  NoticeStore store_;
  const uint64_t now_ms_;
};

}  // namespace symbolon::office
