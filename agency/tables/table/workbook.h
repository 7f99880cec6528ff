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
    // The name of the sheet's XML file in the ZIP archive.
    std::string part;
    bool hidden = false;
  };

  // For an invalid file, the error carries kOtherFileType, kBadWorkbook, kWorkbookTooLarge or kFieldTooLong. RejectOf()
  // in package.h extracts that code.
  static absl::StatusOr<std::unique_ptr<Workbook>> Open(TableFile file);
  ~Workbook();
  Workbook(const Workbook&) = delete;
  Workbook& operator=(const Workbook&) = delete;

  // Returns the sheets that have cells, in their order.
  const std::vector<Sheet>& sheets() const { return sheets_; }
  // Tells from which day the workbook counts its dates.
  identity::DayCount days() const { return days_; }
  // Returns a reader that omits empty rows and trailing empty cells. The workbook must outlive the reader.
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
  // Whether the program that wrote the file left its formulas uncomputed.
  bool never_computed_ = false;
  std::deque<char> text_;  // all shared strings; a deque grows without a second copy
  std::deque<uint32_t> text_ends_;
  std::deque<CellFormat> formats_;
  std::vector<const CellFormat*> styles_;
  // Whether each style and each shared string is struck through.
  std::vector<bool> struck_styles_, struck_texts_;
  // Whether each style and each shared string uses a pre-Unicode font.
  std::vector<bool> legacy_styles_, legacy_texts_;
  // A number for each style's fill and font colour. 0 is black on white, and trailing zeros are omitted.
  std::vector<uint32_t> colours_;
};

}  // namespace symbolon::office
