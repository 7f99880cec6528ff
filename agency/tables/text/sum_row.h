#pragma once
// Recognises rows of totals, which reports and spreadsheets put below or between the records.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace symbolon::office {

// Whether the row begins with a word for "total", and either has only numbers after it, or fills at most a third of the
// table's `columns`. A count such as "(3 rows affected)" is a sum, too.
bool IsSumRow(const std::vector<std::string>& cells, size_t columns);

// Whether the row has only a label in any language and a count, as "Razem: 6" has. Without a colon it could be a name
// and a number, so the count must then be `rows_above`.
bool IsLabelledCount(const std::vector<std::string>& cells, uint64_t rows_above);

}  // namespace symbolon::office
