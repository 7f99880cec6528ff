#pragma once
// Escapes CSV cells against formula injection. A spreadsheet would run a cell that begins with = + - or @ as a formula,
// so an apostrophe is prepended on writing, and removed on reading.

#include <string>
#include <vector>

namespace symbolon::office {

// Returns one row of a CSV file, with its line end. The first cell is always quoted.
std::string SpreadsheetLine(const std::vector<std::string>& cells, char delimiter);

// Removes a leading apostrophe if it is such an escape. A name such as "'t Hart" keeps its apostrophe.
void RemoveFormulaEscape(std::string& cell);

}  // namespace symbolon::office
