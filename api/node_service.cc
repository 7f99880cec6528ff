#include "api/internal/conversion.h"
#include "api/internal/runtime.h"
#include "api/internal/service.h"
#include "api/node_history.h"
#include "proto/node.pb.h"

namespace symbolon::api::internal {
namespace {

class NodeService final : public Service {
 public:
  explicit NodeService(Runtime* runtime) : runtime_(runtime) {
    Unary("/symbolon.v1.NodeAdmin/GetNodeStatus", &NodeService::GetNodeStatus);
  }

  grpc::ServerUnaryReactor* GetNodeStatus(grpc::CallbackServerContext* context,
                                          v1::GetNodeStatusRequest* request, v1::GetNodeStatusReply* reply) {
    Write(runtime_->backend->State(), reply);
    auto* const history = request->with_history() ? dynamic_cast<NodeHistory*>(runtime_->backend) : nullptr;
    if (history != nullptr) {
      for (const NodeSpan& span : history->NodeSpans().value_or(std::vector<NodeSpan>())) {
        v1::NodeSpan* const out = reply->add_history();
        out->set_node(span.node);
        out->set_condition(span.condition);
        out->set_from_ms(span.from_ms);
        out->set_until_ms(span.until_ms);
      }
    }
    return Answer(context, grpc::Status::OK);
  }

 private:
  Runtime* runtime_;
};

}  // namespace

std::unique_ptr<grpc::Service> MakeNodeService(Runtime* runtime) {
  return std::make_unique<NodeService>(runtime);
}

}  // namespace symbolon::api::internal
