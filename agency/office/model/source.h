#pragma once
// A source is a register, a list or a connector that supplies records to an office. The same definition holds for
// values and for statuses. office/rules/identify_source.h says which mappings are one source.

#include <bitset>
#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "identity/catalogue/catalogue.h"

namespace symbolon::office {

using SlotSet = std::bitset<identity::kSlotCount>;
using SourceId = uint64_t;  // This is a hash of the source's name.

// A source without a name is called by this prefix, and by a hash of what its first mapping reads.
inline constexpr std::string_view kUnnamedSource = "unnamed mapping ";
inline constexpr char kOpenCrvsSource[] = "OpenCRVS";

SourceId IdOfSource(std::string_view name);
// Returns the id under which a clerk's own decisions are noted.
inline SourceId IdOfClerk() {
  return IdOfSource("");
}
inline bool IsUnnamed(std::string_view name) {
  return name.starts_with(kUnnamedSource);
}

struct Listing;

struct Source {
  std::string name{};  // It is empty for a clerk's own act, a form, and a call of the service.
  // The source also has these names: the one from before it was named, and those that a clerk has called the same.
  std::set<std::string> aliases{};
  SlotSet unmapped{};                        // The present mapping does not read these attributes.
  SlotSet dropped{};                         // An earlier mapping of the same table did read these ones.
  std::shared_ptr<const Listing> listing{};  // It is set only while a table is read.

  bool IsJob() const { return !name.empty(); }
  bool HasName(const std::string& other) const { return other == name || aliases.contains(other); }
  bool HasId(SourceId id) const;
  bool operator==(const Source&) const = default;
};

}  // namespace symbolon::office
