// Runs histories of the simulated world, as README.md describes.

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sodium.h>
#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <optional>
#include <random>

#include "tests/office/world/fixed/histories.h"
#include "tests/office/world/guarantees/history.h"
#include "tests/office/world/history.h"
#include "tests/office/world/stage.h"
#include "tests/office/world/sweep/retries.h"
#include "tests/office/world/sweep/sweep.h"

namespace symbolon::world {
namespace {

std::filesystem::path Folder() {
  return (access("/dev/shm", W_OK) == 0 ? "/dev/shm" : std::filesystem::temp_directory_path()) /
         fmt::format("symbolon-world-sim-{}", getpid());
}

std::string Database() {
  const char* const url = std::getenv("SYMBOLON_DATABASE");
  return url == nullptr ? "" : url;
}

// Plays the history with this name, or all if it is empty. Returns whether they have passed.
bool PlayFixed(const std::string& name) {
  int played = 0, failed = 0;
  std::vector<FixedHistory> all = Regressions();
  all.push_back({"quiet_year", ASingleRegisterHasAQuietYear});
  all.push_back({"late_retries", SweepLateRetries});
  for (const FixedHistory& history : all) {
    if (!name.empty() && name != history.name) continue;
    std::string trace;
    const std::string violation = Play(0, Folder(), Database(), trace, history.play);
    ++played;
    if (!violation.empty()) ++failed;
    if (!name.empty()) fmt::print("{}", trace);
    fmt::print("{}: {}\n", history.name, violation.empty() ? "passed" : violation);
  }
  fmt::print("histories: {}, violations: {}\n", played, failed);
  return played > 0 && failed == 0;
}

// A run of so many histories must have met each operation.
constexpr uint64_t kForAllOperations = 60;

class Run {
 public:
  Run(bool of_guarantees, bool lifts_limit, Sweep* sweep)
      : of_guarantees_(of_guarantees), lifts_limit_(lifts_limit), sweep_(sweep) {}

  void Take(uint64_t seed, bool prints_steps) {
    if (sweep_ != nullptr) {
      fmt::print("sweeping history {}\n", seed);
      std::fflush(stdout);
    }
    const History history = Live(seed);
    ++histories_;
    if (prints_steps || std::getenv("SYMBOLON_TRACE") != nullptr)
      fmt::print("history {}\n{}", seed, history.trace);
    if (history.violation.empty()) return;
    fmt::print("seed {}: {}\n", seed, history.violation);
    std::fflush(stdout);
    violations_[history.violation.substr(0, history.violation.find(';'))].push_back(seed);
  }

  // Every other history skips ahead to a seed that aims at a pair which has not succeeded yet.
  void TakeFor(std::chrono::seconds time, uint64_t seed) {
    const auto end = std::chrono::steady_clock::now() + time;
    for (; std::chrono::steady_clock::now() < end; ++seed) {
      const std::set<Coverage::Pair> missing = PairsWithout(/*counts_refusals=*/histories_ % 4 == 1);
      while (!of_guarantees_ && histories_ % 2 == 1 && !missing.empty() && !missing.contains(AimOf(seed)))
        ++seed;
      Take(seed, false);
    }
  }

  // Returns whether the run has passed.
  bool Report() {
    if (histories_ == 1 && sweep_ == nullptr) return violations_.empty();
    const bool is_covered = sweep_ != nullptr ? sweep_->Report(Operations(), histories_ >= kForAllOperations)
                            : of_guarantees_  ? ReportRulesOfLimit()
                                              : ReportCoverage();
    size_t count = 0;
    for (const auto& [kind, seeds] : violations_) {
      fmt::print("{:>6} times, first with seed {}: {}\n", seeds.size(), seeds[0], kind);
      count += seeds.size();
    }
    fmt::print("histories: {}, violations: {}\n", histories_, count);
    return count == 0 && is_covered;
  }

 private:
  History Live(uint64_t seed) {
    if (!of_guarantees_) return RunHistory(seed, folder_, database_, coverage_, sweep_);
    History history;
    history.violation = Play(seed, folder_, database_, history.trace, [&](Stage& stage) {
      stage.lifts_limit = lifts_limit_;
      guarantees::Live(stage, seed, reached_);
    });
    return history;
  }

  // Returns whether the run has reached enough of them.
  bool ReportRulesOfLimit() const {
    constexpr uint64_t kForAllRules = 500;
    for (size_t i = 0; i < guarantees::Reached::kRules; ++i) {
      const uint64_t count = reached_.counts()[i];
      fmt::print("{:>8} times: {}{}\n", count, guarantees::Reached::kNames[i],
                 count == 0 ? ": NEVER MET" : "");
    }
    return histories_ < kForAllRules || std::ranges::count(reached_.counts(), 0) == 0;
  }

  // Returns whether the run has covered enough. A longer one must have covered more.
  bool ReportCoverage() {
    constexpr uint64_t kForAllPairs = 1000, kMostListed = 50;
    bool is_covered = true;
    fmt::print("{:>8} {:>8} {:>8}\n", "done", "refused", "cut");
    for (const std::string& name : Operations()) {
      const Coverage::Counts& calls = coverage_.calls[name];
      fmt::print("{:>8} {:>8} {:>8}  {}{}\n", calls.done, calls.refused, calls.cut, name,
                 calls.done == 0 ? ": NEVER DONE" : "");
      is_covered &= calls.done > 0 || histories_ < kForAllOperations;
    }
    for (size_t i = 0; i < kHazardNames.size(); ++i) {
      const uint64_t count = coverage_.hazards[i];
      fmt::print("{:>8} times {}{}\n", count, kHazardNames[i], count == 0 ? ": NEVER MET" : "");
      is_covered &= count > 0 || histories_ < kForAllOperations;
    }
    const auto untried = PairsWithout(true);
    const size_t all = Operations().size() * Operations().size(), not_done = PairsWithout(false).size();
    fmt::print("ordered pairs on one person: {}; done: {}, only refused: {}, not tried: {}\n", all,
               all - not_done, not_done - untried.size(), untried.size());
    const bool needs_all = histories_ >= kForAllPairs;
    if (!untried.empty() && (needs_all || untried.size() <= kMostListed))
      fmt::print("NOT TRIED: {}\n", untried);
    return is_covered && (untried.empty() || !needs_all);
  }

  std::set<std::string> Operations() const {
    std::set<std::string> names = ChangingOperations();
    if (database_.empty())
      std::erase_if(names,
                    [](const auto& name) { return name == "records move" || name == "records migrate"; });
    // A vault on a server is restored with the server's own programs.
    if (sweep_ != nullptr && !database_.empty()) names.erase("records place-backup");
    return names;
  }

  std::set<Coverage::Pair> PairsWithout(bool counts_refusals) {
    std::set<Coverage::Pair> missing;
    const std::set<std::string> names = Operations();
    for (const std::string& first : names) {
      for (const std::string& second : names) {
        const Coverage::Counts& pair = coverage_.pairs[{first, second}];
        if (pair.done == 0 && (pair.refused == 0 || !counts_refusals)) missing.emplace(first, second);
      }
    }
    return missing;
  }

  const bool of_guarantees_;
  const bool lifts_limit_;
  Sweep* const sweep_;
  const std::filesystem::path folder_ = Folder();
  const std::string database_ = Database();
  Coverage coverage_;
  guarantees::Reached reached_;
  uint64_t histories_ = 0;
  std::map<std::string, std::vector<uint64_t>> violations_;  // seeds, by kind
};

int Main(std::vector<std::string> words) {
  const bool of_guarantees = std::erase(words, "--guarantees") > 0;
  const bool lifts_limit = std::erase(words, "--no-limit") > 0;
  std::optional<Sweep> sweep;
  if (words.size() > 2 && words[0] == "--sweep") {
    const bool has_only = words.size() > 4 && words[2] == "--only";
    sweep.emplace(std::stoull(words[1]), has_only ? words[3] : "");
    words.erase(words.begin(), words.begin() + (has_only ? 4 : 2));
  }
  UseSeededRandomness();
  if (words.empty() || words.size() > 2 || sodium_init() < 0) {
    fmt::print(stderr,
               "usage: symbolon-world-sim [--guarantees [--no-limit] | --sweep CALLS [--only OPERATION]] "
               "SEED | FIRST END "
               "| --seconds SECONDS\n"
               "       symbolon-world-sim --fixed [NAME]\n");
    return 2;
  }
  if (const auto undrawn = UndrawnOperations(); !undrawn.empty()) {
    fmt::print("No step is drawn for {}. Write one, or say in coverage.cc that it changes no record.\n",
               undrawn);
    return 1;
  }
  if (words[0] == "--fixed") return PlayFixed(words.size() == 2 ? words[1] : "") ? 0 : 1;
  Run run(of_guarantees, lifts_limit, sweep ? &*sweep : nullptr);
  if (words[0] == "--seconds") {
    run.TakeFor(std::chrono::seconds(std::stoull(words.at(1))), std::random_device()());
  } else if (words.size() == 1) {
    run.Take(std::stoull(words[0]), true);
  } else {
    for (uint64_t seed = std::stoull(words[0]); seed < std::stoull(words[1]); ++seed) run.Take(seed, false);
  }
  return run.Report() ? 0 : 1;
}

}  // namespace
}  // namespace symbolon::world

int main(int argc, char** argv) try {
  return symbolon::world::Main({argv + 1, argv + argc});
} catch (const std::exception& error) {
  std::fputs(error.what(), stderr);
  return 2;
}
