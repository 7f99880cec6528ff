#pragma once
// Compares a table's rows with what its source has listed before, and remembers them for the next run.

#include <functional>
#include <map>
#include <vector>

#include "office/rules/match.h"
#include "office/vault/sources/row_memory.h"
#include "tables/importer.h"

namespace symbolon::office {

// Not thread-safe.
class ListedRows {
 public:
  static absl::StatusOr<ListedRows> Read(Vault& vault, const Mapping& mapping, const Source& source);

  // Returns the source with its listing.
  const Source& source() const { return source_; }
  // Tells whether this suspended or revoked row has taken effect on the record before, and is no new act.
  absl::StatusOr<bool> IsRepeated(const ImportedRow& row, const TableRow& cells, RecordId id);
  // Tells whether this source has added the record, and no source that carries values has listed it as valid.
  absl::StatusOr<bool> IsOnlyKnownFromHere(RecordId id);

  // Call it for each good row.
  void NoteValues(const ImportedRow& row, const Comparison& found);
  // Notes a suspended or revoked row whose status holds already, or else will hold once the table has changed `waits_for`.
  // That is kNoRecord for a row without a record.
  void NoteEnding(const ImportedRow& row, const TableRow& cells, std::optional<RecordId> waits_for);
  // Stores the notes. `has_changed` tells whether the table has changed a record.
  absl::Status Store(const std::function<bool(RecordId)>& has_changed);

 private:
  // A table may have millions of rows, in any order.
  class Versions {
   public:
    void Add(RecordId id);
    IdRanges Ranges() const;

   private:
    std::vector<bool> bits_;
  };
  struct WaitingMark {
    RecordId id;
    uint64_t number;
    uint32_t row;
  };

  ListedRows(Vault& vault, const Mapping& mapping, Source source)
      : vault_(vault), memory_(vault, *mapping.type), source_(std::move(source)) {}

  Vault& vault_;
  RowMemory memory_;
  Source source_;
  RowMarks marks_;
  std::optional<Listing> listed_by_any_;  // loaded on first use
  absl::flat_hash_map<uint64_t, std::optional<uint32_t>> changed_marks_;
  std::vector<WaitingMark> waiting_marks_;
  Versions unchanged_, valid_;
  std::map<uint8_t, Versions> with_empty_cell_;
};

}  // namespace symbolon::office
