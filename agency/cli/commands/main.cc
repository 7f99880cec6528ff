#include <sodium.h>

#include "base/openssl_at_exit.h"
#include "base/version.h"
#include "cli/commands/program.h"
#include "cli/memory_limit.h"
#include "files/standard_streams.h"

[[gnu::used, gnu::section(".preinit_array")]] static constexpr auto kBeforeLibraries =
    &symbolon::files::OpenClosedStandardStreams;

int main(int argc, char** argv) {
  symbolon::cli::PrepareForMemoryLimit();
  symbolon::KeepOpenSslAtExit();
  if (sodium_init() < 0) return symbolon::kBadInput;
  const int exit_code = symbolon::cli::RunProgram({argv + 1, argv + argc}, {.version = symbolon::Version()});
  // std::cout writes through stdout, so its errors count too.
  const absl::Status written = symbolon::files::FinishStandardOutput(stdout);
  if (written.ok()) return exit_code;
  symbolon::cli::Console(/*json=*/false).Error(written);
  return exit_code == symbolon::kOk ? symbolon::ExitCodeOf(written) : exit_code;
}
