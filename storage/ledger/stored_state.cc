#include "storage/ledger/stored_state.h"

#include <fmt/format.h>

#include <algorithm>
#include <future>

#include "base/status_macros.h"
#include "ledger/merkle/hash.h"
#include "storage/keys.h"

namespace symbolon::storage {
namespace {

absl::Status LoadSequences(const Database& database, const rocksdb::Snapshot* snapshot,
                           ledger::StateSnapshot* out) {
  auto it = database.Iterate(Family::kMeta, snapshot);
  for (it->Seek(ToSlice(kLastSequencePrefix));
       it->Valid() && it->key().starts_with(ToSlice(kLastSequencePrefix)); it->Next()) {
    const auto key = ParseLastSequenceKey(ToView(it->key()));
    const auto sequence = ParseU64Key(ToView(it->value()));
    if (!key || !sequence) return absl::DataLossError("the stored last sequence of a key cannot be read");
    out->sequences.push_back({key->issuer, key->key_id, *sequence});
  }
  return database.Convert(it->status(), "reading the last sequences");
}

// Appends the chunks from `next` on, until `end` or the last row. Returns the number of the chunk behind them.
absl::StatusOr<uint64_t> LoadChunks(const Database& database, const rocksdb::Snapshot* snapshot,
                                    uint64_t next, uint64_t end, Bytes* chunks) {
  auto it = database.Iterate(Family::kStatus, snapshot, /*large_scan=*/true);
  for (it->Seek(next == 0 ? Bytes() : U64Key(next)); next < end && it->Valid(); it->Next(), ++next) {
    const rocksdb::Slice value = it->value();
    const auto chunk = ParseU64Key(ToView(it->key()));
    if (!chunk || value.size() != ledger::kStatusChunkSize) {
      return absl::DataLossError(fmt::format("status chunk {} or the row after it cannot be read", next));
    }
    if (*chunk != next) return absl::DataLossError(fmt::format("status chunk {} is missing", next));
    chunks->append(value.data(), value.size());
  }
  RETURN_IF_ERROR(
      database.Convert(it->status(), fmt::format("reading the status register at chunk {}", next)));
  return next;
}

absl::Status LoadStatus(const Database& database, const rocksdb::Snapshot* snapshot,
                        ledger::StateSnapshot* out) {
  const uint64_t count = ledger::StatusChunkCount(out->meta.place.attestation_count);
  // A false count must not take all memory.
  out->status_chunks.reserve(std::min<uint64_t>(count, uint64_t{1} << 22) * ledger::kStatusChunkSize);
  // A start waits for this, so a second thread reads half of a large register.
  constexpr uint64_t kWorthAThread = 256;
  const uint64_t half = count / 2;
  Bytes upper;
  upper.reserve(out->status_chunks.capacity() / 2 + ledger::kStatusChunkSize);
  auto second = std::async(count < kWorthAThread ? std::launch::deferred : std::launch::async,
                           [&] { return LoadChunks(database, snapshot, half, UINT64_MAX, &upper); });
  ASSIGN_OR_RETURN(uint64_t next, LoadChunks(database, snapshot, 0, half, &out->status_chunks));
  if (next == half) {
    ASSIGN_OR_RETURN(next, second.get());
    out->status_chunks += upper;
  }
  if (next < count) return absl::DataLossError(fmt::format("status chunk {} is missing", next));
  if (next > count) {
    return absl::DataLossError(
        fmt::format("status chunk {} is stored, but {} attestations fill only {} chunks", next - 1,
                    out->meta.place.attestation_count, count));
  }
  return absl::OkStatus();
}

}  // namespace

void PutStateChanges(const Database& database, const ledger::StateChanges& changes,
                     rocksdb::WriteBatch* batch) {
  rocksdb::ColumnFamilyHandle* meta = database.handle(Family::kMeta);
  rocksdb::ColumnFamilyHandle* status = database.handle(Family::kStatus);
  batch->Put(meta, ToSlice(kStateKey), ledger::EncodeStateMeta(changes.meta));
  if (!changes.membership.empty()) batch->Put(meta, ToSlice(kMembershipKey), changes.membership);
  for (const ledger::KeySequence& key : changes.sequences) {
    batch->Put(meta, LastSequenceKey(key.issuer, key.key_id), U64Key(key.sequence));
  }
  for (const auto& [number, chunk] : changes.status_chunks) {
    batch->Put(status, U64Key(number), ToSlice(View(chunk)));
  }
}

absl::StatusOr<AppliedRow> LoadAppliedRow(const Database& database) {
  Bytes value;
  const absl::Status status = database.Get(Family::kMeta, kAppliedKey, &value);
  if (absl::IsNotFound(status)) return AppliedRow{0, ledger::EmptyRoot()};
  RETURN_IF_ERROR(status);
  const auto row = DecodeApplied(value);
  if (!row) return absl::DataLossError("the stored applied index cannot be read");
  return *row;
}

absl::StatusOr<std::optional<ledger::SignedHead>> LoadFinalHead(const Database& database,
                                                                const Digest& network) {
  Bytes value;
  const absl::Status status = database.Get(Family::kMeta, kHeadKey, &value);
  if (absl::IsNotFound(status)) return std::nullopt;
  RETURN_IF_ERROR(status);
  auto head = ledger::DecodeSignedHead(value, network);
  return head.ok() ? std::optional(*std::move(head)) : std::nullopt;
}

absl::StatusOr<std::optional<ledger::StateSnapshot>> LoadStoredState(const Database& database) {
  const ScopedSnapshot snapshot(database);
  Bytes value;
  const absl::Status status = database.Get(Family::kMeta, kStateKey, &value, snapshot.get());
  if (absl::IsNotFound(status)) return std::nullopt;
  RETURN_IF_ERROR(status);
  ledger::StateSnapshot out;
  ASSIGN_OR_RETURN(out.meta, ledger::DecodeStateMeta(value));
  const absl::Status membership =
      database.Get(Family::kMeta, kMembershipKey, &out.membership, snapshot.get());
  if (!membership.ok() && !absl::IsNotFound(membership)) return membership;
  RETURN_IF_ERROR(LoadSequences(database, snapshot.get(), &out));
  RETURN_IF_ERROR(LoadStatus(database, snapshot.get(), &out));
  return out;
}

}  // namespace symbolon::storage
