#pragma once
// Reads and writes at an offset of an open file. Errors name `path`, as in atomic_file.h.

#include <absl/status/status.h>

#include <cstdint>
#include <string>

#include "base/bytes.h"
#include "files/file_descriptor.h"

namespace symbolon::files {

// Replaces `into` by `size` bytes, or by fewer if the file ends before.
[[nodiscard]] absl::Status ReadAt(const FileDescriptor& file, uint64_t offset, size_t size, Bytes& into,
                                  const std::string& path);
[[nodiscard]] absl::Status WriteAt(const FileDescriptor& file, uint64_t offset, ByteView bytes,
                                   const std::string& path);

}  // namespace symbolon::files
