#pragma once

#include <fmt/format.h>
#include <grpcpp/grpcpp.h>
#include <grpcpp/impl/codegen/client_unary_call.h>
#include <grpcpp/impl/codegen/proto_utils.h>
#include <sys/wait.h>

#include <chrono>
#include <csignal>
#include <thread>

#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "proto/service/service.pb.h"
#include "provision/process.h"
#include "tests/bench/grpc_channel.h"
#include "tests/bench/ports.h"

namespace symbolon::bench {

inline constexpr char kServedToken[] = "that-of-the-benchmark";

// A running `symbolon serve`, and a connection to it.
class Served {
 public:
  // Calls go with this token of `symbolon clerk token`, or else with that of a token file.
  explicit Served(std::string token = kServedToken) : token_(std::move(token)) {}
  ~Served() {
    if (pid_ <= 0) return;
    kill(pid_, SIGKILL);
    waitpid(pid_, nullptr, 0);
  }

  absl::Status Start(const Path& profile, const std::string& option, Path program = {}) {
    if (program.empty()) {
      ASSIGN_OR_RETURN(program, cli::Sibling("symbolon"));
    }
    const std::vector<int> ports = FreePorts(2);
    const std::string tokens = profile.string() + ".tokens",
                      address = fmt::format("127.0.0.1:{}", ports.at(0));
    http_ = fmt::format("127.0.0.1:{}", ports.at(1));
    RETURN_IF_ERROR(files::WriteFileAtomically(tokens, kServedToken));
    ASSIGN_OR_RETURN(pid_,
                     cli::SpawnDetached({program, "serve", "--profile", profile,
                                         token_ == kServedToken ? "--token-file=" + tokens : "--named-tokens",
                                         "--grpc", address, "--http", http_, "--rate=100000", option},
                                        profile.string() + ".log"));
    channel_ = grpc::CreateChannel(address, grpc::InsecureChannelCredentials());
    for (service::v1::State state; !state.has_snapshot_as_of();
         std::this_thread::sleep_for(std::chrono::milliseconds(50)))
      RETURN_IF_ERROR(Call("/symbolon.service.v1.Verifier/GetState", service::v1::GetStateRequest(), state));
    return absl::OkStatus();
  }

  pid_t pid() const { return pid_; }
  std::string url() const { return "http://" + http_; }

  template <typename Request, typename Reply>
  absl::Status Call(const char* method, const Request& request, Reply& reply) {
    grpc::ClientContext context;
    Prepare(context);
    return FromGrpc(
        grpc::internal::BlockingUnaryCall(
            channel_.get(), grpc::internal::RpcMethod(method, grpc::internal::RpcMethod::NORMAL_RPC),
            &context, request, &reply),
        method);
  }

 private:
  void Prepare(grpc::ClientContext& context) const {
    context.set_deadline(std::chrono::system_clock::now() + std::chrono::minutes(2));
    context.set_wait_for_ready(true);
    context.AddMetadata("authorization", fmt::format("Bearer {}", token_));
  }

  std::string token_;
  pid_t pid_ = 0;
  std::string http_;
  std::shared_ptr<grpc::Channel> channel_;
};

}  // namespace symbolon::bench
