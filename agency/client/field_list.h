#pragma once
// Lets a struct name its fields once. Its JSON and its TypeScript type are derived from that list (app/core/fields.h).

#include <optional>
#include <string_view>

namespace symbolon {

// A field that JSON leaves out while it has no value. A plain std::optional is written as null.
template <typename T>
struct Omittable : std::optional<T> {
  using std::optional<T>::optional;
  Omittable() = default;
  // NOLINTNEXTLINE(google-explicit-constructor)
  Omittable(std::optional<T> given) : std::optional<T>(std::move(given)) {}
};

// Calls `visit(name, field)` for each field. `names` are separated by ", ".
template <typename Visit, typename... Fields>
void VisitNamedFields(Visit& visit, std::string_view names, Fields&... fields) {
  [[maybe_unused]] const auto next_name = [&names] {
    const std::string_view name = names.substr(0, names.find(','));
    names.remove_prefix(name.size() < names.size() ? name.size() + 2 : name.size());
    return name;
  };
  (visit(next_name(), fields), ...);
}

// The base of a struct that inherits no fields.
struct NoFields {};

}  // namespace symbolon

// Goes into a struct, and lists the members that appear in its JSON, in their order.
#define SYMBOLON_FIELDS(...) SYMBOLON_MORE_FIELDS(::symbolon::NoFields, __VA_ARGS__)
// Like SYMBOLON_FIELDS, for a struct whose JSON begins with the fields of its base class.
#define SYMBOLON_MORE_FIELDS(Base, ...)                                           \
  void VisitOwnFields(auto& visit) {                                              \
    ::symbolon::VisitNamedFields(visit, #__VA_ARGS__ __VA_OPT__(, ) __VA_ARGS__); \
  }                                                                               \
  void VisitOwnFields(auto& visit) const {                                        \
    ::symbolon::VisitNamedFields(visit, #__VA_ARGS__ __VA_OPT__(, ) __VA_ARGS__); \
  }                                                                               \
  using FieldsBase = Base
