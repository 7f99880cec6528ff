#pragma once
// Recognises rows of totals, which reports and spreadsheets put below or between the records.

#include <string>
#include <vector>

namespace symbolon::office {

// Whether the row begins with a word for "total", and either has only numbers after it, or fills at most a third of the
// table's `columns`. A count such as "(3 rows affected)" is a sum, too.
bool IsSumRow(const std::vector<std::string>& cells, size_t columns);

}  // namespace symbolon::office
