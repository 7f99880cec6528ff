#pragma once
// Exclusive locks between processes (flock). Both functions block until they have the lock. A lock is released when its
// descriptor is closed, even if the process is killed.

#include <absl/status/statusor.h>

#include <string>

#include "files/file_descriptor.h"

namespace symbolon::files {

// `path` is used only in the error message.
absl::Status WaitForLock(int fd, const std::string& path);

// The folder must exist.
absl::StatusOr<FileDescriptor> LockFolder(const std::string& folder);

}  // namespace symbolon::files
