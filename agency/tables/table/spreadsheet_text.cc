#include "tables/table/spreadsheet_text.h"

#include <absl/strings/str_replace.h>

#include <algorithm>
#include <string_view>

namespace symbolon::office {
namespace {

// Some spreadsheets skip white space first, and those of East Asia also take the wide signs.
bool LooksLikeFormula(std::string_view cell) {
  constexpr std::string_view kStarts[] = {"=", "+", "-", "@", "＝", "＋", "－", "＠"};
  if (cell.starts_with('\t') || cell.starts_with('\r')) return true;
  cell.remove_prefix(std::min(cell.size(), cell.find_first_not_of(" \t\r\n")));
  return std::ranges::any_of(kStarts, [&](std::string_view start) { return cell.starts_with(start); });
}

}  // namespace

std::string SpreadsheetLine(const std::vector<std::string>& cells, char delimiter) {
  std::string line;
  for (const std::string& cell : cells) {
    // The spreadsheet may expect another delimiter. A formula must not begin after that one, either.
    const bool quoted = line.empty() || cell.find_first_of(",;|\t\"\r\n") != std::string::npos;
    if (!line.empty()) line += delimiter;
    if (quoted) line += '"';
    if (LooksLikeFormula(cell)) line += '\'';
    line += absl::StrReplaceAll(cell, {{"\"", "\"\""}});
    if (quoted) line += '"';
  }
  return line + "\r\n";
}

void RemoveFormulaEscape(std::string& cell) {
  if (cell.starts_with('\'') && LooksLikeFormula(std::string_view(cell).substr(1))) cell.erase(0, 1);
}

}  // namespace symbolon::office
