#pragma once
// The inbox stores a notice for each death in this vault and for each event that a partner office reports. It tracks
// later corrections and status changes of these events (docs/guides/notices.md), and changes no record.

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

  // Looks for matches between deaths and other records, for up to `most` new deaths and `most` other new records. Also
  // updates the notices of changed deaths. Returns false if work is left.
  absl::StatusOr<bool> Compare(uint64_t most = UINT64_MAX);
  // Updates the notice `id` from its death record. If a search for records that match the death is queued, runs it now.
  absl::Status Refresh(uint64_t id);
  // Makes the next comparison cover all deaths.
  absl::Status CompareAgain();
  // Returns the number of the notice that a death in this vault has.
  absl::StatusOr<uint64_t> NoticeOf(RecordId death);
  // Returns the ids of up to `most` notices after `after` whose status must be read again now.
  absl::StatusOr<std::vector<uint64_t>> Due(uint64_t after, uint64_t most);
  // Asks the ledger for the statuses of partners' records. Each record is checked once a day, or now if `all` is set.
  absl::Status Follow(api::Client& client, const ledger::Trust& trust, bool all = false);
  // Asks the ledger now for the statuses of these notices' records.
  absl::Status FollowNow(api::Client& client, const ledger::Trust& trust, const std::vector<uint64_t>& ids);

  // Tells whether this message, or a later message about the same record, is stored already.
  absl::StatusOr<bool> Has(const Partner& partner, const NoticeMessage& message);
  // Stores a message that the caller has checked against the ledger. `type` is null for a withdrawal.
  absl::Status Take(const Partner& partner, const NoticeMessage& message, const identity::RecordType* type,
                    const Digest& network, AttestationNumber attestation);

 private:
  // Updates the notice of a death in this vault from the newest version of the death's record.
  absl::Status FollowOwn(StoredNotice& notice);
  // Reopens the notice as a task for each office that has confirmed the death for one of the office's records.
  absl::Status AskThoseWhoConfirmed(uint64_t id);
  // Stores the status of a partner's record, unless a newer message has arrived since the notice `seen` was read.
  // `is_of_predecessor` means that the record was published on an earlier network, so its status is not checked again.
  absl::Status SetStatus(const StoredNotice& seen, const std::string& status, bool is_of_predecessor);
  // Whether the message has the same attribute values as the stored notice.
  absl::StatusOr<bool> SaysTheSame(const StoredNotice& known, const NoticeMessage& message);
  // Saves the notice. With `reopens`, its matches and tasks are reset, so that it is compared and decided again.
  absl::Status Store(StoredNotice& notice, bool reopens);

  Vault& vault_;
  NoticeStore store_;
  const uint64_t now_ms_;
};

}  // namespace symbolon::office
