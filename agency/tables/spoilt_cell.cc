#include "tables/spoilt_cell.h"

#include <algorithm>

#include "tables/text/column_meaning.h"

namespace symbolon::office {
namespace {

bool HasOnly(ByteView text, ByteView characters) {
  return !text.empty() && text.find_first_not_of(characters) == ByteView::npos;
}

// 1.20034E+08: the last digits are lost. 12.0: it would be read as 120.
bool IsChangedNumber(ByteView number) {
  if (number.ends_with(".0") || number.ends_with(",0"))
    return HasOnly(number.substr(0, number.size() - 2), "0123456789");
  // Java writes 1.2345678E7, without a sign.
  if (number.size() > 4 && number[1] == '.' && std::ranges::count(number, 'E') == 1) {
    if (const size_t end = number.find('E');
        end > 2 && end + 3 >= number.size() && HasOnly(number.substr(end + 1), "0123456789"))
      return HasOnly(number.substr(0, 1), "123456789") && HasOnly(number.substr(2, end - 2), "0123456789");
  }
  const size_t exponent = std::min(number.find("E+"), number.find("e+"));
  return exponent != ByteView::npos && HasOnly(number.substr(0, exponent), "0123456789.,") &&
         HasOnly(number.substr(exponent + 2), "0123456789");
}

// "Jan-23" was 1/23, and "03-Feb" was 3/2.
bool IsNumberShownAsDate(ByteView number) {
  constexpr std::string_view kMonths = " Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec ";
  const size_t dash = number.find('-');
  if (dash == ByteView::npos || number.size() > 6) return false;
  ByteView month = number.substr(0, dash), count = number.substr(dash + 1);
  if (month.size() < count.size()) std::swap(month, count);
  return HasOnly(count, "0123456789") && month.size() == 3 &&
         kMonths.find(" " + Bytes(month) + " ") != ByteView::npos;
}

// Each language has its own errors. All end in ! or ?, except those for #N/A. LibreOffice also numbers them: Err:502.
bool IsSpreadsheetError(ByteView cell) {
  if (cell.starts_with("Err:")) return HasOnly(cell.substr(4), "0123456789");
  if (!cell.starts_with('#')) return false;
  constexpr std::string_view kErrors[] = {"#N/A", "#N/B", "#N/D", "#NV",      "#I/T",
                                          "#YOK", "#Н/Д", "#Δ/Υ", "#HIÁNYZIK"};
  if (cell.ends_with('!') || (cell.ends_with('?') && cell.find_first_of("0123456789") == ByteView::npos))
    return true;
  return HasOnly(cell, "#") || std::find(std::begin(kErrors), std::end(kErrors), cell) != std::end(kErrors);
}

}  // namespace

CellContent ContentOf(const identity::Slot& slot) {
  if (HoldsDate(slot)) return CellContent::kDate;
  return slot.type == identity::ValueType::kNumber ? CellContent::kNumber : CellContent::kText;
}

std::optional<identity::RejectCode> WhySpoilt(ByteView text, CellKind kind, CellContent content) {
  const bool is_number = content == CellContent::kNumber;
  if (kind == CellKind::kNoResult) return identity::RejectCode::kFormulaWithoutResult;
  if (IsSpreadsheetError(text)) return identity::RejectCode::kSpreadsheetError;
  if (is_number && IsChangedNumber(text)) return identity::RejectCode::kChangedNumber;
  if ((is_number && IsNumberShownAsDate(text)) || (kind == CellKind::kDate && content != CellContent::kDate))
    return identity::RejectCode::kUnexpectedDate;
  return std::nullopt;
}

bool IsGroupedYear(ByteView text, std::string_view heading) {
  constexpr size_t kSize = 5;
  if (text.size() != kSize || !HasOnly(text.substr(0, 1), "12") || !HasOnly(text.substr(1, 1), ",.' ") ||
      !HasOnly(text.substr(2), "0123456789"))
    return false;
  // Registers also write the entry 2022 as 2.022.
  return MeaningOf(heading).what.ends_with("year");
}

}  // namespace symbolon::office
