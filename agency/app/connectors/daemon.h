#pragma once
// The daemon of `symbolon office`, which runs beside a civil registry system and publishes the system's registrations.

#include <functional>
#include <string>

#include "app/core/application.h"
#include "office/connectors/settings.h"

namespace symbolon::app {

// The connector's name in the office's log.
inline constexpr char kOpenCrvsConnector[] = "OpenCRVS";

// Callbacks for the daemon's output: messages for people, and JSON for scripts. The output never contains personal
// names or record attributes.
struct ConnectorOutput {
  // In order, these callbacks print successes, warnings, failures and informational messages.
  Note good, doubtful, bad, note;
  std::function<void(const absl::Status&)> error;
  std::function<void(const Json&)> object;
};

// Runs the configured connectors for the given office, and returns only if they cannot start. Call Application::Unlock
// first. When `wait_for_stop` returns, it answers the calls that it has accepted, and ends the process. The process may also be
// killed at any moment, because the next start finishes interrupted work.
absl::Status RunConnectors(Application& application, const office::OfficeSettings& settings,
                           const std::string& office_code, const ConnectorOutput& output,
                           const std::function<void()>& wait_for_stop);

}  // namespace symbolon::app
