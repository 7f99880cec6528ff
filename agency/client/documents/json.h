#pragma once
// JSON as documents need it: strict when it comes from outside, canonical when it is signed.

#include <absl/status/statusor.h>

#include <cstdint>
#include <nlohmann/json.hpp>
#include <string_view>

#include "base/bytes.h"

namespace symbolon::documents {

using Json = nlohmann::json;

// Reads one JSON text. InvalidArgument for what is no JSON or no UTF-8, an object that has a name twice, and nesting
// deeper than 16 levels. `what` names the text in messages.
absl::StatusOr<Json> ReadJson(ByteView text, std::string_view what);

// The canonical form of RFC 8785. InvalidArgument for a number that is no integer of at most 53 bits: documents have no
// others.
absl::StatusOr<Bytes> CanonicalJson(const Json& value);

// The member of an object if it is there and has this type; else nullptr.
const Json* FindObject(const Json& object, std::string_view name);
const std::string* FindString(const Json& object, std::string_view name);
std::optional<int64_t> FindInteger(const Json& object, std::string_view name);

}  // namespace symbolon::documents
