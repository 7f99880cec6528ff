#pragma once
// Exclusive locks between processes (flock). Both functions wait. A lock ends with its descriptor, also if the process is
// killed.

#include <absl/status/statusor.h>

#include <string>

#include "files/file_descriptor.h"

namespace symbolon::files {

// `path` is used only in the error message.
absl::Status WaitForLock(int fd, const std::string& path);

// The folder must exist.
absl::StatusOr<FileDescriptor> LockFolder(const std::string& folder);

}  // namespace symbolon::files
