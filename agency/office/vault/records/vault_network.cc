#include "office/vault/records/vault_network.h"

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "ledger/entries/batch.h"
#include "office/model/version.h"
#include "office/vault/database/queries.h"

namespace symbolon::office {

// Until its first move, its batches say it.
absl::StatusOr<std::optional<Digest>> VaultNetwork::Network() {
  if (moves_.network) return moves_.network;
  ASSIGN_OR_RETURN(Statement get, database_.Use(sql::kFirstBatch));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  const auto batch = ledger::DecodeSignedBatch(found ? get.Blob(0) : ByteView());
  if (!batch.ok()) return std::nullopt;
  if (get.Integer(1) == 0)
    moves_.network = batch->header.network;  // one that is on its way may yet be forgotten
  return batch->header.network;
}

absl::Status VaultNetwork::CheckNetwork(const Digest& network) {
  ASSIGN_OR_RETURN(const std::optional<Digest> own, Network());
  if (own.value_or(network) == network && !is_moving()) return absl::OkStatus();
  return WithReason(
      absl::FailedPreconditionError(
          own == network
              ? database_.file() + " is moving to this network: run `symbolon records reattest` again"
              : database_.file() + " belongs to another network, where its numbers mean other records: give "
                                   "the profile of that network, or "
                                   "move it away. If this network is its successor: symbolon records "
                                   "reattest (docs/operating/lost-majority.md)"),
      "other_network");
}

absl::Status VaultNetwork::ReadMoves() {
  ASSIGN_OR_RETURN(const std::optional<Bytes> stored, Settings(database_).Get("moves"));
  if (!stored) return absl::OkStatus();
  Reader in(*stored, "the vault's network");
  moves_ = {in.U64("moves"), in.Fixed32("network"), in.U64("merged"), in.U8("is under way") != 0};
  return in.ExpectEnd();
}

absl::StatusOr<uint64_t> VaultNetwork::KnownSequence() {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> known, Settings(database_).Number("sequence"));
  return known.value_or(0);
}

absl::Status VaultNetwork::CountTransaction() {
  ASSIGN_OR_RETURN(const uint64_t known, KnownSequence());
  return Settings(database_).Set("sequence", known + 1);
}

absl::StatusOr<uint64_t> VaultNetwork::CheckedEntry() {
  ASSIGN_OR_RETURN(const std::optional<uint64_t> checked, Settings(database_).Number("checked"));
  return checked ? *checked : LastEntry();  // earlier versions did not note it
}

absl::StatusOr<uint64_t> VaultNetwork::LastEntry() {
  ASSIGN_OR_RETURN(const auto last, database_.Integer("SELECT coalesce(max(entry), 0) FROM batches"));
  return last.value_or(0);
}

absl::StatusOr<bool> VaultNetwork::KnowsBatchIn(uint64_t entry_index) {
  return database_.HasRow("SELECT 1 FROM batches WHERE entry = ?", entry_index);
}

absl::StatusOr<std::vector<RecordId>> VaultNetwork::RevokedOnPredecessor() {
  return database_.Integers<RecordId>(
      "SELECT id FROM batches JOIN records AS old ON id >= first AND id < first + count WHERE attestation >= "
      "? AND attestation < ? "
      "AND standing = 4 AND sealed IS NOT NULL AND NOT EXISTS (SELECT 1 FROM records WHERE replaces = "
      "old.id) "
      "AND id NOT IN (SELECT id FROM undecided) ORDER BY id + 0",
      kOfPredecessor, 2 * kOfPredecessor);
}

}  // namespace symbolon::office
