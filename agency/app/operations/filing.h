// Operations that renumber records, or transfer them to another office. They change only the vault (the local record
// store), so issued certificates keep their status. After an interruption, repeat the request to resume.
#pragma once

#include <string>
#include <vector>

#include "app/operations/records.h"

namespace symbolon::app {

// Assigns the register numbers in a table to published records. The records can still be found by their old numbers.
struct RenumberRecords {
  static constexpr Policy kPolicy{"records renumber", Right::kManageOffice, Audit::kChange};
  File file{}, mapping{};
  bool check = false;  // a dry run, which changes nothing
  bool yes = false;    // skips the confirmation prompt
  SYMBOLON_FIELDS(file, mapping, check, yes);
  std::string sheet{};  // the worksheet to read, if `file` is a workbook

  struct Change {
    uint64_t line = 0;
    std::string before{}, after{};
    SYMBOLON_FIELDS(line, before, after);
  };
  struct Reply {
    bool checked_only = false;
    uint64_t renumbered = 0;
    uint64_t unchanged = 0;       // rows whose record already has that number
    uint64_t without_record = 0;  // rows that are new, or whose record was not recognised
    uint64_t waiting = 0;         // rows of `without_record` that will be held for a decision when published
    uint64_t refused = 0;         // rows that could not be read, or that are another office's
    std::vector<Change> changes{};  // the first hundred
    SYMBOLON_FIELDS(checked_only, renumbered, unchanged, without_record, waiting, refused, changes);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Transfers the selected records, or all records of the office `from`, to the office `to`. Transferring all records
// closes `from` unless `keep_open` is set. A closed office accepts no registrations until it receives records again.
struct HandOverRecords {
  static constexpr Policy kPolicy{"records hand-over", Right::kAdminister, Audit::kChange};
  std::string from{}, to{};  // codes of offices; "*" is the agency itself, which never closes
  RecordSelector records{};
  std::string list{};  // a file with one register number in each line
  bool keep_open = false;
  bool check = false;  // a dry run, which changes nothing
  bool yes = false;    // skips the confirmation prompt

  struct Reply {
    bool checked_only = false;
    uint64_t handed_over = 0;  // including revoked and erased records
    uint64_t renumbered = 0;   // records renumbered to CODE-NUMBER, because `to` already uses their number
    bool closed = false;
    SYMBOLON_FIELDS(checked_only, handed_over, renumbered, closed);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
