// symbolon-bench: this project beside etcd and plain gRPC, on one machine, in one go.

#include <fmt/format.h>

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <string_view>

#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "tests/bench/aged.h"
#include "tests/bench/audit_export.h"
#include "tests/bench/borders.h"
#include "tests/bench/bulk.h"
#include "tests/bench/decisions.h"
#include "tests/bench/echo.h"
#include "tests/bench/failover.h"
#include "tests/bench/growth.h"
#include "tests/bench/joining.h"
#include "tests/bench/learner.h"
#include "tests/bench/load.h"
#include "tests/bench/locks.h"
#include "tests/bench/lookup.h"
#include "tests/bench/national.h"
#include "tests/bench/office.h"
#include "tests/bench/options.h"
#include "tests/bench/people.h"
#include "tests/bench/pictures.h"
#include "tests/bench/process_stats.h"
#include "tests/bench/segments.h"
#include "tests/bench/setup.h"
#include "tests/bench/sites.h"
#include "tests/bench/sustained.h"
#include "tests/bench/table.h"
#include "tests/bench/tagging.h"
#include "tests/bench/tags.h"
#include "tests/bench/travellers.h"
#include "tests/bench/versions.h"
#include "tests/bench/writes.h"

namespace symbolon::bench {
namespace {

constexpr int kFailed = 1;
constexpr int kUsageError = 2;

// A new folder, removed at the end.
class TemporaryFolder {
 public:
  static absl::StatusOr<TemporaryFolder> Make(const Options& options) {
    const std::filesystem::path parent =
        options.dir.empty() ? std::filesystem::temp_directory_path() : std::filesystem::path(options.dir);
    std::string path = (parent / "symbolon-bench-XXXXXX").string();
    if (mkdtemp(path.data()) == nullptr) return files::ErrnoStatus(errno, "making a folder", path);
    return TemporaryFolder(path);
  }
  TemporaryFolder(TemporaryFolder&& other) noexcept : path_(std::exchange(other.path_, {})) {}
  ~TemporaryFolder() {
    std::error_code ignored;
    if (!path_.empty()) std::filesystem::remove_all(path_, ignored);
  }
  const std::string& path() const { return path_; }

 private:
  explicit TemporaryFolder(std::string path) : path_(std::move(path)) {}
  std::string path_;
};

absl::Status Run(const Options& options) {
  ASSIGN_OR_RETURN(const TemporaryFolder folder, TemporaryFolder::Make(options));
  Report report;
  DescribeSetup(options, folder.path(), report);
  using Measure = absl::Status (*)(const Options&, const std::string&, Report&);
  // CMakeLists.txt reads these names, and makes a test of each.
  const std::pair<const char*, Measure> groups[] = {
      {"writes", &MeasureWrites},       {"bulk", &MeasureBulk},
      {"sustained", &MeasureSustained}, {"failover", &MeasureFailover},
      {"learner", &MeasureLearner},     {"office", &MeasureOffice},
      {"lookup", &MeasureLookup},       {"travellers", &MeasureTravellers},
      {"audit", &MeasureAuditOfExport}, {"growth", &MeasureGrowth},
      {"locks", &MeasureLocks},         {"borders", &MeasureBorders},
      {"national", &MeasureNational},   {"tagging", &MeasureTagging},
      {"people", &MeasurePeople},       {"aged", &MeasureAged},
      {"versions", &MeasureVersions},   {"tags", &MeasureTags},
      {"decisions", &MeasureDecisions}, {"segments", &MeasureSegments},
      {"joining", &MeasureJoining},     {"pictures", &MeasurePictures}};
  for (const auto& [name, measure] : groups) {
    if (!options.Wants(name) || Interrupted()) continue;
    const OthersWatch others;
    const auto said = [&] {
      return report.rows.size() + report.details.size() + report.setup.size() + report.failures.size();
    };
    const size_t before = said();
    absl::Status status = measure(options, folder.path() + "/" + name, report);
    if (status.ok() && said() == before) status = absl::InternalError("it has given no figures");
    report.NoteIfFailed(name, status);
    report.Add(fmt::format("{}: share of the processors that other programs took", name),
               100 * others.Share(), "%");
  }
  if (report.details.empty()) return absl::InvalidArgumentError("--only names no group");
  fmt::print("{}", report.Text());
  if (!options.json_file.empty()) {
    RETURN_IF_ERROR(files::WriteFileAtomically(options.json_file, report.ToJson().dump(2) + "\n"));
  }
  return report.failures.empty() ? absl::OkStatus() : absl::InternalError(report.failures.front());
}

int Main(int argc, char** argv) {
  if (argc == 5 && std::string_view(argv[1]) == "--echo-server") {
    return ServeEcho(std::atoi(argv[2]), argv[3], static_cast<size_t>(std::atoll(argv[4])));
  }
  if (argc == 2 && std::string_view(argv[1]) == "--help") {
    fmt::print("{}", kUsage);
    return 0;
  }
  const auto options = ParseOptions(argc, argv);
  if (!options.ok()) {
    fmt::print(stderr, "{}\n{}", std::string(options.status().message()), kUsage);
    return kUsageError;
  }
  if (options->Wants("borders")) LeaveNetworkOfMachine();
  CatchInterrupts();
  const absl::Status status = Run(*options);
  if (status.ok()) return 0;
  fmt::print(stderr, "symbolon-bench: {}\n", std::string(status.message()));
  return kFailed;
}

}  // namespace
}  // namespace symbolon::bench

int main(int argc, char** argv) {
  return symbolon::bench::Main(argc, argv);
}
