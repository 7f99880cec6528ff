#pragma once
// Attaches a reason code to an error, which is more specific than the status code. Programs should test the reason,
// never the message. Annotate() preserves the reason, and `symbolon --json` prints it (docs/reference/json-output.md).

#include <absl/status/status.h>

#include <string>
#include <string_view>

namespace symbolon {

// Attaches the reason to an error. An OK status is unchanged.
absl::Status WithReason(absl::Status status, std::string_view reason);
// Returns the status's reason, or an empty string if it has none.
std::string ReasonOf(const absl::Status& status);

}  // namespace symbolon
