#pragma once
// The cases about a row's suspension or revocation that was not applied, and the words for them.

#include <string>
#include <string_view>

#include "office/model/case.h"

namespace symbolon::office {

// Why a case `ended_in_other_register` was opened. Releases up to 0.7.0 did not note that.
enum class NotApplied : uint8_t {
  kUnknown,
  kOtherOffice,
  kShiftedRow,
  kDoubtfulRow,
  kUnconfirmed,
  kOverruled
};

// Returns the Case::origin for a line of a table. It also carries `why`, because the rest of a case identifies it, and
// must stay as earlier releases have stored it.
std::string OriginOfUnapplied(std::string_view table, uint64_t line, NotApplied why);

struct UnappliedCase {
  std::string status;    // "suspended" or "revoked"
  std::string why;       // a code, such as "overruled"
  std::string sentence;  // It says both.
  std::string origin;    // Show this in place of Case::origin.
};

// The case must have the reason `ended_in_other_register`.
UnappliedCase DescribeUnapplied(const Case& one);

}  // namespace symbolon::office
