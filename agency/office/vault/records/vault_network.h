#pragma once
// Tells which network a vault (an office's record store) belongs to, and which of the office's transactions on that
// network's ledger the vault knows.

#include <absl/status/statusor.h>

#include <optional>
#include <vector>

#include "office/vault/database/database.h"

namespace symbolon::office {

// How often a vault has moved from a network (the predecessor) to the network founded in its place, and the state of
// the last move.
struct NetworkMoves {
  uint64_t count = 0;
  std::optional<Digest> network{};
  uint64_t merged_before = 0;  // This many vaults had been merged before the move.
  bool is_under_way = false;
};

class VaultNetwork {
 public:
  explicit VaultNetwork(Database& database) : database_(database) {}

  // Returns the network that has the vault's attestations, or nothing while there are none.
  absl::StatusOr<std::optional<Digest>> Network();
  // Fails with `other_network` if the vault belongs to another network, or has not finished its move to this one.
  absl::Status CheckNetwork(const Digest& network);
  // Loads the state that the next three functions return.
  absl::Status ReadMoves();
  bool is_moving() const { return moves_.is_under_way; }
  uint64_t moves() const { return moves_.count; }
  const NetworkMoves& last_move() const { return moves_; }

  // Returns the vault's count of the ledger transactions signed with the office's keys. If the ledger has more, the
  // vault is an old copy, or somebody else has one of the keys.
  absl::StatusOr<uint64_t> KnownSequence();
  // Adds one to KnownSequence.
  absl::Status CountTransaction();
  // Returns the ledger entry up to which the vault knows all transactions of the office's keys.
  absl::StatusOr<uint64_t> CheckedEntry();
  // Returns the last ledger entry that holds a batch of this vault.
  absl::StatusOr<uint64_t> LastEntry();
  // Tells whether the vault has the batch of records in this ledger entry, or has recorded the batch as lost.
  absl::StatusOr<bool> KnowsBatchIn(uint64_t entry_index);

  // Lists the newest version of each record that was revoked on the last predecessor network. Omits erased records, and
  // records that wait for a clerk's decision.
  absl::StatusOr<std::vector<RecordId>> RevokedOnPredecessor();

 private:
  Database& database_;
  NetworkMoves moves_;
};

}  // namespace symbolon::office
