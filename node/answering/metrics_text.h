#pragma once
// The metrics of a node for Prometheus. docs/operating/monitoring.md, "Metrics", says what each means.

#include <string>

#include "api/backend.h"
#include "api/server.h"
#include "node/context.h"

namespace symbolon::node {

std::string MetricsText(const Context& context, const api::NodeState& state, const api::InFlight& in_flight);

}  // namespace symbolon::node
