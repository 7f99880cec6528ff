#include "api/server.h"

#include <absl/base/thread_annotations.h>
#include <fmt/format.h>
#include <grpcpp/grpcpp.h>
#include <grpcpp/health_check_service_interface.h>
#include <grpcpp/resource_quota.h>

#include <chrono>
#include <mutex>
#include <utility>
#include <vector>

#include "api/internal/bounded.h"
#include "api/internal/grpc_versions.h"
#include "api/internal/listener.h"
#include "api/internal/openssl.h"
#include "api/internal/runtime.h"
#include "api/internal/server_credentials.h"
#include "api/internal/server_settings.h"
#include "api/internal/spare_threads.h"
#include "base/status_macros.h"

namespace symbolon::api {
namespace {

// A connection whose other end is gone is noticed within these two times.
constexpr int kServerKeepaliveTimeMs = 20'000;
constexpr int kServerKeepaliveTimeoutMs = 10'000;

absl::Status CheckOptions(const ServerOptions& options) {
  RETURN_IF_ERROR(Annotate(CheckKeyBelongsTo(*options.identity.Get()), "the node's TLS certificate and key"));
  auto authority = internal::ReadCertificate(*options.trusted_authorities.Get());
  RETURN_IF_ERROR(Annotate(authority.status(), "the members' certification authorities"));
  const int limits[] = {options.max_submissions_in_flight, options.max_fresh_waits_in_flight,
                        options.max_ledger_streams, options.max_verify_streams};
  for (const int limit : limits) {
    if (limit < 1) return absl::InvalidArgumentError("every limit of a server must be at least 1");
  }
  if (options.memory_quota_bytes < internal::kMaxRequestBytes) {
    return absl::InvalidArgumentError("memory_quota_bytes must hold at least one request");
  }
  return absl::OkStatus();
}

void SetLimits(const ServerOptions& options, grpc::ServerBuilder* builder) {
  grpc::ResourceQuota quota("symbolon");
  quota.Resize(options.memory_quota_bytes);
  builder->SetResourceQuota(quota);
  builder->SetMaxReceiveMessageSize(internal::kMaxRequestBytes);
  internal::RefuseCompression(*builder);
  builder->AddChannelArgument(GRPC_ARG_MAX_CONCURRENT_STREAMS, internal::kMaxCallsOfOneConnection);
  builder->AddChannelArgument(GRPC_ARG_SERVER_HANDSHAKE_TIMEOUT_MS, options.handshake_timeout_ms);
  builder->AddChannelArgument(GRPC_ARG_KEEPALIVE_TIME_MS, kServerKeepaliveTimeMs);
  builder->AddChannelArgument(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, kServerKeepaliveTimeoutMs);
  internal::AllowKeepalivePings(*builder);
}

class GrpcServer final : public Server {
 public:
  GrpcServer(const ServerOptions& options, Backend* backend)
      : runtime_(options, backend),
        credentials_(internal::MakeServerCredentials(options.identity, options.trusted_authorities,
                                                     &runtime_.authorizer, &runtime_.calls)) {
    services_.push_back(internal::MakePublishingService(&runtime_));
    services_.push_back(internal::MakeStatusService(&runtime_));
    services_.push_back(internal::MakeVerificationService(&runtime_));
    services_.push_back(internal::MakeLookupService(&runtime_));
    services_.push_back(internal::MakeLedgerService(&runtime_));
    services_.push_back(internal::MakeNodeService(&runtime_));
    services_.push_back(internal::MakeGovernanceService(&runtime_));
    services_.push_back(internal::MakeClientsService(&runtime_));
    services_.push_back(internal::MakeRenewalsService(&runtime_));
    services_.push_back(internal::MakeConsensusService(&runtime_));
    services_.push_back(internal::MakeReflectionService(&runtime_));
  }

  ~GrpcServer() override { Shutdown(0); }

  absl::Status Listen() {
    ASSIGN_OR_RETURN(listener_, internal::Listener::Listen(runtime_.options.listen_address));
    grpc::ServerBuilder builder;
    SetLimits(runtime_.options, &builder);
    internal::WatchCalls(&runtime_.calls, &runtime_.slow_clients, &runtime_.authorizer, listener_.get(),
                         &builder);
    for (const auto& service : services_) builder.RegisterService(service.get());
    internal::Listener::Take hand_over = internal::AddHandover(builder, credentials_);
    server_ = builder.BuildAndStart();
    if (!server_) return absl::InternalError("gRPC cannot start a server");
    listener_->Start(std::move(hand_over));
    SetServing(true);
    return absl::OkStatus();
  }

  int port() const override { return listener_->port(); }

  InFlight in_flight() const override {
    return {runtime_.calls.under_way(), runtime_.submissions.taken(), runtime_.fresh_waits.taken(),
            runtime_.ledger_streams.taken(), runtime_.verify_streams.taken()};
  }

  bool IsCalledBy(uint64_t node) const override { return runtime_.consensus_streams.Has(node); }

  void SetServing(bool serving) override {
    if (auto* health = server_->GetHealthCheckService()) health->SetServingStatus(serving);
  }

  void Shutdown(int grace_ms) override {
    const std::lock_guard lock(shutdown_mutex_);
    if (!server_ || stopped_) return;
    stopped_ = true;
    SetServing(false);
    listener_->Stop();
    runtime_.consensus_streams.CancelAll();
    server_->Shutdown(std::chrono::system_clock::now() + std::chrono::milliseconds(grace_ms));
  }

 private:
  internal::Runtime runtime_;
  const internal::PortCredentials credentials_;
  std::vector<std::unique_ptr<grpc::Service>> services_;
  std::unique_ptr<internal::Listener> listener_;
  std::unique_ptr<grpc::Server> server_;
#ifdef SYMBOLON_SPARE_THREADS
  internal::SpareThreads spare_threads_;
#endif
  std::mutex shutdown_mutex_;
  bool stopped_ ABSL_GUARDED_BY(shutdown_mutex_) = false;
};

}  // namespace

absl::StatusOr<std::unique_ptr<Server>> Server::Start(ServerOptions options, Backend* backend) {
  RETURN_IF_ERROR(CheckOptions(options));
  auto server = std::make_unique<GrpcServer>(options, backend);
  RETURN_IF_ERROR(server->Listen());
  return server;
}

}  // namespace symbolon::api
