#pragma once
// The applied ledger on disk: what apply derives from the log (tree, verdicts, indexes, status register), and
// every read that a proof or an answer needs. All of it can be rebuilt from the log.

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "ledger/entries/batch.h"
#include "ledger/entries/decoded_entry.h"
#include "ledger/proofs/head.h"
#include "ledger/state/attestation_source.h"
#include "ledger/state/outcome.h"
#include "ledger/state/state_snapshot.h"
#include "ledger/state/verdict.h"
#include "storage/ledger/batch_cache.h"
#include "storage/store.h"

namespace rocksdb {
class WriteBatch;
}

namespace symbolon::storage {

// One applied entry. Both must live until LedgerStore::Apply returns.
struct AppliedEntry {
  const ledger::DecodedEntry* entry = nullptr;
  const ledger::Outcome* outcome = nullptr;
};

// What a transaction's place in the sequence of its key was used for.
struct UsedSequence {
  uint64_t entry_index = 0;
  Digest signed_digest{};  // of the signed bytes, without the signature
};

struct CommitmentProof {
  std::shared_ptr<const ProvedBatch> batch;
  Digest commitment{};
  std::vector<Digest> path;  // to the commitment root, nearest sibling first
};

// An attestation that carries a look-up tag, and the entry that says so: its batch, or one that gave the batch new tags.
struct TagMatch {
  uint64_t attestation_number = 0;
  uint64_t entry_index = 0;
  bool operator==(const TagMatch&) const = default;
};

// What ledger::TagProof needs beside the path of the entry and a head.
struct ProvedTags {
  Bytes header;                         // of the entry
  std::vector<ledger::LookupTag> tags;  // that it gives the attestation, sorted
  std::vector<Digest> path;             // to the tag root
};

// A head that this node has signed, or is about to.
struct SignedTree {
  uint64_t size = 0;
  Digest root{};  // of the ledger
  Digest head{};  // SHA-256 of the head's bytes
  bool operator==(const SignedTree&) const = default;
};

// One thread may call Apply, RenewHead and RecordSigned; everything else is thread-safe, beside it too. A read sees
// whole ranges only.
//
// Reading errors: OutOfRange beyond the applied index (an entry that may still vanish is never shown),
// DataLoss when what should be there is not or cannot be read (the message names entry and piece).
// Headers, bodies, tiles and paths are held against their hashes first, unless the store is open for export.
class LedgerStore : public ledger::AttestationSource {
 public:
  // `store` must outlive it.
  static absl::StatusOr<std::unique_ptr<LedgerStore>> Open(Store* store);
  ~LedgerStore() override;

  // 0: nothing applied.
  uint64_t applied_index() const;
  // The root of the ledger tree of size applied_index().
  Digest applied_root() const;

  // For ledger::State::Restore. Nothing when nothing was applied yet.
  absl::StatusOr<std::optional<ledger::StateSnapshot>> LoadState() const;

  // Everything that a range of entries brought about, in one atomic write, not synced: lost in a crash, it is
  // applied again from the log. `entries` are consecutive from applied_index() + 1; `changes` is
  // State::TakeChanges() after the last; they agree, or InvalidArgument and nothing happens. Any other error
  // is final, as in RaftLog::Persist.
  // `head`: the newest final head, which covers them; stored in the same step. Null while there is none.
  [[nodiscard]] absl::Status Apply(std::span<const AppliedEntry> entries, const ledger::StateChanges& changes,
                                   const ledger::SignedHead* head = nullptr);

  // The newest final head that was stored. It proves the stored state when it is of the same size. It may be larger
  // after a crash: then the log holds the entries up to it, and they are committed.
  std::optional<ledger::SignedHead> final_head() const;
  // Replaces it by one of the same size with newer signatures. Not synced.
  [[nodiscard]] absl::Status RenewHead(const ledger::SignedHead& head);

  // Durable when it returns OK, and only then may the node sign this head. FailedPrecondition when a larger size was
  // signed before, or another head of this size.
  [[nodiscard]] absl::Status RecordSigned(const SignedTree& tree);
  // Size 0: nothing signed yet.
  SignedTree last_signed() const;

  // ---- entries
  absl::StatusOr<Bytes> Header(uint64_t index) const;
  absl::StatusOr<Bytes> Body(uint64_t index) const;  // empty when the entry has none
  absl::StatusOr<ledger::Verdict> VerdictOf(uint64_t index) const;
  absl::StatusOr<Digest> LeafHash(uint64_t index) const;

  // ---- ledger tree (RFC 6962, nearest sibling first); a few small reads, mostly from memory
  absl::StatusOr<Digest> RootAt(uint64_t tree_size) const;
  // Of a complete subtree of applied entries.
  absl::StatusOr<Digest> SubtreeHash(uint8_t level, uint64_t index) const;
  absl::StatusOr<std::vector<Digest>> InclusionPath(uint64_t index, uint64_t tree_size) const;
  absl::StatusOr<std::vector<Digest>> ConsistencyPath(uint64_t first_size, uint64_t second_size) const;
  // Items of tile (level, number), C2SP tlog-tiles: 256 when full, fewer (as many as are applied) at the
  // edge.
  absl::StatusOr<Bytes> Tile(uint8_t level, uint64_t number) const;

  // ---- attestations
  absl::StatusOr<std::optional<ledger::BatchRef>> BatchOf(uint64_t attestation_number) const override;
  // Of an attestation of an accepted batch, else DataLoss. At most one read when its batch was asked for before.
  absl::StatusOr<CommitmentProof> ProveCommitment(uint64_t attestation_number) const;
  // Reads what first proofs and look-ups would wait for: of some hundred batches from this attestation on, as long as there
  // is room. Returns where to go on; `first` when nothing is left to do.
  absl::StatusOr<uint64_t> Warm(uint64_t first) const;
  // The entry that revoked it. Nothing if there is none, or if an earlier version of this program has applied it.
  absl::StatusOr<std::optional<uint64_t>> RevokedBy(uint64_t attestation_number) const;
  // This issuer's attestations that carry the tag, each once, in the order of the entries: the newest `limit`, of which 16 are sure to
  // be there. Anybody can put the tag on attestations of their own, too.
  absl::StatusOr<std::vector<TagMatch>> FindTag(std::string_view issuer, const ledger::LookupTag& tag,
                                                size_t limit) const;
  // `match` as FindTag gave it, or any attestation with its batch. NotFound when the entry has no tags for it.
  absl::StatusOr<ProvedTags> ProveTags(const TagMatch& match) const;
  // Releases up to 0.5.0 write a tag index in which FindTag is complete, but slow. Returns the share of it that is converted, from 0 to 1.
  absl::StatusOr<double> TagsConverted() const;
  // Converts the next part, which takes some tens of milliseconds, and stores its progress. It does nothing while the disk has no room
  // for compactions, which free the old rows.
  [[nodiscard]] absl::Status ConvertSomeTags();

  // ---- coverage: rows in which the node notes which batches have which look-up tags
  // Key and value of the first row at or after `key`.
  absl::StatusOr<std::optional<std::pair<Bytes, Bytes>>> SeekCoverage(ByteView key) const;
  // In one atomic write, not synced. A crash that keeps it keeps all that was applied before.
  [[nodiscard]] absl::Status PutCoverage(const std::map<Bytes, Bytes>& rows);

  // ---- sequences
  absl::StatusOr<std::optional<UsedSequence>> FindSequence(std::string_view issuer, uint32_t key_id,
                                                           uint64_t sequence) const;

 private:
  struct Impl;
  explicit LedgerStore(std::unique_ptr<Impl> impl);
  absl::StatusOr<std::shared_ptr<const ProvedBatch>> ReadBatch(ledger::BatchRef batch) const;
  void PutHead(const ledger::SignedHead& head, rocksdb::WriteBatch* batch) const;
  std::unique_ptr<Impl> impl_;
};

}  // namespace symbolon::storage
