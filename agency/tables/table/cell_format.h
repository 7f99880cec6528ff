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

  // Sets `text` to the number as the cell shows it, but never rounded, and a date in the form of ISO 8601. A number
  // of more than 15 digits has lost its last ones, and is written with an exponent.
  CellKind Show(double value, identity::DayCount days, std::string& text) const;
  // Sets `text` to a text as the cell shows it: "B-"@ puts B- before it.
  void Frame(std::string& text) const;

 private:
  void ReadSection(std::string_view code);
  std::string ShowWhole(uint64_t value) const;

  enum class Date : uint8_t { kNo, kYear, kMonth, kDay };  // the smallest part that is shown
  Date date_ = Date::kNo;
  std::string digits_;                     // '0' or '#' for each place before the decimal point
  std::vector<std::string> literals_{""};  // before each of these places, and after the last
  size_t decimals_ = 0;
  std::string before_text_, after_text_;
  // "[<=9999]0000;00-0000": numbers outside of this range have the format that follows.
  double least_ = -HUGE_VAL, most_ = HUGE_VAL;
  std::shared_ptr<const CellFormat> otherwise_;
};

}  // namespace symbolon::office
