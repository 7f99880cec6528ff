#pragma once
// Text that stays text in a spreadsheet. A cell that begins with = + - or @ would be run as a formula, so it is
// written with an apostrophe in front, and read without it.

#include <string>
#include <vector>

namespace symbolon::office {

// Returns one row of a CSV file, with its line end. The first cell is always quoted.
std::string SpreadsheetLine(const std::vector<std::string>& cells, char delimiter);

// Removes the apostrophe if it is such a mark. That of "'t Hart" stays.
void RemoveTextMark(std::string& cell);

}  // namespace symbolon::office
