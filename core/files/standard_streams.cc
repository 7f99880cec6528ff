#include "files/standard_streams.h"

#include <fcntl.h>
#include <poll.h>

#include <initializer_list>

namespace symbolon::files {

void OpenClosedStandardStreams() {
  for (const int descriptor : {0, 1, 2}) {
    // open() takes the lowest free number, which is this one.
    if (fcntl(descriptor, F_GETFD) < 0) open("/dev/null", O_RDWR);
  }
}

absl::Status FinishStandardOutput(std::FILE* stream) {
  if (std::fflush(stream) == 0 && std::ferror(stream) == 0) return absl::OkStatus();
  pollfd output = {.fd = fileno(stream), .events = 0, .revents = 0};
  const bool reader_has_left = poll(&output, 1, 0) == 1 && (output.revents & (POLLERR | POLLHUP)) != 0;
  if (reader_has_left) return absl::OkStatus();
  return absl::ResourceExhaustedError(
      "standard output could not be written: is its disk full? The command has run, but its output is "
      "incomplete");
}

}  // namespace symbolon::files
