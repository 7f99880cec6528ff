// Prints the TypeScript types of the operations that the desk offers. They describe what app::Encode writes.

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <array>
#include <boost/core/demangle.hpp>
#include <cstddef>
#include <ranges>
#include <set>
#include <string>
#include <typeinfo>
#include <vector>

#include "app/all_operations.h"

namespace symbolon::app {
namespace {

// Returns the struct's name without its namespaces, or "" if it is a template or lies within another struct.
template <typename T>
std::string TopLevelName() {
  const std::string full = boost::core::demangle(typeid(T).name());
  std::vector<std::string> parts = absl::StrSplit(full, "::");
  std::erase_if(parts, [](const std::string& part) { return absl::ascii_islower(part[0]); });
  return parts.size() == 1 && !full.contains('<') ? parts[0] : "";
}

class TypeScript {
 public:
  template <typename Operation>
  void Add() {
    if constexpr (HasFields<Operation>) {
      using Reply = Operation::Reply;
      std::string reply = "unknown";
      if constexpr (!std::is_base_of_v<Streamed, Reply> && !std::is_base_of_v<OwnJson, Reply>)
        reply = TypeOf<Reply>();
      operations_.insert(fmt::format("  '{}': {{ request: {}; reply: {} }};\n", Operation::kPolicy.name,
                                     FieldsOf<Operation>(), reply));
    }
  }

  void Print() const {
    fmt::print(
        "// scripts/operation-types generates this file from app/table.inc. Do not edit it.\n{}\nexport "
        "interface Operations {{\n{}}}\n",
        absl::StrJoin(declarations_, ""), absl::StrJoin(operations_, ""));
  }

 private:
  template <typename T>
  std::string TypeOf() {
    if constexpr (HasFields<T>) {
      std::string name = TopLevelName<T>();
      if (name.empty()) return FieldsOf<T>();
      declarations_.insert(fmt::format("export type {} = {};\n", name, FieldsOf<T>()));
      return name;
    } else if constexpr (std::is_same_v<T, Json>) {  // NOLINT(bugprone-branch-clone): Json is a range, too
      return "unknown";
    } else if constexpr (IsOptional<T>) {
      return TypeOf<typename T::value_type>() + (IsOmittable<T> ? "" : " | null");
    } else if constexpr (std::is_convertible_v<T, std::string_view>) {
      return "string";
    } else if constexpr (requires { typename T::mapped_type; }) {
      static_assert(std::is_convertible_v<typename T::key_type, std::string_view>,
                    "JSON has only texts as keys");
      return fmt::format("Record<string, {}>", TypeOf<typename T::mapped_type>());
    } else if constexpr (std::ranges::range<T>) {
      return fmt::format("Array<{}>", TypeOf<typename T::value_type>());
    } else if constexpr (std::is_trivially_copyable_v<T>) {
      return Encode(T{}).type_name();  // ids and enumerations choose their own JSON
    } else {
      return "unknown";  // a struct with its own to_json
    }
  }

  template <typename T>
  std::string FieldsOf() {
    std::vector<std::string> fields;
    auto add = [&]<typename Field>(std::string_view name, const Field& /*field*/) {
      fields.push_back(fmt::format("{}{}: {}", name, IsOmittable<Field> ? "?" : "", this->TypeOf<Field>()));
    };
    // Only the application can construct a RecordView. Blank storage will do, since no field is read.
    alignas(T) static const std::array<std::byte, sizeof(T)> kBlank{};
    reinterpret_cast<const T*>(kBlank.data())->VisitOwnFields(add);
    std::vector<std::string> parts;
    if constexpr (HasFields<typename T::FieldsBase>) parts.push_back(TypeOf<typename T::FieldsBase>());
    if (!fields.empty()) parts.push_back(fmt::format("{{ {} }}", absl::StrJoin(fields, "; ")));
    return parts.empty() ? "Record<string, never>" : absl::StrJoin(parts, " & ");
  }

  std::set<std::string> declarations_;
  std::set<std::string> operations_;
};

}  // namespace
}  // namespace symbolon::app

int main() {
  symbolon::app::TypeScript types;
#define SYMBOLON_OPERATION(Name) types.Add<symbolon::app::Name>();
#include "app/table.inc"
#undef SYMBOLON_OPERATION
  types.Print();
}
