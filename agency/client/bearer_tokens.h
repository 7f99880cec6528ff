#pragma once
// Files with the bearer tokens of a server's callers.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/observer.h"

namespace symbolon {

// One on each line, but for empty lines and comments. None without a file name. A file that does not exist is made.
absl::StatusOr<std::vector<std::string>> ReadTokens(const std::string& file, const Note& note);

}  // namespace symbolon
