#pragma once
// A mapping says how a table's columns become record attributes. The vault stores the mappings with which an office has
// published tables.

#include <string>
#include <vector>

namespace symbolon::office {

struct StoredMapping {
  // The name is derived from the table's columns, and from whether the user has answered all questions about them.
  std::string name{};
  std::string text{};
  std::string why_unassigned{};  // Explains why the mapping belongs to no office, if that is so.
  // If this publication has brought another reading of the columns, undoing it puts the former mapping back, if there was one.
  uint64_t publication = 0;
  std::string former_name{}, former_text{};
  bool operator==(const StoredMapping& other) const { return name == other.name && text == other.text; }
};
using StoredMappings = std::vector<StoredMapping>;  // the newest first

}  // namespace symbolon::office
