#include "office/vault/search/search_index.h"

#include "office/vault/base/vault_storage.h"
#include "office/vault/database/queries.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/search/people_index.h"

namespace symbolon::office {

// A new layout or key rebuilds the words without these keys. So each has its own position, which begins at the first record.
absl::StatusOr<std::string> SearchIndex::NameOfPosition() {
  ASSIGN_OR_RETURN(const uint64_t format, vault_.is_on_server() ? 0 : vault_.storage().database().Format());
  const char* const layout = vault_.is_on_server()       ? "record_keys"
                             : format >= kFormatWithRuns ? "runs"
                                                         : "words";
  return fmt::format("searchable {} {}", layout, vault_.key().Mark());
}

absl::StatusOr<RecordId> SearchIndex::Position() {
  ASSIGN_OR_RETURN(const std::string name, NameOfPosition());
  ASSIGN_OR_RETURN(const auto position, Settings(vault_.storage().database()).Number(name));
  return RecordId::From(position).value_or(kFirstRecord);
}

void SearchIndex::AddKeys(const identity::Record& record, RecordKeys& keys) const {
  for (const Bytes& key : SearchKeysOf(record)) keys.words.push_back(vault_.key().WordHash(key));
}

absl::StatusOr<bool> SearchIndex::CatchUp(absl::FunctionRef<bool(uint64_t, uint64_t)> goes_on) {
  constexpr uint64_t kFew = 32, kInOneStep = 1000;
  const ReadScope reads = vault_.CacheReads();
  vault_.storage().database().Expect(sql::kFirstUnsettled);
  for (bool is_first = true;; is_first = false) {
    ASSIGN_OR_RETURN(const RecordId first, Position());
    ASSIGN_OR_RETURN(const RecordId end, vault_.records().FirstUnsettled());
    if (end <= first + kFew) return true;
    if (!is_first && !goes_on(first - kFirstRecord, end - kFirstRecord)) return false;
    RETURN_IF_ERROR(PeopleIndex(vault_).CatchUp());  // It would replace a version's words later.
    RETURN_IF_ERROR(Extend(first, std::min(end, first + kInOneStep)));
  }
}

// The keys are computed before the transaction, so that others can write between the steps.
absl::Status SearchIndex::Extend(RecordId first, RecordId end) {
  Database& database = vault_.storage().database();
  const auto keys_of = [&](const HeldRecord& held) {
    // A server has all words of a version in one row, which is replaced.
    RecordKeys keys = database.is_server() ? vault_.search().KeysOf(held) : RecordKeys();
    AddKeys(held.record, keys);
    return keys;
  };
  ASSIGN_OR_RETURN(std::vector<IndexedRecord> records,
                   vault_.search().KeysBetween(first, end - first, keys_of));
  ASSIGN_OR_RETURN(Transaction transaction, vault_.Begin());
  ASSIGN_OR_RETURN(const RecordId meanwhile, Position());
  if (meanwhile != first) return absl::OkStatus();
  ASSIGN_OR_RETURN(
      const auto erased,
      database.Integers<RecordId>(
          "SELECT id FROM records WHERE id >= ? AND id < ? AND sealed IS NULL ORDER BY id", first, end));
  std::erase_if(records, [&](const IndexedRecord& one) {
    return one.keys.words.empty() || std::ranges::binary_search(erased, one.id);
  });
  for (IndexedRecord& record : records) record.keys.number.reset();
  if (database.is_server()) RETURN_IF_ERROR(vault_.record_index().Remove(records));
  RETURN_IF_ERROR(vault_.record_index().Add(records));
  ASSIGN_OR_RETURN(const std::string name, NameOfPosition());
  RETURN_IF_ERROR(Settings(database).Set(name, end.value()));
  return transaction.Commit();
}

}  // namespace symbolon::office
