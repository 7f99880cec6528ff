#pragma once
// Recognises rows below a header that only describe its columns: instructions, column numbers, HXL tags, or the headings once
// more in another language.

#include <string>
#include <vector>

namespace symbolon::office {

// Tells whether the row numbers or tags the columns, or says how to fill them in. Such a row is neither a header nor a record.
bool IsRowOfHints(const std::vector<std::string>& cells);

// Tells whether the row is one of hints, or explains or repeats the headings `names`. A row with a number or a date is none,
// so a person's faulty row is still refused.
bool DescribesColumns(const std::vector<std::string>& cells, const std::vector<std::string>& names);

}  // namespace symbolon::office
