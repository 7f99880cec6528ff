#include "tests/bench/snapshot.h"

#include <fmt/format.h>
#include <sys/wait.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <random>
#include <thread>
#include <vector>

#include "client/offline/snapshot_file.h"
#include "files/atomic_file.h"
#include "provision/process.h"
#include "tests/bench/load.h"
#include "tests/bench/process_stats.h"
#include "tests/client/status_world.h"

namespace symbolon::bench {
namespace {

using Clock = std::chrono::steady_clock;

constexpr double kRevokedShare = 0.01;
constexpr uint64_t kChanges = 1000;
constexpr uint64_t kPaperAgeMs = uint64_t{3} * 365 * 86400 * 1000;

double MsSince(Clock::time_point start) {
  return std::chrono::duration<double, std::milli>(Clock::now() - start).count();
}

// The entropy of choosing this share of all numbers.
double InformationBytes(double share, uint64_t numbers) {
  return -(share * std::log2(share) + (1 - share) * std::log2(1 - share)) * static_cast<double>(numbers) / 8;
}

struct Ran {
  double ms = 0;
  uint64_t peak_bytes = 0;
};

// The peak that wait4 reports would include this process's own.
absl::StatusOr<Ran> TimeAtPost(std::vector<std::string> arguments, int expected, const std::string& folder) {
  ASSIGN_OR_RETURN(const Path program, cli::Sibling("symbolon"));
  arguments.insert(arguments.begin(), program.string());
  const Clock::time_point start = Clock::now();
  ASSIGN_OR_RETURN(const pid_t pid, cli::SpawnDetached(arguments, folder + "/symbolon.log"));
  Ran ran;
  int status = 0;
  while (waitpid(pid, &status, WNOHANG) == 0) {
    ran.peak_bytes = std::max(ran.peak_bytes, MemoryOf(pid).peak);
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  ran.ms = MsSince(start);
  if (WIFEXITED(status) && WEXITSTATUS(status) == expected) return ran;
  return absl::DataLossError(fmt::format("symbolon {} did not exit with {}", arguments[1], expected));
}

// Each answer is a process of its own. Every second paper is revoked.
absl::Status MeasureAnswers(offline::StatusWorld& world, const std::string& folder, int answers,
                            std::mt19937_64& random, Report& report) {
  const std::string paper = folder + "/paper", bare = world.NewPost(folder + "/bare").bundle;
  const uint64_t attestations = world.statuses.count();
  std::vector<double> with, without;
  for (int i = 0; i < answers; ++i) {
    const ledger::Status status = i % 2 == 0 ? ledger::Status::kValid : ledger::Status::kRevoked;
    uint64_t number = random() % attestations;
    while (world.statuses.Get(number) != status) number = random() % attestations;
    RETURN_IF_ERROR(files::WriteFileAtomically(paper, world.Paper(number, NowMs() - kPaperAgeMs)));
    ASSIGN_OR_RETURN(
        const Ran known,
        TimeAtPost({"verify", paper, "--offline", "--trust", folder + "/post/trust.json"}, i % 2, folder));
    ASSIGN_OR_RETURN(const Ran unknown,
                     TimeAtPost({"verify", paper, "--offline", "--trust", bare}, 4, folder));
    with.push_back(known.ms);
    without.push_back(unknown.ms);
  }
  std::sort(with.begin(), with.end());
  std::sort(without.begin(), without.end());
  report.Add({.what = "symbolon verify --offline with the snapshot, median",
              .against = "the same without a snapshot",
              .unit = "ms",
              .value = with[answers / 2],
              .reference = without[answers / 2],
              .lower_is_better = true,
              .at_least = 2,
              .aim = 1.5,
              .note = fmt::format("{} whole processes each", answers)});
  report.Add("snapshot: slowest answer", with.back(), "ms");
  return absl::OkStatus();
}

void AddSize(const std::string& what, uint64_t bytes, double information, double at_least, Report& report) {
  report.Add({.what = what,
              .against = "the information in it",
              .unit = "bytes",
              .value = static_cast<double>(bytes),
              .reference = information,
              .lower_is_better = true,
              .at_least = at_least,
              .aim = 1.2,
              .note = "with the signed head"});
}

}  // namespace

absl::Status MeasureSnapshot(const Options& options, const std::string& folder, Report& report) {
  const uint64_t millions = options.tiny ? 1 : 100, attestations = millions * 1'000'000;
  Progress(fmt::format("snapshot: revoking 1 % of {} million attestations", millions));
  offline::StatusWorld world(attestations, 5);
  std::mt19937_64 random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp): repeatable
  std::geometric_distribution<uint64_t> gap(kRevokedShare);
  for (uint64_t n = gap(random); n < attestations; n += 1 + gap(random))
    world.statuses.Set(n, ledger::Status::kRevoked);
  const Clock::time_point start = Clock::now();
  world.statuses.Root();
  const double hashing_ms = MsSince(start);

  const offline::Post stick = world.NewPost(folder + "/stick");
  RETURN_IF_ERROR(SyncFrom(world.Source(), stick, {}).status());
  AddSize(fmt::format("status snapshot, 1 % of {} million revoked", millions),
          std::filesystem::file_size(offline::SnapshotBeside(stick.bundle)),
          InformationBytes(kRevokedShare, attestations), 1.28, report);
  for (uint64_t changed = 0; changed < kChanges;) {
    const uint64_t number = random() % attestations;
    if (world.statuses.Get(number) != ledger::Status::kValid) continue;
    world.Set(number, ledger::Status::kRevoked);
    ++changed;
  }
  ASSIGN_OR_RETURN(const offline::Synced update, SyncFrom(world.Source(), stick, {}));
  AddSize("update of 1,000 changes", update.received_bytes,
          InformationBytes(kChanges / static_cast<double>(attestations), attestations), 4.4, report);

  ASSIGN_OR_RETURN(const Ran import,
                   TimeAtPost({"sync", "--from", folder + "/stick", "--out", folder + "/post"}, 0, folder));
  report.Add({.what = "symbolon sync --from: checking a new snapshot",
              .against = "a node building the same status tree",
              .unit = "ms",
              .value = import.ms,
              .reference = hashing_ms,
              .lower_is_better = true,
              .at_least = 3,
              .aim = 1.5,
              .note = "one whole process"});
  report.Add("snapshot: most memory while checking", static_cast<double>(import.peak_bytes) / 1e6, "MB");
  return MeasureAnswers(world, folder, options.tiny ? 2 : 40, random, report);
}

}  // namespace symbolon::bench
