#pragma once
// A key made of a passphrase. It costs about a second, so that nobody can try many passphrases.

#include <absl/status/statusor.h>

#include "base/bytes.h"
#include "base/secret.h"

namespace symbolon {

inline constexpr size_t kPassphraseSaltBytes = 16;

// docs/specification/formats.md section 13 says how. The salt is random and new for each file. ResourceExhausted without 256 MiB of memory.
absl::StatusOr<Secret<32>> KeyFromPassphrase(ByteView passphrase, ByteView salt);

}  // namespace symbolon
