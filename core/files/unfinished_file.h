#pragma once
// A large file that gets its name only after its writer has read it back from the disk. Not thread-safe. Errors are as
// in atomic_file.h.

#include <absl/functional/function_ref.h>
#include <absl/status/status.h>

#include <cstdint>
#include <string>
#include <utility>

#include "base/bytes.h"
#include "files/file_descriptor.h"

namespace symbolon::files {

class UnfinishedFile {
 public:
  explicit UnfinishedFile(std::string file) : file_(std::move(file)) {}
  // Leaves nothing behind unless Finish has succeeded.
  ~UnfinishedFile();

  // The file has this name until it is finished.
  const std::string& path() const { return path_; }

  // Only its owner can read the file. Fails with Unavailable while another writer has it, or if one has finished it.
  [[nodiscard]] absl::Status Create();
  [[nodiscard]] absl::Status Write(uint64_t offset, ByteView bytes);
  // Replaces `into` by `size` bytes, or by fewer if the file ends before.
  [[nodiscard]] absl::Status Read(uint64_t offset, size_t size, Bytes& into) const;
  // Makes the file durable, drops it from the system's cache, and gives it its name if `read_back` succeeds.
  [[nodiscard]] absl::Status Finish(absl::FunctionRef<absl::Status()> read_back);

 private:
  const std::string file_, path_ = file_ + ".unfinished";
  FileDescriptor out_;
};

}  // namespace symbolon::files
