#include "api/client_lists.h"
#include "api/internal/runtime.h"
#include "api/internal/service.h"
#include "base/status_macros.h"
#include "proto/clients.pb.h"

namespace symbolon::api::internal {
namespace {

class ClientsService final : public Service {
 public:
  explicit ClientsService(Runtime* runtime) : runtime_(runtime) {
    Unary("/symbolon.v1.ClientLists/PutClientList", &ClientsService::PutClientList);
    Unary("/symbolon.v1.ClientLists/ReadClientList", &ClientsService::ReadClientList);
  }

  grpc::ServerUnaryReactor* PutClientList(grpc::CallbackServerContext* context,
                                          v1::PutClientListRequest* request, v1::PutClientListReply*) {
    const auto call = PendingCall::Start();
    const auto lists = Begin(*context, *call);
    if (!lists.ok()) {
      call->End([&] { return ToGrpc(lists.status()); });
      return call.get();
    }
    runtime_->readers.Run([call, to = *lists, list = std::move(*request->mutable_list())]() mutable {
      if (*call->abandoned()) return;
      const absl::Status kept = to->Put(std::move(list));
      call->End([&] { return ToGrpc(kept); });
    });
    return call.get();
  }

  grpc::ServerUnaryReactor* ReadClientList(grpc::CallbackServerContext* context,
                                           v1::ReadClientListRequest* request,
                                           v1::ReadClientListReply* reply) {
    const auto call = PendingCall::Start();
    const auto lists = Begin(*context, *call);
    auto data = lists.ok() ? (*lists)->Read(request->digest()) : lists.status();
    call->End([&] {
      if (data.ok()) reply->set_data(std::move(*data));
      return ToGrpc(data.status());
    });
    return call.get();
  }

 private:
  // A list has megabytes, so the caller has its slot until it has taken the answer.
  absl::StatusOr<ClientLists*> Begin(const grpc::CallbackServerContext& context, PendingCall& call) {
    ClientLists* const lists = runtime_->backend->client_lists();
    if (lists == nullptr) return absl::FailedPreconditionError("this node keeps no client lists");
    ASSIGN_OR_RETURN(std::shared_ptr<Slot> slot, runtime_->Take(slots_, context));
    call.Keep(std::move(slot));
    return lists;
  }

  Runtime* runtime_;
  Slots slots_{"client lists under way", 16};
};

}  // namespace

std::unique_ptr<grpc::Service> MakeClientsService(Runtime* runtime) {
  return std::make_unique<ClientsService>(runtime);
}

}  // namespace symbolon::api::internal
