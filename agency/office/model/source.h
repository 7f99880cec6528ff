#pragma once
// A source is a register, a list or a connector that supplies records to an office. Suspensions go by its name. Values and
// revocations go by its id, which earlier releases have let the edits of an unnamed mapping share.
// office/rules/known_sources.h says which names are one source.

#include <bitset>
#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "identity/catalogue/catalogue.h"
#include "tables/source_names.h"

namespace symbolon::office {

using SlotSet = std::bitset<identity::kSlotCount>;
using SourceId = uint64_t;  // This is a hash of the source's lineage.

// No job counts as the source with this id.
inline constexpr SourceId kAnotherSource = 0;

// Returns an unnamed source's name up to its first slash, which all edits of its mapping share. Other names stay whole.
std::string LineageOf(std::string_view name);
uint64_t HashOfName(std::string_view name);
SourceId IdOfSource(std::string_view name);
// Returns the id under which a clerk's own decisions are noted.
inline SourceId IdOfClerk() {
  return IdOfSource("");
}

struct Listings;

struct Source {
  std::string name{};  // It is empty for a clerk's own act, a form, and a call of the service.
  // The values of these lineages count as its own, such as that from before it was named.
  std::set<std::string> aliases{};
  SlotSet unmapped{};                          // The present mapping does not read these attributes.
  std::set<std::string> joined{};              // A clerk or a mapping has called these sources the same.
  std::shared_ptr<const Listings> listings{};  // It is set only while a table is read.
  SlotSet once_read{};  // Even a Latin name stays if it is among these attributes, and no longer mapped.

  bool IsJob() const { return !name.empty(); }
  bool HasName(const std::string& other) const { return other == name || joined.contains(other); }
  bool HasId(SourceId id) const;
  bool operator==(const Source&) const = default;
};

}  // namespace symbolon::office
