// symbolon-office-sim FIRST END: runs the histories with the seeds from FIRST to below END.
// If SYMBOLON_DATABASE has the address of a database, each vault moves there. All that the database has is deleted.

#include <fmt/format.h>
#include <sodium.h>
#include <unistd.h>

#include <cstdlib>

#include "tests/office/simulation/history.h"

int main(int argc, char** argv) try {
  namespace fs = std::filesystem;
  if (argc != 3 || sodium_init() < 0) {
    fmt::print(stderr, "usage: symbolon-office-sim FIRST END\n");
    return 2;
  }
  const uint64_t first = std::stoull(argv[1]), end = std::stoull(argv[2]);
  const fs::path folder = (access("/dev/shm", W_OK) == 0 ? "/dev/shm" : fs::temp_directory_path()) /
                          fmt::format("symbolon-office-sim-{}", getpid());
  const char* const database = std::getenv("SYMBOLON_DATABASE");
  symbolon::office::simulation::Seen seen;
  int violations = 0;
  for (uint64_t seed = first; seed < end; ++seed) {
    fs::create_directories(folder);
    std::string broken =
        symbolon::office::simulation::RunHistory(seed, folder, database == nullptr ? "" : database, seen);
    if (broken.empty() && seed % 4 == 1 && database == nullptr)
      broken = symbolon::office::simulation::RunNoticeHistory(seed, folder, seen);
    fs::remove_all(folder);
    if (broken.empty()) continue;
    fmt::print("seed {}: {}\n", seed, end - first == 1 ? broken : broken.substr(broken.rfind('\n') + 1));
    ++violations;
  }
  for (const char* const step : {"table", "given", "opencrvs", "correct", "reissue", "suspend", "reinstate",
                                 "revoke", "erase", "status set", "approve", "restore", "revoke lost",
                                 "together", "release", "carry", "confirm", "undo"}) {
    for (const char* const outcome : {"done", "power cut"}) {
      if (end - first < 200 || database != nullptr || seen.contains(fmt::format("{}: {}", step, outcome)))
        continue;
      fmt::print("never seen: {}: {}\n", step, outcome);
      ++violations;
    }
  }
  for (const auto& [what, count] : seen) fmt::print("{:>10}  {}\n", count, what);
  fmt::print("histories: {}, violations: {}\n", end - first, violations);
  return violations == 0 ? 0 : 1;
} catch (const std::exception& error) {
  std::fputs(error.what(), stderr);
  return 2;
}
