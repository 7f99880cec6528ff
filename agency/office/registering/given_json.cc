#include "office/registering/given_json.h"

#include <fmt/format.h>

#include <string>

#include "base/json_reader.h"

namespace symbolon::office {

absl::StatusOr<GivenAttributes> ParseGivenAttributes(std::string_view json) {
  const auto read = ReadJsonWithin<nlohmann::json>(json, {.values = kMaxValuesOfRequest});
  if (!read && read.error().kind == JsonFault::kRepeatedName)
    return absl::InvalidArgumentError(read.error().text);
  if (!read || !read->is_object())
    return absl::InvalidArgumentError(R"(write a JSON object of texts, such as {"sex": "F"})");
  GivenAttributes attributes;
  for (const auto& [key, value] : read->items()) {
    if (!value.is_string()) {
      return absl::InvalidArgumentError(fmt::format(
          "the value of {} is no text: write it in double quotes, or leave the key out if it has no value",
          PrintableName(key)));
    }
    attributes.emplace(key, value.get<std::string>());
  }
  return attributes;
}

}  // namespace symbolon::office
