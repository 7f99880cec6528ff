#include "office/vault/search/record_index.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "absl/strings/str_join.h"
#include "base/status_macros.h"
#include "office/vault/database/vault_format.h"
#include "office/vault/search/postgres_index.h"

namespace symbolon::office {
namespace {

constexpr size_t kIdBytes = 5;
// Each new record asks all runs for its number and person, so these are few. Words are asked seldom, but an erasure writes the
// bucket of a frequent name again.
constexpr uint64_t kMergesOfKeysBelow = 1 << 22, kMergesOfWordsBelow = 1 << 17;

// Numbers have 63 bits, and words 48.
uint64_t InUpperBits(RecordIndex::By by, uint64_t hash) {
  return hash << (by == RecordIndex::kNumber ? 1 : 16);
}

std::vector<HashRuns::Entry> EntriesOf(RecordIndex::By by, std::span<const IndexedRecord> records) {
  std::vector<HashRuns::Entry> entries;
  for (const auto& [id, keys] : records) {
    if (by == RecordIndex::kWord) {
      for (const uint64_t word : keys.words) entries.push_back({InUpperBits(by, word), id.value()});
    } else if (const auto& hash = by == RecordIndex::kNumber ? keys.number : keys.person) {
      entries.push_back({InUpperBits(by, *hash), id.value()});
    }
  }
  return entries;
}

}  // namespace

RecordIndex::RecordIndex(Database& database)
    : database_(database),
      runs_{HashRuns(database, {kNumber, kIdBytes, kMergesOfKeysBelow}),
            HashRuns(database, {kPerson, kIdBytes, kMergesOfKeysBelow}),
            HashRuns(database, {kWord, kIdBytes, kMergesOfWordsBelow})} {}

void RecordIndex::Release::operator()(RecordIndex* index) const {
  if (--index->holds_ > 0) return;
  index->reading_.reset();
  for (auto& expected : index->expected_) expected.clear();
}

absl::StatusOr<RecordIndex::Hold> RecordIndex::HoldStill() {
  Hold hold(this);
  if (++holds_ > 1) return hold;
  ASSIGN_OR_RETURN(Transaction reading, Transaction::BeginReading(database_));
  reading_.emplace(std::move(reading));
  if (database_.is_server()) return hold;
  ASSIGN_OR_RETURN(const uint64_t format, database_.Format());
  has_runs_ = format >= kFormatWithRuns;
  for (HashRuns& runs : runs_) runs.Refresh();
  return hold;
}

absl::StatusOr<bool> RecordIndex::Visit(By by, uint64_t hash, HashRuns::Visitor visit, RecordId least) {
  if (database_.is_server()) return VisitOnServer(by, hash, visit);
  ASSIGN_OR_RETURN(const Hold hold, HoldStill());
  if (has_runs_) return runs_[by].Find(InUpperBits(by, hash), visit, least.value());
  ASSIGN_OR_RETURN(Statement get,
                   database_.Use(by == kNumber ? SqlText("SELECT id FROM records WHERE number = ?")
                                               : SqlText("SELECT record FROM words WHERE word = ?")));
  get.Bind(0, hash);
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return false;
    ASSIGN_OR_RETURN(const bool ends, visit(get.Integer(0)));
    if (ends) return true;
  }
}

absl::StatusOr<bool> RecordIndex::VisitOnServer(By by, uint64_t hash, HashRuns::Visitor visit) {
  std::vector<uint64_t> ids;
  if (const auto expected = expected_.at(by).find(hash); expected != expected_[by].end()) {
    ids = expected->second;
  } else {
    ASSIGN_OR_RETURN(const auto found, PostgresIndex(database_).Find(by, {&hash, 1}));
    for (const auto& [same, id] : found) ids.push_back(id);
  }
  for (const uint64_t id : ids) {
    ASSIGN_OR_RETURN(const bool ends, visit(id));
    if (ends) return true;
  }
  return false;
}

absl::Status RecordIndex::Expect(By by, const std::vector<uint64_t>& hashes) {
  if (!database_.is_server() || hashes.empty()) return absl::OkStatus();
  ASSIGN_OR_RETURN(const auto found, PostgresIndex(database_).Find(by, hashes));
  for (const uint64_t hash : hashes) expected_.at(by)[hash].clear();
  for (const auto& [hash, id] : found) expected_[by][hash].push_back(id);
  return absl::OkStatus();
}

absl::StatusOr<std::vector<RecordId>> RecordIndex::FindWords(const std::vector<uint64_t>& words, size_t most,
                                                             RecordId below, std::optional<OfficeId> office) {
  if (words.empty()) return std::vector<RecordId>();
  if (database_.is_server()) return PostgresIndex(database_).FindWords(words, most, below, office);
  ASSIGN_OR_RETURN(const Hold hold, HoldStill());
  ASSIGN_OR_RETURN(std::vector<RecordId> found, Find(kWord, words[0]));
  for (const uint64_t word : std::span(words).subspan(1)) {
    if (found.empty()) break;
    ASSIGN_OR_RETURN(const std::vector<RecordId> ids, Find(kWord, word));
    std::erase_if(found, [&](RecordId id) { return !std::ranges::binary_search(ids, id, std::greater()); });
  }
  std::vector<RecordId> kept;
  for (auto id = std::ranges::upper_bound(found, below, std::greater());
       id != found.end() && kept.size() < most; ++id) {
    ASSIGN_OR_RETURN(
        const bool is_owned,
        office ? database_.HasRow("SELECT 1 FROM owners WHERE id = ? AND office = ?", *id, office) : true);
    if (is_owned && (kept.empty() || kept.back() != *id)) kept.push_back(*id);
  }
  return kept;
}

absl::StatusOr<std::vector<RecordId>> RecordIndex::Find(By by, uint64_t hash) {
  std::vector<RecordId> ids;
  const auto gather = [&](uint64_t id) -> absl::StatusOr<bool> {
    ids.emplace_back(id);
    return false;
  };
  RETURN_IF_ERROR(Visit(by, hash, gather).status());
  std::ranges::sort(ids, std::greater());
  return ids;
}

absl::StatusOr<std::vector<RecordId>> RecordIndex::FindAnyWord(const std::vector<uint64_t>& words) {
  if (words.empty()) return std::vector<RecordId>();
  if (database_.is_server()) return PostgresIndex(database_).FindAnyWord(words);
  ASSIGN_OR_RETURN(const Hold hold, HoldStill());
  std::vector<RecordId> all;
  for (const uint64_t word : words) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> ids, Find(kWord, word));
    all.insert(all.end(), ids.begin(), ids.end());
  }
  return all;
}

absl::Status RecordIndex::RemoveWordsOf(const std::vector<uint64_t>& ids) {
  if (database_.is_server()) return absl::OkStatus();  // There, a version's words go all at once.
  ASSIGN_OR_RETURN(const Hold hold, HoldStill());
  if (has_runs_) return runs_[kWord].RemoveValues(ids);
  return database_.Execute("DELETE FROM words WHERE record IN (" + absl::StrJoin(ids, ",") + ")");
}

absl::Status RecordIndex::Change(std::span<const IndexedRecord> records, bool adds) {
  if (database_.is_server())
    return adds ? PostgresIndex(database_).Add(records) : PostgresIndex(database_).Remove(records);
  ASSIGN_OR_RETURN(const Hold hold, HoldStill());
  for (const By by : {kNumber, kPerson, kWord}) {
    std::vector<HashRuns::Entry> entries = EntriesOf(by, records);
    if (entries.empty()) continue;
    if (has_runs_) {
      RETURN_IF_ERROR(adds ? runs_[by].Add(entries) : runs_[by].Remove(std::move(entries)));
    } else if (by != kNumber) {  // SQLite keeps that index itself
      ASSIGN_OR_RETURN(Statement change,
                       database_.Use(adds ? SqlText("INSERT OR IGNORE INTO words VALUES (?, ?)")
                                          : SqlText("DELETE FROM words WHERE word = ? AND record = ?")));
      for (const HashRuns::Entry& entry : entries)
        RETURN_IF_ERROR(change.Restart().Bind(0, entry.hash >> 16).Bind(1, entry.value).Run());
    }
  }
  return absl::OkStatus();
}

absl::StatusOr<bool> RecordIndex::BeginRuns() {
  ASSIGN_OR_RETURN(const uint64_t format, database_.Format());
  if (format >= kFormatWithRuns || database_.is_server()) return false;
  RETURN_IF_ERROR(database_.Execute("DROP TABLE words; DROP INDEX numbers"));
  RETURN_IF_ERROR(HashRuns::MakeTables(database_));
  RETURN_IF_ERROR(RaiseFormat(database_, kFormatWithRuns));
  return true;
}

}  // namespace symbolon::office
