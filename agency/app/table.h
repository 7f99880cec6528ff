#pragma once
// Calls an operation by its name, with its request and reply in JSON.

#include <functional>
#include <string_view>

#include "app/core/application.h"

namespace symbolon::app {

// Runs a decoded request, and gives its reply to CallOptions::emit.
using DecodedCall =
    std::function<absl::StatusOr<ExitCode>(Application&, const Principal&, const CallOptions&)>;

struct JsonOperation {
  Policy policy;
  // Decodes a request. Fails if it has an unknown field or an invalid value.
  absl::StatusOr<DecodedCall> (*decode)(const Json& request, const ResolveFile& resolve);
};

// Returns null if there is no such operation, or if its request does not declare SYMBOLON_FIELDS.
const JsonOperation* FindJsonOperation(std::string_view name);

}  // namespace symbolon::app
