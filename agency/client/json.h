#pragma once
// JSON whose members keep their order.

#include <absl/status/status.h>

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

namespace symbolon {

// This type keeps the keys of an object in the order of insertion. documents::Json sorts them.
using Json = nlohmann::ordered_json;

inline constexpr size_t kMaxJsonValues = 500'000;

// Parses untrusted text. The result is_discarded() if the reader refuses it (base/json_reader.h).
Json ParseJson(std::string_view text);

// Returns an empty string if the field is missing or is not a string.
std::string TextField(const Json& json, const char* name);

// Returns {"ok": false, "error": {"code", "message", "reason"}}. "reason" is omitted if the status has no reason.
Json ErrorJson(const absl::Status& status);

}  // namespace symbolon
