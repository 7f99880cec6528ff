#include "client/json.h"

#include "base/error_reason.h"
#include "base/json_reader.h"

namespace symbolon {

Json ParseJson(std::string_view text) {
  std::expected<Json, JsonFault> read = ReadJsonWithin<Json>(text, {.values = kMaxJsonValues});
  return read ? *std::move(read) : Json(Json::value_t::discarded);
}

std::string TextField(const Json& json, const char* name) {
  const auto found = json.find(name);
  return found != json.end() && found->is_string() ? found->get<std::string>() : "";
}

Json ErrorJson(const absl::Status& status) {
  Json error = {{"code", absl::StatusCodeToString(status.code())},
                {"message", std::string(status.message())}};
  if (const std::string reason = ReasonOf(status); !reason.empty()) error["reason"] = reason;
  return {{"ok", false}, {"error", error}};
}

}  // namespace symbolon
