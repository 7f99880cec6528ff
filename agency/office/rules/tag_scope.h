#pragma once
// These pure rules say which look-up tags a record version gets. A tag is a keyed pseudonym by which other agencies
// find the record, and it stays on the ledger for ever.

#include <cstdint>

#include "identity/canonical/lookup_profile.h"
#include "identity/travel_documents.h"
#include "office/model/held_record.h"

namespace symbolon::office {

// The vault stores these numbers.
enum class TagScope : uint8_t {
  kAll = 0,
  kPaperNumber = 1,  // The record can be found only by the number of its certificate or document.
  kNone = 2,
  // Like kPaperNumber, for a restricted record (hidden from other offices). It is used instead of kNone if another
  // record with the same number has tags, because a look-up would otherwise find only that other record.
  kNumberWhileRestricted = 3,
  // Like kPaperNumber, for a record that was imported as revoked from OpenCRVS, which may reinstate it.
  kNumberUntilReinstated = 4,
};

inline bool Allows(TagScope scope, const identity::LookupProfile& profile, const identity::Record& record) {
  // A look-up returns only a status, so an eVisa would appear valid without a check of its passport and its dates.
  if (IsEvisa(*record.type)) return false;
  if (scope == TagScope::kAll || scope == TagScope::kNone) return scope == TagScope::kAll;
  return profile.is_certificate() || profile.name == "document" || profile.name == "zone";
}

// Says whether a new version is attested only to be revoked at once, so that look-ups report its certificate or
// document as revoked.
inline bool IsRevokedAtOnce(const HeldRecord& next) {
  return next.standing == Standing::kToRevoke;
}

// Tells whether the version's tags must wait, because no look-up may find it before the ledger has its status.
inline bool IsTaggedAfterStatus(const HeldRecord& next) {
  return IsRevokedAtOnce(next) || next.is_revoked_in_register;
}

// Returns the scope of `next`. `before` is the scope of the version that `next` replaces, and `changes_network` is true
// during a move to a successor network. A record that was restricted (hidden from other offices) after its publication
// keeps getting tags. Otherwise a look-up of its valid document would find only a replaced version.
inline TagScope ScopeOfNewVersion(const HeldRecord& next, TagScope before, bool changes_network) {
  if (before >= TagScope::kNone || (changes_network && IsRevokedAtOnce(next))) return before;
  if (!next.replaces && (next.withholds_tags || (next.is_restricted && next.record.type->name == "birth")))
    return TagScope::kNone;
  if (next.is_revoked_in_register) return TagScope::kNumberUntilReinstated;
  return IsRevokedAtOnce(next) ? TagScope::kPaperNumber : TagScope::kAll;
}

}  // namespace symbolon::office
