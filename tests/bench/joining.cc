#include "tests/bench/joining.h"

#include <absl/cleanup/cleanup.h>
#include <fmt/format.h>
#include <sys/resource.h>
#include <sys/wait.h>

#include <algorithm>
#include <chrono>
#include <ctime>
#include <filesystem>
#include <thread>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "ledger/entries/batch_limits.h"
#include "provision/add_mirror.h"
#include "provision/add_node.h"
#include "provision/node_folder.h"
#include "provision/process.h"
#include "provision/up.h"
#include "tests/bench/link_meter.h"
#include "tests/bench/load.h"
#include "tests/bench/process_stats.h"
#include "tests/bench/program.h"
#include "tests/bench/symbolon_network.h"
#include "tests/bench/test_batches.h"

namespace symbolon::bench {
namespace {

constexpr uint16_t kTagsOfBirth = 8;  // with the default look-up profiles
constexpr auto kBetweenSamples = std::chrono::milliseconds(50);
constexpr auto kLongestJoin = std::chrono::hours(1);
constexpr int kNewcomerStopMs = 20000;

struct Newcomer {
  std::string name;
  Path config;
  Path request;  // for the stewards; empty for a mirror
  std::string address;
};

class JoiningBench {
 public:
  JoiningBench(SymbolonNetwork* network, Report* report)
      : network_(network), report_(report), agency_(network->agencies().front()) {}

  absl::Status FillAndExport(uint64_t attestations) {
    Issuer& issuer = network_->issuers().front();
    ASSIGN_OR_RETURN(const auto registrar, network_->Connect(issuer.agency, "registrar"));
    std::atomic<uint64_t> again{0};
    for (; attestations_ < attestations; attestations_ += ledger::kMaxBatchCount) {
      ASSIGN_OR_RETURN(const ReadyBatch batch,
                       MakeBatch(issuer, network_->trust().network(), ledger::kMaxBatchCount, kTagsOfBirth));
      RETURN_IF_ERROR(Send(*registrar, batch, again));
    }
    RETURN_IF_ERROR(network_->AwaitCaughtUp());
    RETURN_IF_ERROR(RunSymbolon(ProfileOf("auditor"), {"export", "--out", ExportFolder()}).status());
    AddPerMillion("the export", static_cast<double>(DiskBytes(ExportFolder())) / 1e6, "MB");
    return absl::OkStatus();
  }

  absl::Status Compare(bool is_mirror) {
    const std::string kind = is_mirror ? "mirror" : "node";
    Progress("joining: a " + kind);
    ASSIGN_OR_RETURN(const Newcomer shipped, is_mirror ? MakeMirror("SHIPPED") : MakeNode());
    RETURN_IF_ERROR(Import(shipped, kind));
    ASSIGN_OR_RETURN(const uint64_t with_export, Join(shipped));
    ASSIGN_OR_RETURN(const Newcomer empty, is_mirror ? MakeMirror("EMPTY") : MakeNode());
    ASSIGN_OR_RETURN(const uint64_t without, Join(empty));
    report_->Add({.what = fmt::format("bytes over the link of a {} that joins from a current export", kind),
                  .against = "without an export",
                  .unit = "kB",
                  .value = static_cast<double>(with_export) / 1e3,
                  .reference = static_cast<double>(without) / 1e3,
                  .lower_is_better = true,
                  .at_least = 0.05,
                  .aim = 0.05,
                  .note = fmt::format("{} attestations with {} tags each; TCP payload in both directions",
                                      attestations_, kTagsOfBirth)});
    return absl::OkStatus();
  }

 private:
  Path ProfileOf(const std::string& role) const { return cli::Profile(network_->folder(), agency_, role); }
  std::string ExportFolder() const { return network_->folder() / "export"; }
  void AddPerMillion(const std::string& name, double value, const char* unit) {
    report_->Add(fmt::format("joining: {}, for a million attestations", name),
                 value * 1e6 / static_cast<double>(attestations_), unit);
  }

  absl::StatusOr<Newcomer> MakeNode() {
    cli::NewNode wanted;
    wanted.agency = agency_;
    ASSIGN_OR_RETURN(const auto made, cli::AddNodeFolder(network_->folder(), wanted, std::time(nullptr)));
    return Newcomer{made.name, cli::ConfigIn(made.folder), made.request, made.address};
  }

  absl::StatusOr<Newcomer> MakeMirror(const std::string& name) {
    const cli::NewMirror wanted{agency_, {"http://" + network_->WebAddress(agency_)}, name};
    ASSIGN_OR_RETURN(const auto made, cli::AddMirrorFolder(network_->folder(), wanted, std::time(nullptr)));
    return Newcomer{made.name, made.config, {}, made.address};
  }

  static absl::StatusOr<pid_t> Start(const Newcomer& newcomer, std::vector<std::string> arguments = {}) {
    ASSIGN_OR_RETURN(const Path symbolond, cli::Sibling("symbolond"));
    arguments.insert(arguments.begin(), {symbolond, "--config", newcomer.config});
    return cli::SpawnDetached(arguments, cli::LogIn(newcomer.config.parent_path()));
  }

  absl::Status Import(const Newcomer& newcomer, const std::string& kind) {
    const Path folder = newcomer.config.parent_path();
    ASSIGN_OR_RETURN(const pid_t pid, Start(newcomer, {"--import", ExportFolder()}));
    int status = 0;
    rusage used = {};
    uint64_t peak = 0;  // The peak that wait4 reports would include this process's own.
    pid_t ended = 0;
    while ((ended = wait4(pid, &status, WNOHANG, &used)) == 0) {
      peak = std::max(peak, MemoryOf(pid).peak);
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    if (ended != pid || status != 0)
      return absl::InternalError("the import has failed: " + cli::LogTail(folder, 3));
    const auto seconds = [](timeval t) {
      return static_cast<double>(t.tv_sec * 1'000'000 + t.tv_usec) / 1e6;
    };
    AddPerMillion(fmt::format("processor time of a {}'s import", kind),
                  seconds(used.ru_utime) + seconds(used.ru_stime), "s");
    AddPerMillion(fmt::format("the {}'s data directory", kind),
                  static_cast<double>(DiskBytes(folder / "data")) / 1e6, "MB");
    report_->Add(fmt::format("joining: peak memory of a {}'s import", kind),
                 static_cast<double>(peak) / (1 << 20), "MiB");
    return absl::OkStatus();
  }

  absl::Status Admit(const Newcomer& node) {
    const std::string proposal = network_->folder() / (node.name + ".proposal");
    RETURN_IF_ERROR(RunSymbolon(ProfileOf("operator"), {"member", "propose", "add-node", "--request",
                                                        node.request, "--kind", "learner", "--out", proposal})
                        .status());
    ASSIGN_OR_RETURN(const Path symbolon, cli::Sibling("symbolon"));
    for (const std::string& agency : network_->agencies()) {
      const Path steward = cli::StewardDir(network_->folder(), agency) / "steward.toml";
      RETURN_IF_ERROR(RunToItsEnd({symbolon, "member", "sign", proposal, "--yes", "--steward", steward},
                                  network_->folder() / "commands.log"));
    }
    return RunSymbolon(ProfileOf("operator"), {"member", "submit", proposal}).status();
  }

  absl::StatusOr<std::unique_ptr<api::Client>> Connect(const Newcomer& newcomer) const {
    ASSIGN_OR_RETURN(ClientProfile profile, LoadProfile(ProfileOf("operator")));
    if (!newcomer.request.empty()) return cli::ConnectToNode(profile, newcomer.request, 2000);
    profile.node = newcomer.name;
    profile.mirror = newcomer.address;
    return ConnectTo(profile, "");
  }

  // Returns the bytes over the link until the newcomer shows a head that is newer than the export and than its own start.
  absl::StatusOr<uint64_t> Join(const Newcomer& newcomer) {
    const uint64_t started_ms = NowMs();
    ASSIGN_OR_RETURN(const pid_t pid, Start(newcomer));
    const absl::Cleanup end = [pid] { cli::EndProcess(pid, kNewcomerStopMs).IgnoreError(); };
    if (!newcomer.request.empty()) RETURN_IF_ERROR(Admit(newcomer));
    RETURN_IF_ERROR(PublishOne());
    ASSIGN_OR_RETURN(const auto client, Connect(newcomer));
    LinkMeter meter(pid);
    const auto deadline = std::chrono::steady_clock::now() + kLongestJoin;
    while (std::chrono::steady_clock::now() < deadline && !Interrupted() && cli::IsRunningProcess(pid)) {
      const auto state = client->State();
      RETURN_IF_ERROR(meter.Sample());
      if (state.ok() && state->attestation_count > attestations_ && state->head_time_ms >= started_ms)
        return meter.bytes();
      std::this_thread::sleep_for(kBetweenSamples);
    }
    return absl::DeadlineExceededError(
        fmt::format("{} has not joined: {}", newcomer.name, cli::LogTail(newcomer.config.parent_path(), 3)));
  }

  absl::Status PublishOne() {
    Issuer& issuer = network_->issuers().front();
    ASSIGN_OR_RETURN(const auto registrar, network_->Connect(issuer.agency, "registrar"));
    ASSIGN_OR_RETURN(const ReadyBatch batch, MakeBatch(issuer, network_->trust().network(), 1));
    std::atomic<uint64_t> again{0};
    return Send(*registrar, batch, again);
  }

  SymbolonNetwork* const network_;
  Report* const report_;
  const std::string agency_;
  uint64_t attestations_ = 0;  // in the export
};

}  // namespace

absl::Status MeasureJoining(const Options& options, const std::string& folder, Report& report) {
  Progress("joining: filling the ledger");
  ASSIGN_OR_RETURN(const auto network, SymbolonNetwork::Start(folder, 3));
  JoiningBench bench(network.get(), &report);
  RETURN_IF_ERROR(bench.FillAndExport(options.attestations));
  RETURN_IF_ERROR(bench.Compare(/*is_mirror=*/true));
  return bench.Compare(/*is_mirror=*/false);
}

}  // namespace symbolon::bench
