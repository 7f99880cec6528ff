#pragma once
// What a program does about its standard input, output and error.

#include <absl/status/status.h>

#include <cstdio>

namespace symbolon::files {

// Opens /dev/null for each of the descriptors 0 to 2 that is closed. Otherwise the next file or socket takes that number,
// and is then read as input or overwritten with messages. A program must list this function in its .preinit_array,
// because libraries open descriptors before main().
void OpenClosedStandardStreams();

// Flushes the program's standard output. ResourceExhausted if any of it could not be written, unless its reader has left, as `head` does.
absl::Status FinishStandardOutput(std::FILE* stream);

}  // namespace symbolon::files
