#include "tests/bench/writes.h"

#include <fmt/format.h>

#include <array>

#include "base/status_macros.h"
#include "tests/bench/etcd_cluster.h"
#include "tests/bench/etcd_items.h"
#include "tests/bench/load.h"
#include "tests/bench/symbolon_network.h"
#include "tests/bench/test_batches.h"
#include "tests/bench/turns.h"

namespace symbolon::bench {
namespace {

void Describe(const std::string& who, const Outcome& writes, Report& report) {
  report.Add(who + ", all clients: median", writes.load.p50_ms, "ms");
  report.Add(who + ", all clients: 99th percentile", writes.load.p99_ms, "ms");
  report.Add(who + ", one client: median", writes.alone.p50_ms, "ms");
  report.Add(who + ", processor time of all nodes per request", writes.cpu_us, "us");
  report.Add(who + ", processor time of the clients per request", writes.client_cpu_us, "us");
}

}  // namespace

absl::Status MeasureWrites(const Options& options, const std::string& folder, Report& report) {
  Progress("one attestation per request, and etcd with one put per request");
  const uint64_t each = options.single_requests / static_cast<uint64_t>(options.clients);
  ASSIGN_OR_RETURN(const auto network,
                   SymbolonNetwork::StartRecommended(folder + "/symbolon", options.clients));
  ASSIGN_OR_RETURN(const auto cluster, EtcdCluster::Start(folder + "/etcd"));
  report.setup.emplace_back("etcd", cluster->version());
  std::array<Contender, 2> both;  // they end first: etcd waits for its clients when it stops
  size_t bytes = 0;               // of one request

  ASSIGN_OR_RETURN(both[0].nodes, network->Pids());
  for (Issuer& issuer : network->issuers()) {
    ASSIGN_OR_RETURN(std::shared_ptr<api::Client> client, network->Connect(issuer.agency, "registrar"));
    ASSIGN_OR_RETURN(auto batches,
                     MakeBatches(issuer, network->trust().network(), RequestsForTurns(each), 1));
    bytes = batches[0].size();
    both[0].clients.emplace_back([client, batches = std::move(batches)](uint64_t n) {
      return client->SubmitBatch(batches[n].signed_batch, batches[n].body).status();
    });
  }

  both[1].nodes = cluster->pids();
  for (int i = 0; i < options.clients; ++i) {
    const auto client =
        std::make_shared<EtcdClient>(cluster->client_port(i % cluster->size()), cluster->tls());
    both[1].clients.emplace_back([&, client, i](uint64_t n) {
      return client->Put(
          ItemOf(n * static_cast<uint64_t>(options.clients) + static_cast<uint64_t>(i), bytes));
    });
  }

  ASSIGN_OR_RETURN(const std::vector<Outcome> outcomes, RunByTurns(both, each));
  const Outcome &ours = outcomes[0], &etcd = outcomes[1];
  report.Add(WithTurns(
      {.what = "one attestation per request, committed",
       .against = "etcd put of equal bytes, same clients",
       .unit = "/s",
       .at_least = 0.7,
       .aim = 0.8,
       .note = fmt::format("{} clients over four nodes, {} bytes a request", options.clients, bytes)},
      ours.rates, etcd.rates));
  report.Add(WithTurns({.what = "waiting time of a client that is alone",
                        .against = "etcd put of equal bytes",
                        .unit = "ms",
                        .lower_is_better = true,
                        .at_least = 3.8,
                        .aim = 2.5,
                        .note = "median; a receipt also needs the signatures of a majority"},
                       ours.waits_ms, etcd.waits_ms));
  Describe("one attestation", ours, report);
  Describe("etcd put", etcd, report);
  return absl::OkStatus();
}

}  // namespace symbolon::bench
