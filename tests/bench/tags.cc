#include "tests/bench/tags.h"

#include <fmt/format.h>

#include <array>
#include <cstring>

#include "base/status_macros.h"
#include "ledger/entries/batch_limits.h"
#include "provision/up.h"
#include "tests/bench/process_stats.h"
#include "tests/bench/program.h"
#include "tests/bench/symbolon_network.h"
#include "tests/bench/tag_searches.h"
#include "tests/bench/test_batches.h"
#include "tests/bench/turns.h"

namespace symbolon::bench {
namespace {

constexpr char kAgency[] = "THA-DOPA";
constexpr int kWriters = 4;
// A birth with the default profiles has eight tags. Sixteen full batches of them make a run.
constexpr uint16_t kTagsOfRecord = 8;
constexpr uint64_t kBatchesOfRun = 16;

ledger::LookupTag TagOf(uint64_t record, uint16_t n) {
  ledger::LookupTag tag{static_cast<uint16_t>(n + 1), {}};
  const uint64_t number = record * kTagsOfRecord + n;
  std::memcpy(tag.tag.data(), &number, sizeof number);
  return tag;
}

// A single voter, which gets full batches of tagged records.
class TaggedNode {
 public:
  absl::Status Create(const Path& folder, const std::string& programs) {
    std::filesystem::create_directories(folder.parent_path());
    ASSIGN_OR_RETURN(network_, SymbolonNetwork::Start(folder, kWriters, {kAgency}));
    RETURN_IF_ERROR(cli::KillNode(network_->folder(), kAgency));
    ASSIGN_OR_RETURN(const Path program, SymbolonIn(programs));
    return RunToItsEnd({program, "network", "up", network_->folder()}, network_->folder() / "up.log");
  }

  // The result is the number of batches a second.
  absl::StatusOr<double> Write(uint64_t batches) {
    std::atomic<uint64_t> again = 0;
    std::vector<Client> writers;
    for (Issuer& issuer : network_->issuers()) {
      std::vector<ReadyBatch> ready(batches / kWriters);
      for (ReadyBatch& batch : ready) {
        ASSIGN_OR_RETURN(batch, MakeBatch(issuer, network_->trust().network(), NextTags()));
      }
      ASSIGN_OR_RETURN(const std::shared_ptr client, network_->Connect(kAgency, "registrar"));
      writers.emplace_back(
          [&again, client, ready = std::move(ready)](uint64_t n) { return Send(*client, ready[n], again); });
    }
    ASSIGN_OR_RETURN(const Load load, RunCount(writers, batches / kWriters));
    return load.per_second();
  }

  // Searches for a thousand tags from all over the ledger, and fails unless it finds each once.
  absl::Status FindTags() const {
    constexpr uint64_t kRequests = 100, kTagsOfRequest = 10;
    ASSIGN_OR_RETURN(const auto client, network_->Connect(kAgency, "verifier"));
    for (uint64_t request = 0; request < kRequests; ++request) {
      std::vector<ledger::LookupTag> tags;
      for (uint64_t i = request; i < kRequests * kTagsOfRequest; i += kRequests)
        tags.push_back(TagOf(i * records_ / (kRequests * kTagsOfRequest), i % kTagsOfRecord));
      ASSIGN_OR_RETURN(const auto found,
                       client->FindTags(kAgency, tags, {api::Freshness::Mode::kLinearizable, 0}));
      if (found.size() != tags.size())
        return absl::InternalError(fmt::format("{} tags have {} matches", tags.size(), found.size()));
    }
    return absl::OkStatus();
  }

  absl::StatusOr<pid_t> Pid() const { return network_->Pid(kAgency); }

 private:
  std::vector<std::vector<ledger::LookupTag>> NextTags() {
    std::vector<std::vector<ledger::LookupTag>> lists(ledger::kMaxBatchCount);
    for (auto& list : lists) {
      for (uint16_t n = 0; n < kTagsOfRecord; ++n) list.push_back(TagOf(records_, n));
      ++records_;
    }
    return lists;
  }

  std::unique_ptr<SymbolonNetwork> network_;
  uint64_t records_ = 0;
};

// RocksDB goes on compacting after a turn. So processor time is compared over all turns together.
absl::Status CompareTaggedBatches(const Options& options, const std::string& folder, Report& report) {
  std::array<TaggedNode, 2> nodes;
  RETURN_IF_ERROR(nodes[kMeasured].Create(folder + "/these", ""));
  RETURN_IF_ERROR(nodes[kReference].Create(folder + "/before", options.before));
  const uint64_t batches = options.tiny ? kWriters : 2 * kBatchesOfRun,
                 turns = options.tiny ? 1 : 4 * options.turns;
  std::array<pid_t, 2> pids{};
  std::array<double, 2> cpu_before{};
  for (const Side side : {kMeasured, kReference}) {
    // The first sweep, which takes 34 million tags, has less to merge than the later ones.
    for (int i = 0; i < 32 && !options.tiny; ++i) RETURN_IF_ERROR(nodes[side].Write(batches).status());
    ASSIGN_OR_RETURN(pids[side], nodes[side].Pid());
    cpu_before[side] = CpuSeconds(pids[side]);
  }
  const std::string against = "the programs of --before";
  const auto cost = [&](const char* what, const char* unit) {
    return Row{
        .what = what, .against = against, .unit = unit, .lower_is_better = true, .at_least = 1.2, .aim = 1};
  };
  const Row rate{.what = "tagged batches", .against = against, .unit = "/s", .at_least = 0.9, .aim = 1};
  Compare(turns, {rate, cost("memory of the node after a turn", "MiB")}, report,
          [&](Side side, uint64_t) -> absl::StatusOr<Figures> {
            ASSIGN_OR_RETURN(const double per_second, nodes[side].Write(batches));
            return Figures{per_second, static_cast<double>(MemoryOf(pids[side]).resident >> 20)};
          });
  for (const auto& [side, name] : {std::pair(kMeasured, "these programs"), {kReference, "--before"}}) {
    const double cpu_ms = 1000 * (CpuSeconds(pids[side]) - cpu_before[side]);
    report.Add(fmt::format("{}: processor time per tagged batch", name),
               cpu_ms / static_cast<double>(turns * batches), "ms");
    report.Add(fmt::format("{}: peak memory of the node", name),
               static_cast<double>(MemoryOf(pids[side]).peak >> 20), "MiB");
  }
  return nodes[kMeasured].FindTags();
}

}  // namespace

absl::Status MeasureTags(const Options& options, const std::string& folder, Report& report) {
  for (const auto& part : {std::pair("tags.search", &MeasureTagSearches),
                           {"tags.conversion", &MeasureTagConversion},
                           {"tags.batches", &CompareTaggedBatches}}) {
    RunPart(options, part.first, report,
            [&] { return part.second(options, folder + "/" + part.first, report); });
  }
  return absl::OkStatus();
}

}  // namespace symbolon::bench
