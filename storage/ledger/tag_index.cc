#include "storage/ledger/tag_index.h"

#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <cstring>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "storage/keys.h"
#include "storage/log/entry_reader.h"

namespace symbolon::storage {
namespace {

constexpr size_t kRanges = 1 << 14;
// A run of so many tags takes some 8 MiB, and its rows half a kilobyte each.
constexpr size_t kTagsOfRun = size_t{1} << 19;
// A start reads so many entries again at most, in some tenths of a second.
constexpr size_t kEntriesOfRun = size_t{1} << 15;
// In a row, of one mark. An issuer may give all its attestations the same tag.
constexpr size_t kMostEqual = 16;

// A tag in a row: its mark, and its place as one number, of which the last bits are the position.
constexpr size_t kMarkBytes = crypto_shorthash_BYTES;
constexpr size_t kItemBytes = kMarkBytes + sizeof(uint64_t);
constexpr int kPositionBits = 12;
static_assert(ledger::kMaxBatchCount <= uint32_t{1} << kPositionBits);

// Makes the marks of one issuer's tags.
class Marker {
 public:
  Marker(ByteView key, std::string_view issuer) {
    crypto_generichash(key_, sizeof key_, Data(issuer), issuer.size(), Data(key), key.size());
  }
  Bytes operator()(const Digest& tag) const {
    uint8_t mark[kMarkBytes];
    crypto_shorthash(mark, tag.data(), tag.size(), key_);
    return Bytes(mark, mark + sizeof mark);
  }

 private:
  uint8_t key_[crypto_shorthash_KEYBYTES];
};

size_t RangeOf(ByteView mark) {
  return (size_t{Data(mark)[0]} << 8 | Data(mark)[1]) % kRanges;
}

// The newest of equal marks stay.
void AddItem(const Bytes& mark, const Bytes& place, Bytes& row) {
  size_t equal = 0, oldest = 0;
  for (size_t at = row.size(); at > 0;) {
    at -= kItemBytes;
    if (std::memcmp(row.data() + at, mark.data(), kMarkBytes) != 0) continue;
    ++equal;
    oldest = at;
  }
  if (equal == kMostEqual) row.erase(oldest, kItemBytes);
  row.append(mark).append(place);
}

struct TagItem {
  Bytes mark;
  uint64_t place = 0;
};

// The rows are not in the processor's cache. So each is asked for some items ahead: first where it is, then its bytes.
void AddItems(const std::vector<TagItem>& items, std::vector<Bytes>& rows) {
  constexpr size_t kAhead = 4, kCacheLine = 64, kMostBytes = 1024;
  for (size_t i = 0; i < items.size(); ++i) {
    if (i + 2 * kAhead < items.size()) __builtin_prefetch(&rows[RangeOf(items[i + 2 * kAhead].mark)]);
    if (i + kAhead < items.size()) {
      const Bytes& row = rows[RangeOf(items[i + kAhead].mark)];
      for (size_t at = 0; at < std::min(row.size(), kMostBytes); at += kCacheLine)
        __builtin_prefetch(&row[at]);
      __builtin_prefetch(row.data() + row.size());
    }
    AddItem(items[i].mark, U64Key(items[i].place), rows[RangeOf(items[i].mark)]);
  }
}

absl::Status AppendMatches(ByteView row, const Bytes& mark, std::vector<uint64_t>* places) {
  if (row.size() % kItemBytes != 0) return absl::DataLossError("a row of the tag index cannot be read");
  for (; !row.empty(); row.remove_prefix(kItemBytes)) {
    if (!row.starts_with(mark)) continue;
    places->push_back(*ParseU64Key(row.substr(kMarkBytes, sizeof(uint64_t))));
  }
  return absl::OkStatus();
}

}  // namespace

TagIndex::TagIndex(const Database* ledger, Bytes key)
    : ledger_(ledger), key_(std::move(key)), ranges_(kRanges) {}

absl::StatusOr<std::unique_ptr<TagIndex>> TagIndex::Open(const Database& log, const Database* ledger,
                                                         uint64_t applied) {
  Bytes row;
  const absl::Status found = ledger->Get(Family::kMeta, kTagIndexKey, &row);
  if (!found.ok() && !absl::IsNotFound(found)) return found;
  if (!found.ok()) {
    row = U64Key(0);
    row.resize(sizeof(uint64_t) + crypto_shorthash_KEYBYTES);
    randombytes_buf(row.data() + sizeof(uint64_t), crypto_shorthash_KEYBYTES);
  }
  const auto tagged = ParseU64Key(row.substr(0, sizeof(uint64_t)));
  if (row.size() != sizeof(uint64_t) + crypto_shorthash_KEYBYTES || *tagged > applied)
    return absl::DataLossError("the end of the tag index cannot be right");
  auto index = std::unique_ptr<TagIndex>(new TagIndex(ledger, row.substr(sizeof(uint64_t))));
  EntryReader entries(log, *tagged + 1, nullptr, /*large_scan=*/true);
  while (entries.next_index() <= applied) {
    Bytes verdict;
    const absl::Status rejected = ledger->Get(Family::kVerdicts, U64Key(entries.next_index()), &verdict);
    if (!rejected.ok() && !absl::IsNotFound(rejected)) return rejected;
    ASSIGN_OR_RETURN(const StoredEntry stored, entries.Next());
    const ledger::DecodedEntry entry = ledger::DecodeEntry(stored.header, stored.body);
    // Its tags would be missing for ever.
    if (!rejected.ok() && (!entry.header_ok || entry.body_fault() != ledger::Verdict::kAccepted))
      return absl::DataLossError(fmt::format("entry {}: its tags cannot be read", entries.next_index() - 1));
    index->Add(entry, /*accepted=*/!rejected.ok());
  }
  return index;
}

bool TagIndex::PutRun(uint64_t applied, rocksdb::WriteBatch* batch) const {
  const std::lock_guard lock(mutex_);
  if (tags_ < kTagsOfRun && entries_ < kEntriesOfRun) return false;
  for (size_t range = 0; range < kRanges; ++range) {
    if (ranges_[range].empty()) continue;
    batch->Put(ledger_->handle(Family::kTags), TagRowKey(static_cast<uint16_t>(range), applied),
               ranges_[range]);
  }
  batch->Put(ledger_->handle(Family::kMeta), ToSlice(kTagIndexKey), U64Key(applied) + key_);
  return true;
}

void TagIndex::OnRunWritten() {
  const std::lock_guard lock(mutex_);
  for (Bytes& range : ranges_) range.clear();
  tags_ = entries_ = 0;
}

void TagIndex::Add(const ledger::DecodedEntry& entry, bool accepted) {
  const ledger::TagLists* const tags = entry.payload.tag_lists();
  size_t count = 0;
  const std::lock_guard lock(mutex_);
  if (accepted && tags != nullptr) {
    const Marker mark_of(key_, ledger::SignedPartOf(entry.payload)->issuer);
    std::vector<TagItem> items;
    items.reserve(tags->size());
    for (uint32_t position = 0; position < tags->size(); ++position) {
      for (const ledger::LookupTag& tag : tags->at(position)) {
        items.push_back({mark_of(tag.tag), entry.header.index << kPositionBits | position});
      }
    }
    AddItems(items, ranges_);
    count = items.size();
  }
  ++entries_;
  tags_ += std::max<size_t>({count, entry.header.attestation_count, tags == nullptr ? 0 : tags->size()});
}

absl::StatusOr<std::vector<TagPlace>> TagIndex::Find(std::string_view issuer, const Digest& tag,
                                                     size_t limit) const {
  const Bytes mark = Marker(key_, issuer)(tag);
  std::vector<uint64_t> found;
  {
    const std::lock_guard lock(mutex_);
    RETURN_IF_ERROR(AppendMatches(ranges_[RangeOf(mark)], mark, &found));
  }
  const Bytes prefix = TagRowKey(static_cast<uint16_t>(RangeOf(mark)), 0).substr(0, sizeof(uint16_t));
  auto it = ledger_->Iterate(Family::kTags);
  for (it->Seek(prefix); it->Valid() && it->key().starts_with(prefix); it->Next()) {
    RETURN_IF_ERROR(AppendMatches(ToView(it->value()), mark, &found));
  }
  RETURN_IF_ERROR(ledger_->Convert(it->status(), "looking for a tag"));
  // A run that was written just now may have been found in both places.
  std::sort(found.begin(), found.end());
  found.erase(std::unique(found.begin(), found.end()), found.end());
  found.erase(found.begin(), found.end() - static_cast<ptrdiff_t>(std::min(limit, found.size())));
  std::vector<TagPlace> places;
  for (const uint64_t place : found) {
    places.push_back({place >> kPositionBits, static_cast<uint32_t>(place % (1 << kPositionBits))});
  }
  return places;
}

}  // namespace symbolon::storage
