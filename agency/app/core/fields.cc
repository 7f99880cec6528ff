#include "app/core/fields.h"

#include <absl/strings/numbers.h>
#include <fmt/format.h>

namespace symbolon::app {

absl::Status UnknownInRequest(std::string_view what) {
  return absl::InvalidArgumentError(fmt::format("the desk does not know: {}", what));
}

absl::Status CheckSizeOfList(size_t items, size_t bytes_of_item) {
  const size_t most = (size_t{32} << 20) / bytes_of_item;
  if (items <= most) return absl::OkStatus();
  return absl::InvalidArgumentError(
      fmt::format("a list of the request has {} items, which is too many", items));
}

absl::StatusOr<std::string> DecodeText(const Json& json) {
  if (!json.is_string()) return UnknownInRequest("a value that is no text");
  if (json.get_ref<const std::string&>().empty()) return UnknownInRequest("an empty value");
  return json.get<std::string>();
}

absl::StatusOr<uint64_t> DecodeNumber(const Json& json) {
  if (json.is_number_unsigned()) return json.get<uint64_t>();
  ASSIGN_OR_RETURN(const std::string text, DecodeText(json));
  uint64_t number = 0;
  if (absl::SimpleAtoi(text, &number)) return number;
  return absl::OutOfRangeError(fmt::format("a whole number is expected, not {:.40}", text));
}

}  // namespace symbolon::app
