#pragma once
// The credentials of a node's port: mutual TLS with a certificate that may be renewed, and the authorizer, which is asked for
// every call on the port, whatever service it names.

#include <grpcpp/security/auth_context.h>

#include <string_view>

#include "api/authorizer.h"
#include "api/internal/calls.h"
#include "api/internal/grpc_versions.h"
#include "base/tls_identity.h"

namespace symbolon::api::internal {

// The certificate of the caller in PEM, as TLS verified it; empty when there is none. Points into `context`.
std::string_view CertificateOf(const grpc::AuthContext& context);

// `authorities`: PEM of those whose certificates clients may show. No caller can begin more calls than `calls` lets it. The
// result, `authorizer` and `calls` must outlive the server. If both are null, a client need not show a certificate, and the server
// itself must admit each call.
PortCredentials MakeServerCredentials(LiveIdentity identity, LiveAuthorities authorities,
                                      const Authorizer* authorizer, Calls* calls);

}  // namespace symbolon::api::internal
