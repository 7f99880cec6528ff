#pragma once
// office.toml: what `symbolon office` does. What is not configured is off.

#include <absl/status/statusor.h>

#include <optional>
#include <string>

#include "office/connectors/opencrvs_event.h"

namespace symbolon::office {

struct OpenCrvsSettings {
  std::string auth;    // its auth service: /token and /.well-known
  std::string events;  // its events service: /events/{id}
  std::string client_id;
  std::string client_secret_file;
  std::string public_key_file;      // Without it, the auth service is asked for its key.
  std::string trigger_secret_file;  // Without it, only OpenCRVS's tokens are accepted.
  CountrySettings country;
  uint64_t compare_hours = 24;  // 0: never
};

struct WatchSettings {
  std::string folder;
  std::string mapping_file;
  static constexpr int64_t kMostKeepDays = 36'500;
  uint64_t keep_days = 0;  // how long finished tables and their reports stay; 0: for ever
};

struct OfficeSettings {
  std::string listen = "127.0.0.1:8350";
  // Both, or neither: then only this machine can connect.
  std::string certificate_file;
  std::string private_key_file;

  std::optional<OpenCrvsSettings> opencrvs;
  std::optional<WatchSettings> watch;
};

// Paths in the file are relative to its folder; here they are resolved. Errors name file, line and field.
absl::StatusOr<OfficeSettings> LoadOfficeSettings(const std::string& file);

}  // namespace symbolon::office
