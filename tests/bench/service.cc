#include "tests/bench/service.h"

#include <fmt/format.h>
#include <grpcpp/grpcpp.h>
#include <grpcpp/impl/codegen/client_unary_call.h>
#include <grpcpp/impl/codegen/proto_utils.h>
#include <grpcpp/support/sync_stream.h>
#include <sys/wait.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <ctime>
#include <functional>
#include <thread>
#include <utility>

#include "base/status_macros.h"
#include "cli/network/process.h"
#include "client/files.h"
#include "client/verify/online.h"
#include "files/atomic_file.h"
#include "http/client.h"
#include "proto/service/service.pb.h"
#include "tests/bench/grpc_channel.h"
#include "tests/bench/ports.h"
#include "tests/bench/process_stats.h"
#include "tests/bench/symbolon_network.h"

namespace symbolon::bench {
namespace {

namespace pb = service::v1;
using grpc::internal::RpcMethod;

constexpr int kRounds = 10;  // of all codes, in a stream
constexpr int kTurns = 15;   // of the service and its reference: the speed of a machine drifts
constexpr char kToken[] = "that-of-the-benchmark";

// A running `symbolon serve`, and a connection to it.
class Served {
 public:
  ~Served() {
    if (pid_ <= 0) return;
    kill(pid_, SIGKILL);
    waitpid(pid_, nullptr, 0);
  }

  absl::Status Start(const Path& profile, const std::string& option) {
    ASSIGN_OR_RETURN(const Path program, cli::Sibling("symbolon"));
    const std::vector<int> ports = FreePorts(2);
    const std::string tokens = profile.string() + ".tokens",
                      address = fmt::format("127.0.0.1:{}", ports.at(0));
    http_ = fmt::format("127.0.0.1:{}", ports.at(1));
    RETURN_IF_ERROR(files::WriteFileAtomically(tokens, kToken));
    ASSIGN_OR_RETURN(pid_, cli::SpawnDetached({program, "serve", "--profile", profile, "--token-file", tokens,
                                               "--grpc", address, "--http", http_, "--rate=100000", option},
                                              profile.string() + ".log"));
    channel_ = grpc::CreateChannel(address, grpc::InsecureChannelCredentials());
    for (pb::State state; !state.has_snapshot_as_of();
         std::this_thread::sleep_for(std::chrono::milliseconds(50)))
      RETURN_IF_ERROR(Call("/symbolon.service.v1.Verifier/GetState", pb::GetStateRequest(), state));
    return absl::OkStatus();
  }

  template <typename Request, typename Reply>
  absl::Status Call(const char* method, const Request& request, Reply& reply) {
    grpc::ClientContext context;
    Prepare(context);
    return FromGrpc(grpc::internal::BlockingUnaryCall(
                        channel_.get(), RpcMethod(method, RpcMethod::NORMAL_RPC), &context, request, &reply),
                    method);
  }

  // On a new connection, as a script would.
  absl::Status VerifyByHttp(const std::string& code) const {
    ASSIGN_OR_RETURN(const http::Answer answer,
                     http::Ask({"http://" + http_ + "/v1/verify", fmt::format("Bearer {}", kToken),
                                "application/json", Json{{"code", code}}.dump()}));
    return answer.body.starts_with("{\"verified\":true") ? absl::OkStatus()
                                                         : absl::InternalError(answer.body);
  }

  // Verifications for each second of the service's processor time.
  absl::StatusOr<double> StreamRate(const std::vector<pb::VerifyRequest>& papers) {
    grpc::ClientContext context;
    Prepare(context);
    const double before = CpuSeconds(pid_);
    const std::unique_ptr<grpc::ClientReaderWriter<pb::VerifyRequest, pb::Verdict>> stream(
        grpc::internal::ClientReaderWriterFactory<pb::VerifyRequest, pb::Verdict>::Create(
            channel_.get(),
            RpcMethod("/symbolon.service.v1.Verifier/VerifyStream", RpcMethod::BIDI_STREAMING), &context));
    std::thread writer([&] {
      for (size_t i = 0; i < kRounds * papers.size(); ++i)
        stream->Write(papers[i % papers.size()], grpc::WriteOptions().set_buffer_hint());
      stream->WritesDone();
    });
    size_t verified = 0;
    for (pb::Verdict verdict; stream->Read(&verdict);)
      verified += verdict.verified() && !verdict.offline() ? 1 : 0;
    writer.join();
    RETURN_IF_ERROR(FromGrpc(stream->Finish(), "the stream"));
    if (verified != kRounds * papers.size()) return absl::InternalError("a genuine code was not verified");
    return static_cast<double>(verified) / (CpuSeconds(pid_) - before);
  }

 private:
  static void Prepare(grpc::ClientContext& context) {
    context.set_deadline(std::chrono::system_clock::now() + std::chrono::minutes(2));
    context.set_wait_for_ready(true);
    context.AddMetadata("authorization", fmt::format("Bearer {}", kToken));
  }

  pid_t pid_ = 0;
  std::string http_;
  std::shared_ptr<grpc::Channel> channel_;
};

absl::StatusOr<std::vector<pb::VerifyRequest>> PublishBirths(const Path& profile, int count) {
  Served office;
  RETURN_IF_ERROR(office.Start(profile, "--keep-years=100"));
  pb::PublishManyRequest request;
  request.mutable_certificate()->set_without_pdf(true);
  for (int i = 0; i < count; ++i) {
    pb::Record& record = *request.add_records();
    record.set_type("birth");
    record.mutable_attributes()->insert(
        {{"registration_number", std::to_string(100000 + i)},
         {"registration_date", "2024-03-01"},
         {"family_name", "Jaidee"},
         {"given_name", "Mali"},
         {"sex", "F"},
         {"birth_date", fmt::format("{}-02-{:02}", 1980 + i / 28, 1 + i % 28)},
         {"birth_country", "THA"}});
  }
  pb::PublishManyReply reply;
  RETURN_IF_ERROR(office.Call("/symbolon.service.v1.Registrar/PublishMany", request, reply));
  std::vector<pb::VerifyRequest> papers;
  for (const pb::RecordReply& record : reply.records()) papers.emplace_back().set_code(record.code());
  return papers;
}

// Signatures and hashes of presentations that are decoded already. With `node`, also the stream that brings its proofs. Their heads
// and batches are verified once, as in the service.
absl::StatusOr<double> CryptographyRate(const std::vector<pb::VerifyRequest>& papers,
                                        const ledger::Trust& trust, api::Client* node) {
  std::vector<identity::Presentation> all;
  std::vector<uint64_t> numbers;
  for (const pb::VerifyRequest& paper : papers) {
    ASSIGN_OR_RETURN(all.emplace_back(), identity::DecodePresentationText(paper.code()));
    numbers.push_back(AttestationOf(all.back()));
  }
  const identity::VerifyOptions options{.now_ms = NowMs()};
  const auto take = [&all](size_t i, const absl::StatusOr<api::Verified>& answer) {
    all[i].proof = ledger::DecodeAttestationProof(answer.ok() ? ByteView(answer->proof) : "")
                       .value_or(ledger::AttestationProof());
  };
  const std::clock_t before = std::clock();  // of all threads, because gRPC has its own
  for (int round = 0; round < kRounds; ++round) {
    if (node != nullptr) RETURN_IF_ERROR(node->VerifyMany(numbers, {}, take));
    for (const identity::Presentation& one : all) {
      const ledger::Verdict verdict = identity::VerifyPresentation(one, trust, options).reason;
      if (verdict != ledger::Verdict::kAccepted)
        return absl::InternalError(std::string(ledger::VerdictName(verdict)));
    }
  }
  return static_cast<double>(kRounds * all.size()) * CLOCKS_PER_SEC /
         static_cast<double>(std::clock() - before);
}

absl::StatusOr<double> MedianMs(size_t calls, const std::function<absl::Status(int)>& call) {
  std::vector<double> times;
  for (int i = 0; std::cmp_less(i, calls); ++i) {
    const auto start = std::chrono::steady_clock::now();
    RETURN_IF_ERROR(call(i));
    times.push_back(
        std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - start).count());
  }
  return Median(times);
}

absl::Status MeasureSingle(Served& border, api::Client& node, const std::vector<pb::VerifyRequest>& papers,
                           Report& report) {
  ASSIGN_OR_RETURN(const double alone,
                   MedianMs(papers.size(), [&](int i) { return node.Verify(i, {}).status(); }));
  const std::pair<const char*, std::function<absl::Status(int)>> ways[] = {
      {"gRPC",
       [&](int i) {
         pb::Verdict verdict;
         RETURN_IF_ERROR(border.Call("/symbolon.service.v1.Verifier/Verify", papers[i], verdict));
         return verdict.verified() ? absl::OkStatus() : absl::InternalError(verdict.reason());
       }},
      {"HTTP", [&](int i) { return border.VerifyByHttp(papers[i].code()); }}};
  for (const auto& [name, call] : ways) {
    ASSIGN_OR_RETURN(const double ms, MedianMs(papers.size(), call));
    report.Add({.what = fmt::format("one verification through the service, {}", name),
                .against = "the node's answer",
                .unit = "ms",
                .value = ms,
                .reference = alone,
                .lower_is_better = true,
                .at_least = 2,
                .aim = 1,
                .as_excess = true,
                .note = fmt::format("medians of {}", papers.size())});
  }
  return absl::OkStatus();
}

}  // namespace

absl::Status MeasureService(const Options& options, const std::string& folder, Report& report) {
  ASSIGN_OR_RETURN(const auto network, SymbolonNetwork::Start(folder, 0));
  const std::string &issuer = network->agencies()[0], &verifier = network->agencies()[1];
  ASSIGN_OR_RETURN(const auto papers,
                   PublishBirths(cli::Profile(folder, issuer, "registrar"), options.tiny ? 30 : 1000));
  RETURN_IF_ERROR(network->AwaitCaughtUp());
  ASSIGN_OR_RETURN(const auto node, network->Connect(verifier, "verifier"));
  for (const bool is_online : {true, false}) {
    Served border;
    RETURN_IF_ERROR(border.Start(cli::Profile(folder, verifier, "verifier"),
                                 is_online ? "--max-age=24h" : "--by-snapshot"));
    std::vector<double> rates, alone;
    for (int turn = 0; turn < kTurns; ++turn) {
      ASSIGN_OR_RETURN(rates.emplace_back(), border.StreamRate(papers));
      ASSIGN_OR_RETURN(alone.emplace_back(),
                       CryptographyRate(papers, network->trust(), is_online ? node.get() : nullptr));
    }
    report.Add(
        {.what = fmt::format("streamed verifications per core of the service, {}",
                             is_online ? "online" : "by snapshot"),
         .against = is_online ? "taking their proofs from the node, and their hashes"
                              : "their signatures and hashes alone",
         .unit = "/s",
         .value = Median(rates),
         .reference = Median(alone),
         .at_least = 0.6,
         .aim = 0.9,
         .note = fmt::format("one gRPC stream of certificates' codes; three voters; medians of {}", kTurns)});
    if (is_online) RETURN_IF_ERROR(MeasureSingle(border, *node, papers, report));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::bench
