#pragma once
// Compares a table's rows with what its source has listed before, and remembers them for the next run.

#include <functional>
#include <map>
#include <vector>

#include "office/publish/row_marks.h"
#include "office/rules/match.h"
#include "office/vault/sources/row_memory.h"
#include "office/vault/vault.h"
#include "tables/importer.h"

namespace symbolon::office {

// Hashes the row's number in any spelling, with its series.
uint64_t MarkOfNumber(const ImportedRow& row);

// Not thread-safe.
class ListedRows {
 public:
  static absl::StatusOr<ListedRows> Read(Vault& vault, const Mapping& mapping, const Source& source,
                                         std::vector<std::string> headings);

  // Tells whether this suspended or revoked row has taken effect on the record before, and is no new act. A suspending
  // row is a new act if its source has run without it since. `is_withheld` says that a revocation of the record waits.
  absl::StatusOr<bool> IsRepeated(const ImportedRow& row, const TableRow& cells, RecordId id,
                                  bool is_withheld);
  // Tells whether a list of statuses has sent this number before any record had it, and no register has called it valid since.
  bool IsUnconfirmed(const ImportedRow& row) const;
  // Returns a short hash of the row's status and cells. It stays the same when values are only written in another way.
  uint32_t MarkOfRow(const ImportedRow& row, const TableRow& cells) const;

  // Call it for each good row.
  void NoteValues(const ImportedRow& row, const Comparison& found, bool is_attested);
  // Notes that the source calls a record valid, also by a row with a mistake.
  void NoteValid(const ImportedRow& row);
  // Takes that back, so that the source's last suspending or revoking row stays known.
  void DoubtValid(const ImportedRow& row);
  // Notes a suspended or revoked row whose status holds already, or else will hold once the table has changed `waits_for`.
  // That is kNoRecord for a row without a record.
  void NoteEnding(const ImportedRow& row, const TableRow& cells, std::optional<RecordId> waits_for);
  // Call it before any row is published, so that no interruption lets a record count as confirmed.
  absl::Status StoreUnconfirmed();
  // Stores the other notes. `has_changed` tells whether the table has changed a record. A refused table confirms nothing.
  absl::Status Store(const std::function<bool(RecordId)>& has_changed, bool is_refused);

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
    std::vector<uint32_t> row;
  };

  ListedRows(Vault& vault, const Mapping& mapping, Source source, std::vector<std::string> headings)
      : vault_(vault),
        memory_(vault, *mapping.type),
        source_(std::move(source)),
        marker_(mapping, std::move(headings)) {}

  // Returns what MarksOfRow::FindIn says of the marks from before this run.
  std::optional<uint32_t> FindStored(const ImportedRow& row, const MarksOfRow& marks) const;
  void AddPresent(uint64_t number, const std::vector<uint32_t>& row);
  void NoteAbsentRows();

  Vault& vault_;
  RowMemory memory_;
  Source source_;
  RowMarker marker_;
  bool has_read_row_ = false;
  RowMarks marks_, unconfirmed_;                            // as they were before this run
  RowMarks present_marks_, newly_unconfirmed_, confirmed_;  // of the numbers that this table has
  std::vector<WaitingMark> waiting_marks_;
  Versions listed_;
  std::map<uint8_t, Versions> with_empty_cell_;
};

}  // namespace symbolon::office
