#pragma once
// Files with the bearer tokens of a server's callers.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/observer.h"

namespace symbolon {

// Reads one token per line, skipping empty lines and comments. Creates a missing file. Returns none if `file` is empty.
absl::StatusOr<std::vector<std::string>> ReadTokens(const std::string& file, const Note& note);

}  // namespace symbolon
