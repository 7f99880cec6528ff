#pragma once
// Passphrases: from a file, or typed by a person.

#include <absl/status/statusor.h>

#include <string>

#include "cli/console.h"

namespace symbolon::cli {

// The first line of the file; without a file, what a person types. `of` says what it opens: "backup". Wipe it.
absl::StatusOr<std::string> AskPassphrase(const Console& console, const std::string& of,
                                          const std::string& file,
                                          const std::string& option = "--passphrase-file");
// The same for a new one, which is typed twice, and gets the refusals and warnings of app::CheckNewPassphrase.
absl::StatusOr<std::string> NewPassphrase(const Console& console, const std::string& of,
                                          const std::string& file,
                                          const std::string& option = "--passphrase-file");

}  // namespace symbolon::cli
