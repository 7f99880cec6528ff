#include "client/json.h"

#include "base/error_reason.h"

namespace symbolon {

Json ParseJson(std::string_view text) {
  constexpr int kDeepest = 16;
  const auto is_ours = [](int depth, Json::parse_event_t, const Json&) { return depth <= kDeepest; };
  return Json::parse(text, is_ours, /*allow_exceptions=*/false);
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
