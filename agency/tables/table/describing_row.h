#pragma once
// Recognises rows below a header that only describe its columns: instructions, column numbers, HXL tags, or the
// headings once more in another language.

#include <string>
#include <vector>

namespace symbolon::office {

// Tells whether the row numbers or tags the columns, or says how to fill them in. Such a row is neither a header nor a
// record.
bool IsRowOfHints(const std::vector<std::string>& cells);

// Whether IsRowOfHints is true for the row, or the row underlines, explains or repeats the headings `names`. Apart from rows of
// hints, a row with a number or a date never matches, so a malformed data row is reported instead of being skipped.
bool DescribesColumns(const std::vector<std::string>& cells, const std::vector<std::string>& names);

}  // namespace symbolon::office
