#pragma once
// These pure rules say what an office may do with other offices' records (docs/operating/national.md#offices).

#include <absl/status/status.h>

#include <cstdint>
#include <string_view>

#include "office/model/act.h"
#include "office/model/held_record.h"

namespace symbolon::office {

enum class Access : uint8_t { kHidden, kRead, kChange };

struct OfficePolicy {
  // A TypeBit mask of the record types whose numbers are unique only within an office.
  uint64_t local_types = 0;
  bool prints_anywhere = true;  // if false, an office prints only records of its jurisdiction
};
inline uint64_t TypeBit(const identity::RecordType& type) {
  return uint64_t{1} << (type.type % 64);
}

inline constexpr char kReasonOtherOffice[] = "other_office";

// Whether the actor has come in by a log-in or a token, and not by access to the vault's files.
bool IsAuthenticated(const Actor& actor);
// True for an actor (the acting user) with no log-in, token or office. That user holds the vault's key, so no
// record can be hidden from them.
bool HasWholeVault(const Actor& actor);
// Tells whether the record is hidden from other offices. That applies to every protection status (a record of a refugee
// or the like), and to records that a clerk has restricted.
bool IsRestricted(const HeldRecord& held);
// False if the record is restricted and belongs to another office, even to one below the actor's.
bool MaySee(const Actor& actor, const HeldRecord& held);

// Returns the error for a hidden record, which is the same as for a missing one.
absl::Status NoSuchRecord();
// Returns FailedPrecondition (kReasonOtherOffice). `action` says what cannot be done, such as "change it".
absl::Status OutsideJurisdiction(std::string_view action);
// Returns FailedPrecondition (kReasonOtherOffice) for an attempt to make a restricted record for another office.
absl::Status OnlyItsOwnOffice();
// Refuses an actor who belongs to a single office, with FailedPrecondition (kReasonOtherOffice).
absl::Status CheckIsStateWide(const Actor& actor);

// Removes the office's code from a number: "CM01:12/2024" becomes "12/2024".
inline std::string_view WithoutOffice(std::string_view number) {
  return number.substr(number.find(':') + 1);
}

// Tells whether the actor may print and export records outside their jurisdiction. A token needs a right for that, because
// it could read every record by guessing attestation numbers.
bool MayHandOutAnywhere(const Actor& actor, const OfficePolicy& policy);

}  // namespace symbolon::office
