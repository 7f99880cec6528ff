#include "api/internal/server_credentials.h"

#include <grpc/grpc_security_constants.h>

#include <utility>
#include <vector>

#include "base/status_macros.h"

namespace symbolon::api::internal {

std::string_view CertificateOf(const grpc::AuthContext& context) {
  const std::vector<grpc::string_ref> values = context.FindPropertyValues(GRPC_X509_PEM_CERT_PROPERTY_NAME);
  if (values.size() != 1) return {};
  return {values.front().data(), values.front().size()};
}

PortCredentials MakeServerCredentials(LiveIdentity identity, LiveAuthorities authorities,
                                      const Authorizer* authorizer, Calls* calls) {
  // It looks a table up and waits for nothing, so gRPC may run it on its own threads.
  const auto admit = [authorizer, calls](std::string_view method,
                                         std::string_view certificate) -> absl::Status {
    if (method.empty() || certificate.empty()) {
      return absl::PermissionDeniedError("a call without a method or a client certificate");
    }
    ASSIGN_OR_RETURN(const Caller caller, authorizer->Authorize(method, certificate));
    return calls->Admit(caller);
  };
  return MakeRenewableCredentials(std::move(identity), std::move(authorities),
                                  authorizer != nullptr ? CallGate(admit) : CallGate());
}

}  // namespace symbolon::api::internal
