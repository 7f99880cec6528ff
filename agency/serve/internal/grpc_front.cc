#include "serve/internal/grpc_front.h"

#include <absl/base/thread_annotations.h>
#include <absl/synchronization/mutex.h>
#include <fmt/format.h>
#include <grpcpp/ext/health_check_service_server_builder_option.h>
#include <grpcpp/resource_quota.h>

#include <atomic>
#include <chrono>
#include <cstddef>
#include <set>
#include <thread>
#include <utility>

#include "api/internal/grpc_versions.h"
#include "api/internal/listener.h"
#include "api/internal/server_credentials.h"
#include "api/internal/server_settings.h"
#include "base/status_macros.h"
#include "serve/internal/grpc_methods.h"
#include "serve/internal/limits.h"

namespace symbolon::serve::internal {
namespace {

api::internal::PortCredentials CredentialsFor(const Tls& tls) {
  if (tls.identity.Get()->certificate_chain.empty()) return {grpc::InsecureServerCredentials()};
  return api::internal::MakeServerCredentials(tls.identity, tls.client_authorities, /*authorizer=*/nullptr,
                                              /*calls=*/nullptr);
}

void SetGrpcLimits(grpc::ServerBuilder& builder, size_t max_request_bytes) {
  constexpr size_t kMemoryBytes = size_t{256} << 20;
  builder.SetResourceQuota(grpc::ResourceQuota("serve").Resize(kMemoryBytes));
  builder.SetMaxReceiveMessageSize(static_cast<int>(max_request_bytes));
  api::internal::RefuseCompression(builder);
  api::internal::AllowKeepalivePings(builder);
  builder.AddChannelArgument(GRPC_ARG_MAX_CONCURRENT_STREAMS, kMaxGrpcCallsOfCaller);
  builder.AddChannelArgument(GRPC_ARG_SERVER_HANDSHAKE_TIMEOUT_MS,
                             static_cast<int>(kMessageTimeout.count() * 1000));
  builder.AddChannelArgument(GRPC_ARG_MAX_CONNECTION_IDLE_MS,
                             static_cast<int>(std::chrono::milliseconds(kStreamIdle).count()));
  // gRPC's own would answer strangers.
  builder.SetOption(std::make_unique<grpc::HealthCheckServiceServerBuilderOption>(nullptr));
}

absl::Status ServiceIsStopping() {
  return absl::UnavailableError("the service is stopping: try again");
}

// Each call has a thread, because the library's calls block.
class ThreadedFront final : public GrpcFront {
 public:
  ThreadedFront(Callers& callers, Methods& methods) : callers_(callers), methods_(methods) {}

  ~ThreadedFront() override {
    if (!server_) return;
    StopTakingCalls();
    listener_->Stop();
    // Shutdown would cancel the calls at its deadline.
    { const absl::MutexLock lock(&mutex_, absl::Condition(this, &ThreadedFront::HasOnlyRefusedCalls)); }
    server_->Shutdown(std::chrono::system_clock::now() + std::chrono::seconds(2));
    acceptor_.join();
    arrivals_->Shutdown();
    void* tag = nullptr;
    for (bool ok = false; arrivals_->Next(&tag, &ok);) {
    }
    const absl::MutexLock lock(&mutex_, absl::Condition(this, &ThreadedFront::IsIdle));
  }

  absl::Status Listen(const std::string& address, const Tls& tls) {
    ASSIGN_OR_RETURN(listener_, api::internal::Listener::Listen(address));
    address_ = fmt::format("{}:{}", address.substr(0, address.rfind(':')), listener_->port());
    credentials_ = CredentialsFor(tls);
    grpc::ServerBuilder builder;
    SetGrpcLimits(builder, methods_.max_request_bytes());
    builder.RegisterAsyncGenericService(&service_);
    arrivals_ = builder.AddCompletionQueue();
    api::internal::Listener::Take hand_over = api::internal::AddHandover(builder, credentials_);
    server_ = builder.BuildAndStart();
    if (!server_) return absl::InvalidArgumentError("gRPC cannot start: check the certificates");
    acceptor_ = std::thread([this] { AcceptCalls(); });
    listener_->Start(std::move(hand_over));
    return absl::OkStatus();
  }

  void StopTakingCalls() override { is_stopping_ = true; }
  std::string address() const override { return address_; }

 private:
  static constexpr Digest kRefused{};  // stands for the callers who only get an error

  void AcceptCalls() {
    for (auto call = std::make_unique<GrpcCall>(); call->Accept(service_, *arrivals_);
         call = std::make_unique<GrpcCall>()) {
      absl::StatusOr<Caller> caller =
          is_stopping_ ? ServiceIsStopping()
                       : callers_.Admit(call->Header("authorization"), call->ClientCertificate());
      if (caller.ok() && !Enter(caller->id)) {
        caller = absl::ResourceExhaustedError(
            fmt::format("too many calls are open: a caller may have {}, and all {}", kMaxGrpcCallsOfCaller,
                        kMaxGrpcCalls));
      }
      if (!caller.ok()) methods_.CountRefusal(caller.status().code());
      if (!caller.ok() && !Enter(kRefused)) continue;
      std::thread([this, caller, own = std::move(call)]() mutable {
        if (caller.ok()) {
          caller->has_gone = [&own] { return own->HasGone(); };
          caller->check_still_admitted = [&] {
            if (is_stopping_) return ServiceIsStopping();
            return callers_.Identify(own->Header("authorization"), own->ClientCertificate()).status();
          };
        }
        caller.ok() ? AnswerCall(*own, *caller, methods_) : own->Finish(caller.status());
        own.reset();
        Leave(caller.ok() ? caller->id : kRefused);
      }).detach();
    }
  }

  bool Enter(const Digest& caller) {
    const absl::MutexLock lock(&mutex_);
    if (std::cmp_greater_equal(open_.count(caller), kMaxGrpcCallsOfCaller)) return false;
    if (caller != kRefused && std::cmp_greater_equal(open_.size(), kMaxGrpcCalls)) return false;
    open_.insert(caller);
    return true;
  }

  bool HasOnlyRefusedCalls() const ABSL_SHARED_LOCKS_REQUIRED(mutex_) {
    return open_.size() == open_.count(kRefused);
  }
  bool IsIdle() const ABSL_SHARED_LOCKS_REQUIRED(mutex_) { return open_.empty(); }

  void Leave(const Digest& caller) {
    const absl::MutexLock lock(&mutex_);
    open_.erase(open_.find(caller));
  }

  Callers& callers_;
  Methods& methods_;
  std::string address_;
  grpc::AsyncGenericService service_;
  std::unique_ptr<grpc::ServerCompletionQueue> arrivals_;
  std::unique_ptr<api::internal::Listener> listener_;
  api::internal::PortCredentials credentials_;  // must outlive the server
  std::unique_ptr<grpc::Server> server_;
  std::thread acceptor_;
  std::atomic<bool> is_stopping_ = false;
  absl::Mutex mutex_;
  std::multiset<Digest> open_ ABSL_GUARDED_BY(mutex_);  // the caller of each call
};

}  // namespace

absl::StatusOr<std::unique_ptr<GrpcFront>> GrpcFront::Start(const std::string& address, const Tls& tls,
                                                            Callers& callers, Methods& methods) {
  auto front = std::make_unique<ThreadedFront>(callers, methods);
  RETURN_IF_ERROR(front->Listen(address, tls));
  return front;
}

}  // namespace symbolon::serve::internal
