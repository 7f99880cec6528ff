#pragma once
// Private signing keys in files: the 32-byte seed as 64 hexadecimal digits and a line end, mode 0600. For a key
// on a PKCS #11 token, the file holds its URI.

#include <absl/status/statusor.h>

#include <string>

#include "base/ed25519.h"

namespace symbolon::files {

// A fresh key, on the token if `token` (a URI) is not empty.
absl::StatusOr<SigningKey> MakeKeyFile(const std::string& path, const std::string& token);
// The token on which the file's key lies; empty: none.
absl::StatusOr<std::string> TokenOfKeyFile(const std::string& path);

// The key must have a seed.
[[nodiscard]] absl::Status WriteKeyFile(const std::string& path, const SigningKey& key);
// FailedPrecondition when the group or others may read the file.
absl::StatusOr<SigningKey> ReadKeyFile(const std::string& path);

// FailedPrecondition, with the command that mends it, when a secret file is open to the group or others.
[[nodiscard]] absl::Status CheckPrivate(const std::string& path);

}  // namespace symbolon::files
