#pragma once
// A mapping with which an office has published a table.

#include <string>
#include <vector>

namespace symbolon::office {

struct StoredMapping {
  // It is derived from the table's columns, and from whether all questions were answered.
  std::string name{};
  std::string text{};
  std::string why_unassigned{};
  bool operator==(const StoredMapping& other) const { return name == other.name && text == other.text; }
};
using StoredMappings = std::vector<StoredMapping>;  // the newest first

}  // namespace symbolon::office
