#pragma once
// The reader of all JSON that comes from outside. Its time and memory grow no faster than the text.

#include <cstddef>
#include <cstdint>
#include <expected>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

namespace symbolon {

// A request from another program has at most so many values, at all depths together.
inline constexpr size_t kMaxValuesOfRequest = 100'000;

struct JsonLimits {
  size_t depth = 16;  // Objects and arrays may nest this deep. The outermost one has the depth 1.
  size_t values = SIZE_MAX;
};

struct JsonFault {
  enum Kind : uint8_t { kMalformed, kRepeatedName, kTooDeep, kTooManyValues };
  Kind kind = kMalformed;
  // Such as "not JSON at byte 7". It quotes nothing of the text but a name that is an identifier.
  std::string text{};
};

// Reads one JSON text in UTF-8. It refuses an object that has a name twice, because two programs could read that differently.
// `Value` is nlohmann::json or nlohmann::ordered_json.
template <typename Value>
std::expected<Value, JsonFault> ReadJsonWithin(std::string_view text, JsonLimits limits = {});

// Returns `name` if it is an identifier. Otherwise it may be a personal value, which no message may repeat.
std::string PrintableName(const std::string& name);

}  // namespace symbolon
