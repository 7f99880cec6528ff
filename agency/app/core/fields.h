#pragma once
// Converts requests and replies from and to JSON, by their field lists (client/field_list.h).

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <string>
#include <type_traits>
#include <vector>

#include "base/status_macros.h"
#include "client/field_list.h"
#include "client/json.h"

namespace symbolon::app {

// The path of a file in a request. A web page cannot send a path; it sends the name of one of its files on the server.
struct File : std::string {
  using std::string::string;
  File(std::string path) : std::string(std::move(path)) {}  // NOLINT(google-explicit-constructor)
};
// A file whose contents a page may send instead, as a "data:;base64," URL.
struct FileOrData : File {
  using File::File;
};
// Returns the path of the file that a remote caller has named.
using ResolveFile = std::function<absl::StatusOr<std::string>(const Json& name)>;

template <typename T>
concept HasFields = requires {
  typename T::FieldsBase;
};
template <typename T>
concept IsOptional = std::is_base_of_v<std::optional<typename T::value_type>, T>;
template <typename T>
concept IsOmittable = std::is_same_v<Omittable<typename T::value_type>, T>;
template <typename T>
concept IsList = std::is_same_v<std::vector<typename T::value_type>, T>;

// Calls `visit(name, field)` for each listed field, beginning with the inherited ones.
template <typename T, typename Visit>
void VisitFields(T& object, const Visit& visit) {
  using Base = std::conditional_t<std::is_const_v<T>, const typename T::FieldsBase, typename T::FieldsBase>;
  if constexpr (HasFields<Base>) VisitFields(static_cast<Base&>(object), visit);
  object.VisitOwnFields(visit);
}

template <typename T>
Json Encode(const T& value) {
  if constexpr (HasFields<T>) {
    Json object = Json::object();
    VisitFields(value, [&]<typename Field>(std::string_view name, const Field& field) {
      Json encoded = Encode(field);
      if (!IsOmittable<Field> || !encoded.is_null()) object[std::string(name)] = std::move(encoded);
    });
    return object;
  } else if constexpr (IsOptional<T>) {
    return value ? Encode(*value) : Json();
  } else if constexpr (IsList<T>) {
    Json list = Json::array();
    for (const auto& item : value) list.push_back(Encode(item));
    return list;
  } else {
    return Json(value);
  }
}

// The InvalidArgument for a request that has an unknown field, or a value of the wrong kind.
absl::Status UnknownInRequest(std::string_view what);
// Decodes a non-empty string.
absl::StatusOr<std::string> DecodeText(const Json& json);
// Decodes a non-negative integer from a JSON number or string. Fails with OutOfRange if the string is invalid.
absl::StatusOr<uint64_t> DecodeNumber(const Json& json);
// Refuses a list whose items would take more than 32 MiB. An empty object in JSON may become a large struct.
absl::Status CheckSizeOfList(size_t items, size_t bytes_of_item);

// Sets the fields that are present in `json`. A single value and a one-element list are interchangeable.
template <typename T>
absl::Status Decode(const Json& json, const ResolveFile& resolve, T& value) {
  if constexpr (HasFields<T>) {
    if (!json.is_object()) return UnknownInRequest("a request that is no object");
    for (const auto& item : json.items()) {
      absl::Status decoded = UnknownInRequest(item.key());
      VisitFields(value, [&](std::string_view name, auto& field) {
        if (name == item.key()) decoded = Decode(item.value(), resolve, field);
      });
      RETURN_IF_ERROR(decoded);
    }
  } else if constexpr (IsList<T>) {
    if (!json.is_array()) return Decode(json, resolve, value.emplace_back());
    RETURN_IF_ERROR(CheckSizeOfList(json.size(), sizeof(typename T::value_type)));
    value.reserve(json.size());
    for (const Json& item : json) RETURN_IF_ERROR(Decode(item, resolve, value.emplace_back()));
  } else if constexpr (std::is_same_v<T, bool>) {
    if (!json.is_boolean() && !json.is_null()) return UnknownInRequest("a flag that is not true or false");
    value = json == true;
  } else if (json.is_array()) {
    if (json.size() > 1) return absl::OutOfRangeError("several values were given where one is expected");
    if (!json.empty())
      return json[0].is_array() ? UnknownInRequest("a list in a list") : Decode(json[0], resolve, value);
  } else if constexpr (IsOptional<T>) {
    if (!json.is_null()) return Decode(json, resolve, value.emplace());
  } else if constexpr (std::is_base_of_v<std::string, T>) {
    const bool is_data = std::is_same_v<T, FileOrData> && json.is_string() &&
                         json.get_ref<const std::string&>().starts_with("data:;base64,");
    const bool is_file = std::is_base_of_v<File, T> && !is_data;
    ASSIGN_OR_RETURN(value, is_file ? resolve(json) : DecodeText(json));
  } else {
    ASSIGN_OR_RETURN(const uint64_t number, DecodeNumber(json));
    value = T{number};
  }
  return absl::OkStatus();
}

}  // namespace symbolon::app
