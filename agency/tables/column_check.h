#pragma once
// Detects that a whole column uses a different format than the mapping file declares, such as month-first dates.
// Rejecting only the invalid rows would not be enough, because the rows that look valid are misread too.

#include <array>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tables/mapping.h"
#include "tables/text/written_date.h"

namespace symbolon::office {

// Collects statistics on one column of dates or sexes.
class ColumnCheck {
 public:
  // Whether the check applies to this field.
  static bool IsFor(const FieldMapping& field);
  // `field` must live as long as this object.
  explicit ColumnCheck(const FieldMapping& field) : field_(&field) {}

  const FieldMapping& field() const { return *field_; }
  void Count(const std::string& cell, uint64_t line);

  // Returns how many dates are written with this order of day, month and year.
  uint64_t dates(WrittenOrder order) const { return orders_[static_cast<size_t>(order)].rows; }

  // Evidence that the column has a different format.
  struct Doubt {
    identity::RejectCode reason;  // kOtherDateOrder, kDatesPartlyConverted or kOtherSexCodes
    uint64_t line;                // the first line with such evidence
  };
  std::optional<Doubt> doubt() const;
  // Whether the column has only two codes, and the mapping reads them as the same sex. That is worth a warning.
  bool HasTwoCodesForOneSex() const;
  // Whether a spreadsheet may have exchanged day and month in all these dates, because it has left only such dates as
  // text in `other` as it could not read in its own order. That is worth a warning, too.
  bool SeemsConvertedBeside(const ColumnCheck& other) const;

 private:
  struct Seen {
    uint64_t rows = 0;
    uint64_t first_line = 0;
  };
  std::optional<Doubt> DoubtOfDates() const;
  std::optional<Doubt> DoubtOfSexes() const;

  const FieldMapping* field_;
  std::array<Seen, static_cast<size_t>(WrittenOrder::kYearFirstEither) + 1> orders_{};
  std::map<char, Seen> codes_;      // texts of one character
  std::vector<std::string> sexes_;  // the first few different texts
};

}  // namespace symbolon::office
