// Which status lists of a vault must be signed anew. One that is due has the time 0.

#include "base/status_macros.h"
#include "client/documents/status_list.h"
#include "office/vault/vault.h"

namespace symbolon::office {

absl::Status Vault::MarkListDue(uint64_t id, uint64_t unless_signed_after_ms) {
  ASSIGN_OR_RETURN(Statement set,
                   database_->Use("INSERT INTO status_lists VALUES (?, 0) ON CONFLICT (list) DO UPDATE SET "
                                  "time = 0 WHERE status_lists.time BETWEEN 1 AND ?"));
  const auto [merged, place] = PlaceOfId(merged_, id);
  const uint64_t list = place / documents::kRecordsPerList;
  return set.Bind(0, merged == nullptr ? list : merged->List(list)).Bind(1, unless_signed_after_ms).Run();
}

absl::StatusOr<std::vector<uint64_t>> Vault::DueLists() {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT list FROM status_lists WHERE time = 0"));
  return get.Integers();
}

absl::StatusOr<std::map<uint64_t, uint64_t>> Vault::SignedLists() {
  ASSIGN_OR_RETURN(Statement get, database_->Use("SELECT list, time FROM status_lists"));
  for (std::map<uint64_t, uint64_t> all;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return all;
    all[get.Integer(0)] = get.Integer(1);
  }
}

absl::Status Vault::MarkListSigned(uint64_t list, uint64_t now_ms) {
  ASSIGN_OR_RETURN(
      Statement set,
      database_->Use(
          "INSERT INTO status_lists VALUES (?, ?) ON CONFLICT (list) DO UPDATE SET time = excluded.time"));
  return set.Bind(0, list).Bind(1, now_ms).Run();
}

}  // namespace symbolon::office
