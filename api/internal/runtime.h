#pragma once
// What all services of a server share.

#include <absl/base/thread_annotations.h>
#include <grpcpp/impl/service_type.h>
#include <grpcpp/server_context.h>

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <vector>

#include "api/authorizer.h"
#include "api/backend.h"
#include "api/internal/calls.h"
#include "api/internal/pending_call.h"
#include "api/internal/slots.h"
#include "api/internal/slow_clients.h"
#include "api/internal/worker_pool.h"
#include "api/server.h"

namespace symbolon::api::internal {

// Streams that only end when somebody ends them: a server that stops does. Each may hold a message that never comes to its end,
// so a node has few of them, and a new one ends its oldest. Thread-safe.
class LongStreams {
 public:
  void Add(uint64_t node, grpc::CallbackServerContext* context) {
    constexpr size_t kMostOfNode = 4;  // an honest one has a single one, and perhaps those of broken links
    const std::lock_guard lock(mutex_);
    std::vector<grpc::CallbackServerContext*>& of_node = contexts_[node];
    of_node.push_back(context);
    if (closed_) context->TryCancel();
    if (of_node.size() > kMostOfNode) of_node[of_node.size() - kMostOfNode - 1]->TryCancel();
  }
  void Remove(uint64_t node, grpc::CallbackServerContext* context) {
    const std::lock_guard lock(mutex_);
    std::erase(contexts_[node], context);
    if (contexts_[node].empty()) contexts_.erase(node);
  }
  bool Has(uint64_t node) const {
    const std::lock_guard lock(mutex_);
    return contexts_.contains(node);
  }
  void CancelAll() {
    const std::lock_guard lock(mutex_);
    closed_ = true;
    for (const auto& [node, contexts] : contexts_) {
      for (grpc::CallbackServerContext* context : contexts) context->TryCancel();
    }
  }

 private:
  mutable std::mutex mutex_;
  bool closed_ ABSL_GUARDED_BY(mutex_) = false;
  std::map<uint64_t, std::vector<grpc::CallbackServerContext*>> contexts_ ABSL_GUARDED_BY(mutex_);
};

struct Runtime {
  Runtime(const ServerOptions& server_options, Backend* node);

  const ServerOptions options;
  Backend* const backend;
  const Authorizer authorizer;
  Calls calls;
  Slots submissions;
  Slots fresh_waits;
  Slots ledger_streams;
  Slots verify_streams;
  Slots introductions;
  Slots lookups;
  LongStreams consensus_streams;
  SlowClients slow_clients;
  WorkerPool readers;
  WorkerPool lookers;  // for look-ups, each of which takes milliseconds: nobody's reads wait for them

  // The caller of a running call: the authorizer let it in before, but a registration may end at any moment.
  absl::StatusOr<Caller> CallerOf(const grpc::CallbackServerContext& context) const;
  // A slot for that caller.
  absl::StatusOr<std::shared_ptr<Slot>> Take(Slots& slots, const grpc::CallbackServerContext& context) const;
  // Runs the job on a thread that may wait for the disk. RESOURCE_EXHAUSTED: the caller has too many jobs that wait. The job
  // may use the runtime, but no service: those may have gone.
  absl::Status Read(const grpc::CallbackServerContext& context, std::function<void()> job);
  // The same on a thread for look-ups. An answer may be long, so the caller has its slot until it has taken the answer. The job
  // must hold the call.
  absl::Status LookUp(const grpc::CallbackServerContext& context, PendingCall& call,
                      std::function<void()> job);
  // The name of the caller's key, registered or not.
  absl::StatusOr<Digest> KeyDigestOf(const grpc::CallbackServerContext& context) const;
};

// Calls `then` once, now or later, when the node's state is as fresh as asked. Takes a slot of the caller of
// `context` only when it must wait.
void WhenFresh(Runtime& runtime, const grpc::CallbackServerContext& context, const Freshness& freshness,
               Abandoned abandoned, std::function<void(absl::Status)> then);

// One per service; `runtime` must outlive them.
std::unique_ptr<grpc::Service> MakePublishingService(Runtime* runtime);
std::unique_ptr<grpc::Service> MakeStatusService(Runtime* runtime);
std::unique_ptr<grpc::Service> MakeVerificationService(Runtime* runtime);
std::unique_ptr<grpc::Service> MakeLookupService(Runtime* runtime);
std::unique_ptr<grpc::Service> MakeLedgerService(Runtime* runtime);
std::unique_ptr<grpc::Service> MakeNodeService(Runtime* runtime);
std::unique_ptr<grpc::Service> MakeGovernanceService(Runtime* runtime);
std::unique_ptr<grpc::Service> MakeClientsService(Runtime* runtime);
std::unique_ptr<grpc::Service> MakeRenewalsService(Runtime* runtime);
std::unique_ptr<grpc::Service> MakeConsensusService(Runtime* runtime);
std::unique_ptr<grpc::Service> MakeReflectionService(Runtime* runtime);

}  // namespace symbolon::api::internal
