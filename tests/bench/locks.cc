#include "tests/bench/locks.h"

#include "base/status_macros.h"
#include "ledger/entries/batch_limits.h"
#include "tests/bench/symbolon_network.h"
#include "tests/bench/test_batches.h"
#include "tests/bench/turns.h"

namespace symbolon::bench {
namespace {

using Networks = std::vector<std::unique_ptr<SymbolonNetwork>>;

// Each client sends `each` batches of `count` attestations.
absl::StatusOr<std::vector<Outcome>> LoadAll(const Networks& networks, uint64_t each, uint32_t count) {
  std::vector<Contender> contenders;
  for (const auto& network : networks) {
    ASSIGN_OR_RETURN(contenders.emplace_back(),
                     MakeWriters(*network, network->issuers().size(), each, count));
  }
  return RunByTurns(contenders, each);
}

}  // namespace

absl::Status MeasureLocks(const Options& options, const std::string& folder, Report& report) {
  Progress("four voters, with and without locks");
  Networks networks;
  for (const char* name : {"/before", "/f0", "/f1"}) {
    ASSIGN_OR_RETURN(networks.emplace_back(),
                     SymbolonNetwork::Start(folder + name, options.clients,
                                            {"KEN-CRS", "PHL-PSA", "THA-DOPA", "VNM-XNC"}));
  }
  if (!options.before.empty()) RETURN_IF_ERROR(networks[0]->RestartWith(options.before));
  RETURN_IF_ERROR(networks[2]->DecideOnOneLiar());

  const auto clients = static_cast<uint64_t>(options.clients);
  ASSIGN_OR_RETURN(const auto singles, LoadAll(networks, options.single_requests / clients, 1));
  ASSIGN_OR_RETURN(
      const auto batches,
      LoadAll(networks, std::max<uint64_t>(options.attestations / ledger::kMaxBatchCount / clients, 1),
              ledger::kMaxBatchCount));
  for (const size_t f : {0, 1}) {
    const auto add = [&](const std::string& what, const char* unit, double value, double reference,
                         double with_locks) {
      const double mark = f == 0 ? 1 : with_locks;
      report.Add(
          {.what = what + ", four voters, f = " + std::to_string(f),
           .against = options.before.empty() ? "another network with f = 0" : "the programs of --before",
           .unit = unit,
           .value = value,
           .reference = reference,
           .lower_is_better = with_locks > 1,
           .at_least = mark,
           .aim = mark,
           .note = "by turns"});
    };
    add("attestations in batches", "/s", batches[f + 1].load.per_second() * ledger::kMaxBatchCount,
        batches[0].load.per_second() * ledger::kMaxBatchCount, 0.9);
    add("one attestation per request", "/s", singles[f + 1].load.per_second(), singles[0].load.per_second(),
        0.8);
    add("waiting time of a client that is alone", "ms", singles[f + 1].alone.p50_ms, singles[0].alone.p50_ms,
        1.6);
  }
  return absl::OkStatus();
}

}  // namespace symbolon::bench
