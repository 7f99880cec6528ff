#pragma once
// Reads a registry's export. Each row gives a record, or the reasons why it gives none. Memory does not grow
// with the file, except for 48-96 bytes a row that serve to find repeated keys, and half as many to find people who
// are there twice.

#include <absl/status/statusor.h>

#include <memory>
#include <optional>

#include "office/import/column_check.h"
#include "office/import/key_index.h"
#include "office/import/row_mapper.h"

namespace symbolon::office {

struct ImportOptions {
  FingerprintKey fingerprint_key{};  // 16 fresh random bytes
  int current_year = 0;              // decides the century of birth dates in the format MRZ
  std::string today = {};            // YYYY-MM-DD: nothing has happened later; empty: whatever the file says
  ChipReader read_chip = {};         // needed if the mapping names a column for EF.SOD
};

// The result of one row: either a complete and valid record, or at least one refusal.
struct ImportedRow {
  uint64_t line = 0;                       // physical line where the row starts, from 1
  std::optional<identity::Record> record;  // absent if there are refusals
  // Identifies the record for its issuer: the number in the key slot, with its parts (NumberInParts).
  Bytes key;
  std::vector<Refusal> refusals;
  std::vector<Refusal> warnings;  // it is allowed, but often a mistake

  bool ok() const { return refusals.empty(); }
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
  ~RecordReader();
  RecordReader(const RecordReader&) = delete;
  RecordReader& operator=(const RecordReader&) = delete;

  // Reads the next data row into `row`. False at the end of the file. A problem of the whole file (IsOfWholeFile) is
  // reported as the refusal of a row, after which the file ends. An error status comes from the file's `read`.
  absl::StatusOr<bool> Next(ImportedRow& row);
  // After the last row: columns that are evidently written in another way than the mapping says. If there is one, the rows
  // that seemed good must not be published either.
  std::vector<Refusal> Doubts() const;
  // After the first call of Next().
  const Table& table() const { return *table_; }
  // Whether the last row, which was good, has anything but a placeholder for the field.
  bool IsFilled(const FieldMapping& field) const { return mapper_.IsFilled(cells_.fields, field); }
  // The last row, and in it the column that a refusal names.
  RowAsItStands AsItStands(std::string_view column) const;

 private:
  RecordReader(Mapping mapping, ImportOptions options, TableFile file);

  absl::Status ReadHeader(ImportedRow& row);
  void FindColumns(ImportedRow& row);
  absl::Status FollowDateOrder();
  void ReadRow(ImportedRow& row);
  void CheckKey(const identity::Record& record, ImportedRow& row);
  void CheckPerson(const identity::Record& record, ImportedRow& row);
  std::string ColumnName(size_t position) const;
  std::string TextOf(const FieldMapping* field) const;

  Mapping mapping_;
  const std::string today_;
  const TableFile file_;
  std::unique_ptr<Table> table_;  // null: not opened yet
  TableRow cells_;
  std::unordered_map<std::string, size_t> positions_;  // of the mapping's columns
  std::vector<ColumnCheck> checks_;
  bool order_was_sought_ = false;
  RowMapper mapper_;
  KeyIndex keys_;
  KeyIndex people_;
  bool ended_ = false;
};

}  // namespace symbolon::office
