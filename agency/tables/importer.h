#pragma once
// Reads a registry's export. Each row gives a record, or the reasons why it gives none. Memory does not grow
// with the file, except for a few fingerprints a row that serve to find repeated keys, people and numbers (key_index.h).

#include <absl/status/statusor.h>

#include <deque>
#include <memory>
#include <optional>

#include "tables/column_check.h"
#include "tables/key_index.h"
#include "tables/row_mapper.h"
#include "tables/table_warnings.h"

namespace symbolon::office {

struct ImportOptions {
  FingerprintKey fingerprint_key{};  // 16 fresh random bytes
  int current_year = 0;              // decides the century of birth dates in the format MRZ
  std::string today = {};            // YYYY-MM-DD: nothing has happened later; empty: whatever the file says
  ChipReader read_chip = {};         // needed if the mapping names a column for EF.SOD
  std::shared_ptr<KeyOverflow> overflow = {};
  // Only rows are converted that an earlier reading of the same bytes has found good. They get no warnings, and no FindRepeated.
  bool is_checked = false;
};

// The result of one row: either a valid record, which is complete unless the row is short, or at least one refusal.
struct ImportedRow {
  uint64_t line = 0;                       // physical line where the row starts, from 1
  std::optional<identity::Record> record;  // absent if there are refusals
  // Identifies the record for its issuer: the number in the key slot, with its parts (NumberInParts).
  Bytes key;
  Bytes written;                    // the same as it stands in the row, if that differs
  std::optional<RowStatus> status;  // if the mapping reads one
  std::vector<Refusal> refusals;
  std::vector<Refusal> warnings;                         // it is allowed, but often a mistake
  std::shared_ptr<const identity::Record> incomplete{};  // what could be read of a refused row
  std::shared_ptr<const identity::Record>
      unmerged{};  // what was read, if `record` has since got values from the vault
  RowReading reading{};
  bool is_shifted = false;       // Only Salvage sets it. The cells may stand in other columns than their own.
  bool has_only_status = false;  // Mapping::only_statuses
  bool is_short = false;         // It has only a status, and lacks values that a record needs (short_row.h).
  // A list of statuses may repeat a number. Such a row has the refusal `duplicate_key`, but is good.
  bool is_only_repeated = false;

  bool ok() const { return refusals.size() == (is_only_repeated ? 1 : 0); }
  // Returns the record's number as the register writes it.
  const Bytes& AsRegistered() const { return written.empty() ? key : written; }
  // Returns the record, complete or not. It is null if the row could not be split into cells.
  const identity::Record* AsRead() const { return record ? &*record : incomplete.get(); }
  bool IsLeftOut() const { return status >= RowStatus::kLeaveOut; }
};

// A row between the steps of RecordReader.
struct RowInWork : ImportedRow {
  RowInWork() = default;
  RowInWork(RowInWork&&) = default;
  ~RowInWork();  // wipes the cells

  uint64_t place = 0;  // counts the rows from 0
  TableRow cells;
  std::vector<size_t> emptied;  // RecordReader::Convert reads the cells at these positions as empty.

 private:
  friend class RecordReader;
  const RowMapper* mapper_ = nullptr;  // null: the row tells of a problem with the header
  Fingerprint of_key_, of_key_and_names_;
  std::optional<Fingerprint> of_person_;
  struct PersonalNumber {
    const FieldMapping* field = nullptr;
    Fingerprint alone;
    std::optional<Fingerprint> with_names;  // if the person may have several rows
  };
  std::vector<PersonalNumber> personal_numbers_;
  size_t refusals_of_cells_ = 0;
};

// What stands in the file, for the person who has it. Personal data.
struct RowAsItStands {
  std::string whose;  // "0041/2023, Françoise KOUASSI"
  std::string value;  // in the column that is asked about
};

// Refuses the row for each date of what has happened that is later than `today` (YYYY-MM-DD).
void RefuseFutureDates(const Mapping& mapping, const std::string& today, const identity::Record& record,
                       ImportedRow& row);

// The table in the file that has most of the mapping's columns.
absl::StatusOr<std::unique_ptr<Table>> OpenTableFor(const Mapping& mapping, const TableFile& file);

// Reads one file. Not thread-safe. Nothing of a file may be published before the whole file was read without
// a refusal. To publish, read the file a second time or keep the records.
class RecordReader {
 public:
  // Only Next() reads `file`, which must live as long as the reader.
  static absl::StatusOr<std::unique_ptr<RecordReader>> Create(Mapping mapping, ImportOptions options,
                                                              TableFile file);
  RecordReader(const RecordReader&) = delete;
  RecordReader& operator=(const RecordReader&) = delete;

  // Reads the next data row into `row`. False at the end of the file. A problem of the whole file (IsOfWholeFile) is
  // reported as the refusal of a row, after which the file ends. An error status comes from the file's `read`.
  absl::StatusOr<bool> Next(ImportedRow& row);
  // The same in three steps. Rows pass the first and the last in order, on one thread. Meanwhile other threads may convert
  // rows. Who knows that no key is repeated may leave out the last step.
  absl::StatusOr<bool> Cut(RowInWork& row);
  void Convert(RowInWork& row) const;
  absl::Status FindRepeated(RowInWork& row);
  // The part of Convert that sets the status. The cells must have no problem.
  void ReadStatus(RowInWork& row) const;
  // Reads of a refused row what it can: the key, the status and a record that may lack any value. Of a row with too many or too
  // few cells, any cell may give the status, and there is a result for each number that it may have. Each has the row's refusals.
  std::vector<ImportedRow> Salvage(const RowInWork& row) const;
  // A hint, a row or two before FindRepeated.
  void Expect(const RowInWork& row) const;
  // After the last row: columns that are evidently written in another way than the mapping says. If there is one, the rows
  // that seemed good must not be published either.
  std::vector<Refusal> MisreadColumns() const;
  // After the last row: what only the whole table shows (table_warnings.h).
  absl::StatusOr<std::vector<Refusal>> Warnings();
  // After the first call of Next().
  const Table& table() const { return *table_; }
  const ColumnPositions& positions() const { return positions_; }
  // Whether a good row has anything but a placeholder for the field. Thread-safe.
  static bool IsFilled(const RowInWork& row, const FieldMapping& field) {
    return row.mapper_->IsFilled(row.cells.fields, field);
  }
  // The row, and in it the column that a refusal names.
  RowAsItStands AsItStands(const RowInWork& row, std::string_view column) const;

 private:
  RecordReader(Mapping mapping, ImportOptions options, TableFile file);

  absl::Status ReadHeader(ImportedRow& row);
  void FindColumns(ImportedRow& row);
  absl::Status FollowDateOrder();
  void BeginConversion();
  void ReadRow(const TableRow& cells, RowInWork& row) const;
  std::optional<RowStatus> StatusIn(const std::vector<std::string>& cells) const;
  std::optional<RowStatus> StatusInAnyCell(const std::vector<std::string>& cells) const;
  std::vector<ImportedRow> ReadShifted(const RowInWork& row) const;
  ImportedRow ReadCells(const RowInWork& row, const std::vector<std::string>& cells) const;
  void TakeFingerprints(const identity::Record& record, RowInWork& row) const;
  void TakePersonalNumbers(const identity::Record& record, RowInWork& row) const;
  absl::Status FindSharedNumbers(RowInWork& row);
  void NoticeSum(RowInWork& row) const;
  std::string ColumnName(size_t position) const;
  std::string TextOf(const TableRow& cells, const FieldMapping* field) const;

  Mapping mapping_;
  const ImportOptions options_;
  const TableFile file_;
  std::unique_ptr<Table> table_;  // null: not opened yet
  RowInWork next_;                // of Next()
  uint64_t rows_ = 0;
  ColumnPositions positions_;  // of the mapping's columns
  std::vector<ColumnCheck> checks_;
  std::vector<size_t> checked_positions_;
  std::optional<TableWarnings> warnings_;
  bool order_was_sought_ = false;
  // When the order of dates changes, rows that are under way keep their mapper.
  std::deque<Mapping> mappings_;
  std::deque<RowMapper> mappers_;
  KeyIndex keys_;
  bool ended_ = false;
};

}  // namespace symbolon::office
