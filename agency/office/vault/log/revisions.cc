#include "office/vault/log/revisions.h"

#include <algorithm>

#include "base/status_macros.h"

namespace symbolon::office {

absl::Status RaiseRevisions(Database& database, Act act, const IdRanges& versions, uint64_t line) {
  using enum Act;
  constexpr Act kChanges[] = {kCorrect, kReissue, kSuspend,  kReinstate, kRevoke,
                              kErase,   kHold,    kRestrict, kUnrestrict};
  if (std::ranges::count(kChanges, act) == 0) return absl::OkStatus();
  for (const auto& [first, last] : versions.ranges()) {
    RETURN_IF_ERROR(database.Run(
        "INSERT INTO revisions SELECT id, CAST(?3 AS BIGINT), CAST(?4 AS BIGINT) FROM (SELECT id FROM "
        "records WHERE id BETWEEN ?1 AND ?2 UNION SELECT id FROM records WHERE replaces BETWEEN ?1 AND ?2) "
        "AS versions WHERE true ON CONFLICT (id) DO UPDATE SET changed = excluded.changed, reinstated = CASE "
        "excluded.reinstated WHEN 0 THEN revisions.reinstated ELSE excluded.reinstated END",
        first, last, line, act == kReinstate ? line : 0));
  }
  return absl::OkStatus();
}

absl::StatusOr<Revision> NewestRevision(Database& database, std::span<const RecordId> versions) {
  Revision newest;
  for (const RecordId id : versions) {
    ASSIGN_OR_RETURN(Statement get,
                     database.UseWith("SELECT changed, reinstated FROM revisions WHERE id = ?", id));
    ASSIGN_OR_RETURN(const bool found, get.Step());
    if (found)
      newest = {std::max(newest.changed, get.Integer(0)), std::max(newest.reinstated, get.Integer(1))};
  }
  return newest;
}

}  // namespace symbolon::office
