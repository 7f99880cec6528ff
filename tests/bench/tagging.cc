#include "tests/bench/tagging.h"

#include <absl/cleanup/cleanup.h>
#include <fmt/format.h>
#include <sys/wait.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <thread>

#include "base/status_macros.h"
#include "provision/process.h"
#include "tests/bench/load.h"
#include "tests/bench/lookup.h"
#include "tests/bench/office.h"
#include "tests/bench/program.h"
#include "tests/bench/symbolon_network.h"
#include "tests/bench/turns.h"

namespace symbolon::bench {
namespace {

// The default profiles that need no province. The table has none, so it gets random tags of the other two.
constexpr const char* kTaggedBy[] = {"no_place", "short_name", "name_set", "one_family_name"};

// By the wall clock, so that what the cores take from each other counts.
double GroupOperationsOnAllCores(uint64_t tags) {
  const unsigned cores = std::max(1U, std::thread::hardware_concurrency());
  const auto start = std::chrono::steady_clock::now();
  std::vector<std::jthread> threads(cores);
  for (std::jthread& thread : threads) thread = std::jthread([=] { GroupOperationsAlone(tags / cores); });
  threads.clear();
  return static_cast<double>(tags) / SecondsSince(start);
}

absl::Status SetUpTags(const SymbolonNetwork& network, const std::string& agency, bool later) {
  const Path profile = cli::Profile(network.folder(), agency, "registrar");
  RETURN_IF_ERROR(PermitLookUps(network.folder(), agency));
  return later ? AddSettings(profile, "tag_later = true") : absl::OkStatus();
}

absl::Status MeasureBackgroundTagging(const Options& options, const std::string& folder, Report& report) {
  const uint64_t rows = options.rows;
  ASSIGN_OR_RETURN(const auto network, SymbolonNetwork::Start(folder, 1));
  ASSIGN_OR_RETURN(const Path program, cli::Sibling("symbolon"));
  const std::string& later = network->agencies()[kMeasured];
  RETURN_IF_ERROR(SetUpTags(*network, later, /*later=*/true));
  const Row row{.what = fmt::format("{} rows published while a service tags in the background", rows),
                .against = "without look-up tags",
                .unit = "/s",
                .at_least = 0.9,
                .aim = 1};
  const Turn publish = [&](Side side, uint64_t turn) -> absl::StatusOr<Figures> {
    ASSIGN_OR_RETURN(const Publication done,
                     PublishBirths(*network, network->agencies()[side], turn * rows, rows, rows));
    return Figures{done.rows_per_second};
  };
  Compare(options.turns, {row}, report, [&](Side side, uint64_t turn) -> absl::StatusOr<Figures> {
    if (side == kReference) return publish(side, turn);
    ASSIGN_OR_RETURN(
        const pid_t service,
        cli::SpawnDetached({program, "serve", "--profile", cli::Profile(folder, later, "registrar"), "--http",
                            "127.0.0.1:0", "--token-file", folder + "/tokens"},
                           folder + "/serve.log"));
    const absl::Cleanup end = [&] { kill(service, SIGKILL), waitpid(service, nullptr, 0); };
    std::this_thread::sleep_for(std::chrono::seconds(1));
    absl::StatusOr<Figures> rate = publish(side, turn);
    if (waitpid(service, nullptr, WNOHANG) != 0) return absl::InternalError("the service has ended");
    return rate;
  });
  return absl::OkStatus();
}

absl::Status MeasureTags(const Options& options, const std::string& folder, Report& report) {
  const uint64_t rows =
      std::min<uint64_t>(options.rows, 50'000);  // a million would take minutes in each turn
  ASSIGN_OR_RETURN(const auto network, SymbolonNetwork::Start(folder, 1));
  const std::string &later = network->agencies()[0], &at_once = network->agencies()[1];
  for (const std::string& agency : {later, at_once})
    RETURN_IF_ERROR(SetUpTags(*network, agency, agency == later));
  const auto row = [](const char* what) {
    return Row{.what = what,
               .against = "the group operations of their tags alone, on all cores",
               .unit = "/s",
               .at_least = 0.8,
               .aim = 0.9};
  };
  const std::vector both = {row("rows published with their default tags"),
                            row("rows that `records tag` tags")};
  Compare(options.turns, both, report, [&](Side side, uint64_t turn) -> absl::StatusOr<Figures> {
    if (side == kReference)
      return Figures(both.size(), GroupOperationsOnAllCores(rows) / std::size(kTaggedBy));
    ASSIGN_OR_RETURN(const Publication with_tags, PublishBirths(*network, at_once, turn * rows, rows, rows));
    RETURN_IF_ERROR(PublishBirths(*network, later, turn * rows, rows, rows).status());
    RETURN_IF_ERROR(network->AwaitCaughtUp());
    ASSIGN_OR_RETURN(const Finished tagging,
                     RunSymbolon(cli::Profile(folder, later, "registrar"), {"records", "tag"}));
    return Figures{with_tags.rows_per_second, 1000 * tagging.reply.value("tagged", 0.0) / tagging.ms};
  });
  return absl::OkStatus();
}

}  // namespace

absl::Status MeasureTagging(const Options& options, const std::string& folder, Report& report) {
  RunPart(options, "tagging.background", report,
          [&] { return MeasureBackgroundTagging(options, folder + "/background", report); });
  RunPart(options, "tagging.tags", report, [&] { return MeasureTags(options, folder + "/tags", report); });
  return absl::OkStatus();
}

}  // namespace symbolon::bench
