// The state to pieces and back.

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "ledger/index.h"
#include "ledger/state/state.h"

namespace symbolon::ledger {
namespace {

absl::Status Damaged(const std::string& what) {
  return absl::DataLossError(fmt::format("stored state: {}: rebuild it from the ledger", what));
}

}  // namespace

absl::StatusOr<State> State::Restore(const Genesis& genesis, const StateSnapshot& snapshot) {
  const StateMeta& meta = snapshot.meta;
  ASSIGN_OR_RETURN(State state, AtGenesis(genesis));
  if (meta.network != state.network()) return Damaged("it belongs to another network");
  if (!snapshot.membership.empty()) {
    ASSIGN_OR_RETURN(state.membership_, DecodeMembership(snapshot.membership, state.network()));
  }
  // The digest covers all decisions and configurations, so this shows that record and membership are of one size.
  if (meta.registry_digest != state.membership_.registry_digest) {
    return Damaged("the stored membership is of another size of the ledger");
  }
  absl::StatusOr<CompactRange> range =
      CompactRange::FromHashes(TreeSizeAfter(meta.place.index), meta.ledger_range);
  if (!range.ok()) return Damaged(std::string(range.status().message()));
  state.ledger_ = *std::move(range);
  ASSIGN_OR_RETURN(state.status_,
                   StatusRegister::Restore(meta.place.attestation_count, snapshot.status_chunks));
  if (state.status_.Root() != meta.status_root) return Damaged("the status register leads to another root");
  for (const KeySequence& row : snapshot.sequences) {
    if (row.sequence == 0 || !state.sequences_.try_emplace({row.issuer, row.key_id}, row.sequence).second) {
      return Damaged(
          fmt::format("the sequence of agency {}, key {}, is zero or stored twice", row.issuer, row.key_id));
    }
  }
  state.place_ = meta.place;
  return state;
}

StateMeta State::Meta() const {
  return {.network = network(),
          .place = place_,
          .ledger_range = ledger_.hashes(),
          .status_root = {},
          .registry_digest = membership_.registry_digest};
}

StateChanges State::TakeChanges() {
  StateChanges changes;
  changes.meta = Meta();
  changes.meta.status_root = status_.Root();
  for (const auto& key : sequences_changed_)
    changes.sequences.push_back({key.first, key.second, sequences_[key]});
  std::sort(changes.sequences.begin(), changes.sequences.end());
  sequences_changed_.clear();
  changes.status_chunks = status_.TakeChanges();
  if (std::exchange(membership_changed_, false)) changes.membership = EncodeMembership(membership_);
  return changes;
}

std::vector<KeySequence> State::Sequences() const {
  std::vector<KeySequence> sequences;
  for (const auto& [key, sequence] : sequences_) sequences.push_back({key.first, key.second, sequence});
  std::sort(sequences.begin(), sequences.end());
  return sequences;
}

StateSnapshot State::Snapshot() {
  StateSnapshot all{.meta = Meta(), .sequences = Sequences(), .status_chunks = {}, .membership = {}};
  all.meta.status_root = status_.Root();
  const uint64_t chunks = StatusChunkCount(status_.count());
  all.status_chunks.reserve(chunks * kStatusChunkSize);
  for (uint64_t chunk = 0; chunk < chunks; ++chunk) all.status_chunks += View(status_.Chunk(chunk));
  if (!membership_.history.empty()) all.membership = EncodeMembership(membership_);
  return all;
}

Digest State::Fingerprint() const {
  Writer out;
  out.Vec32(EncodeStateMeta(Meta())).Vec32(EncodeMembership(membership_));
  for (const KeySequence& row : Sequences()) out.Vec8(row.issuer).U32(row.key_id).U64(row.sequence);
  for (uint64_t chunk = 0; chunk < StatusChunkCount(status_.count()); ++chunk)
    out.Raw(View(status_.Chunk(chunk)));
  return Sha256(out.bytes());
}

}  // namespace symbolon::ledger
