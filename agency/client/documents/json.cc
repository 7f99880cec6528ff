#include "client/documents/json.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/json_reader.h"
#include "base/status_macros.h"
#include "base/utf8.h"

namespace symbolon::documents {
namespace {

constexpr int64_t kMaxInteger = (int64_t{1} << 53) - 1;  // what every reader's double holds exactly

bool IsExact(const Json& integer) {
  if (integer.is_number_unsigned()) return integer.get<uint64_t>() <= static_cast<uint64_t>(kMaxInteger);
  return integer.get<int64_t>() >= -kMaxInteger && integer.get<int64_t>() <= kMaxInteger;
}

// RFC 8785 sorts names by UTF-16 units. That differs from the order of UTF-8 bytes in one case: characters past U+FFFF
// (first byte F0 to F4) come before U+E000 to U+FFFF (first byte EE or EF).
bool Utf16Less(const std::string& a, const std::string& b) {
  const auto [x, y] = std::mismatch(a.begin(), a.end(), b.begin(), b.end());
  if (x == a.end() || y == b.end()) return x == a.end() && y != b.end();
  const auto left = static_cast<uint8_t>(*x);
  const auto right = static_cast<uint8_t>(*y);
  const bool differ_in_units = left >= 0xee && right >= 0xee && (left >= 0xf0) != (right >= 0xf0);
  return differ_in_units ? left > right : left < right;
}

absl::Status AppendString(const std::string& text, Bytes& out) {
  if (!IsUtf8(text)) return absl::InvalidArgumentError("canonical JSON: a text is not UTF-8");
  out += Json(text).dump();  // escapes just what RFC 8785 escapes, and in its way
  return absl::OkStatus();
}

absl::Status Append(const Json& value, Bytes& out) {
  if (value.is_string()) return AppendString(value.get_ref<const std::string&>(), out);
  if (value.is_array()) {
    out += '[';
    for (size_t i = 0; i < value.size(); ++i) {
      if (i > 0) out += ',';
      RETURN_IF_ERROR(Append(value[i], out));
    }
    out += ']';
    return absl::OkStatus();
  }
  if (value.is_object()) {
    std::vector<std::string> names;
    for (const auto& [name, member] : value.items()) names.push_back(name);
    std::sort(names.begin(), names.end(), Utf16Less);
    out += '{';
    for (size_t i = 0; i < names.size(); ++i) {
      if (i > 0) out += ',';
      RETURN_IF_ERROR(AppendString(names[i], out));
      out += ':';
      RETURN_IF_ERROR(Append(value.find(names[i]).value(), out));
    }
    out += '}';
    return absl::OkStatus();
  }
  const bool too_large = value.is_number_integer() && !IsExact(value);
  if (value.is_number_float() || value.is_binary() || value.is_discarded() || too_large) {
    return absl::InvalidArgumentError("canonical JSON: a number is not an integer of at most 53 bits");
  }
  out += value.dump();
  return absl::OkStatus();
}

const Json* FindMember(const Json& object, std::string_view name) {
  if (!object.is_object()) return nullptr;
  const auto found = object.find(name);
  return found == object.end() ? nullptr : &*found;
}

}  // namespace

absl::StatusOr<Json> ReadJson(ByteView text, std::string_view what) {
  std::expected<Json, JsonFault> read = ReadJsonWithin<Json>(text);
  if (read) return *std::move(read);
  return absl::InvalidArgumentError(fmt::format("{}: {}", what, read.error().text));
}

absl::StatusOr<Bytes> CanonicalJson(const Json& value) {
  Bytes out;
  RETURN_IF_ERROR(Append(value, out));
  return out;
}

const Json* FindObject(const Json& object, std::string_view name) {
  const Json* member = FindMember(object, name);
  return member != nullptr && member->is_object() ? member : nullptr;
}

const std::string* FindString(const Json& object, std::string_view name) {
  const Json* member = FindMember(object, name);
  return member != nullptr ? member->get_ptr<const std::string*>() : nullptr;
}

std::optional<int64_t> FindInteger(const Json& object, std::string_view name) {
  const Json* member = FindMember(object, name);
  if (member == nullptr || !member->is_number_integer() || !IsExact(*member)) return std::nullopt;
  return member->get<int64_t>();
}

}  // namespace symbolon::documents
