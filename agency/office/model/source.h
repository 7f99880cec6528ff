#pragma once
// A source is a register, a list or a connector that supplies records to an office. Suspensions go by its name, which
// rests on no guess. Values and revocations go by its id, which a mapping shares with those that it seems to be an edit of.
// office/rules/identify_source.h says which mappings are one source.

#include <bitset>
#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "identity/catalogue/catalogue.h"

namespace symbolon::office {

using SlotSet = std::bitset<identity::kSlotCount>;
using SourceId = uint64_t;  // This is a hash of the source's lineage.

// No job counts as the source with this id.
inline constexpr SourceId kAnotherSource = 0;
// A source without a name is called by this prefix, and by a hash of what its mapping reads.
inline constexpr std::string_view kUnnamedSource = "unnamed mapping ";
inline constexpr char kOpenCrvsSource[] = "OpenCRVS";

// Returns an unnamed source's name up to its first slash, which all edits of its mapping share. Other names stay whole.
std::string LineageOf(std::string_view name);
uint64_t HashOfName(std::string_view name);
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
  // The values of these lineages count as its own, such as that from before it was named. They may be guessed.
  std::set<std::string> aliases{};
  SlotSet unmapped{};                        // The present mapping does not read these attributes.
  SlotSet dropped{};                         // An earlier mapping of the same table did read these ones.
  std::set<std::string> joined{};            // A clerk has called the sources with these names the same.
  std::shared_ptr<const Listing> listing{};  // It is set only while a table is read.

  bool IsJob() const { return !name.empty(); }
  bool HasName(const std::string& other) const { return other == name || joined.contains(other); }
  bool HasId(SourceId id) const;
  bool operator==(const Source&) const = default;
};

}  // namespace symbolon::office
