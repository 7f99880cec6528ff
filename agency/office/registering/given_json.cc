#include "office/registering/given_json.h"

#include <fmt/format.h>

#include <string>

#include "base/status_macros.h"
#include "client/json.h"

namespace symbolon::office {
namespace {

absl::Status AddAttribute(const std::string& key, const Json& value, GivenAttributes& attributes) {
  if (!value.is_string()) {
    return absl::InvalidArgumentError(fmt::format(
        "the value of {} is no text: write it in double quotes, or leave the key out if it has no value",
        key));
  }
  const auto& text = value.get_ref<const std::string&>();
  if (attributes.try_emplace(key, text).first->second == text) return absl::OkStatus();
  return absl::InvalidArgumentError(fmt::format("the key {} is there twice, with different values", key));
}

}  // namespace

// A parsed object has only the last of two equal keys, so the values are taken while it is parsed.
absl::StatusOr<GivenAttributes> ParseGivenAttributes(std::string_view json) {
  GivenAttributes attributes;
  absl::Status first_fault;
  std::string key;
  const auto take = [&](int depth, Json::parse_event_t event, const Json& parsed) {
    if (depth != 1) return depth == 0;
    if (event == Json::parse_event_t::key) {
      key = parsed.get<std::string>();
    } else {
      first_fault.Update(AddAttribute(key, parsed, attributes));
    }
    return true;
  };
  if (!Json::parse(json, take, /*allow_exceptions=*/false).is_object())
    return absl::InvalidArgumentError(R"(write a JSON object of texts, such as {"sex": "F"})");
  RETURN_IF_ERROR(first_fault);
  return attributes;
}

}  // namespace symbolon::office
