#include "storage/ledger/ledger_store.h"

#include <absl/base/thread_annotations.h>
#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <mutex>

#include "base/encoding.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "ledger/index.h"
#include "ledger/merkle/compact_range.h"
#include "ledger/merkle/hash.h"
#include "ledger/merkle/proof.h"
#include "ledger/merkle/proof_builder.h"
#include "storage/disk/database.h"
#include "storage/keys.h"
#include "storage/ledger/body_proof.h"
#include "storage/ledger/ledger_rows.h"
#include "storage/ledger/ledger_tiles.h"
#include "storage/ledger/stored_state.h"
#include "storage/ledger/tag_index.h"
#include "storage/log/body_tiles.h"
#include "storage/log/durable_mark.h"
#include "storage/log/entry_reader.h"
#include "storage/log/raft_state.h"
#include "storage/recovery/entry_check.h"

namespace symbolon::storage {

using ledger::BatchRef;
using ledger::LookupTag;
using ledger::Verdict;

struct LedgerStore::Impl {
  Store* store = nullptr;
  Database* log = nullptr;  // has headers and bodies
  Database* database = nullptr;
  std::unique_ptr<LedgerTiles> tiles;
  std::once_flag tags_once;
  absl::StatusOr<std::unique_ptr<TagIndex>> tags;
  BatchCache batches;
  std::atomic<uint64_t> attestation_count;
  mutable std::mutex mutex;
  AppliedRow applied ABSL_GUARDED_BY(mutex);
  std::optional<ledger::SignedHead> head ABSL_GUARDED_BY(mutex);  // the newest final one

  absl::Status CheckRange(std::span<const AppliedEntry> entries, const ledger::StateChanges& changes) const;
  absl::Status CheckApplied(uint64_t index) const;
  // The first call reads the newest tags from the log, which takes up to some tenths of a second.
  absl::StatusOr<TagIndex*> Tags() {
    std::call_once(tags_once, [this] {
      tags = TagIndex::Open(*log, database, applied_row().index);
      store->NoteDamage(tags.status());
    });
    RETURN_IF_ERROR(tags.status());
    return tags->get();
  }
  AppliedRow applied_row() const {
    std::lock_guard lock(mutex);
    return applied;
  }
};

namespace {

// In one call of Warm: some tens of milliseconds.
constexpr int kBatchesToWarm = 256;

// The upper tiles that make the proofs of an accepted body short.
void PutBodyHashes(const Database& database, uint64_t entry_index, const ledger::DecodedPayload& payload,
                   rocksdb::WriteBatch* out) {
  const auto put = [&](BodyTree tree, const std::vector<Digest>& group_roots) {
    for (const UpperTile& tile : MakeUpperTiles(group_roots)) {
      out->Put(database.handle(Family::kBodyHashes),
               EncodeBodyKey({entry_index, tree, tile.level, tile.tile}), tile.hashes);
    }
  };
  if (payload.body) put(BodyTree::kCommitments, payload.body->commitment_groups());
  if (const ledger::TagLists* tags = payload.tag_lists()) put(BodyTree::kTags, tags->groups());
}

void PutOutcome(const Database& database, const AppliedEntry& applied, rocksdb::WriteBatch* out) {
  const ledger::Outcome& outcome = *applied.outcome;
  if (outcome.verdict != Verdict::kAccepted) {
    out->Put(database.handle(Family::kVerdicts), U64Key(outcome.index), EncodeVerdict(outcome.verdict));
  } else {
    PutBodyHashes(database, outcome.index, applied.entry->payload, out);
  }
  if (outcome.attested) {
    out->Put(database.handle(Family::kAttestations), U64Key(outcome.attested->first_number),
             EncodeBatchRef(*outcome.attested));
  }
  if (outcome.sequence) {
    const ledger::SequencePlace& use = *outcome.sequence;
    out->Put(database.handle(Family::kSequences), SequenceKey(use.issuer, use.key_id, use.sequence),
             EncodeSequence({outcome.index, use.signed_digest}));
  }
  const auto* const status = applied.entry->payload.status();
  if (status == nullptr || outcome.verdict != Verdict::kAccepted) return;
  for (const ledger::StatusChange& change : status->transaction.changes) {
    if (change.status != ledger::Status::kRevoked) continue;
    out->Put(database.handle(Family::kSequences), RevocationKey(change.attestation_number),
             U64Key(outcome.index));
  }
}

// Only the cache depends on it: damage is not this function's matter.
uint64_t CountAttestations(const Database& database) {
  const auto it = database.Iterate(Family::kAttestations);
  it->SeekToLast();
  if (!it->Valid()) return 0;
  const auto batch = DecodeBatchRef(ParseU64Key(ToView(it->key())).value_or(0), ToView(it->value()));
  return batch ? batch->first_number + batch->count : 0;
}

}  // namespace

absl::Status LedgerStore::Impl::CheckRange(std::span<const AppliedEntry> entries,
                                           const ledger::StateChanges& changes) const {
  uint64_t index = applied_row().index;
  for (const AppliedEntry& entry : entries) {
    if (entry.outcome->index != ++index) {
      return absl::InvalidArgumentError(
          fmt::format("entry {} cannot be applied after entry {}", entry.outcome->index, index - 1));
    }
    const std::optional<BatchRef>& attested = entry.outcome->attested;
    const ledger::DecodedPayload& payload = entry.entry->payload;
    const bool lacks_batch = attested && attested->accepted &&
                             (!payload.body || payload.body->commitments().size() != attested->count);
    if (lacks_batch || (payload.tags() != nullptr && !payload.new_tags)) {
      return absl::InvalidArgumentError(fmt::format("entry {} comes without its body", index));
    }
  }
  if (entries.empty() || changes.meta.place.index != index) {
    return absl::InvalidArgumentError(
        fmt::format("the range ends at entry {}, the state at entry {}", index, changes.meta.place.index));
  }
  return absl::OkStatus();
}

absl::Status LedgerStore::Impl::CheckApplied(uint64_t index) const {
  const uint64_t last = applied_row().index;
  if (index != ledger::kGenesisIndex && index <= last) return absl::OkStatus();
  return absl::OutOfRangeError(fmt::format("entry {} is not applied here: entries 1 to {} are", index, last));
}

LedgerStore::LedgerStore(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
LedgerStore::~LedgerStore() = default;

absl::StatusOr<std::unique_ptr<LedgerStore>> LedgerStore::Open(Store* store) {
  Database* const database = &store->ledger();
  ASSIGN_OR_RETURN(const AppliedRow applied, LoadAppliedRow(*database));
  ASSIGN_OR_RETURN(auto tiles, LedgerTiles::Open(database, ledger::TreeSizeAfter(applied.index),
                                                 store->options().tile_cache_bytes));
  ASSIGN_OR_RETURN(auto head, LoadFinalHead(*database, store->identity().network));
  auto opened = std::unique_ptr<LedgerStore>(new LedgerStore(
      std::unique_ptr<Impl>(new Impl{.store = store,
                                     .log = &store->log(),
                                     .database = database,
                                     .tiles = std::move(tiles),
                                     .tags_once = {},
                                     .tags = nullptr,
                                     .batches = BatchCache(store->options().block_cache_bytes / 2),
                                     .attestation_count = CountAttestations(*database),
                                     .mutex = {},
                                     .applied = applied,
                                     .head = std::move(head)})));
  // An export looks for no tags, and the log may be damaged.
  if (store->mark() != nullptr && !store->defers_check()) RETURN_IF_ERROR(opened->impl_->Tags().status());
  return opened;
}

uint64_t LedgerStore::applied_index() const {
  return impl_->applied_row().index;
}
Digest LedgerStore::applied_root() const {
  return impl_->applied_row().root;
}

absl::StatusOr<std::optional<ledger::StateSnapshot>> LedgerStore::LoadState() const {
  return LoadStoredState(*impl_->database);
}

absl::Status LedgerStore::Apply(std::span<const AppliedEntry> entries, const ledger::StateChanges& changes,
                                const ledger::SignedHead* head) {
  RETURN_IF_ERROR(impl_->store->failure());
  RETURN_IF_ERROR(impl_->CheckRange(entries, changes));
  ASSIGN_OR_RETURN(TagIndex* const tags, impl_->Tags());

  rocksdb::WriteBatch batch;
  std::vector<Digest> leaf_hashes;
  for (const AppliedEntry& entry : entries) {
    leaf_hashes.push_back(entry.outcome->leaf_hash);
    PutOutcome(*impl_->database, entry, &batch);
  }
  auto grown = impl_->tiles->Append(leaf_hashes, &batch);
  ASSIGN_OR_RETURN(const Digest root, impl_->tiles->RootOf(*grown));
  const auto range = ledger::CompactRange::FromHashes(changes.meta.place.index, changes.meta.ledger_range);
  if (!range.ok() || range->Root() != root) {
    return absl::InvalidArgumentError(fmt::format(
        "the stored tiles lead to another ledger root at entry {} than the state", changes.meta.place.index));
  }
  const uint64_t size = ledger::TreeSizeAfter(changes.meta.place.index);
  if (head != nullptr &&
      (head->head.size < size || (head->head.size == size && head->head.ledger_root != root))) {
    return absl::InvalidArgumentError(
        fmt::format("the final head of size {} does not cover entry {}", head->head.size, size));
  }
  PutStateChanges(*impl_->database, changes, &batch);
  if (head != nullptr) PutHead(*head, &batch);
  const AppliedRow applied{changes.meta.place.index, root};
  batch.Put(impl_->database->handle(Family::kMeta), ToSlice(kAppliedKey), EncodeApplied(applied));
  RETURN_IF_ERROR(tags->WriteWhatIsDue(impl_->applied_row().index));
  RETURN_IF_ERROR(impl_->database->Write(&batch, /*sync=*/false, "storing applied entries"));
  for (const AppliedEntry& entry : entries)
    tags->Add(*entry.entry, entry.outcome->verdict == Verdict::kAccepted);
  impl_->attestation_count = changes.meta.place.attestation_count;
  // Tiles first: who sees the new applied index must find its hashes.
  impl_->tiles->Show(std::move(grown));
  std::lock_guard lock(impl_->mutex);
  impl_->applied = applied;
  if (head != nullptr) impl_->head = *head;
  return absl::OkStatus();
}

void LedgerStore::PutHead(const ledger::SignedHead& head, rocksdb::WriteBatch* batch) const {
  batch->Put(impl_->database->handle(Family::kMeta), ToSlice(kHeadKey),
             ledger::EncodeSignedHead(impl_->store->identity().network, head));
}

std::optional<ledger::SignedHead> LedgerStore::final_head() const {
  std::lock_guard lock(impl_->mutex);
  return impl_->head;
}

absl::Status LedgerStore::RenewHead(const ledger::SignedHead& head) {
  rocksdb::WriteBatch batch;
  PutHead(head, &batch);
  RETURN_IF_ERROR(impl_->database->Write(&batch, /*sync=*/false, "storing the newest head"));
  std::lock_guard lock(impl_->mutex);
  impl_->head = head;
  return absl::OkStatus();
}

absl::Status LedgerStore::RecordSigned(const SignedTree& tree) {
  RETURN_IF_ERROR(impl_->store->failure());
  const SignedTree last = last_signed();
  if (tree == last) return absl::OkStatus();
  if (tree.size < last.size) {
    return absl::FailedPreconditionError(fmt::format(
        "a head of {} entries was signed: one of {} may not be signed after it", last.size, tree.size));
  }
  if (tree.size == last.size) {
    return absl::FailedPreconditionError(
        fmt::format("another head of {} entries was signed (root {}, now {}): the ledger has forked or this "
                    "node's data is damaged",
                    tree.size, ToHex(last.root), ToHex(tree.root)));
  }
  return impl_->log->Latch(impl_->store->mark()->SetSigned(tree.size, tree.root, tree.head),
                           "recording what is about to be signed");
}

SignedTree LedgerStore::last_signed() const {
  if (impl_->store->mark() == nullptr) return {};
  const Promises promises = impl_->store->mark()->promises();
  return {promises.signed_size, promises.signed_root, promises.signed_head};
}

absl::StatusOr<Bytes> LedgerStore::Header(uint64_t index) const {
  RETURN_IF_ERROR(impl_->CheckApplied(index));
  Bytes value;
  const absl::Status status = impl_->log->Get(Family::kHeaders, U64Key(index), &value);
  if (absl::IsNotFound(status))
    return absl::DataLossError(fmt::format("entry {}: its header is missing", index));
  if (!status.ok()) return Annotate(status, fmt::format("entry {}: its header", index));
  const auto decoded = DecodeHeaderValue(value);
  if (!decoded) return absl::DataLossError(fmt::format("entry {}: its stored header cannot be read", index));
  if (impl_->log->read_only()) return Bytes(decoded->header);  // an audit names the damage
  ASSIGN_OR_RETURN(const Digest leaf_hash, LeafHash(index));
  if (ledger::EntryLeafHash(decoded->header) == leaf_hash) return Bytes(decoded->header);
  return impl_->log->Damaged(fmt::format("entry {}: its header is not the one in the ledger tree", index));
}

absl::StatusOr<Bytes> LedgerStore::Body(uint64_t index) const {
  RETURN_IF_ERROR(impl_->CheckApplied(index));
  EntryReader reader(*impl_->log, index, nullptr, /*large_scan=*/false);
  ASSIGN_OR_RETURN(StoredEntry entry, reader.Next());
  RETURN_IF_ERROR(OldEntryCheck(impl_->store)(index, entry));
  return std::move(entry.body);
}

absl::StatusOr<Verdict> LedgerStore::VerdictOf(uint64_t index) const {
  RETURN_IF_ERROR(impl_->CheckApplied(index));
  Bytes value;
  const absl::Status status = impl_->database->Get(Family::kVerdicts, U64Key(index), &value);
  if (absl::IsNotFound(status)) return Verdict::kAccepted;  // only rejections are stored
  if (!status.ok()) return Annotate(status, fmt::format("entry {}: its verdict", index));
  const auto verdict = DecodeVerdict(value);
  if (!verdict) return absl::DataLossError(fmt::format("entry {}: its stored verdict cannot be read", index));
  return *verdict;
}

absl::StatusOr<Digest> LedgerStore::LeafHash(uint64_t index) const {
  RETURN_IF_ERROR(impl_->CheckApplied(index));
  return impl_->tiles->Node(0, ledger::LeafOfEntry(index));
}

absl::StatusOr<Digest> LedgerStore::RootAt(uint64_t tree_size) const {
  if (tree_size > 0) RETURN_IF_ERROR(impl_->CheckApplied(ledger::LastEntryOf(tree_size)));
  return ledger::RootOf(tree_size, *impl_->tiles);
}

absl::StatusOr<Digest> LedgerStore::SubtreeHash(uint8_t level, uint64_t index) const {
  RETURN_IF_ERROR(impl_->CheckApplied(ledger::LastEntryOf((index + 1) << level)));
  return impl_->tiles->Node(level, index);
}

absl::StatusOr<std::vector<Digest>> LedgerStore::InclusionPath(uint64_t index, uint64_t tree_size) const {
  RETURN_IF_ERROR(impl_->CheckApplied(index));
  RETURN_IF_ERROR(impl_->CheckApplied(ledger::LastEntryOf(tree_size)));
  return ledger::BuildInclusion(ledger::LeafOfEntry(index), tree_size, *impl_->tiles);
}

absl::StatusOr<std::vector<Digest>> LedgerStore::ConsistencyPath(uint64_t first_size,
                                                                 uint64_t second_size) const {
  if (second_size > 0) RETURN_IF_ERROR(impl_->CheckApplied(ledger::LastEntryOf(second_size)));
  return ledger::BuildConsistency(first_size, second_size, *impl_->tiles);
}

absl::StatusOr<Bytes> LedgerStore::Tile(uint8_t level, uint64_t number) const {
  ASSIGN_OR_RETURN(const std::vector<Digest> items, impl_->tiles->Tile({level, number}));
  Bytes out;
  for (const Digest& item : items) out.append(View(item));
  return out;
}

absl::StatusOr<std::optional<BatchRef>> LedgerStore::BatchOf(uint64_t attestation_number) const {
  auto it = impl_->database->Iterate(Family::kAttestations);
  it->SeekForPrev(U64Key(attestation_number));
  if (!it->status().ok()) {
    return impl_->database->Convert(it->status(),
                                    fmt::format("looking for attestation {}", attestation_number));
  }
  if (!it->Valid()) return std::nullopt;
  const auto first = ParseU64Key(ToView(it->key()));
  std::optional<BatchRef> batch;
  if (first) batch = DecodeBatchRef(*first, ToView(it->value()));
  if (!batch) {
    return absl::DataLossError(
        fmt::format("the stored batch of attestation {} cannot be read", attestation_number));
  }
  if (attestation_number - batch->first_number >= batch->count) return std::nullopt;
  return batch;
}

absl::StatusOr<std::shared_ptr<const ProvedBatch>> LedgerStore::ReadBatch(BatchRef batch) const {
  auto read = std::make_shared<ProvedBatch>();
  ASSIGN_OR_RETURN(read->header, Header(batch.entry_index));
  ASSIGN_OR_RETURN(const ledger::EntryHeader entry, ledger::DecodeEntryHeader(read->header));
  const auto payload = ledger::DecodeSignedBatch(entry.payload);
  if (!payload.ok() || payload->header.count != batch.count ||
      entry.first_attestation_number != batch.first_number) {
    return impl_->database->Damaged(
        fmt::format("entry {} is not the batch that the index of attestations knows", batch.entry_index));
  }
  read->commitment_root = payload->header.commitment_root;
  ASSIGN_OR_RETURN(read->upper, ReadUpperHashes(*impl_->store, batch.entry_index, batch.count,
                                                impl_->batches.GroupSizeFor(impl_->attestation_count)));
  read->batch = std::move(batch);
  return read;
}

absl::StatusOr<CommitmentProof> LedgerStore::ProveCommitment(uint64_t attestation_number) const {
  CommitmentProof proof;
  proof.batch = impl_->batches.Find(attestation_number);
  if (proof.batch == nullptr) {
    ASSIGN_OR_RETURN(std::optional<BatchRef> found, BatchOf(attestation_number));
    if (!found || !found->accepted) {
      return absl::DataLossError(
          fmt::format("the index of attestations lacks number {}", attestation_number));
    }
    ASSIGN_OR_RETURN(proof.batch, ReadBatch(*std::move(found)));
    impl_->batches.Add(proof.batch);
  }
  const BatchRef& batch = proof.batch->batch;
  const BodyPosition at{batch.entry_index, batch.count,
                        static_cast<uint32_t>(attestation_number - batch.first_number)};
  ASSIGN_OR_RETURN(proof.commitment, ReadCommitment(*impl_->store, at, proof.batch->upper, &proof.path));
  const Digest leaf = ledger::CommitmentLeafHash(at.position, proof.commitment);
  if (ledger::VerifyInclusion(leaf, at.position, at.count, proof.path, proof.batch->commitment_root).ok())
    return proof;
  return impl_->log->Damaged(
      fmt::format("entry {}: its commitments do not lead to their root", at.entry_index));
}

// A proof also opens the table that holds the batch, and reads its index. Small batches are too many to be worth it.
absl::StatusOr<uint64_t> LedgerStore::Warm(uint64_t first) const {
  RETURN_IF_ERROR(impl_->Tags().status());
  for (int i = 0; i < kBatchesToWarm && first < impl_->attestation_count && !impl_->batches.is_full(); ++i) {
    ASSIGN_OR_RETURN(const std::optional<BatchRef> batch, BatchOf(first));
    if (!batch || batch->entry_index > applied_index()) break;
    if (batch->accepted && batch->count > kBodyTileWidth) RETURN_IF_ERROR(ProveCommitment(first).status());
    first = batch->first_number + batch->count;
  }
  return first;
}

absl::StatusOr<ProvedTags> LedgerStore::ProveTags(const TagMatch& match) const {
  ProvedTags proved;
  ASSIGN_OR_RETURN(proved.header, Header(match.entry_index));
  ASSIGN_OR_RETURN(const ledger::EntryHeader header, ledger::DecodeEntryHeader(proved.header));
  const std::optional<ledger::TaggedRun> run = ledger::TaggedRunOf(header);
  if (!run || match.attestation_number - run->first_number >= run->count) {
    return absl::NotFoundError(
        fmt::format("entry {} has no tags for attestation {}", match.entry_index, match.attestation_number));
  }
  const auto position = static_cast<uint32_t>(match.attestation_number - run->first_number);
  ASSIGN_OR_RETURN(proved.tags,
                   ReadTags(*impl_->store, {match.entry_index, run->count, position}, &proved.path));
  const Digest leaf = ledger::TagLeafHash(position, proved.tags);
  if (ledger::VerifyInclusion(leaf, position, run->count, proved.path, run->tag_root).ok()) return proved;
  return impl_->log->Damaged(fmt::format("entry {}: its tags do not lead to their root", match.entry_index));
}

// The index has hashes: what it finds is held against the tags themselves.
absl::StatusOr<std::vector<TagMatch>> LedgerStore::FindTag(std::string_view issuer, const LookupTag& tag,
                                                           size_t limit) const {
  std::vector<TagMatch> matches;
  ASSIGN_OR_RETURN(const TagIndex* const index, impl_->Tags());
  ASSIGN_OR_RETURN(const std::vector<TagPlace> places, index->Find(issuer, tag.tag, limit));
  const uint64_t applied = applied_index();  // the index may be ahead
  for (const TagPlace& place : places) {
    if (place.entry_index > applied) break;
    ASSIGN_OR_RETURN(const Bytes bytes, Header(place.entry_index));
    ASSIGN_OR_RETURN(const ledger::EntryHeader header, ledger::DecodeEntryHeader(bytes));
    const std::optional<ledger::TaggedRun> run = ledger::TaggedRunOf(header);
    if (!run || place.position >= run->count) {
      return absl::DataLossError(
          fmt::format("entry {} has not the tags that the index knows", place.entry_index));
    }
    const TagMatch match{run->first_number + place.position, place.entry_index};
    const auto is_same = [&](const TagMatch& m) { return m.attestation_number == match.attestation_number; };
    if (std::any_of(matches.begin(), matches.end(), is_same)) continue;
    ASSIGN_OR_RETURN(const ProvedTags proved, ProveTags(match));
    if (std::find(proved.tags.begin(), proved.tags.end(), tag) != proved.tags.end()) matches.push_back(match);
  }
  return matches;
}

absl::StatusOr<double> LedgerStore::TagsConverted() const {
  ASSIGN_OR_RETURN(TagIndex* const index, impl_->Tags());
  return index->tree().converted();
}

absl::Status LedgerStore::ConvertSomeTags() {
  ASSIGN_OR_RETURN(TagIndex* const index, impl_->Tags());
  return impl_->store->pauses_compaction() ? absl::OkStatus() : index->tree().ConvertSome();
}

absl::StatusOr<std::optional<uint64_t>> LedgerStore::RevokedBy(uint64_t attestation_number) const {
  Bytes value;
  const absl::Status status =
      impl_->database->Get(Family::kSequences, RevocationKey(attestation_number), &value);
  if (absl::IsNotFound(status)) return std::nullopt;
  RETURN_IF_ERROR(status);
  return ParseU64Key(value);
}

absl::StatusOr<std::optional<std::pair<Bytes, Bytes>>> LedgerStore::SeekCoverage(ByteView key) const {
  const auto it = impl_->database->Iterate(Family::kSequences);
  it->Seek(Bytes(kCoveragePrefix).append(key));
  RETURN_IF_ERROR(impl_->database->Convert(it->status(), "reading which batches have tags"));
  if (!it->Valid() || !it->key().starts_with(ToSlice(kCoveragePrefix))) return std::nullopt;
  return std::optional(
      std::pair(Bytes(ToView(it->key()).substr(kCoveragePrefix.size())), it->value().ToString()));
}

absl::Status LedgerStore::PutCoverage(const std::map<Bytes, Bytes>& rows) {
  if (rows.empty()) return absl::OkStatus();
  rocksdb::WriteBatch batch;
  for (const auto& [key, value] : rows)
    batch.Put(impl_->database->handle(Family::kSequences), Bytes(kCoveragePrefix) + key, value);
  return impl_->database->Write(&batch, /*sync=*/false, "storing which batches have tags");
}

absl::StatusOr<std::optional<UsedSequence>> LedgerStore::FindSequence(std::string_view issuer,
                                                                      uint32_t key_id,
                                                                      uint64_t sequence) const {
  Bytes value;
  if (issuer.size() > 0xff) return std::nullopt;
  const absl::Status status =
      impl_->database->Get(Family::kSequences, SequenceKey(issuer, key_id, sequence), &value);
  if (absl::IsNotFound(status)) return std::nullopt;
  RETURN_IF_ERROR(status);
  const auto row = DecodeSequence(value);
  if (!row) {
    return absl::DataLossError(
        fmt::format("what sequence {} of {} was used for cannot be read", sequence, std::string(issuer)));
  }
  return UsedSequence{row->entry_index, row->signed_digest};
}

}  // namespace symbolon::storage
