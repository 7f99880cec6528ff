#pragma once
// Stores what a post has learned, such as a revoked signer. If a file cannot be written, this process keeps its
// contents in memory, so that they still count. All functions are thread-safe.

#include <absl/status/statusor.h>
#include <sys/types.h>

#include <optional>
#include <string>

#include "base/bytes.h"

namespace symbolon {

inline constexpr size_t kMostBytesKeptInMemory = 64 << 20;

// Writes the file atomically, and makes its folder. After an error, ReadKeptFile returns the contents all the same,
// until somebody changes the file.
absl::Status KeepFile(const std::string& file, ByteView contents, bool is_private = false);
// Returns nothing if there is no such file. An error means that there may be one.
absl::StatusOr<std::optional<Bytes>> ReadKeptFile(const std::string& file, size_t max_bytes);
void RemoveKeptFile(const std::string& file);
// Whether any contents are only in memory.
bool HasUnstoredFiles();
// Writes those contents now, and stops at the first error.
absl::Status StoreUnstoredFiles();

// Tries whether a file can be written in the folder, and leaves nothing behind.
absl::Status CheckWritable(const std::string& folder);

}  // namespace symbolon
