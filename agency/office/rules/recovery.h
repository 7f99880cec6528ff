#pragma once
// The pure rules for recovering from a lost vault, and for moving a vault to a successor network.

#include <absl/status/statusor.h>

#include <optional>
#include <string>

#include "office/rules/plan.h"

namespace symbolon::office {

// Plans to revoke every attestation that the vault lacks. Each counts as a revocation for the approval rules.
IntendedPlan DecideRevokeLost(const Lost& lost);
// Tells whether DecideRevokeLost has made this intent.
bool RevokesLost(const Intent& intent);

// Plans to release the rows that are held back because a batch is missing from the vault. Publishing them may make
// revoked records valid, so the approval rules count it as a reinstatement.
IntendedPlan DecideRelease(const RowHold& hold);

struct MoveState {
  std::optional<Digest> vault_network{};  // empty if the vault has never published
  bool is_moving = false;
  Digest predecessor{}, successor{};  // the ids of the exported old network and of the registrar's network
  std::string vault_file{}, export_folder{};  // used only in error messages
};
enum class MoveStart : uint8_t { kBegin, kResume };

// Says whether a move begins or is resumed. Refuses a vault that has nothing to move, and the export of another
// network.
absl::StatusOr<MoveStart> DecideMove(const MoveState& state);

}  // namespace symbolon::office
