#pragma once
// The secret seeds of an issuer's look-up keys in a file, mode 0600: 32 bytes each, the newest first. Usually there is one, and two while
// keys are replaced.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "base/secret.h"

namespace symbolon::files {

[[nodiscard]] absl::Status WriteSeedFile(const std::string& path, const std::vector<Secret<32>>& seeds);
// FailedPrecondition when the group or others may read the file.
absl::StatusOr<std::vector<Secret<32>>> ReadSeedFile(const std::string& path);

}  // namespace symbolon::files
