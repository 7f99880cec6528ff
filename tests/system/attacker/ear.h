#pragma once
// What the other nodes say to the member's own.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>
#include <grpcpp/generic/async_generic_service.h>
#include <grpcpp/server.h>

#include <chrono>
#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>

#include "consensus/message.h"
#include "proto/consensus.grpc.pb.h"
#include "tests/system/attacker/liar.h"

namespace symbolon::attacker {

// Thread-safe.
class Ear final : private v1::ConsensusTransport::Service {
 public:
  // At the address of the member's node, which must not run.
  static absl::StatusOr<std::unique_ptr<Ear>> Open(const Liar& liar);
  ~Ear() override;

  // The next message; nullopt when none has come by then.
  std::optional<consensus::Message> Next(std::chrono::steady_clock::time_point until);

  // From now on a node that hands over a transaction is told that it stands there, or that it is bad. Before, the node is told to
  // send it again.
  void ClaimToWriteAt(consensus::LogPosition position);

 private:
  Ear(const Digest& network, consensus::NodeId self) : network_(network), self_(self) {}

  grpc::Status Deliver(grpc::ServerContext* context,
                       grpc::ServerReaderWriter<v1::DeliverReply, v1::ConsensusMessage>* stream) override;
  grpc::Status Forward(grpc::ServerContext* context, const v1::ForwardRequest* request,
                       v1::ForwardReply* reply) override;

  // Clients are to ask other nodes.
  class NoClients final : public grpc::CallbackGenericService {
    grpc::ServerGenericBidiReactor* CreateReactor(grpc::GenericCallbackServerContext* context) override;
  };

  const Digest network_;
  const consensus::NodeId self_;
  NoClients no_clients_;
  mutable std::mutex mutex_;
  std::condition_variable_any heard_;
  std::deque<consensus::Message> messages_ ABSL_GUARDED_BY(mutex_);
  std::optional<consensus::LogPosition> claimed_ ABSL_GUARDED_BY(mutex_);
  uint64_t answers_ ABSL_GUARDED_BY(mutex_) = 0;
  std::unique_ptr<grpc::Server> server_;
};

}  // namespace symbolon::attacker
