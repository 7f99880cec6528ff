#pragma once
// What the readers of all kinds of tables have in common: the file, its rows, and their limits.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "identity/canonical/reject.h"

namespace symbolon::office {

inline constexpr size_t kMaxFieldBytes = size_t{64} * 1024;
inline constexpr size_t kMaxRowBytes = size_t{1024} * 1024;
inline constexpr size_t kMaxColumns = 4096;

struct TableFile {
  // Fills the buffer with up to `size` bytes from position `at`, and returns their number. 0 means the end.
  std::function<absl::StatusOr<size_t>(uint64_t at, char* buffer, size_t size)> read;
  uint64_t size = 0;  // 0 for a pipe, which can be read only once and in order
};

// `bytes` must live as long as the result.
inline TableFile FileOfBytes(ByteView bytes) {
  return {[bytes](uint64_t at, char* buffer, size_t size) -> absl::StatusOr<size_t> {
            return at < bytes.size() ? bytes.copy(buffer, size, at) : 0;
          },
          bytes.size()};
}

enum class CellKind : uint8_t {
  kText,
  kDate,      // a workbook has it as a date; the text is YYYY-MM-DD, YYYY-MM or YYYY
  kNoResult,  // a formula whose result was not saved
};

// Why a text file cannot be read in its encoding.
enum class EncodingFault : uint8_t {
  kBadByte,           // A byte is not valid in the named encoding.
  kBadByteUnderMark,  // A byte is not valid in the encoding of the file's byte order mark.
  kIsUtf8,            // A code page is named, but the file is UTF-8 with letters beyond ASCII.
  kIsWide,            // The file has the zero bytes of UTF-16, but no byte order mark.
  kIsNotWide,         // UTF-16 or UTF-32 is named, but the file has no zero byte.
};

struct TableRow {
  uint64_t line = 0;                // physical line where the row starts, or its number in the sheet; from 1
  std::vector<std::string> fields;  // UTF-8
  std::vector<CellKind> kinds;      // the kinds of the first fields; all others are text

  // The first problem that made the row unreadable, and its field (from 0). `fields` may then be incomplete.
  // After a problem of the whole file (IsOfWholeFile), no row follows.
  std::optional<identity::RejectCode> problem;
  size_t problem_field = 0;
  // It is set if the problem is kBadEncoding in a text file.
  std::optional<EncodingFault> encoding_fault{};
  // A warning that the row may be unwanted or incomplete: kHiddenRow, kStruckRow or kCutLine.
  std::optional<identity::RejectCode> doubt;
  // In a workbook with colours, each field has a number for its fill and font colour together. 0 is black on white.
  std::vector<uint32_t> colours{};
  // Whether a cell of the row has a comment.
  bool has_note = false;
  // The indexes of the fields in a pre-Unicode font, which displays different letters than the cell stores.
  std::vector<size_t> in_legacy_font{};

  CellKind kind(size_t field) const { return field < kinds.size() ? kinds[field] : CellKind::kText; }
};

// Lines count from 1, and columns from 0.
struct MergedCells {
  uint64_t first_line = 0, last_line = 0;
  size_t first_column = 0, last_column = 0;
};

class RowSource {
 public:
  virtual ~RowSource() = default;
  // Reads the next row into `row`. False at the end. Any error comes from the file's `read`.
  virtual absl::StatusOr<bool> Next(TableRow& row) = 0;
  // Returns the ranges of merged cells. Call it after the last row.
  virtual std::span<const MergedCells> merged() const { return {}; }
};

}  // namespace symbolon::office
