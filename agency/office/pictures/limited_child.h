#pragma once
// Runs a program that decodes somebody's picture, so that a hostile file can neither crash nor stall the caller, which may hold keys.
//
// The kernel enforces all limits, from the program's first instruction. The child inherits no descriptors but its inputs, and no
// environment but PATH and HOME. It dumps no core, and dies with its parent. It is no sandbox: it has the user's rights.
// All functions are thread-safe.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "files/file_descriptor.h"

namespace symbolon::office {

inline constexpr size_t kMaxChildren = 4;  // Further callers wait.

// The reason (base/error_reason.h) of an error for which this machine may be to blame, and not the picture.
inline constexpr char kChildFailed[] = "child_failed";

// Inputs and outputs are files in memory, so that no personal data reach a disk.
absl::StatusOr<files::FileDescriptor> MemoryFile(ByteView contents);
// Fails with InvalidArgument if the file has more than `max_bytes`.
absl::StatusOr<Bytes> ReadMemoryFile(const files::FileDescriptor& file, size_t max_bytes);

struct ChildLimits {
  unsigned cpu_seconds = 20;
  unsigned wall_seconds =
      300;  // This ends a child that sleeps. It is long, so that a busy machine gives the same result.
  uint64_t memory_bytes = uint64_t{2} << 30;
  uint64_t output_bytes = uint64_t{512} << 20;
};

struct ChildCommand {
  std::vector<std::string>
      arguments;            // The first is the program, which is searched on the PATH and in /usr/bin.
  std::string package;      // This is Debian's name of the package that has the program.
  std::vector<int> inputs;  // The first descriptor becomes standard input, and the others 3, 4 and so on.
  ChildLimits limits{};
};

struct ChildResult {
  int exit_code = 0;
  files::FileDescriptor output;  // This memory file can be the input of another child.
  std::string complaint;  // This is the last line of standard error, shortened, and in printable ASCII.
  bool was_short_of_memory = false;  // The job allows less memory than the command does.
};

// Waits until the program has ended. Fails with InvalidArgument if it crashes or exceeds a limit, and with FailedPrecondition,
// which names the package, if it is not installed or cannot start. The error has the reason kChildFailed unless the program
// is missing, or has used up the processor time or the output that `command` allows.
absl::StatusOr<ChildResult> RunLimitedChild(const ChildCommand& command);

}  // namespace symbolon::office
