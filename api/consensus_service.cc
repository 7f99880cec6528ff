#include "api/internal/consensus_conversion.h"
#include "api/internal/conversion.h"
#include "api/internal/runtime.h"
#include "api/internal/service.h"
#include "api/internal/stream_forwards.h"
#include "base/status_macros.h"
#include "proto/consensus.pb.h"

namespace symbolon::api::internal {
namespace {

// `answer` is called once, from any thread, perhaps after the server has gone.
void TakeForward(Runtime& runtime, const Caller& caller, v1::ForwardRequest&& request,
                 std::function<void(const grpc::Status&, v1::ForwardReply)> answer) {
  auto transaction = Read(std::move(request));
  if (!transaction.ok()) return answer(ToGrpc(transaction.status()), {});
  auto slot = runtime.submissions.Take(caller, transaction->signed_bytes.size() + transaction->body.size());
  if (!slot.ok()) return answer(ToGrpc(slot.status()), {});
  runtime.backend->Forward(*std::move(transaction), [answer = std::move(answer), slot = *slot](
                                                        const absl::StatusOr<Forwarded>& forwarded) {
    slot->Release();
    v1::ForwardReply reply;
    if (forwarded.ok()) {
      reply.set_index(forwarded->index);
      reply.set_term(forwarded->term);
      reply.set_existing(forwarded->existing);
    }
    answer(ToGrpc(forwarded.status()), std::move(reply));
  });
}

// One peer's stream of messages, until it breaks, says something invalid or this node stops. Keeps itself alive until gRPC is done
// with it.
class DeliverStream final : public grpc::ServerBidiReactor<Bounded<v1::ConsensusMessage>, v1::DeliverReply> {
 public:
  DeliverStream(Runtime* runtime, grpc::CallbackServerContext* context)
      : runtime_(runtime), context_(context), node_(NodeOf(runtime->CallerOf(*context))) {}

  static DeliverStream* Start(Runtime* runtime, grpc::CallbackServerContext* context) {
    const auto stream = std::make_shared<DeliverStream>(runtime, context);
    stream->self_ = stream;
    runtime->consensus_streams.Add(stream->node_, context);
    stream->written_.set_takes_forwards(true);
    stream->written_.set_tells_clock(true);
    stream->StartWrite(&stream->written_);
    stream->StartRead(&stream->request_);
    return stream.get();
  }

  void OnReadDone(bool ok) override {
    const absl::Status status = ok ? Take() : absl::OkStatus();
    if (ok && status.ok()) return StartRead(&request_);
    {
      const std::lock_guard lock(mutex_);
      end_ = ToGrpc(status);
      if (std::exchange(writing_, true)) return;
    }
    WriteOrFinish();
  }

  // After a write that failed, the read fails too.
  void OnWriteDone(bool /*ok*/) override { WriteOrFinish(); }

  void OnDone() override {
    runtime_->consensus_streams.Remove(node_, context_);
    const std::shared_ptr<DeliverStream> last = std::move(self_);
  }

 private:
  // Answers that come during a write share the next one.
  void AddAnswer(v1::ForwardReply answer) {
    {
      const std::lock_guard lock(mutex_);
      if (end_) return;
      *unwritten_.add_answers() = std::move(answer);
      if (std::exchange(writing_, true)) return;
    }
    WriteOrFinish();
  }

  // By whoever has set writing_.
  void WriteOrFinish() {
    std::optional<grpc::Status> end;
    {
      const std::lock_guard lock(mutex_);
      end = end_;
      writing_ = end || !unwritten_.answers().empty();
      if (!writing_) return;
      written_.Clear();
      written_.Swap(&unwritten_);
    }
    if (end) return Finish(*std::move(end));
    StartWrite(&written_);
  }

  absl::Status TakeForwards(const Caller& caller) {
    {
      // A sender may have given some up, and sent others.
      const std::lock_guard lock(mutex_);
      if (request_.message.forwards_size() + unwritten_.answers_size() > 4 * kMaxStreamForwards) {
        return absl::ResourceExhaustedError("too many forwarded transactions, or their answers are not read");
      }
    }
    for (v1::ForwardRequest& forward : *request_.message.mutable_forwards()) {
      const uint64_t id = forward.id();
      // An empty request is a ping (api/peer.cc). Any answer will do for it, and a refusal would be counted.
      if (forward.ByteSizeLong() == 0) {
        AddAnswer({});
        continue;
      }
      TakeForward(*runtime_, caller, std::move(forward),
                  [self = self_, id](const grpc::Status& status, v1::ForwardReply answer) {
                    answer.set_id(id);
                    answer.set_code(status.error_code());
                    answer.set_refusal(status.error_message());
                    self->AddAnswer(std::move(answer));
                  });
    }
    return absl::OkStatus();
  }

  absl::Status Take() {
    if (!request_.status.ok()) return request_.status;
    // Asked for each message: a stream lives for months, a registration may end before it.
    const auto caller = runtime_->CallerOf(*context_);
    if (!caller.ok()) return caller.status();
    if (caller->role != Role::kNode)
      return absl::PermissionDeniedError("the certificate is no longer a node's");
    if (!request_.message.forwards().empty()) {
      // First: the message may be the vote that lets the leader begin its next round.
      RETURN_IF_ERROR(TakeForwards(*caller));
      if (request_.message.body_case() == v1::ConsensusMessage::BODY_NOT_SET) return absl::OkStatus();
    }
    auto message = FromProto(std::move(request_.message),
                             {runtime_->options.network, caller->node_number, runtime_->options.node_number});
    if (!message.ok()) return message.status();
    runtime_->backend->Deliver(*std::move(message));
    request_.message.Clear();
    return absl::OkStatus();
  }

  static uint64_t NodeOf(const absl::StatusOr<Caller>& caller) {
    return caller.ok() ? caller->node_number : 0;
  }

  Runtime* runtime_;
  grpc::CallbackServerContext* context_;
  const uint64_t node_;
  std::shared_ptr<DeliverStream> self_;
  Bounded<v1::ConsensusMessage> request_;
  v1::DeliverReply written_;
  std::mutex mutex_;
  bool writing_ ABSL_GUARDED_BY(mutex_) = true;  // at first the welcome, and for good once it is finished
  v1::DeliverReply unwritten_ ABSL_GUARDED_BY(mutex_);
  std::optional<grpc::Status> end_ ABSL_GUARDED_BY(mutex_);
};

class ConsensusService final : public Service {
 public:
  explicit ConsensusService(Runtime* runtime) : runtime_(runtime) {
    BidiStream("/symbolon.v1.ConsensusTransport/Deliver", &ConsensusService::Deliver);
    Unary("/symbolon.v1.ConsensusTransport/Forward", &ConsensusService::Forward);
    Unary("/symbolon.v1.ConsensusTransport/Introduce", &ConsensusService::Introduce);
  }

  grpc::ServerBidiReactor<Bounded<v1::ConsensusMessage>, v1::DeliverReply>* Deliver(
      grpc::CallbackServerContext* context) {
    return DeliverStream::Start(runtime_, context);
  }

  grpc::ServerUnaryReactor* Forward(grpc::CallbackServerContext* context, v1::ForwardRequest* request,
                                    v1::ForwardReply* reply) {
    const auto caller = runtime_->CallerOf(*context);
    if (!caller.ok()) return Answer(context, ToGrpc(caller.status()));
    const auto call = PendingCall::Start();
    TakeForward(*runtime_, *caller, std::move(*request),
                [call, reply](const grpc::Status& status, v1::ForwardReply answer) {
                  call->End([&] {
                    *reply = std::move(answer);
                    return status;
                  });
                });
    return call.get();
  }

  grpc::ServerUnaryReactor* Introduce(grpc::CallbackServerContext* context, v1::IntroduceRequest* request,
                                      v1::IntroduceReply*) {
    return Answer(context, ToGrpc(LetIn(*context, *request)));
  }

 private:
  absl::Status LetIn(const grpc::CallbackServerContext& context, const v1::IntroduceRequest& request) {
    ASSIGN_OR_RETURN(const auto slot, runtime_->introductions.Take(kStranger));
    ASSIGN_OR_RETURN(const Digest key, runtime_->KeyDigestOf(context));
    return runtime_->backend->Introduce(key, {request.headers().begin(), request.headers().end()});
  }

  Runtime* runtime_;
};

}  // namespace

std::unique_ptr<grpc::Service> MakeConsensusService(Runtime* runtime) {
  return std::make_unique<ConsensusService>(runtime);
}

}  // namespace symbolon::api::internal
