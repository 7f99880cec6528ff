#pragma once
// The daemon of `symbolon office`, which runs beside a civil registry and publishes what that registers.

#include <functional>
#include <string>

#include "app/core/application.h"
#include "office/connectors/settings.h"

namespace symbolon::app {

// The connector's name in the office's log.
inline constexpr char kOpenCrvsConnector[] = "OpenCRVS";

// Takes what the daemon reports: texts for people, and objects for scripts. None has names or attributes.
struct ConnectorOutput {
  Note good, doubtful, bad, note;
  std::function<void(const absl::Status&)> error;
  std::function<void(const Json&)> object;
};

// Runs the configured connectors for the office with this code, and returns only if they cannot start. The application must
// be unlocked. The next start finishes what was begun, so the program may be ended at any moment.
absl::Status RunConnectors(Application& application, const office::OfficeSettings& settings,
                           const std::string& office_code, const ConnectorOutput& output);

}  // namespace symbolon::app
