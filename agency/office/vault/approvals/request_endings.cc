#include "office/vault/approvals/request_endings.h"

#include <fmt/format.h>

#include <vector>

#include "base/status_macros.h"
#include "client/files.h"
#include "office/vault/approvals/approval_use.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/staff/drafts.h"

namespace symbolon::office {

RequestEndings::RequestEndings(VaultWithLog& vault)
    : log_(vault.log()), database_(vault.storage().database()) {}

absl::Status RequestEndings::End(uint64_t number, std::string_view why) {
  RETURN_IF_ERROR(DeleteRequest(database_, number));
  RETURN_IF_ERROR(DestroyDraftOfRequest(database_, number));
  RETURN_IF_ERROR(
      database_.Run("INSERT INTO lapsed VALUES (?, ?, ?) ON CONFLICT DO NOTHING", number, NowMs(), why));
  return log_.Add({Act::kLapse, {}, fmt::format("request {}: {}", number, why), {}, /*is_explained=*/false});
}

absl::Status RequestEndings::EndEach(Statement& numbers, std::string_view why) {
  ASSIGN_OR_RETURN(const std::vector<uint64_t> all, numbers.Integers());
  for (const uint64_t number : all) RETURN_IF_ERROR(End(number, why));
  return absl::OkStatus();
}

absl::Status RequestEndings::EndAll(std::string_view why) {
  ASSIGN_OR_RETURN(Statement all, database_.Use("SELECT line FROM requests"));
  return EndEach(all, why);
}

absl::Status RequestEndings::EndAbout(const IdRanges& records, std::string_view why) {
  for (const auto& [first, last] : records.ranges()) {
    ASSIGN_OR_RETURN(Statement about, database_.Use(WithTiedLines("SELECT line FROM requests")));
    RETURN_IF_ERROR(EndEach(about.Bind(0, first).Bind(1, last), why));
  }
  return absl::OkStatus();
}

absl::Status RequestEndings::EndOld(uint64_t now_ms) {
  ASSIGN_OR_RETURN(Statement old, database_.Use(sql::kOldRequests));
  return EndEach(old.Bind(0, now_ms), "too_old");
}

// The log comes last, because it forgets which lines are about these records.
absl::Status DestroyTextsAbout(VaultWithLog& vault, const IdRanges& records) {
  RETURN_IF_ERROR(RequestEndings(vault).EndAbout(records, "record_ended"));
  RETURN_IF_ERROR(DestroyDraftsOfRequestsAbout(vault.storage().database(), records));
  return vault.log().DestroyReasons(records);
}

absl::StatusOr<bool> HasLapseNote(Database& database, uint64_t request) {
  return database.HasRow("SELECT 1 FROM lapsed WHERE line = ?", request);
}

absl::Status RemoveLapseNote(Database& database, uint64_t request) {
  return database.Run("DELETE FROM lapsed WHERE line = ?", request);
}

absl::Status RemoveExpiredLapseNotes(Database& database, uint64_t now_ms) {
  return database.Run(kForgetOldLapses, now_ms);
}

}  // namespace symbolon::office
