// Which network a vault belongs to, and how it moves to that network's successor.

#include <fmt/format.h>

#include <string>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "ledger/entries/batch.h"
#include "office/vault/office_log.h"
#include "office/vault/vault.h"

namespace symbolon::office {

absl::Status Vault::ReadMoves() {
  ASSIGN_OR_RETURN(const std::optional<Bytes> stored, settings().Get("moves"));
  if (!stored) return absl::OkStatus();
  Reader in(*stored, "the vault's network");
  moves_ = {in.U64("moves"), in.Fixed32("network"), in.U64("merged"), in.U8("is under way") != 0};
  for (MergedVault& merged : merged_) merged.is_of_predecessor = merged.number <= moves_.merged_before;
  return in.ExpectEnd();
}

absl::Status Vault::WriteMoves(const Moves& moves) {
  Writer out;
  out.U64(moves.count).Fixed(*moves.network).U64(moves.merged_before).U8(moves.is_under_way ? 1 : 0);
  return settings().Set("moves", out.bytes());
}

// Until its first move, its batches say it.
absl::StatusOr<std::optional<Digest>> Vault::Network() {
  if (moves_.network) return moves_.network;
  ASSIGN_OR_RETURN(Statement get,
                   database_->Use("SELECT signed, receipt IS NULL FROM batches ORDER BY first LIMIT 1"));
  ASSIGN_OR_RETURN(const bool found, get.Step());
  const auto batch = ledger::DecodeSignedBatch(found ? get.Blob(0) : ByteView());
  if (!batch.ok()) return std::nullopt;
  if (get.Integer(1) == 0)
    moves_.network = batch->header.network;  // one that is on its way may yet be forgotten
  return batch->header.network;
}

absl::Status Vault::CheckNetwork(const Digest& network) {
  ASSIGN_OR_RETURN(const std::optional<Digest> own, Network());
  if (own.value_or(network) == network && !is_moving()) return absl::OkStatus();
  return WithReason(
      absl::FailedPreconditionError(
          own == network ? file() + " is moving to this network: run `symbolon records reattest` again"
                         : file() + " belongs to another network, where its numbers mean other records: give "
                                    "the profile of that network, or "
                                    "move it away. If this network is its successor: symbolon records "
                                    "reattest (docs/operating/lost-majority.md)"),
      "other_network");
}

absl::Status Vault::BeginMove(const Digest& successor) {
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(*database_));
  // Downwards, because the keys of `holds` must stay unique at each step.
  ASSIGN_OR_RETURN(Statement holds, database_->Use("SELECT entry FROM holds ORDER BY entry DESC"));
  ASSIGN_OR_RETURN(const std::vector<uint64_t> entries, holds.Integers());
  for (const uint64_t entry : entries) {
    ASSIGN_OR_RETURN(Statement shift, database_->Use("UPDATE holds SET entry = ? WHERE entry = ?"));
    RETURN_IF_ERROR(shift.Bind(0, entry + kOfPredecessor).Bind(1, entry).Run());
  }
  RETURN_IF_ERROR(database_->Execute(
      fmt::format("UPDATE batches SET attestation = attestation + {0}, entry = entry + {0}; "
                  "DELETE FROM due_suspensions; UPDATE status_lists SET time = 0",
                  kOfPredecessor)));
  ASSIGN_OR_RETURN(const auto suspended, settings().Numbers("suspended"));
  for (const auto& [name, nothing] : suspended) RETURN_IF_ERROR(MarkSuspended(std::stoull(name), false));
  for (const auto& [name, nothing] : suspended)
    RETURN_IF_ERROR(MarkSuspended(std::stoull(name) + kOfPredecessor, true));
  RETURN_IF_ERROR(SetChecked(0, 0));
  RETURN_IF_ERROR(settings().Remove("backup"));  // none of them opens on the successor
  RETURN_IF_ERROR(WriteMoves({moves_.count + 1, successor, merged_.size(), true}));
  RETURN_IF_ERROR(Log({Act::kMigrate, {}, "to a successor network"}));
  RETURN_IF_ERROR(transaction.Commit());
  return ReadMoves();
}

absl::Status Vault::EndMove() {
  Moves ended = moves_;
  ended.is_under_way = false;
  RETURN_IF_ERROR(WriteMoves(ended));
  return ReadMoves();
}

}  // namespace symbolon::office
