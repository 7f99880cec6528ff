#pragma once
// The input and the result of a passport check (docs/guides/passports.md). "Zone" means the machine-readable zone
// (MRZ). An "office" is an agency that issues travel documents. It makes a record searchable by publishing look-up tags
// for it ("tagging").

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/json.h"
#include "client/scans/zone.h"
#include "identity/verify_presentation.h"

namespace symbolon::passports {

// The default reason for a look-up, which is stated to the issuer. If the issuer does not permit a purpose, the
// library never tries another purpose, because the issuer's log must show the real reason for a look-up.
inline constexpr char kDefaultPurpose[] = "border";

// The passport to check. It is personal data.
struct Passport {
  std::string issuing_state;     // two or three letters, or Germany's D
  std::string number;            // letter case, spaces and punctuation do not count
  std::string expiry_date = {};  // such as "2031-12-31", or empty if unknown
  // The zone's lines, joined by LF. If this is empty, only the number is looked up, and the outcome is never kValid.
  std::string mrz = {};
  // Without a zone, this says that the number may also be that of a card or a visa. The trait of Finding::record then
  // tells which kind has answered.
  bool may_be_other_kind = false;
};
Passport PassportOf(const Zone& zone);

enum class Outcome : uint8_t {
  kValid,       // the whole zone matches a valid record, and the passport has not expired
  kNumberOnly,  // a valid record has this number. Nothing else is confirmed.
  kExpired,     // the outcome would be kValid or kNumberOnly, but the passport has expired
  kRevoked,     // no matching record is valid, and the deciding record is revoked
  kSuspended,   // no matching record is valid, and the deciding record is suspended
  kNotRegistered,
  kNoMember,  // the issuing state has no agency in the network
  kNotAsked,  // the check has no result; Finding::why gives the reason
};
// Returns "valid", "number_only", "expired", "revoked", "suspended", "not_registered", "no_member", "not_asked"
std::string_view OutcomeName(Outcome outcome);

// Why a check has no result, or why only the number matches.
enum class Why : uint8_t {
  kNone,
  kOffline,
  kBadInput,         // the state or the number is missing or malformed
  kNoOffice,         // the state is a member, but none of its agencies issues travel documents
  kNoKey,            // the office has not set up this look-up
  kNotPermitted,     // the office does not permit look-ups by this agency, or for this purpose
  kBudgetUsedUp,     // the quota is used up until midnight UTC
  kNoOwnNode,        // only another agency's node is available, and it could learn who is being checked
  kNoAnswer,         // the office's node does not answer
  kBadAnswer,        // a node's answer lacks a valid proof
  kStatusInDoubt,    // a record matches, but its issuer is suspended or its status too old
  kNoZone,           // only the number was given
  kZoneDiffers,      // the office has this number with another zone, or has not yet tagged the record
  kZoneRevoked,      // this zone's record is revoked, and a valid record has the number with another zone
  kOfficesDisagree,  // one office has a valid record, and another office has a revoked or suspended record
  kNotSearchable,    // no current record was found, but the office has not tagged all its records yet
};
// Returns "", "offline", "bad_input", "no_office", ...
std::string_view WhyName(Why why);

struct Finding {
  Outcome outcome = Outcome::kNotAsked;
  Why why = Why::kNone;
  std::string detail = {};    // explains `why` in English, without personal data
  bool zone_matches = false;  // `record` matches the whole zone
  bool expired = false;       // the given expiry date has passed; set for any outcome
  std::string office = {};    // the id of the agency that owns the record, or was or would be asked
  // The matching record that determines the outcome, with its proved status and without attributes.
  std::optional<identity::PresentationResult> record = {};
  std::vector<std::string> other_purposes = {};  // with kNotPermitted, the purposes that the office permits
  std::optional<uint32_t> left_today = {};       // the lowest remaining quota at the office
  // With kOfficesDisagree, this is the record that is not valid.
  std::optional<identity::PresentationFacts> contrary = {};
  bool is_offline = false;  // No majority of the voters answers, so the status may be old.
  // The expiry date that was given. A zone's year has only two digits, so 991231 may mean 1999 or "never expires". If a
  // record matches the zone, that record settles the meaning, and the date is adjusted.
  std::string expiry_date = {};

  // Whether a record was found by number only, and the record does not say whether it is a passport, a card or a visa.
  bool is_kind_unknown() const {
    return record && record->facts && !zone_matches && record->facts->trait.empty();
  }
};
inline constexpr char kKindUnknown[] =
    "The issuer does not say whether that record is a passport, a card or a visa.";

// Returns the first part of the verdict on the passport. It has attributes only if the zone matches.
identity::PresentationResult JudgeFinding(const Passport& passport, const Finding& finding,
                                          bool accepts_expired = false);

// Returns the fields "outcome", "why", "detail", "zone_matches", "expired", "office", "other_purposes", "left_today"
Json FindingJson(const Finding& finding);
Json ZoneJson(const Zone& zone);

}  // namespace symbolon::passports
