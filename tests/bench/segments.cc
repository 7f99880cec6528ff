#include "tests/bench/segments.h"

#include <fmt/format.h>

#include <fstream>
#include <functional>
#include <map>
#include <random>
#include <vector>

#include "client/offline/snapshot_file.h"
#include "client/verify/paper_checker.h"
#include "files/atomic_file.h"
#include "tests/bench/load.h"
#include "tests/bench/process_stats.h"
#include "tests/bench/program.h"
#include "tests/client/decided_quotas.h"
#include "tests/client/status_world.h"

namespace symbolon::bench {
namespace {

constexpr double kShareRevokedInSegments = 0.05;
constexpr double kMostBytesForRevocation = 1e6;
constexpr double kMostBytesForFirstVerdict = 500e3;
constexpr uint64_t kMonthMs = uint64_t{30} * 86400 * 1000;

absl::StatusOr<ledger::StatusRegister> RandomStatuses(uint64_t count) {
  Bytes packed(ledger::StatusChunkCount(count) * ledger::kStatusChunkSize, '\0');
  std::mt19937_64 random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp): repeatable
  std::geometric_distribution<uint64_t> gap(kShareRevokedInSegments);
  for (uint64_t n = gap(random); n < count; n += 1 + gap(random))
    ledger::SetRun(packed, {n, 1, ledger::Status::kRevoked});
  return ledger::StatusRegister::Restore(count, packed);
}

// Returns what the kernel has counted of this thread's reads and writes, by the names in /proc.
std::map<std::string, double> ThreadIoCounts() {
  std::map<std::string, double> counts;
  std::ifstream file("/proc/thread-self/io");
  std::string name;
  for (double count = 0; file >> name >> count;) counts[name] = count;
  return counts;
}

// Reports what `work` reads, writes and computes. Returns the bytes that it has written.
absl::StatusOr<double> ReportCostOf(const std::string& what, const std::function<absl::Status()>& work,
                                    Report& report) {
  std::map<std::string, double> before = ThreadIoCounts();
  if (before.empty())
    return absl::UnavailableError("this kernel does not count the bytes that a thread writes");
  const double start_s = ThreadCpuSeconds();
  RETURN_IF_ERROR(work());
  const double ms = (ThreadCpuSeconds() - start_s) * 1000;
  std::map<std::string, double> after = ThreadIoCounts();
  report.Add(what + ": reads", after["rchar:"] - before["rchar:"], "bytes");
  report.Add(what + ": writes", after["wchar:"] - before["wchar:"], "bytes");
  report.Add(what + ": processor time", ms, "ms");
  return after["wchar:"] - before["wchar:"];
}

void AddAgainstMark(const std::string& what, double bytes, double mark, const std::string& note,
                    Report& report) {
  report.Add({.what = what,
              .against = "the most that it may be",
              .unit = "bytes",
              .value = bytes,
              .reference = mark,
              .lower_is_better = true,
              .at_least = 1,
              .aim = 1,
              .note = note});
}

absl::Status ExpectRevokedAt(const offline::Post& post, const std::string& paper) {
  PaperChecker checker({.bundle = post.bundle}, NoNote);
  ASSIGN_OR_RETURN(const CheckedPaper checked, checker.Check(paper, {}));
  if (checked.result->reason == PaperReason::kRevoked) return absl::OkStatus();
  return absl::DataLossError("a post does not know of the revocation");
}

absl::Status MeasurePhones(const std::string& folder, Report& report) {
  ASSIGN_OR_RETURN(const Path program, SymbolonIn(""));
  RETURN_IF_ERROR(
      RunToItsEnd({Path(SYMBOLON_DESK_TESTS) / "run", "--script", "count_status_bytes.mjs", program, folder},
                  folder + "/phones.log"));
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(folder + "/phones.json", 1 << 20));
  const Json bytes = Json::parse(text);
  AddAgainstMark("statuses for a phone's first verdict, on demand", bytes.at("first_on_demand").get<double>(),
                 kMostBytesForFirstVerdict, "Chromium; counted by the web server, without compression",
                 report);
  for (const auto& [key, what] :
       {std::pair("first_all", "a phone's first verdict, with all segments"),
        std::pair("returning_all", "a phone after one revocation, with all segments"),
        std::pair("returning_on_demand", "a phone after one revocation, on demand")}) {
    report.Add(fmt::format("segments: {}", what), bytes.at(key).get<double>(), "bytes");
  }
  return absl::OkStatus();
}

// The folder has the post, which keeps segments. A second post keeps the whole file, for comparison.
absl::Status MeasureOneRevocation(offline::StatusWorld& world, const offline::Post& post,
                                  const std::string& folder, Report& report) {
  const offline::Post whole{folder + "/whole/trust.json"};
  RETURN_IF_ERROR(offline::Import(post.bundle, offline::SnapshotBeside(post.bundle), whole).status());
  ASSIGN_OR_RETURN(const Path program, SymbolonIn(""));
  RETURN_IF_ERROR(
      RunToItsEnd({program, "site", "--segments", "--from", folder + "/post", "--out", folder + "/site"},
                  folder + "/site.log"));
  uint64_t number = world.statuses.count() / 2;
  while (world.statuses.Get(number) != ledger::Status::kValid) ++number;
  const std::string paper = world.Paper(number, NowMs() - kMonthMs);
  RETURN_IF_ERROR(files::WriteFileAtomically(folder + "/paper.txt", paper));

  const auto sync = [&](const offline::Post& into) {
    return [&world, into] { return SyncFrom(world.Source(), into, {}).status(); };
  };
  world.now_ms = NowMs();
  RETURN_IF_ERROR(ReportCostOf("segments: an unchanged sync", sync(post), report).status());
  world.Set(number, ledger::Status::kRevoked);
  ASSIGN_OR_RETURN(const double written,
                   ReportCostOf("segments: a sync of one revocation", sync(post), report));
  AddAgainstMark("a post's writes for one revocation", written, kMostBytesForRevocation,
                 "all files of one sync, after 600 decisions with nineteen partners", report);
  RETURN_IF_ERROR(ReportCostOf("whole file: a sync of one revocation", sync(whole), report).status());
  RETURN_IF_ERROR(ReportCostOf(
                      "segments: a first check", [&] { return ExpectRevokedAt(post, paper); }, report)
                      .status());
  RETURN_IF_ERROR(ReportCostOf(
                      "whole file: a first check", [&] { return ExpectRevokedAt(whole, paper); }, report)
                      .status());
  report.Add("whole file: on disk", static_cast<double>(DiskBytes(folder + "/whole")), "bytes");
  return MeasurePhones(folder, report);
}

}  // namespace

absl::Status MeasureSegments(const Options& options, const std::string& folder, Report& report) {
  const std::vector<uint64_t> sizes =
      options.tiny ? std::vector<uint64_t>{3} : std::vector<uint64_t>{10, 100, 1400};
  for (const uint64_t millions : sizes) {
    Progress(fmt::format("segments: revoking 5 % of {} million attestations", millions));
    const std::string own = fmt::format("{}/{}", folder, millions);
    offline::StatusWorld world(0, /*agencies=*/20);
    RETURN_IF_ERROR(DecideQuotas(world, millions == sizes.back() && !options.tiny ? 600 : 0));
    ASSIGN_OR_RETURN(world.statuses, RandomStatuses(millions * 1'000'000));
    const offline::Post post = world.NewPost(own + "/post");
    RETURN_IF_ERROR(
        SyncFrom(world.Source(), {post.bundle, "", offline::SnapshotLayout::kSegments}, {}).status());
    report.Add(fmt::format("segments: {} million on disk", millions),
               static_cast<double>(DiskBytes(own + "/post/status.snapshot.segments")), "bytes");
    if (millions == sizes.back()) RETURN_IF_ERROR(MeasureOneRevocation(world, post, own, report));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::bench
