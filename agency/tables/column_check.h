#pragma once
// Detects that a whole column is written in another format than the mapping says. Its refused rows are then the lesser harm,
// because the rows that seem good are misread.

#include <array>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tables/mapping.h"
#include "tables/text/written_date.h"

namespace symbolon::office {

// Counts the cells of one column with dates or sexes.
class ColumnCheck {
 public:
  static bool IsFor(const FieldMapping& field);
  // `field` must live as long as this object.
  explicit ColumnCheck(const FieldMapping& field) : field_(&field) {}

  const FieldMapping& field() const { return *field_; }
  void Count(const std::string& cell, uint64_t line);

  // How many dates show this order.
  uint64_t dates(WrittenOrder order) const { return orders_[static_cast<size_t>(order)].rows; }

  struct Doubt {
    identity::RejectCode reason;  // kOtherDateOrder, kDatesPartlyConverted or kOtherSexCodes
    uint64_t line;                // the first line that shows it
  };
  std::optional<Doubt> doubt() const;
  // Whether the column has only two codes, and the mapping reads them as the same sex. That is worth a warning.
  bool HasTwoCodesForOneSex() const;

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
