#pragma once
// These pure rules decide which causes of a suspension an act adds or lifts.

#include <absl/status/statusor.h>

#include <string>
#include <string_view>

#include "office/rules/plan.h"

namespace symbolon::office {

// Returns a text such as "lost, death".
std::string CausesText(const Causes& causes);

// Fails unless the version is attested and not revoked. Its retention may have ended.
absl::Status CheckMaySuspend(const StoredVersion& one);

// Adds a clerk's suspension to `statuses`, and returns the causes that the record has afterwards.
Causes PlanSuspension(const StoredVersion& one, std::string_view ground, StatusDecisions& statuses,
                      const std::string& reference = "");

// Returns the causes that a clerk's reinstatement lifts: those `named` (in the form of CausesText), or else
// the ground's, or else the record's only one. Among causes of one kind, it takes the one whose source is
// `reference`, or else the one without a source, or else the only one. A repeated act lifts nothing. Fails
// with `several_causes` if the clerk must choose.
absl::StatusOr<Causes> CausesToLift(const StoredVersion& one, std::string_view ground,
                                    const std::string& named, const std::string& reference = "");

// Returns the form in which a survivor has a cause of the duplicate with this attestation.
Cause AsInherited(Cause cause, AttestationNumber duplicate);
// Tells whether two records are documents with different numbers, of which only one may be lost.
bool IsOtherPaper(const identity::Record& one, const identity::Record& other);
// Returns the causes that a record gets when its duplicate is revoked. Neither may be erased.
Causes CausesForSurvivor(const StoredVersion& duplicate, const StoredVersion& survivor);

}  // namespace symbolon::office
