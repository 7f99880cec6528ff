#pragma once
// The server behind `symbolon serve`, through which other software verifies documents and manages an office's records
// over gRPC and HTTP (docs/reference/service.md).

#include <absl/status/statusor.h>

#include <memory>
#include <string>

#include "app/core/application.h"
#include "serve/internal/options.h"

namespace symbolon::serve {

// Checks the options as Start does, without creating any file.
absl::Status CheckServiceOptions(const ServiceOptions& options);

// Thread-safe.
class Service {
 public:
  // Starts listening. `application` must outlive the service, and must be unlocked if it has a registrar's profile.
  // Fails with InvalidArgument for bad options, and with Unavailable if an address is in use.
  static absl::StatusOr<std::unique_ptr<Service>> Start(const ServiceOptions& options,
                                                        app::Application& application);
  // Shuts down with a grace period of a few seconds, and then waits for the handlers that are still running.
  virtual ~Service() = default;

  // These return host:port, with the chosen port if 0 was requested. The result is empty if that protocol is not
  // served.
  virtual std::string grpc_address() const = 0;
  virtual std::string http_address() const = 0;
};

// The OpenAPI 3 description of the HTTP routes.
std::string OpenApiText(const std::string& version);

}  // namespace symbolon::serve
