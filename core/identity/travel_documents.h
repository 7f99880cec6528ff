#pragma once
// Tells passports, cards and visas apart, and reads when they expire. Offices and verifiers share these pure rules.

#include <string_view>

#include "identity/canonical/lookup_profile.h"
#include "identity/record.h"

namespace symbolon::identity {

// These are the kinds of travel documents. Each kind has its own numbers.
inline constexpr std::string_view kPassportKind = "passport", kCardKind = "card", kVisaKind = "visa";

// Returns the kind for a machine-readable zone or a document code.
std::string_view TravelKindOf(ByteView zone_or_code);
// Returns an empty text for a record that is no travel document.
std::string_view TravelKindOf(const Record& record);

// Two records with one number are different documents if their series differ. Cards are one series. A visa may carry its
// holder's passport number, so its own number in the zone's optional data is a part of its series. The series of a passport,
// and of a record of another type, is empty.
Bytes SeriesOf(const Record& record);
// Returns what follows the expiry date in a visa's zone, without fillers. It is empty if that begins with a filler.
Bytes VisaNumberIn(ByteView zone);

// A travel document without an end has this expiry date, because every release requires a date there.
inline constexpr char kNoExpiry[] = "2099-12-31";

// Tells whether the zone has fillers, zeros or nines in place of an expiry date.
bool LacksExpiry(ByteView zone);
// Tells whether the zone is a card's or a visa's with a day of the year 99 that some states write for "no end".
bool MayBeLifelong(ByteView zone);
// Returns the last day of a canonical zone, kNoExpiry, or an empty text if the field is no date. `trait` is that of the record
// that the zone has found, if any.
Bytes ExpiryOfZone(ByteView zone, int this_year, std::string_view trait = "");

// A trait is a fact that only somebody learns whose look-up has found the record (docs/specification/records.md 2.9).
inline constexpr std::string_view kLifelongTrait = "lifelong", kDatedTrait = "dated";
inline constexpr std::string_view kTraits[] = {kPassportKind, kCardKind, kLifelongTrait, kDatedTrait};
// Returns the record's trait under a look-up profile, or an empty text.
std::string_view TraitOf(const LookupProfile& profile, const Record& record);

}  // namespace symbolon::identity
