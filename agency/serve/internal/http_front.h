#pragma once
// Serves the API over HTTP, with JSON bodies.

#include <absl/status/statusor.h>

#include <memory>
#include <string>

#include "http/server.h"
#include "serve/internal/callers.h"
#include "serve/internal/methods.h"

namespace symbolon::serve::internal {

// `callers` and `methods` must outlive the server.
absl::StatusOr<std::unique_ptr<http::Server>> StartHttpFront(const std::string& address, const Tls& tls,
                                                             Callers& callers, Methods& methods,
                                                             std::string openapi);

}  // namespace symbolon::serve::internal
