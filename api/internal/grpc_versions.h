#pragma once
// What a server and a client do in one way with Debian's gRPC 1.51, and in another with current versions.

#include <absl/status/status.h>
#include <grpcpp/security/server_credentials.h>
#include <grpcpp/security/tls_credentials_options.h>
#include <grpcpp/server_builder.h>

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "api/internal/listener.h"
#include "base/tls_identity.h"

namespace symbolon::api::internal {

struct PortCredentials {
  std::shared_ptr<grpc::ServerCredentials> credentials;
  // Passes a renewed certificate or a new authority on to gRPC. Only one thread may call it.
  std::function<void()> renew = [] {};
};

// Decides about a call by its method and by its caller's certificate in PEM, which may be empty. It must not wait.
using CallGate = std::function<absl::Status(std::string_view method, std::string_view certificate)>;

// With a `gate`, each client must show a certificate of the `authorities`. Without one it may, if there are any.
// The result must outlive its server.
PortCredentials MakeRenewableCredentials(LiveIdentity identity, LiveAuthorities authorities, CallGate gate);

// Returns the function that gives a connection to the server. Call that only while the built server runs.
Listener::Take AddHandover(grpc::ServerBuilder& builder, const PortCredentials& port);

// A client shows this certificate, or the one that these files have at the time. gRPC wants roots although it does not use
// them, and would read all of this machine's. So it gets the client's own certificate as a root, too.
void ShowIdentity(const TlsIdentity& identity, grpc::experimental::TlsCredentialsOptions& options);
void ShowIdentityOfFiles(const std::string& private_key_file, const std::string& certificate_file,
                         grpc::experimental::TlsCredentialsOptions& options);

}  // namespace symbolon::api::internal
