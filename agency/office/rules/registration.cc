#include "office/rules/registration.h"

#include <algorithm>
#include <iterator>

#include "tables/record_rules.h"

namespace symbolon::office {
namespace {

bool IsLive(const std::optional<StoredVersion>& stored) {
  return stored && stored->version.attestation && stored->version.standing == Standing::kValid;
}

// A record also looks different when the office has named more places or fields. Then it stays as it is, even if another attribute
// was corrected once: its certificates must not become invalid.
bool IsCorrection(const RegisteredEvent& event, const RegistrationState& state) {
  if (state.found.known != Known::kChanged && state.found.known != Known::kOtherPerson) return false;
  return std::ranges::any_of(event.corrected, [&](const identity::Slot* slot) {
    const std::optional<Bytes>& published = state.stored->held->record.values[slot->number];
    return published != event.row.record->values[slot->number] &&
           (published || std::ranges::count(state.unread, slot) == 0);
  });
}

std::vector<Refusal> RefusalsOfNewVersion(const ImportedRow& row, uint64_t now_ms) {
  std::vector<Refusal> refusals = row.refusals;
  if (!row.ok()) return refusals;
  for (const auto [slot, reason] : FaultsOfNewVersion(*row.record, now_ms))
    refusals.push_back({0, std::string(slot->name), reason});
  if (refusals.empty())
    std::ranges::copy_if(row.warnings, std::back_inserter(refusals), BarsNewVersion, &Refusal::reason);
  return refusals;
}

RegistrationDecision DecideRegistered(const RegisteredEvent& event, const RegistrationState& state,
                                      bool publish_new, uint64_t now_ms) {
  const auto& [found, stored, noted, unread, acts_for] = state;
  const bool corrected = IsCorrection(event, state);
  RegistrationDecision decision{.forgets_revocation = noted != InRegister::kValid};
  decision.reinstates =
      IsLive(stored) && stored->deaths.empty() && stored->causes == Causes{Cause{Cause::kOpenCrvs}};
  if (!stored && !publish_new) return decision;
  if (found.known == Known::kUndecided) {
    decision.problem = RegistrationDecision::kNeedsDecision;
  } else if (!stored && found.known == Known::kEnded) {  // in format 0, or in a lost vault
    decision.action = RegistrationDecision::kEndedHere;
  } else if (stored && (!IsLive(stored) || stored->version.erased)) {
    if (!stored->version.attestation) return decision;  // on its way
    decision.action = RegistrationDecision::kEndedHere;
    if (corrected) decision.problem = RegistrationDecision::kCorrectionWaits;
  } else if (!stored || corrected || (!event.row.ok() && !event.corrected.empty())) {
    decision.refusals = RefusalsOfNewVersion(event.row, now_ms);
    if (decision.refusals.empty()) decision.action = RegistrationDecision::kAttest;
    if (!decision.refusals.empty()) decision.problem = RegistrationDecision::kRefused;
  } else if (const bool stays_suspended = stored->suspended && !decision.reinstates;
             stays_suspended || found.known != Known::kUnchanged) {
    decision.action = stays_suspended ? RegistrationDecision::kEndedHere : RegistrationDecision::kDiffers;
  }
  return decision;
}

}  // namespace

RegistrationDecision Decide(const RegisteredEvent& event, const RegistrationState& state, bool publish_new,
                            uint64_t now_ms) {
  if (event.state == RegisteredEvent::State::kNotRegistered) return {};
  // The number is the system's own, so after a correction it says whose record this is, whatever has changed.
  if (state.found.known == Known::kOtherOffice ||
      (state.found.known == Known::kOtherPerson && !IsCorrection(event, state)))
    return {.problem = RegistrationDecision::kNumberOfAnother};
  if (event.state == RegisteredEvent::State::kRegistered)
    return DecideRegistered(event, state, publish_new, now_ms);
  const bool is_final = event.state == RegisteredEvent::State::kEnded;
  RegistrationDecision decision{.notes_revocation = !is_final};
  if (IsLive(state.stored))
    decision.action = is_final ? RegistrationDecision::kRevoke : RegistrationDecision::kSuspend;
  if (publish_new && !state.stored && state.found.known == Known::kNew && event.row.ok() &&
      RefusalsOfNewVersion(event.row, now_ms).empty())
    decision.action = RegistrationDecision::kAttestRevoked;
  return decision;
}

}  // namespace symbolon::office
