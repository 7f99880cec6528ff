#pragma once
// A code that says more exactly than a status code why something failed. Programs decide by it, never by the message.
// Annotate keeps it, and `symbolon --json` prints it (docs/reference/json-output.md).

#include <absl/status/status.h>

#include <string>
#include <string_view>

namespace symbolon {

// Attaches the reason to an error. An OK status is unchanged.
absl::Status WithReason(absl::Status status, std::string_view reason);
// Returns the status's reason, or an empty string if it has none.
std::string ReasonOf(const absl::Status& status);

}  // namespace symbolon
