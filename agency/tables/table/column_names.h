#pragma once
// Gives every column a unique name: "column 7" if its header cell is empty, and "Surname (2)" for the second "Surname".

#include <string>
#include <string_view>
#include <vector>

namespace symbolon::office {

// In an exported file of rejected rows, the first column gives the reasons, and its name begins with this sign. That
// column is skipped when columns are numbered.
inline constexpr std::string_view kReasonsSign = "⚠";

// Returns a unique name for each of the header's names. Names that occur once are unchanged.
std::vector<std::string> DistinctNames(const std::vector<std::string>& names);

// Returns 7 for "column 7"; 0 for other names.
size_t NumberOfUnnamed(const std::string& name);

}  // namespace symbolon::office
