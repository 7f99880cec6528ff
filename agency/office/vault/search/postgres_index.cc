#include "office/vault/search/postgres_index.h"

#include <algorithm>

#include "base/status_macros.h"
#include "office/vault/database/postgres.h"
#include "office/vault/database/queries.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kVeryMany = 50'000;

std::string OwnerCondition(std::optional<OfficeId> office) {
  return office ? "(SELECT office FROM owners WHERE id = record) = ?4" : "CAST(?4 AS BIGINT) IS NULL";
}

SqlText QueryOfWords(std::optional<OfficeId> office) {
  return SqlText::Intern(
      "SELECT record, count(*) OVER () FROM (SELECT record FROM record_keys "
      "WHERE words @> ?1 AND record + 0 < ?3 AND " +
      OwnerCondition(office) + " LIMIT ?5) AS found ORDER BY record + 0 DESC LIMIT ?2");
}

}  // namespace

absl::StatusOr<std::vector<std::pair<uint64_t, uint64_t>>> PostgresIndex::Find(
    RecordIndex::By by, std::span<const uint64_t> hashes) {
  const Bytes array = BigintArray(hashes);
  ASSIGN_OR_RETURN(Statement get, database_.Use(by == RecordIndex::kNumber ? SqlText(sql::kWithNumbers)
                                                                           : SqlText(sql::kWithPersons)));
  get.Bind(0, ByteView(array));
  for (std::vector<std::pair<uint64_t, uint64_t>> found;;) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return found;
    found.emplace_back(get.Integer(0), get.Integer(1));
  }
}

// The index gives all matches, in no order. If they are very many, reading the table from its end finds the newest sooner. The
// server cannot estimate that, so each statement leaves it one way.
absl::StatusOr<std::vector<RecordId>> PostgresIndex::FindWords(std::span<const uint64_t> words, size_t most,
                                                               RecordId below,
                                                               std::optional<OfficeId> office) {
  const Bytes array = BigintArray(words);
  const uint64_t limit = std::min<uint64_t>(most, INT64_MAX);

  ASSIGN_OR_RETURN(Statement get,
                   database_.UseWith(QueryOfWords(office), array, limit, below, office, kVeryMany));
  for (std::vector<RecordId> found;; found.emplace_back(get.Integer(0))) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return found;
    if (get.Integer(1) == kVeryMany) break;
  }
  return database_.Integers<RecordId>(
      SqlText::Intern("SELECT record FROM record_keys WHERE words[:] @> ?1 AND record < ?3 AND " +
                      OwnerCondition(office) + " ORDER BY record DESC LIMIT ?2"),
      array, limit, below, office);
}

absl::StatusOr<std::vector<RecordId>> PostgresIndex::FindAnyWord(std::span<const uint64_t> words) {
  const Bytes array = BigintArray(words);
  return database_.Integers<RecordId>(sql::kWithAnyWord, array);
}

absl::StatusOr<std::vector<uint64_t>> PostgresIndex::KnownNumbers(std::span<const uint64_t> numbers) {
  const Bytes array = BigintArray(numbers);
  return database_.Integers(
      "SELECT number FROM records WHERE number = ANY (?1) UNION "
      "SELECT number FROM former_numbers WHERE number = ANY (?1) UNION "
      "SELECT number FROM ended_numbers WHERE number = ANY (?1)",
      array);
}

absl::Status PostgresIndex::Add(std::span<const IndexedRecord> records) {
  Rows rows{3};
  for (const auto& [id, keys] : records) {
    if (keys.person || !keys.words.empty()) rows.Add(id).Add(keys.person).Add(BigintArray(keys.words));
  }
  RETURN_IF_ERROR(database_.Insert("record_keys", rows));
  // The pending list sorts a batch's words, which halves the time to index them. But each search would read all of it.
  return database_.Run("SELECT gin_clean_pending_list('words')");
}

absl::Status PostgresIndex::Remove(std::span<const IndexedRecord> records) {
  if (records.empty()) return absl::OkStatus();
  std::vector<uint64_t> ids;
  for (const IndexedRecord& record : records) ids.push_back(record.id.value());
  const Bytes array = BigintArray(ids);
  return database_.Run("DELETE FROM record_keys WHERE record = ANY (?)", array);
}

absl::Status PostgresIndex::RemoveBetween(uint64_t first, uint64_t last) {
  return database_.Run("DELETE FROM record_keys WHERE record BETWEEN ? AND ?", first, last);
}

void PostgresIndex::ExpectWords(std::span<const uint64_t> words, size_t most, RecordId below,
                                std::optional<OfficeId> office) {
  database_.Expect(QueryOfWords(office), BigintArray(words), std::min<uint64_t>(most, INT64_MAX), below,
                   office, kVeryMany);
}

}  // namespace symbolon::office
