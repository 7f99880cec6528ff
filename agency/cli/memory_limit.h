#pragma once
// Lets the program work under a limit of memory, such as `ulimit -v`, and end with a clear error if that is too low.

namespace symbolon::cli {

// Call it first in main. From then on, an uncaught lack of memory or threads ends the program with exit code 3.
void PrepareForMemoryLimit();

}  // namespace symbolon::cli
