#pragma once
// Ends requests for approval that nobody has decided, and remembers why they have lapsed.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string_view>

#include "office/vault/log/vault_with_log.h"

namespace symbolon::office {

// Each method deletes requests with their drafts, logs the reason code `why` for each request, and needs a transaction.
// The class is cheap to make.
class RequestEndings {
 public:
  explicit RequestEndings(VaultWithLog& vault);

  absl::Status End(uint64_t number, std::string_view why);
  absl::Status EndAll(std::string_view why);
  absl::Status EndAbout(const IdRanges& records, std::string_view why);
  absl::Status EndOld(uint64_t now_ms);

 private:
  // `numbers` is a query that yields request numbers.
  absl::Status EndEach(Statement& numbers, std::string_view why);

  OfficeLog& log_;
  Database& database_;
};

// Destroys the requests, their drafts and the free-text reasons that are about any of these records. It needs a
// transaction.
absl::Status DestroyTextsAbout(VaultWithLog& vault, const IdRanges& records);

// These read and delete the notes that tell an asker why a request has ended.
absl::StatusOr<bool> HasLapseNote(Database& database, uint64_t request);
absl::Status RemoveLapseNote(Database& database, uint64_t request);
absl::Status RemoveExpiredLapseNotes(Database& database, uint64_t now_ms);

}  // namespace symbolon::office
