#pragma once
// The number format of a workbook's cell (ECMA-376 part 1, 18.8.30 and 18.8.31). Only the format tells that a number
// is a date, or has zeros in front.

#include <cmath>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "identity/canonical/date.h"
#include "tables/table/table_row.h"

namespace symbolon::office {

class CellFormat {
 public:
  // Makes the format "General".
  CellFormat() = default;
  // Parses a format code such as "dd/mm/yyyy" or "000\-0000". A code that is not understood is "General".
  explicit CellFormat(std::string_view code);
  static CellFormat BuiltIn(uint32_t id);

  // Sets `text` to the number as the cell displays it, but without rounding, and with dates in ISO 8601. A number of
  // more than 15 digits has lost precision, and is written with an exponent.
  CellKind Show(double value, identity::DayCount days, std::string& text) const;
  // Adds the format's prefix and suffix to the value of a text cell. For example, the format "B-"@ prepends B-.
  void Frame(std::string& text) const;

 private:
  void ReadSection(std::string_view code);
  std::string ShowWhole(uint64_t value) const;

  enum class Date : uint8_t { kNo, kYear, kMonth, kDay };  // the smallest part that is shown
  Date date_ = Date::kNo;
  std::string digits_;                     // '0' or '#' for each digit before the decimal point
  std::vector<std::string> literals_{""};  // the fixed text before each digit, and after the last digit
  size_t decimals_ = 0;
  std::string before_text_, after_text_;
  // The range of a conditional format such as "[<=9999]0000;00-0000". Numbers outside the range use `otherwise_`.
  double least_ = -HUGE_VAL, most_ = HUGE_VAL;
  std::shared_ptr<const CellFormat> otherwise_;
};

}  // namespace symbolon::office
