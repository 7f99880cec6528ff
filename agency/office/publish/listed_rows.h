#pragma once
// Compares a table's rows with what its source has listed before, and remembers them for the next run.

#include <functional>
#include <map>
#include <vector>

#include "office/model/run_memory.h"
#include "office/publish/row_marks.h"
#include "office/rules/match.h"
#include "office/vault/sources/row_memory.h"
#include "office/vault/vault.h"
#include "tables/importer.h"

namespace symbolon::office {

// Not thread-safe.
class ListedRows {
 public:
  // The table's source is that of the vault's author. `runs` must outlive the result.
  static absl::StatusOr<ListedRows> Read(Vault& vault, const std::string& file, const Mapping& mapping,
                                         const RunMemory& runs);

  // How a suspended or revoked row that would change its record relates to what its source has done before.
  enum class Repetition : uint8_t {
    kNewAct,
    kOverruled,  // It has taken effect before, and a clerk has taken that back.
    kReturned,   // It is such a suspending row, but has been absent since. So it is a new act too.
  };
  absl::StatusOr<Repetition> RepetitionOf(const ImportedRow& row, const TableRow& cells, RecordId id);
  // Tells whether a list of statuses has sent this number before any record had it, and no register has called it valid since.
  bool IsUnconfirmed(const ImportedRow& row) const;
  // Returns a short hash of the row's status and cells. It stays the same when values are only written in another way.
  uint32_t MarkOfRow(const ImportedRow& row, const TableRow& cells) const;

  // Call it for each good row.
  void NoteValues(const ImportedRow& row, const Comparison& found, bool is_attested);
  // Notes that the source calls a record valid, also by a row with a mistake.
  void NoteValid(const ImportedRow& row);
  // Notes a suspended or revoked row whose status holds already, or else will hold once the table has changed `waits_for`.
  // That is kNoRecord for a row without a record.
  void NoteEnding(const ImportedRow& row, const TableRow& cells, std::optional<RecordId> waits_for);
  // Call it before any row is published, so that no interruption lets a record count as confirmed.
  absl::Status StoreUnconfirmed();
  // Stores the other notes. `has_changed` tells whether the table has changed a record. A refused table confirms nothing.
  absl::Status Store(const std::function<bool(RecordId)>& has_changed, bool is_refused);
  // Call it after Store. It notes since when the source's suspending rows are missing.
  void NoteLastListed(RunMemory& runs) const;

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

  ListedRows(Vault& vault, const Mapping& mapping, Source source, std::vector<std::string> headings,
             const RunMemory& runs)
      : vault_(vault),
        runs_(runs),
        memory_(vault, *mapping.type),
        source_(std::move(source)),
        marker_(mapping, std::move(headings)) {}

  // Returns what MarksOfRow::FindIn says of the marks from before this run.
  std::optional<uint32_t> FindStored(const ImportedRow& row, const MarksOfRow& marks) const;
  // Tells whether no table has had the number for as long as its source needs to send all parts of its list.
  bool WasAbsent(uint64_t number) const;
  void AddPresent(uint64_t number, const std::vector<uint32_t>& row);
  void NoteAbsentRows();

  Vault& vault_;
  const RunMemory& runs_;
  RowMemory memory_;
  Source source_;
  RowMarker marker_;
  bool has_read_row_ = false;
  RowMarks marks_, unconfirmed_;                            // as they were before this run
  RowMarks present_marks_, newly_unconfirmed_, confirmed_;  // of the numbers that this table has
  std::vector<uint64_t> newly_absent_;
  std::vector<WaitingMark> waiting_marks_;
  Versions listed_;
  std::map<uint8_t, Versions> with_empty_cell_;
};

}  // namespace symbolon::office
