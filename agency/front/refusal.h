#pragma once
// Builds the errors of the wallet server. A status's reason becomes OAuth's `error` field, and its code determines the
// HTTP status.

#include <absl/status/status.h>

#include <string>

#include "base/error_reason.h"

namespace symbolon::front {

inline absl::Status Refused(const char* error, const std::string& why,
                            absl::StatusCode code = absl::StatusCode::kInvalidArgument) {
  return WithReason(absl::Status(code, why), error);
}

inline absl::Status TooMany(const std::string& why) {
  return Refused("temporarily_unavailable", why, absl::StatusCode::kResourceExhausted);
}

}  // namespace symbolon::front
