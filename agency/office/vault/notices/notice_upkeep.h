#pragma once
// Keeps notices, their matches and dispatches in step with the records that they are about.

#include <absl/status/status.h>

#include <cstdint>

#include "office/vault/database/database.h"

namespace symbolon::office {

// The class is cheap to make. Each method needs the transaction that changes the records.
class NoticeUpkeep {
 public:
  explicit NoticeUpkeep(Database& database) : database_(database) {}

  // Makes the notice of this version due, so that its status is read again.
  absl::Status MarkDue(RecordId version);
  // These forget one match, and all matches of the `count` versions of a batch that is withdrawn.
  absl::Status RemoveMatch(uint64_t notice, RecordIdentity record);
  absl::Status RemoveMatches(RecordId first, uint64_t count);
  // Destroys what notices, matches and dispatches tell about an erased version.
  absl::Status Erase(RecordId version);
  // Destroys the content of each notice that has expired, and about which no office has to decide any more.
  absl::Status DestroyExpiredContents(uint64_t now_ms);

  // These give the office `to` the dispatches of a version, the undecided notices that match a record, and all undecided
  // notices of the office `from`. Call HandOverTasksOf after the record has got its new office.
  absl::Status HandOverDispatches(RecordId version, OfficeId to);
  absl::Status HandOverTasksOf(RecordId first_version, OfficeId from, OfficeId to);
  absl::Status HandOverAllTasks(OfficeId from, OfficeId to);

 private:
  Database& database_;
};

}  // namespace symbolon::office
