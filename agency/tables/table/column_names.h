#pragma once
// Names for columns that have none of their own: "column 7" if the header's cell is empty, and "Surname (2)" for the second
// of the same name.

#include <string>
#include <string_view>
#include <vector>

namespace symbolon::office {

// The first column of a file of refused rows begins with this sign. It is not counted.
inline constexpr std::string_view kReasonsSign = "⚠";

// Returns a unique name for each of the header's names. Names that occur once are unchanged.
std::vector<std::string> DistinctNames(const std::vector<std::string>& names);

// Returns 7 for "column 7"; 0 for other names.
size_t NumberOfUnnamed(const std::string& name);

}  // namespace symbolon::office
