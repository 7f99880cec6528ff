#include <utility>

#include "api/internal/runtime.h"
#include "api/internal/service.h"
#include "api/renewals.h"
#include "base/status_macros.h"
#include "proto/renewals.pb.h"

namespace symbolon::api::internal {
namespace {

class RenewalsService final : public Service {
 public:
  explicit RenewalsService(Runtime* runtime) : runtime_(runtime) {
    Unary("/symbolon.v1.Renewals/RenewCertificate", &RenewalsService::RenewCertificate);
    Unary("/symbolon.v1.Renewals/ListRenewals", &RenewalsService::ListRenewals);
    Unary("/symbolon.v1.Renewals/PutCertificate", &RenewalsService::PutCertificate);
  }

  grpc::ServerUnaryReactor* RenewCertificate(grpc::CallbackServerContext* context, v1::Renewal* request,
                                             v1::RenewCertificateReply* reply) {
    return Run(
        *context, reply,
        [key = runtime_->KeyDigestOf(*context), own = Renewal{request->certificate(), request->request()}](
            Renewals& renewals, const Caller& caller, v1::RenewCertificateReply& out) -> absl::Status {
          RETURN_IF_ERROR(key.status());
          ASSIGN_OR_RETURN(*out.mutable_certificate(), renewals.Renew(caller, *key, own));
          return absl::OkStatus();
        });
  }

  grpc::ServerUnaryReactor* ListRenewals(grpc::CallbackServerContext* context, v1::ListRenewalsRequest*,
                                         v1::ListRenewalsReply* reply) {
    return Run(*context, reply,
               [](Renewals& renewals, const Caller& caller, v1::ListRenewalsReply& out) -> absl::Status {
                 ASSIGN_OR_RETURN(const std::vector<Renewal> all, renewals.List(caller));
                 for (const Renewal& one : all) {
                   v1::Renewal& added = *out.add_renewals();
                   added.set_certificate(one.certificate);
                   added.set_request(one.request);
                 }
                 return absl::OkStatus();
               });
  }

  grpc::ServerUnaryReactor* PutCertificate(grpc::CallbackServerContext* context,
                                           v1::PutCertificateRequest* request,
                                           v1::PutCertificateReply* reply) {
    return Run(
        *context, reply,
        [chain = request->certificate()](Renewals& renewals, const Caller& caller, v1::PutCertificateReply&) {
          return renewals.Put(caller, chain);
        });
  }

 private:
  // On a thread that may wait for the disk. The reply is touched only while the call lasts.
  template <typename Reply, typename Work>
  grpc::ServerUnaryReactor* Run(const grpc::CallbackServerContext& context, Reply* reply, Work work) {
    const auto call = PendingCall::Start();
    const auto begin = [&]() -> absl::Status {
      Renewals* const renewals = runtime_->backend->renewals();
      if (renewals == nullptr) return absl::FailedPreconditionError("this node passes no certificates on");
      ASSIGN_OR_RETURN(const Caller caller, runtime_->CallerOf(context));
      return runtime_->Read(context, [call, renewals, caller, reply, work] {
        if (*call->abandoned()) return;
        Reply made;
        const absl::Status done = work(*renewals, caller, made);
        call->End([&] {
          *reply = std::move(made);
          return ToGrpc(done);
        });
      });
    };
    if (const absl::Status begun = begin(); !begun.ok()) call->End([&] { return ToGrpc(begun); });
    return call.get();
  }

  Runtime* runtime_;
};

}  // namespace

std::unique_ptr<grpc::Service> MakeRenewalsService(Runtime* runtime) {
  return std::make_unique<RenewalsService>(runtime);
}

}  // namespace symbolon::api::internal
