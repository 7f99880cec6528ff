#pragma once
// Lets root work in the folder of a service, whose owner could neither read nor replace what root wrote there.

#include <absl/status/status.h>

#include <string>

namespace symbolon::files {

// Drops root privileges permanently, and continues as the folder's owner. Does nothing if the process is not root's, or if the
// folder is root's or missing.
[[nodiscard]] absl::Status BecomeOwnerOf(const std::string& folder);

// Makes the folder's owner the owner of all files that this thread and its later threads create. Root keeps its
// privileges. Does nothing in the same cases as BecomeOwnerOf, nor in a container where root lacks those privileges.
void CreateFilesForOwnerOf(const std::string& folder);

}  // namespace symbolon::files
