#pragma once
// Lets SQLite write a new database into an object instead of onto a disk.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <string>

#include "base/bytes.h"

namespace symbolon::office {

// A file that is empty at first.
class VirtualFile {
 public:
  virtual ~VirtualFile() = default;

  // All pages have one size. They come in any order, and a page may be written again.
  virtual absl::Status Write(uint64_t offset, ByteView page) = 0;
  // Reads within one page. Returns no bytes if that page was never written.
  virtual absl::StatusOr<Bytes> Read(uint64_t offset, size_t size) = 0;
};

// Calls `use` with a URI under which SQLite opens the file, without a journal or locks. `use` must close it again. An
// error of the file takes the place of the one that SQLite makes of it.
absl::Status WithSqliteUri(VirtualFile& file, const std::function<absl::Status(const std::string& uri)>& use);

}  // namespace symbolon::office
