#pragma once
// These pure rules say by which look-ups a version may be found. A tag is on the ledger for ever.

#include <cstdint>

#include "identity/canonical/lookup_profile.h"
#include "identity/travel_documents.h"
#include "office/model/held_record.h"

namespace symbolon::office {

// The vault stores these numbers.
enum class TagScope : uint8_t {
  kAll = 0,
  kPaperNumber = 1,  // Only somebody who knows the paper's number finds it.
  kNone = 2,
  kNumberWhileRestricted = 3,  // It would have kNone, but a look-up of its paper finds another record.
  kNumberUntilReinstated = 4,  // It has arrived revoked from OpenCRVS, which may reinstate it.
};

inline bool Allows(TagScope scope, const identity::LookupProfile& profile, const identity::Record& record) {
  // A match has only a status, so it would make an eVisa green without its passport and its days.
  if (IsEvisa(*record.type)) return false;
  // Verifiers before 0.5.0 would take a visa for the passport with its number.
  if (profile.name == "document" && identity::TravelKindOf(record) == identity::kVisaKind) return false;
  if (scope == TagScope::kAll || scope == TagScope::kNone) return scope == TagScope::kAll;
  return profile.is_certificate() || profile.name == "document" || profile.name == "zone";
}

// Says whether a new version is attested only to be revoked at once, so that look-ups find its paper as revoked.
inline bool IsBornRevoked(const HeldRecord& next) {
  return next.standing == Standing::kToRevoke;
}

// Tells whether the version's tags must wait, because no look-up may find it before the ledger has its status.
inline bool IsTaggedAfterStatus(const HeldRecord& next) {
  return IsBornRevoked(next) || next.is_revoked_in_register;
}

// `before` is the scope of the version that `next` replaces. A record that was restricted after its publication keeps
// getting tags: otherwise its good paper would match only a replaced version.
inline TagScope ScopeOfNewVersion(const HeldRecord& next, TagScope before, bool changes_network) {
  if (before >= TagScope::kNone || (changes_network && IsBornRevoked(next))) return before;
  if (!next.replaces && next.is_restricted && next.record.type->name == "birth") return TagScope::kNone;
  if (next.is_revoked_in_register) return TagScope::kNumberUntilReinstated;
  return IsBornRevoked(next) ? TagScope::kPaperNumber : TagScope::kAll;
}

}  // namespace symbolon::office
