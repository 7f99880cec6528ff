#pragma once
// Reads an xlsx workbook (ECMA-376 part 1, SpreadsheetML) row by row. Only the shared strings are held in memory.
// A formula gives the result that was saved with it; nothing is computed.

#include <absl/status/statusor.h>

#include <deque>
#include <memory>
#include <string>
#include <vector>

#include "tables/table/cell_format.h"
#include "tables/table/package.h"

namespace symbolon::office {

inline constexpr size_t kMaxSharedStringBytes = size_t{128} << 20;
inline constexpr size_t kMaxSheets = 1000;
inline constexpr size_t kMaxMergedRanges = 100'000;  // for each sheet; further ones are not reported

// Reads one file. Not thread-safe.
class Workbook {
 public:
  struct Sheet {
    std::string name;
    std::string part;
    bool hidden = false;
  };

  // Rejects (package.h) with kOtherFileType, kBadWorkbook, kWorkbookTooLarge or kFieldTooLong.
  static absl::StatusOr<std::unique_ptr<Workbook>> Open(TableFile file);
  ~Workbook();
  Workbook(const Workbook&) = delete;
  Workbook& operator=(const Workbook&) = delete;

  // Returns the sheets that have cells, in their order.
  const std::vector<Sheet>& sheets() const { return sheets_; }
  // Tells from which day the workbook counts its dates.
  identity::DayCount days() const { return days_; }
  // Rows end with their last cell that has a value, and rows without one are left out. The workbook must outlive the result.
  std::unique_ptr<RowSource> Read(const Sheet& sheet);

 private:
  class Strings;
  class Styles;
  class SheetList;
  class SheetReader;
  Workbook() = default;

  std::unique_ptr<Package> package_;
  std::vector<Sheet> sheets_;
  identity::DayCount days_ = identity::DayCount::kExcel1900;
  bool never_computed_ = false;  // its writer leaves formulas to the program that opens it
  std::deque<char> text_;        // all shared strings; a deque grows without a second copy
  std::deque<uint32_t> text_ends_;
  std::deque<CellFormat> formats_;
  std::vector<const CellFormat*> styles_;
  std::vector<bool> struck_styles_, struck_texts_;
  std::vector<bool> legacy_styles_, legacy_texts_;  // These have a font from before Unicode.
  std::vector<uint32_t> colours_;  // by style, as in TableRow::colours; trailing zeros are left out
};

}  // namespace symbolon::office
