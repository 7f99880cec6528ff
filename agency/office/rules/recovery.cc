#include "office/rules/recovery.h"

#include <fmt/format.h>

#include <utility>

namespace symbolon::office {
namespace {

constexpr char kNotInVault[] = ": not in the vault";

}  // namespace

IntendedPlan DecideRevokeLost(const Lost& lost) {
  Intent intent{Act::kRevoke};
  for (const LostBatch& batch : lost.batches) {
    intent.counts[Act::kRevoke] += batch.count;
    intent.shown.push_back(fmt::format("attestations {} to {}{}", batch.first_attestation,
                                       batch.first_attestation + batch.count - 1, kNotInVault));
  }
  return {std::move(intent), RevokeLostPlan{lost}};
}

bool RevokesLost(const Intent& intent) {
  return intent.act == Act::kRevoke && intent.records.count() == 0 && !intent.shown.empty() &&
         intent.shown[0].ends_with(kNotInVault);
}

IntendedPlan DecideRelease(const RowHold& hold) {
  Intent intent{Act::kReinstate, {{Act::kReinstate, hold.not_valid}}};
  intent.shown = {fmt::format("lost-{}: its rows wait no more", hold.entry_index)};
  return {std::move(intent), ReleaseHoldPlan{hold.entry_index}};
}

absl::StatusOr<MoveStart> DecideMove(const MoveState& state) {
  const bool has_begun = state.vault_network == state.successor;
  if (!state.vault_network || (has_begun && !state.is_moving)) {
    return absl::FailedPreconditionError(
        state.vault_file + " has no records that wait for this network. Is it the predecessor's vault?");
  }
  if (has_begun) return MoveStart::kResume;
  if (state.vault_network == state.predecessor) return MoveStart::kBegin;
  return absl::InvalidArgumentError(state.export_folder +
                                    " is not an export of the network that the vault belongs to");
}

}  // namespace symbolon::office
