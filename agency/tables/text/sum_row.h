#pragma once
// Recognises rows of totals, which reports and spreadsheets put below or between the records.

#include <string>
#include <vector>

namespace symbolon::office {

// Whether the row begins with a word for "total", and either has only numbers after it, or fills at most a third of the
// table's `columns`.
bool IsSumRow(const std::vector<std::string>& cells, size_t columns);

}  // namespace symbolon::office
