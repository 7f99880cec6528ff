#include "tests/bench/writes.h"

#include <fmt/format.h>

#include <array>
#include <cstring>

#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "http/client.h"
#include "tests/bench/etcd_cluster.h"
#include "tests/bench/etcd_items.h"
#include "tests/bench/load.h"
#include "tests/bench/preload/call_counts.h"
#include "tests/bench/symbolon_network.h"
#include "tests/bench/test_batches.h"
#include "tests/bench/turns.h"

namespace symbolon::bench {
namespace {

// This is the size of one signed attestation with its tag.
constexpr size_t kRequestBytes = 280;
// The second load has so many times the clients.
constexpr int kCrowdFactor = 4;
constexpr std::array kCounted = {"rounds", "peer messages", "syncs", "signature checks"};

Path CountsFile(const SymbolonNetwork& network) {
  return network.folder() / "call_counts";
}

absl::StatusOr<std::unique_ptr<SymbolonNetwork>> StartCounted(const std::string& folder, int clients,
                                                              const std::string& programs) {
  ASSIGN_OR_RETURN(auto network, SymbolonNetwork::StartRecommended(folder, clients));
  const std::string file = CountsFile(*network);
  RETURN_IF_ERROR(files::WriteFileAtomically(file, Bytes(sizeof(CallCounts), '\0')));
  RETURN_IF_ERROR(network->RestartWith(programs, {"LD_PRELOAD=" SYMBOLON_CALL_COUNTS_LIBRARY,
                                                  fmt::format("{}={}", kCallCountsVariable, file)}));
  return network;
}

// Returns 0 for a metric that an earlier release lacks.
double MetricIn(const std::string& page, const std::string& name) {
  const size_t line = page.find("\n" + name);
  return line == std::string::npos ? 0 : std::strtod(&page[page.find(' ', line)], nullptr);
}

// Returns the figures of kCounted. A round is one write of new entries to the leader's log; the others are sums over all nodes.
absl::StatusOr<Figures> CountWork(const SymbolonNetwork& network, const std::string& leader) {
  double rounds = 0, messages = 0;
  for (const std::string& agency : network.agencies()) {
    ASSIGN_OR_RETURN(const http::Answer page,
                     http::Ask({.url = "http://" + network.WebAddress(agency) + "/metrics"}));
    if (agency == leader) rounds = MetricIn(page.body, "symbolon_log_write_entries_count");
    messages += MetricIn(page.body, "symbolon_peer_messages_total");
  }
  ASSIGN_OR_RETURN(const Bytes bytes, files::ReadWholeFile(CountsFile(network), sizeof(CallCounts)));
  CallCounts calls{};
  std::memcpy(&calls, bytes.data(), bytes.size());
  return Figures{rounds, messages, static_cast<double>(calls.syncs),
                 static_cast<double>(calls.signature_checks)};
}

absl::StatusOr<Contender> CountedWriters(SymbolonNetwork& network, int clients, uint64_t each) {
  ASSIGN_OR_RETURN(Contender contender, MakeWriters(network, clients, each, 1));
  ASSIGN_OR_RETURN(const std::string leader, network.Leader());
  contender.counters = [&network, leader] { return CountWork(network, leader); };
  return contender;
}

Contender EtcdWriters(const EtcdCluster& cluster, int clients, std::atomic<uint64_t>& next_key) {
  Contender contender;
  contender.nodes = cluster.pids();
  for (int i = 0; i < clients; ++i) {
    const auto client = std::make_shared<EtcdClient>(cluster.client_port(i % cluster.size()), cluster.tls());
    contender.clients.emplace_back(
        [client, &next_key](uint64_t) { return client->Put(ItemOf(next_key++, kRequestBytes)); });
  }
  return contender;
}

void Describe(const std::string& who, int clients, const Outcome& writes, Report& report) {
  const std::string all = fmt::format("{}, {} clients: ", who, clients);
  report.Add(all + "median", writes.load.p50_ms, "ms");
  report.Add(all + "99th percentile", writes.load.p99_ms, "ms");
  report.Add(all + "processor time of all nodes per request", writes.cpu_us, "us");
  report.Add(all + "processor time of the clients per request", writes.client_cpu_us, "us");
  for (size_t i = 0; i < writes.counts.size(); ++i) {
    if (writes.counts[i] > 0) report.Add(all + kCounted.at(i) + " per write", writes.counts[i], "");
  }
}

void CompareRates(int clients, const Outcome& ours, const Outcome& other, const std::string& against,
                  double mark, Report& report) {
  report.Add(WithTurns({.what = fmt::format("one attestation per request, {} clients", clients),
                        .against = against,
                        .unit = "/s",
                        .at_least = mark,
                        .aim = 1},
                       ours.rates, other.rates));
}

void CompareWaits(const Outcome& ours, const Outcome& other, const std::string& against, double mark,
                  Report& report) {
  report.Add(WithTurns({.what = "waiting time of a client that is alone",
                        .against = against,
                        .unit = "ms",
                        .lower_is_better = true,
                        .at_least = mark,
                        .aim = 1,
                        .note = "median; a receipt also needs the signatures of a majority"},
                       ours.waits_ms, other.waits_ms));
}

}  // namespace

absl::Status MeasureWrites(const Options& options, const std::string& folder, Report& report) {
  Progress("one attestation per request, and etcd with one put per request");
  const int most_clients = kCrowdFactor * options.clients;
  ASSIGN_OR_RETURN(const auto network, StartCounted(folder + "/symbolon", most_clients, ""));
  std::unique_ptr<SymbolonNetwork> earlier;
  if (!options.before.empty()) {
    ASSIGN_OR_RETURN(earlier, StartCounted(folder + "/before", most_clients, options.before));
  }
  ASSIGN_OR_RETURN(const auto cluster, EtcdCluster::Start(folder + "/etcd"));
  report.setup.emplace_back("etcd", cluster->version());
  const std::string etcd = "etcd put of equal bytes", before = "the programs of --before";
  std::atomic<uint64_t> next_key = 0;
  for (const int clients : {options.clients, most_clients}) {
    const uint64_t each = options.single_requests / static_cast<uint64_t>(clients);
    std::vector<Contender> contenders(2);
    ASSIGN_OR_RETURN(contenders[0], CountedWriters(*network, clients, each));
    contenders[1] = EtcdWriters(*cluster, clients, next_key);
    if (earlier) {
      ASSIGN_OR_RETURN(contenders.emplace_back(), CountedWriters(*earlier, clients, each));
    }
    ASSIGN_OR_RETURN(const std::vector<Outcome> outcomes, RunByTurns(contenders, each));
    const Outcome& ours = outcomes[0];
    CompareRates(clients, ours, outcomes[1], etcd, clients == most_clients ? 1 : 0.75, report);
    if (earlier) CompareRates(clients, ours, outcomes[2], before, 0.95, report);
    Describe("one attestation", clients, ours, report);
    Describe("etcd put", clients, outcomes[1], report);
    if (earlier) Describe("before", clients, outcomes[2], report);
    if (clients == most_clients) break;
    CompareWaits(ours, outcomes[1], etcd, 3.8, report);
    if (earlier) CompareWaits(ours, outcomes[2], before, 1.05, report);
    for (size_t i = 0; i < kCounted.size(); ++i)
      report.Add(fmt::format("one attestation, one client: {} per write", kCounted.at(i)),
                 ours.counts_alone[i], "");
  }
  return absl::OkStatus();
}

}  // namespace symbolon::bench
