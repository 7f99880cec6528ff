#pragma once
// A mark is a short hash by which a source's next run recognises a row that has suspended or revoked.

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "tables/importer.h"

namespace symbolon::office {

// Among the marks of a number, this says that its source has run without their rows since.
inline constexpr uint32_t kWasAbsent = UINT32_MAX;

struct MarksOfRow {
  uint32_t of_cells = 0;  // of all cells as they are written; release 0.7.0 stored only this one
  std::optional<uint32_t>
      as_read{};  // of the values as they are read, and of the unread cells; a refused row has none

  // If the stored marks of the row's number have this row, returns the mark of its cells when it was first stored.
  std::optional<uint32_t> FindIn(std::span<const uint32_t> stored) const;
  // Returns the marks to store for this row. `first` is the result of FindIn.
  std::vector<uint32_t> ToStore(std::optional<uint32_t> first) const;
};

// Makes the marks of one table's rows.
class RowMarker {
 public:
  RowMarker(const Mapping& mapping, std::vector<std::string> headings);

  MarksOfRow Of(const ImportedRow& row, const TableRow& cells) const;

 private:
  enum class Use : uint8_t { kUnread, kValue, kStatus };

  std::vector<std::string> headings_;
  std::vector<Use> uses_;                     // of each heading
  std::vector<const identity::Slot*> slots_;  // The mapping reads these, beside the record's number.
};

}  // namespace symbolon::office
