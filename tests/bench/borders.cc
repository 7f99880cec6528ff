#include "tests/bench/borders.h"

#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <fstream>
#include <optional>
#include <random>
#include <thread>
#include <utility>

#include "base/status_macros.h"
#include "client/nodes/patience.h"
#include "ledger/entries/batch_limits.h"
#include "tests/bench/etcd_cluster.h"
#include "tests/bench/etcd_items.h"
#include "tests/bench/load.h"
#include "tests/bench/sites.h"
#include "tests/bench/symbolon_network.h"
#include "tests/bench/test_batches.h"

namespace symbolon::bench {
namespace {

using Clock = std::chrono::steady_clock;
using Connections = std::vector<std::unique_ptr<api::Client>>;

constexpr size_t kSites = 5;
constexpr std::chrono::milliseconds kRoundTrip(200);
constexpr uint32_t kBatch = ledger::kMaxBatchCount;

Sites::Conditions ConditionsOf(const Options& options) {
  return {.round_trip = kRoundTrip,
          .loss = 0.01,
          .slow_bits_per_s = 1e3 * options.borders_kbit,
          .slow_queue = std::chrono::milliseconds(250)};
}

// The slow link is a follower's, as the manual asks.
size_t SlowSite(size_t leader) {
  return (leader + 1) % kSites;
}

// Milliseconds.
struct Waits {
  double median = 0, p99 = 0;
  double at_leader = 0, at_slow_site = 0;  // medians
};

// One client at each site, all at once, with equally many requests. The first one connects, and does not count. A random pause
// before each keeps the clients from falling into step with the rounds of agreement.
absl::StatusOr<Waits> MeasureWaits(const Options& options, const std::vector<Client>& clients,
                                   size_t leader) {
  std::vector<std::vector<double>> waits(kSites);
  std::vector<Client> timed;
  timed.reserve(kSites);
  for (size_t site = 0; site < kSites; ++site) {
    timed.emplace_back([&, site](uint64_t n) {
      std::this_thread::sleep_for(kRoundTrip * (std::random_device()() % 100) / 100);
      const auto begin = Clock::now();
      absl::Status status = clients[site](n);
      if (n > 0)
        waits[site].push_back(std::chrono::duration<double, std::milli>(Clock::now() - begin).count());
      return status;
    });
  }
  RETURN_IF_ERROR(RunCount(timed, 1 + std::clamp(options.borders_seconds / 2, 1, 50)).status());
  std::vector<double> all;
  for (const std::vector<double>& of_site : waits) all.insert(all.end(), of_site.begin(), of_site.end());
  return Waits{Percentile(all, 50), Percentile(all, 99), Percentile(waits[leader], 50),
               Percentile(waits[SlowSite(leader)], 50)};
}

void Describe(const std::string& who, const Waits& waits, Report& report) {
  report.Add(who + ": median beside the leader", waits.at_leader, "ms");
  report.Add(who + ": median behind the slow link", waits.at_slow_site, "ms");
  report.Add(who + ": 99th percentile", waits.p99, "ms");
}

// The longest time in which a number has not grown.
class LongestPause {
 public:
  void See(uint64_t number) {
    seconds_ = std::max(seconds_, SecondsSince(grew_));
    if (std::exchange(last_, number) < number) grew_ = Clock::now();
  }
  double seconds() const { return seconds_; }

 private:
  Clock::time_point grew_ = Clock::now();
  uint64_t last_ = 0;
  double seconds_ = 0;
};

// How a node's ledger grew. Readers see committed entries only under a head.
struct Growth {
  uint64_t attestations = 0;
  LongestPause shown, committed;
};

absl::StatusOr<Growth> WatchGrowth(api::Client& node, double seconds) {
  const auto begin = Clock::now();
  ASSIGN_OR_RETURN(const api::NodeState first, node.State());
  Growth growth;
  while (SecondsSince(begin) < seconds && !Interrupted()) {
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
    ASSIGN_OR_RETURN(const api::NodeState state, node.State());
    growth.attestations = state.attestation_count - first.attestation_count;
    growth.shown.See(growth.attestations);
    growth.committed.See(state.commit_index - first.commit_index);
  }
  return growth;
}

// This project's side. Site i has the node and the client of agency i.
class Countries {
 public:
  static absl::StatusOr<Countries> Start(const std::string& folder, Sites& sites) {
    Countries out;
    ASSIGN_OR_RETURN(
        out.network_,
        SymbolonNetwork::Start(folder, kSites, {"BGD-ORG", "PHL-PSA", "THA-DOPA", "UNHCR-REG", "VNM-XNC"},
                               "birth", &sites));
    RETURN_IF_ERROR(out.network_->DecideOnOneLiar());
    for (const std::string& agency : out.network_->agencies()) {
      ASSIGN_OR_RETURN(auto client, out.network_->Connect(agency, "registrar"));
      out.clients_.push_back(std::move(client));
    }
    RETURN_IF_ERROR(out.SlowDownAFollower(sites));
    return out;
  }

  // A slow site that does not lead stays the slow one, with all that it has fallen behind.
  absl::Status SlowDownAFollower(Sites& sites) {
    ASSIGN_OR_RETURN(const std::string leader, network_->Leader());
    const std::vector<std::string>& agencies = network_->agencies();
    leader_ = static_cast<size_t>(std::find(agencies.begin(), agencies.end(), leader) - agencies.begin());
    if (slow_ == kSites || slow_ == leader_) slow_ = SlowSite(leader_);
    sites.SetSlow(slow_);
    return absl::OkStatus();
  }

  void SlowDownTheLeader(Sites& sites) {
    slow_ = leader_;
    sites.SetSlow(leader_);
  }

  size_t request_bytes() const { return request_bytes_; }

  absl::StatusOr<Waits> Receipts(const Options& options) {
    std::atomic<uint64_t> again{0};
    std::vector<Client> clients;
    clients.reserve(kSites);
    for (size_t site = 0; site < kSites; ++site) {
      clients.emplace_back([&, site](uint64_t) -> absl::Status {
        ASSIGN_OR_RETURN(const ReadyBatch batch, NextBatch(site, 1));
        if (site == 0) request_bytes_ = batch.size();
        return Send(*clients_[site], batch, again);
      });
    }
    return MeasureWaits(options, clients, leader_);
  }

  // Every site publishes batches as fast as it gets receipts. Returns the number of elections meanwhile.
  absl::StatusOr<uint64_t> Batches(const std::string& name, uint32_t count, double seconds, Report& report) {
    std::atomic<uint64_t> receipts{0}, again{0};
    std::vector<Client> clients;
    clients.reserve(kSites);
    for (size_t site = 0; site < kSites; ++site) {
      // Unlike Send, it can be stopped: behind the slow link no receipt comes while the others publish more than that carries.
      clients.emplace_back([&, site](uint64_t) -> absl::Status {
        std::optional<ReadyBatch>& batch = unanswered_[site];
        if (!batch) {
          ASSIGN_OR_RETURN(batch, NextBatch(site, count));
        }
        absl::Status status = clients_[site]->SubmitBatch(batch->signed_batch, batch->body).status();
        if (!status.ok() && !MayPass(status)) return status;
        ++(status.ok() ? receipts : again);
        if (status.ok()) batch.reset();
        if (!status.ok()) std::this_thread::sleep_for(kRoundTrip);
        return absl::OkStatus();
      });
    }
    ASSIGN_OR_RETURN(const uint64_t term, network_->Term());
    ASSIGN_OR_RETURN(const auto slow_node, network_->Connect(network_->agencies()[slow_], "operator"));
    // The last requests may end much later.
    std::atomic<uint64_t> in_time{0};
    absl::StatusOr<Growth> growth;
    std::thread look([&] {
      growth = WatchGrowth(*slow_node, seconds);
      in_time = receipts.load();
    });
    const absl::StatusOr<Load> load = RunSeconds(clients, seconds);
    look.join();
    RETURN_IF_ERROR(load.status());
    RETURN_IF_ERROR(growth.status());
    ASSIGN_OR_RETURN(const uint64_t term_after, network_->Term());
    report.Add(name + ": attestations", static_cast<double>(in_time * count) / seconds, "/s");
    report.Add(name + ": applied behind the slow link", static_cast<double>(growth->attestations) / seconds,
               "/s");
    report.Add(name + ": longest pause behind the slow link", growth->shown.seconds(), "s");
    report.Add(name + ": longest pause of commits behind the slow link", growth->committed.seconds(), "s");
    report.Add(name + ": median time of one", load->p50_ms, "ms");
    report.Add(name + ": sent again", static_cast<double>(again), "");
    return term_after - term;
  }

 private:
  absl::StatusOr<ReadyBatch> NextBatch(size_t site, uint32_t count) {
    return MakeBatch(network_->issuers()[site], network_->trust().network(), count);
  }

  std::unique_ptr<SymbolonNetwork> network_;
  Connections clients_;
  std::vector<std::optional<ReadyBatch>> unanswered_{kSites};
  size_t leader_ = 0;
  size_t slow_ = kSites;  // at first no site is
  size_t request_bytes_ = 0;
};

struct Ours {
  Waits waits;
  size_t request_bytes = 0;
  uint64_t elections = 0;
};

absl::StatusOr<Ours> MeasureOurs(const Options& options, const std::string& folder, Report& report) {
  ASSIGN_OR_RETURN(const auto sites, Sites::Make(kSites, ConditionsOf(options)));
  Progress("across borders: receipts");
  ASSIGN_OR_RETURN(Countries countries, Countries::Start(folder, *sites));
  Ours ours;
  ASSIGN_OR_RETURN(ours.waits, countries.Receipts(options));
  ours.request_bytes = countries.request_bytes();
  if (!options.tiny) {
    Progress("across borders: batches, with the leader behind the slow link");
    const std::string name = "borders, slow leader at first";
    countries.SlowDownTheLeader(*sites);
    ASSIGN_OR_RETURN(const uint64_t elections,
                     countries.Batches(name, kBatch, std::min(options.borders_seconds, 60), report));
    report.Add(name + ": elections", static_cast<double>(elections), "");
    RETURN_IF_ERROR(countries.SlowDownAFollower(*sites));  // another node may lead now
  }
  Progress("across borders: batches");
  ASSIGN_OR_RETURN(ours.elections, countries.Batches("borders, batches", options.tiny ? 16 : kBatch,
                                                     options.borders_seconds, report));
  return ours;
}

absl::StatusOr<Waits> MeasureEtcd(const Options& options, const std::string& folder, size_t bytes) {
  ASSIGN_OR_RETURN(const auto sites, Sites::Make(kSites, ConditionsOf(options)));
  Progress("across borders: etcd");
  ASSIGN_OR_RETURN(const auto cluster, EtcdCluster::Start(folder, sites.get()));
  const auto leader = static_cast<size_t>(cluster->leader());
  sites->SetSlow(SlowSite(leader));
  std::vector<Client> clients;
  clients.reserve(kSites);
  for (size_t site = 0; site < kSites; ++site) {
    const auto client = std::make_shared<EtcdClient>(cluster->client_port(static_cast<int>(site)),
                                                     cluster->tls(), Sites::Host(site));
    clients.emplace_back(
        [client, site, bytes](uint64_t n) { return client->Put(ItemOf(n * kSites + site, bytes)); });
  }
  return MeasureWaits(options, clients, leader);
}

}  // namespace

absl::Status MeasureBorders(const Options& options, const std::string& folder, Report& report) {
  if (absl::Status can = Sites::Make(1, ConditionsOf(options)).status(); !can.ok()) {
    if (!options.tiny) return can;
    report.setup.emplace_back("skipped", "borders: " + std::string(can.message()));
    return absl::OkStatus();
  }
  std::string congestion_control;
  std::ifstream("/proc/sys/net/ipv4/tcp_congestion_control") >> congestion_control;
  report.setup.emplace_back(
      "borders",
      fmt::format(
          "five voters with f = 1, 200 ms round trips, 1 % loss each way, one site behind {} kbit/s; TCP {}",
          options.borders_kbit, congestion_control));
  ASSIGN_OR_RETURN(const Ours ours, MeasureOurs(options, folder + "/symbolon", report));
  ASSIGN_OR_RETURN(const Waits etcd, MeasureEtcd(options, folder + "/etcd", ours.request_bytes));
  report.Add({.what = "across borders: latency of a receipt",
              .against = "etcd put of equal bytes",
              .unit = "ms",
              .value = ours.waits.median,
              .reference = etcd.median,
              .lower_is_better = true,
              .at_least = 2.2,
              .aim = 2,
              .note = "median; one client beside each of five nodes, all at once"});
  report.Add({.what = fmt::format("across borders: elections in {} s of batches", options.borders_seconds),
              .against = "none",
              .unit = "",
              .value = static_cast<double>(ours.elections),
              .lower_is_better = true,
              .as_excess = true,
              .note = "each site publishes batches of 4096 without a pause"});
  Describe("borders, receipt", ours.waits, report);
  Describe("borders, etcd put", etcd, report);
  return absl::OkStatus();
}

}  // namespace symbolon::bench
