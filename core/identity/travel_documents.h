#pragma once
// Tells passports, identity cards and visas apart, and reads their expiry dates. Offices and verifiers share these pure
// functions. "Zone" means the machine-readable zone (MRZ), and a "filler" is its padding character '<'.

#include <string_view>

#include "identity/canonical/lookup_profile.h"
#include "identity/record.h"

namespace symbolon::identity {

// The kinds of travel documents. Each kind is numbered independently.
inline constexpr std::string_view kPassportKind = "passport", kCardKind = "card", kVisaKind = "visa";

// Returns the kind for a machine-readable zone or a document code.
std::string_view TravelKindOf(ByteView zone_or_code);
// Returns an empty string if the record is not a travel document.
std::string_view TravelKindOf(const Record& record);

// Returns the record's series, which distinguishes documents that have the same number. All cards form one series. A
// visa may carry its holder's passport number, so its series includes the visa number from the zone's optional data.
// The series is empty for passports and for other record types.
Bytes SeriesOf(const Record& record);
// Returns the optional data after the expiry date in a visa's zone, without fillers. The result is empty if that data
// begins with a filler.
Bytes VisaNumberIn(ByteView zone);
// Returns a visa's zone with the optional data of `other`. If the two have different formats, it returns `other`.
Bytes WithOptionalDataOf(ByteView zone, ByteView other);

// The expiry date of a document that never expires. Every release of Symbolon requires a date in that attribute.
inline constexpr char kNoExpiry[] = "2099-12-31";

// Tells whether the zone has fillers, zeros or nines in place of an expiry date.
bool LacksExpiry(ByteView zone);
// Tells whether the record has an expiry date, although its zone has none.
bool HasExpiryOutsideZone(const Record& record);
// Whether the zone of a card or visa has the expiry date 991231 or 990101, which some states use for "never expires".
bool MayBeLifelong(ByteView zone);
// Returns the expiry date in a canonical zone, kNoExpiry if the document never expires, or an empty string if the field
// is not a date. If a look-up of the zone found a record, pass the `trait` that the look-up returned: it says whether
// the year 99, or a missing date, means "never expires".
Bytes ExpiryOfZone(ByteView zone, int this_year, std::string_view trait = "");

// A trait is a fact about a record that is revealed only to a caller whose look-up finds the record
// (docs/specification/records.md 2.9). These two traits say whether the expiry year 99 means "never expires" or a real
// date. If only the record has an expiry date, and its zone has none, that date is the trait.
inline constexpr std::string_view kLifelongTrait = "lifelong", kDatedTrait = "dated";
inline constexpr std::string_view kTraits[] = {kPassportKind, kCardKind, kVisaKind, kLifelongTrait,
                                               kDatedTrait};
// Returns the trait that a look-up by `profile` (a set of attributes to search by) reveals about the record, or an
// empty string if there is no trait.
std::string_view TraitOf(const LookupProfile& profile, const Record& record);

}  // namespace symbolon::identity
