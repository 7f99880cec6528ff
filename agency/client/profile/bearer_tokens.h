#pragma once
// Reads the file of bearer tokens that a server accepts.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/observer.h"

namespace symbolon {

// Reads one token per line, skipping empty lines and comments. A missing file is created with one random token. Returns
// an empty list if the path `file` is empty.
absl::StatusOr<std::vector<std::string>> ReadTokens(const std::string& file, const Note& note);

}  // namespace symbolon
