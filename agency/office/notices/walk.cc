#include "office/notices/walk.h"

#include <algorithm>

#include "base/status_macros.h"
#include "office/vault/notices/notice_store.h"

namespace symbolon::office {

absl::StatusOr<bool> WalkThroughNew(
    Vault& vault, const std::string& walk, const identity::RecordType& type, RecordId from, size_t at_once,
    uint64_t most, const std::function<absl::Status(const std::vector<WalkedRecord>&)>& take) {
  NoticeStore store(vault);
  RETURN_IF_ERROR(store.ReadBatchTypes());
  ASSIGN_OR_RETURN(RecordId next, store.Position(walk));
  next = std::max(next, from);
  std::vector<WalkedRecord> some;
  for (uint64_t seen = 0, noted = 0;;) {
    ASSIGN_OR_RETURN(const std::optional<AttestedBatch> batch, store.NextOfType(type, next));
    if (seen > noted && (!batch || seen >= most || seen - noted == at_once)) {
      RETURN_IF_ERROR(take(std::exchange(some, {})));
      RETURN_IF_ERROR(store.SetPosition(walk, next));
      noted = seen;
    }
    if (!batch || seen >= most) return !batch;
    const uint64_t count = std::min({uint64_t{batch->count}, noted + at_once - seen, most - seen});
    ASSIGN_OR_RETURN(auto records, vault.records().RecordsOf(batch->first, count));
    next = batch->first;
    for (std::optional<HeldRecord>& held : records) {
      if (held && held->standing == Standing::kValid) some.push_back({next, *std::move(held)});
      ++next;
    }
    seen += count;
  }
}

}  // namespace symbolon::office
