// Operations that give records other numbers, or another office. They change only the vault, so all papers keep their
// status. After an interruption, repeating the request resumes it.
#pragma once

#include <string>
#include <vector>

#include "app/operations/records.h"

namespace symbolon::app {

// Files published records under the numbers that a table now gives them. Their former numbers still find them.
struct RenumberRecords {
  static constexpr Policy kPolicy{"records renumber", Right::kManageOffice, Audit::kChange};
  File file{}, mapping{};
  bool check = false;  // changes nothing
  bool yes = false;
  SYMBOLON_FIELDS(file, mapping, check, yes);
  std::string sheet{};

  struct Change {
    uint64_t line = 0;
    std::string before{}, after{};
    SYMBOLON_FIELDS(line, before, after);
  };
  struct Reply {
    bool checked_only = false;
    uint64_t renumbered = 0;
    uint64_t unchanged = 0;       // rows whose number finds their record already
    uint64_t without_record = 0;  // rows that are new, or whose record was not recognised
    uint64_t waiting = 0;         // rows of `without_record` that will be held for a decision when published
    uint64_t refused = 0;         // rows that could not be read, or that are another office's
    std::vector<Change> changes{};  // the first hundred
    SYMBOLON_FIELDS(checked_only, renumbered, unchanged, without_record, waiting, refused, changes);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives an office the selected records, or all that `from` has. In that case `from` is closed, and takes no registrations
// until it is handed records again.
struct HandOverRecords {
  static constexpr Policy kPolicy{"records hand-over", Right::kAdminister, Audit::kChange};
  std::string from{}, to{};  // codes of offices; "*" is the agency itself, which never closes
  RecordSelector records{};
  std::string list{};  // a file with one register number in each line
  bool keep_open = false;
  bool check = false;  // changes nothing
  bool yes = false;

  struct Reply {
    bool checked_only = false;
    uint64_t handed_over = 0;  // including revoked and erased records
    uint64_t renumbered = 0;   // `to` has their numbers already, so it files them as CODE-NUMBER
    bool closed = false;
    SYMBOLON_FIELDS(checked_only, handed_over, renumbered, closed);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
