#pragma once
// Rows with a sum, which reports and spreadsheets put below or between the records.

#include <string>
#include <vector>

namespace symbolon::office {

// Whether the row begins with a word for "total", and has nothing but numbers besides, or few of the table's `columns`.
bool IsSumRow(const std::vector<std::string>& cells, size_t columns);

}  // namespace symbolon::office
