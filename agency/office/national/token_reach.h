#pragma once
// Finds the named tokens that reach further than their administrator may expect. Whoever may print a record reads it, and
// attestation numbers are easy to guess.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "office/vault/vault.h"

namespace symbolon::office {

// Names the tokens that can print, export or offer the unrestricted records of all offices. A vault without offices has none.
absl::StatusOr<std::vector<std::string>> TokensThatPrintAll(Vault& vault);

// Tells an administrator what to do about such a token.
inline constexpr char kLimitPrinting[] =
    "To limit a token to one office, make it with --office and without the right print_anywhere "
    "(docs/operating/national.md#log-in)";

}  // namespace symbolon::office
