#include "office/vault/search/hash_runs.h"

#include <sodium.h>
#include <zlib.h>

#include <algorithm>
#include <bit>
#include <iterator>
#include <numeric>
#include <utility>

#include "base/status_macros.h"

namespace symbolon::office {
namespace {

constexpr uint64_t kEntriesInBucket = 64;  // at most, on average: several buckets share a page
constexpr ptrdiff_t kRunsInMerge = 8;
constexpr uint64_t kEntriesInSlice = 8192;  // of a merge, which has one slice in memory
// A filter costs as much as a question to the disk for every hundred entries.
constexpr uint64_t kEntriesPerQuestion = 256;

uint64_t TierOf(uint64_t count) {
  return (std::bit_width(count) + 2) / 3;
}

uint64_t LoadBigEndian(const char* from, size_t bytes) {
  uint64_t value = 0;
#pragma GCC unroll 8
  for (size_t i = 0; i < bytes; ++i) value = value << 8 | static_cast<uint8_t>(from[i]);
  return value;
}

void StoreBigEndian(uint64_t value, char* to, size_t bytes) {
#pragma GCC unroll 8
  for (size_t i = bytes; i-- > 0; value >>= 8) to[i] = static_cast<char>(value);
}

// SQLite has no checksums, and a record whose number is not found would be attested again.
constexpr size_t kChecksumBytes = 4;
uint64_t ChecksumOf(uint64_t row, ByteView entries) {
  return crc32_z(static_cast<uint32_t>(row), Data(entries), entries.size());
}

absl::Status DamagedRuns(const Database& database) {
  return absl::DataLossError(database.file() + " is damaged: restore a backup");
}

}  // namespace

absl::Status HashRuns::MakeTables(Database& database) {
  return database.Execute(
      "CREATE TABLE runs (first INTEGER PRIMARY KEY, kind INTEGER NOT NULL, stamp INTEGER NOT NULL, "
      "bits INTEGER NOT NULL, count INTEGER NOT NULL, least INTEGER NOT NULL, most INTEGER NOT NULL);"
      "CREATE TABLE buckets (id INTEGER PRIMARY KEY, entries BLOB NOT NULL)");
}

absl::Status HashRuns::Load() {
  if (is_loaded_) return absl::OkStatus();
  std::vector<Run> known = std::exchange(runs_, {});
  ASSIGN_OR_RETURN(
      Statement get,
      database_.Use("SELECT first, stamp, bits, count, least, most FROM runs WHERE kind = ? ORDER BY count"));
  get.Bind(0, shape_.kind);
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) break;
    if (get.Integer(2) > 40) return DamagedRuns(database_);
    const auto same = std::ranges::find(known, get.Integer(1), &Run::stamp);
    runs_.push_back(same != known.end() ? std::move(*same)
                                        : Run{get.Integer(0), get.Integer(1), get.Integer(2), get.Integer(3),
                                              get.Integer(4), get.Integer(5), 0, std::nullopt});
  }
  is_loaded_ = true;
  return absl::OkStatus();
}

absl::Status HashRuns::Read(const Run& run, uint64_t from_hash, uint64_t to_hash,
                            absl::FunctionRef<void(const Entry&)> take) {
  ASSIGN_OR_RETURN(Statement get, database_.Use("SELECT entries, id FROM buckets WHERE id BETWEEN ? AND ?"));
  get.Bind(0, run.RowOf(from_hash)).Bind(1, run.RowOf(to_hash));
  const size_t size = sizeof(uint64_t) + shape_.value_bytes;
  while (true) {
    ASSIGN_OR_RETURN(const bool more, get.Step());
    if (!more) return absl::OkStatus();
    ByteView rest = get.Blob(0);
    if (rest.size() < kChecksumBytes ||
        LoadBigEndian(rest.data(), kChecksumBytes) != ChecksumOf(get.Integer(1), rest.substr(kChecksumBytes)))
      return DamagedRuns(database_);
    for (rest.remove_prefix(kChecksumBytes); rest.size() >= size; rest.remove_prefix(size)) {
      const uint64_t hash = LoadBigEndian(rest.data(), sizeof hash);
      if (hash >= from_hash && hash <= to_hash)
        take({hash, LoadBigEndian(rest.data() + sizeof hash, shape_.value_bytes)});
    }
  }
}

void HashRuns::Expect(uint64_t hash, uint64_t least) const {
  for (const Run& run : runs_) {
    if (run.filter && run.most >= least) run.filter->Prefetch(hash);
  }
}

absl::StatusOr<bool> HashRuns::Find(uint64_t hash, Visitor visit, uint64_t least) {
  RETURN_IF_ERROR(Load());
  Expect(hash, least);
  for (Run& run : runs_) {
    if (run.most < least) continue;
    if (!run.filter && ++run.asked > run.count / kEntriesPerQuestion) {
      HashFilter filter(run.count);
      RETURN_IF_ERROR(Read(run, 0, UINT64_MAX, [&](const Entry& entry) { filter.Add(entry.hash); }));
      run.filter = std::move(filter);
    }
    if (run.filter && !run.filter->MayHave(hash)) continue;
    std::vector<uint64_t> values;
    RETURN_IF_ERROR(Read(run, hash, hash, [&](const Entry& entry) { values.push_back(entry.value); }));
    for (const uint64_t value : values) {
      ASSIGN_OR_RETURN(const bool ends, visit(value));
      if (ends) return true;
    }
  }
  return false;
}

absl::Status HashRuns::SetBucket(uint64_t row, std::span<const Entry> entries) {
  const size_t size = sizeof(uint64_t) + shape_.value_bytes;
  Bytes bytes(kChecksumBytes + entries.size() * size, '\0');
  char* to = bytes.data() + kChecksumBytes;
  for (const Entry& entry : entries) {
    StoreBigEndian(entry.hash, to, sizeof(uint64_t));
    StoreBigEndian(entry.value, to + sizeof(uint64_t), shape_.value_bytes);
    to += size;
  }
  StoreBigEndian(ChecksumOf(row, ByteView(bytes).substr(kChecksumBytes)), bytes.data(), kChecksumBytes);
  return database_.Run("INSERT OR REPLACE INTO buckets VALUES (?, ?)", row, bytes);
}

// Its rows come after all others, so that SQLite fills its pages.
absl::StatusOr<HashRuns::Run> HashRuns::Begin(uint64_t count) {
  ASSIGN_OR_RETURN(const auto end,
                   database_.Integer("SELECT first + (1 << bits) FROM runs ORDER BY first DESC LIMIT 1"));
  Run run;
  run.first = end.value_or(0);
  run.bits = std::bit_width(count / kEntriesInBucket);
  randombytes_buf(&run.stamp, sizeof run.stamp);
  return run;
}

// A counting sort: the order within a bucket does not matter.
absl::Status HashRuns::Write(Run& run, std::span<const Entry> entries, uint64_t from_hash, uint64_t to_hash) {
  const uint64_t first_row = run.RowOf(from_hash);
  std::vector<size_t> begins(run.RowOf(to_hash) - first_row + 2);
  for (const Entry& entry : entries) {
    ++begins[run.RowOf(entry.hash) - first_row];
    run.least = std::min(run.least, entry.value);
    run.most = std::max(run.most, entry.value);
  }
  std::partial_sum(begins.begin(), begins.end(), begins.begin());
  std::vector<Entry> sorted(entries.size());
  for (const Entry& entry : entries) sorted[--begins[run.RowOf(entry.hash) - first_row]] = entry;
  run.count += entries.size();
  for (size_t i = 0; i + 1 < begins.size(); ++i) {
    const auto bucket = std::span(sorted).subspan(begins[i], begins[i + 1] - begins[i]);
    if (!bucket.empty()) RETURN_IF_ERROR(SetBucket(first_row + i, bucket));
  }
  return absl::OkStatus();
}

absl::Status HashRuns::End(Run run) {
  if (run.count == 0) return absl::OkStatus();
  RETURN_IF_ERROR(database_.Run("INSERT INTO runs VALUES (?, ?, ?, ?, ?, ?, ?)", run.first, shape_.kind,
                                run.stamp, run.bits, run.count, run.least, run.most));
  const auto place = std::ranges::lower_bound(runs_, run.count, {}, &Run::count);
  runs_.insert(place, std::move(run));
  return absl::OkStatus();
}

absl::Status HashRuns::Add(std::span<const Entry> entries) {
  RETURN_IF_ERROR(Load());
  ASSIGN_OR_RETURN(Run run, Begin(entries.size()));
  RETURN_IF_ERROR(Write(run, entries, 0, UINT64_MAX));
  RETURN_IF_ERROR(End(std::move(run)));
  return MergeAlike();
}

absl::Status HashRuns::MergeAlike() {
  for (auto from = runs_.begin(); runs_.end() - from >= kRunsInMerge;) {
    const auto to = from + kRunsInMerge;
    const uint64_t largest = std::prev(to)->count;
    if (largest >= shape_.merges_below) break;
    if (TierOf(from->count) != TierOf(largest)) {
      ++from;
      continue;
    }
    std::vector<Run> alike(std::make_move_iterator(from), std::make_move_iterator(to));
    runs_.erase(from, to);
    for (Run& run : alike) run.filter.reset();
    RETURN_IF_ERROR(Merge(alike));
    from = runs_.begin();
  }
  return absl::OkStatus();
}

absl::Status HashRuns::Merge(std::span<const Run> runs) {
  uint64_t count = 0;
  for (const Run& run : runs) count += run.count;
  ASSIGN_OR_RETURN(Run merged, Begin(count));
  const uint64_t slice = UINT64_MAX >> std::bit_width(count / kEntriesInSlice);
  std::vector<Entry> entries;
  uint64_t from = 0;
  do {
    entries.clear();
    for (const Run& run : runs)
      RETURN_IF_ERROR(Read(run, from, from + slice, [&](const Entry& entry) { entries.push_back(entry); }));
    RETURN_IF_ERROR(Write(merged, entries, from, from + slice));
    from += slice + 1;
  } while (from != 0);
  for (const Run& run : runs) {
    const uint64_t last = run.RowOf(UINT64_MAX);
    RETURN_IF_ERROR(database_.Run("DELETE FROM buckets WHERE id BETWEEN ? AND ?", run.first, last));
    RETURN_IF_ERROR(database_.Run("DELETE FROM runs WHERE first BETWEEN ? AND ?", run.first, last));
  }
  return End(std::move(merged));
}

absl::Status HashRuns::RemoveFromBucket(const Run& run, std::span<const Entry> sorted) {
  const uint64_t hash = sorted.front().hash, lower_bits = UINT64_MAX >> run.bits;
  std::vector<Entry> kept;
  bool has_any = false;
  RETURN_IF_ERROR(Read(run, hash & ~lower_bits, hash | lower_bits, [&](const Entry& entry) {
    if (std::ranges::binary_search(sorted, entry)) {
      has_any = true;
    } else {
      kept.push_back(entry);
    }
  }));
  return has_any ? SetBucket(run.RowOf(hash), kept) : absl::OkStatus();
}

absl::Status HashRuns::RemoveValues(std::span<const uint64_t> values) {
  RETURN_IF_ERROR(Load());
  std::vector<Entry> entries;
  for (const Run& run : runs_) {
    if (std::ranges::lower_bound(values, run.least) == std::ranges::upper_bound(values, run.most)) continue;
    RETURN_IF_ERROR(Read(run, 0, UINT64_MAX, [&](const Entry& entry) {
      if (std::ranges::binary_search(values, entry.value)) entries.push_back(entry);
    }));
  }
  return Remove(std::move(entries));
}

absl::Status HashRuns::Remove(std::vector<Entry> entries) {
  RETURN_IF_ERROR(Load());
  std::ranges::sort(entries);
  for (const Run& run : runs_) {
    std::vector<Entry> same_bucket;
    for (const Entry& entry : entries) {
      if (entry.value < run.least || entry.value > run.most) continue;
      if (!same_bucket.empty() && run.RowOf(same_bucket.front().hash) != run.RowOf(entry.hash))
        RETURN_IF_ERROR(RemoveFromBucket(run, std::exchange(same_bucket, {})));
      same_bucket.push_back(entry);
    }
    if (!same_bucket.empty()) RETURN_IF_ERROR(RemoveFromBucket(run, same_bucket));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
