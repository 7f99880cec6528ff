#include "tests/bench/bulk_symbolon.h"

#include <fmt/format.h>

#include <csignal>
#include <random>

#include "base/status_macros.h"
#include "ledger/entries/batch_limits.h"
#include "proto/verification.pb.h"
#include "provision/process.h"
#include "tests/bench/echo.h"
#include "tests/bench/symbolon_network.h"
#include "tests/bench/test_batches.h"
#include "tests/bench/turns.h"
#include "tests/bench/verifiers.h"

namespace symbolon::bench {
namespace {

constexpr uint32_t kBatch = ledger::kMaxBatchCount;  // what `symbolon publish` sends

using Connections = std::vector<std::unique_ptr<api::Client>>;

uint64_t RandomNumber(uint64_t below) {
  static thread_local std::mt19937_64 random{std::random_device{}()};
  return random() % below;
}

absl::Status Fill(const Options& options, SymbolonNetwork& network, BulkSymbolon& out) {
  const auto clients = static_cast<uint64_t>(options.clients);
  const uint64_t each = (options.attestations + clients * kBatch - 1) / (clients * kBatch);
  Connections connections;
  std::vector<std::vector<ReadyBatch>> batches;
  for (Issuer& issuer : network.issuers()) {
    ASSIGN_OR_RETURN(auto client, network.Connect(issuer.agency, "registrar"));
    ASSIGN_OR_RETURN(auto ready, MakeBatches(issuer, network.trust().network(), each, kBatch));
    RETURN_IF_ERROR(client->NextSequence(issuer.agency, issuer.key_id).status());  // connects
    connections.push_back(std::move(client));
    batches.push_back(std::move(ready));
  }
  std::vector<Client> load;
  std::atomic<uint64_t> again{0};
  for (size_t i = 0; i < connections.size(); ++i) {
    load.push_back([&, i](uint64_t n) { return Send(*connections[i], batches[i][n], again); });
  }
  ASSIGN_OR_RETURN(const uint64_t term, network.Term());
  ASSIGN_OR_RETURN(const std::vector<pid_t> pids, network.Pids());
  const double cpu = CpuSeconds(pids);
  ASSIGN_OR_RETURN(out.fill, RunCount(load, each));
  out.attestations = out.fill.requests * kBatch;
  out.bytes_per_attestation = batches[0][0].size() / kBatch;
  RETURN_IF_ERROR(network.AwaitCaughtUp());
  out.fill_cpu_us = (CpuSeconds(pids) - cpu) / static_cast<double>(out.attestations) * 1e6;
  out.memory = LargestMemory(pids);
  out.sent_again = again;
  ASSIGN_OR_RETURN(out.elections, network.Term());
  out.elections -= term;
  return absl::OkStatus();
}

// Sizes of the messages on the wire, and a proof to look at.
absl::Status LookAtOneReply(api::Client& client, BulkSymbolon& out) {
  const uint64_t number = out.attestations / 2;
  ASSIGN_OR_RETURN(const api::Verified verified, client.Verify(number, {}));
  out.proof = verified.proof;
  v1::VerifyRequest request;
  request.set_attestation_number(number);
  request.mutable_freshness()->set_any(true);
  out.request_bytes = request.ByteSizeLong();
  v1::VerifyReply reply;
  reply.mutable_as_of()->set_applied_index(verified.as_of.applied_index);
  reply.mutable_as_of()->set_applied_time_ms(verified.as_of.applied_time_ms);
  reply.set_proof(verified.proof);
  reply.set_commitment(verified.commitment);
  out.reply_bytes = reply.ByteSizeLong();
  return absl::OkStatus();
}

absl::StatusOr<Load> RunVerify(const Connections& connections, api::Freshness freshness, double seconds,
                               uint64_t attestations, pid_t pid, double& cpu_us) {
  std::vector<Client> load;
  for (const auto& connection : connections) {
    load.push_back([&, freshness](uint64_t) -> absl::Status {
      ASSIGN_OR_RETURN(const api::Verified verified,
                       connection->Verify(RandomNumber(attestations), freshness));
      const bool good = verified.status == api::AttestationStatus::kValid && !verified.proof.empty();
      return good ? absl::OkStatus() : absl::DataLossError("an attestation was not found valid");
    });
  }
  const double cpu = CpuSeconds(pid);
  ASSIGN_OR_RETURN(const Load out, RunSeconds(load, seconds));
  cpu_us = (CpuSeconds(pid) - cpu) / static_cast<double>(out.requests) * 1e6;
  return out;
}

absl::Status RunStreams(const Options& options, const SymbolonNetwork& network, const std::string& agency,
                        BulkSymbolon& out) {
  ASSIGN_OR_RETURN(const auto verifiers, Verifiers::Connect(network, agency, options.clients));
  ASSIGN_OR_RETURN(const pid_t pid, network.Pid(agency));
  const auto start = std::chrono::steady_clock::now();
  const double cpu = CpuSeconds(pid);
  ASSIGN_OR_RETURN(const uint64_t answers, verifiers->AskInStreams(out.attestations, options.read_seconds));
  out.stream_per_second = static_cast<double>(answers) / SecondsSince(start);
  out.stream_cpu_us = (CpuSeconds(pid) - cpu) / static_cast<double>(answers) * 1e6;
  return absl::OkStatus();
}

// Web clients that read batches without pause. They make way for all else here: in a network they have machines of their own.
class WebReaders {
 public:
  static constexpr int kCount = 10;

  explicit WebReaders(const std::string& address) {
    const std::string url = fmt::format("http://{}/body/002?[1-99999999]", address);
    for (int i = 0; i < kCount; ++i) {
      const auto pid = cli::SpawnDetached(
          {"/usr/bin/chrt", "--idle", "0", "curl", "-s", "-o", "/dev/null", url}, "/dev/null");
      if (pid.ok()) pids_.push_back(*pid);
    }
  }
  ~WebReaders() {
    for (const pid_t pid : pids_) kill(pid, SIGKILL);
  }
  WebReaders(const WebReaders&) = delete;
  WebReaders& operator=(const WebReaders&) = delete;

 private:
  std::vector<pid_t> pids_;
};

// To one node that does not lead: any node can answer. Returns its agency.
absl::StatusOr<std::string> ConnectVerifiers(const Options& options, SymbolonNetwork& network,
                                             Connections& connections, BulkSymbolon& out) {
  ASSIGN_OR_RETURN(const std::string leader, network.Leader());
  const std::string& agency = network.agencies()[network.agencies()[0] == leader ? 1 : 0];
  for (int i = 0; i < options.clients; ++i) {
    ASSIGN_OR_RETURN(auto client, network.Connect(agency, "verifier"));
    RETURN_IF_ERROR(LookAtOneReply(*client, out));  // connects
    connections.push_back(std::move(client));
  }
  return agency;
}

absl::Status Read(const Options& options, SymbolonNetwork& network, BulkSymbolon& out) {
  Connections connections;
  ASSIGN_OR_RETURN(const std::string agency, ConnectVerifiers(options, network, connections, out));
  ASSIGN_OR_RETURN(const pid_t pid, network.Pid(agency));
  ASSIGN_OR_RETURN(
      out.verify, RunVerify(connections, {}, options.read_seconds, out.attestations, pid, out.verify_cpu_us));
  {
    const WebReaders readers(network.WebAddress(agency));
    double cpu_us = 0;
    ASSIGN_OR_RETURN(out.verify_with_web_readers,
                     RunVerify(connections, {}, options.read_seconds, out.attestations, pid, cpu_us));
  }
  ASSIGN_OR_RETURN(out.verify_linearizable,
                   RunVerify(connections, {.mode = api::Freshness::Mode::kLinearizable}, options.read_seconds,
                             out.attestations, pid, out.verify_linearizable_cpu_us));
  RETURN_IF_ERROR(RunStreams(options, network, agency, out));
  ASSIGN_OR_RETURN(const std::vector<pid_t> pids, network.Pids());
  out.memory_after_reading = LargestMemory(pids);
  return absl::OkStatus();
}

}  // namespace

absl::StatusOr<BulkSymbolon> MeasureBulkSymbolon(const Options& options, const std::string& folder) {
  Progress("batches");
  ASSIGN_OR_RETURN(const auto network, SymbolonNetwork::StartRecommended(folder, options.clients));
  BulkSymbolon out;
  RETURN_IF_ERROR(Fill(options, *network, out));
  Progress("verify");
  RETURN_IF_ERROR(Read(options, *network, out));
  Progress("audit");
  ASSIGN_OR_RETURN(out.audit, MeasureAudit(*network));
  RETURN_IF_ERROR(network->Stop());
  double disk = 0;
  for (const std::string& agency : network->agencies())
    disk += static_cast<double>(DiskBytes(network->DataFolder(agency)));
  out.disk_bytes_per_attestation =
      disk / static_cast<double>(network->agencies().size()) / static_cast<double>(out.attestations);
  return out;
}

absl::Status MeasureBesideEcho(const Options& options, const std::string& folder, Report& report) {
  ASSIGN_OR_RETURN(const auto network, SymbolonNetwork::StartRecommended(folder, options.clients));
  BulkSymbolon ours;
  RETURN_IF_ERROR(Fill(options, *network, ours));
  Connections connections;
  ASSIGN_OR_RETURN(const std::string agency, ConnectVerifiers(options, *network, connections, ours));
  ASSIGN_OR_RETURN(const pid_t node, network->Pid(agency));
  ASSIGN_OR_RETURN(const auto echo, EchoProcess::Start(folder + "/echo", ours.reply_bytes));
  std::vector<Client> callers;
  for (int i = 0; i < options.clients; ++i) {
    const auto client = std::make_shared<EchoClient>(echo->port(), echo->tls(), ours.request_bytes);
    RETURN_IF_ERROR(client->Call());
    callers.emplace_back([client](uint64_t) { return client->Call(); });
  }
  const std::string against =
      fmt::format("gRPC C++ mTLS echo, {} bytes in, {} out", ours.request_bytes, ours.reply_bytes);
  const Row rate{.what = "verify, one node: number in, status and proof out",
                 .against = against,
                 .unit = "/s",
                 .at_least = 0.8,
                 .aim = 0.85};
  const Row wait{.what = "verify, one node: median",
                 .against = against,
                 .unit = "ms",
                 .lower_is_better = true,
                 .at_least = 1.25,
                 .aim = 1.2};
  Compare(options.turns, {rate, wait}, report, [&](Side side, uint64_t) -> absl::StatusOr<Figures> {
    double cpu_us = 0;
    ASSIGN_OR_RETURN(const Load load, side == kReference ? RunSeconds(callers, options.turn_seconds)
                                                         : RunVerify(connections, {}, options.turn_seconds,
                                                                     ours.attestations, node, cpu_us));
    return Figures{load.per_second(), load.p50_ms};
  });
  return absl::OkStatus();
}

}  // namespace symbolon::bench
