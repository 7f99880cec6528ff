#pragma once
// What is asked about a passport, and what is found (docs/guides/passports.md).

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/json.h"
#include "client/zone.h"
#include "identity/verify_presentation.h"

namespace symbolon::passports {

// No other purpose is ever chosen for the caller: the issuer's journal must say why it was really asked.
inline constexpr char kDefaultPurpose[] = "border";

// The passport to check. It is personal data.
struct Passport {
  std::string issuing_state;     // two or three letters, or Germany's D
  std::string number;            // letter case, spaces and punctuation do not count
  std::string expiry_date = {};  // "2031-12-31"; empty: not known
  std::string mrz = {};          // as in Zone; empty: only the number is asked for, so it is never kValid
};
Passport PassportOf(const Zone& zone);

enum class Outcome : uint8_t {
  kValid,       // green: the whole zone matches a valid record, and the passport has not expired
  kNumberOnly,  // a valid record has this number. Nothing else is confirmed.
  kExpired,     // it would be kValid or kNumberOnly, but the passport has expired
  kRevoked,     // red: there are matches, and none is valid
  kSuspended,   // red, like kRevoked
  kNotRegistered,
  kNoMember,  // no member is of the issuing state
  kNotAsked,  // nothing is known
};
// Returns "valid", "number_only", "expired", "revoked", "suspended", "not_registered", "no_member", "not_asked"
std::string_view OutcomeName(Outcome outcome);

// Why nothing is known, or why only the number matches.
enum class Why : uint8_t {
  kNone,
  kOffline,
  kBadInput,         // the state or the number is missing or malformed
  kNoOffice,         // the state is a member, but none of its agencies issues travel documents
  kNoKey,            // the office has not set up this look-up
  kNotPermitted,     // the office does not permit it to this agency, or for this purpose
  kBudgetUsedUp,     // the quota is used up until midnight UTC
  kNoOwnNode,        // another agency's node could learn who is here, so it is not asked
  kNoAnswer,         // the office's node does not answer
  kBadAnswer,        // a node does not prove what it says
  kStatusInDoubt,    // a record matches, but its issuer is suspended or its status too old
  kNoZone,           // only the number was given
  kZoneDiffers,      // the office has this number with another zone, or has not yet tagged the record
  kZoneRevoked,      // this zone's record is revoked, and a valid one has the number with another zone
  kOfficesDisagree,  // one has a valid record, and another has revoked or suspended its own
  kNotSearchable,  // at most a replaced record was found, but the office has records that it has not tagged yet
};
// Returns "", "offline", "bad_input", "no_office", ...
std::string_view WhyName(Why why);

struct Finding {
  Outcome outcome = Outcome::kNotAsked;
  Why why = Why::kNone;
  std::string detail = {};    // `why` for a person, in English. It has no personal data.
  bool zone_matches = false;  // the ledger knows this very zone, and `record` is that record
  bool expired = false;       // by the date that was given, whatever the outcome
  std::string office = {};    // agency id: whose record it is, or who was or would be asked
  // The match that decides, with its proved status and without attributes.
  std::optional<identity::PresentationResult> record = {};
  std::vector<std::string> other_purposes = {};  // with kNotPermitted: those that the office permits
  std::optional<uint32_t> left_today = {};       // the lowest remaining quota at the office
  std::optional<identity::PresentationFacts> contrary =
      {};                        // with kOfficesDisagree: the record that is not valid
  bool is_offline = false;       // No majority of the voters answers, so the status may be old.
  std::string expiry_date = {};  // the date that was given, in the century of the matching record

  // Tells whether only the number has found a record, and that does not say whether it is a passport, a card or a visa.
  bool is_kind_unknown() const {
    return record && record->facts && !zone_matches && record->facts->trait.empty();
  }
};
inline constexpr char kKindUnknown[] =
    "The issuer does not say whether that record is a passport, a card or a visa.";

// Returns the finding as the verdict on a paper. Only a zone that matches gives attributes.
identity::PresentationResult VerdictOn(const Passport& passport, const Finding& finding);

// Returns the fields "outcome", "why", "detail", "zone_matches", "expired", "office", "other_purposes", "left_today"
Json FindingJson(const Finding& finding);
Json ZoneJson(const Zone& zone);

}  // namespace symbolon::passports
