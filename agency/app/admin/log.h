#pragma once
// Operations for the auditor of an office's log. Of a record, they show at most the register number.

#include "app/operations/log_entry.h"

namespace symbolon::app {

// Gives the newest lines that match, the oldest of them first.
struct ShowLog {
  static constexpr Policy kPolicy{"log show", Right::kReadLog, Audit::kNone};
  std::optional<office::RecordId> id{};  // any version of the record
  std::string actor{}, act{};
  uint64_t before = 0;  // only lines with smaller numbers; 0: all
  size_t most = office::LogQuery().most;
  std::string from{}, to{};  // the first and the last day, as YYYY-MM-DD in UTC
  std::string by_office{};   // the code of the office for which the actor was working
  std::string number{};      // a register number, or OFFICE:NUMBER
  SYMBOLON_FIELDS(id, actor, act, before, from, to, by_office, number);
  struct Reply {
    bool ok = false;  // none of the lines is damaged
    std::string head;
    bool more = false;
    std::vector<LogEntry> lines;
    SYMBOLON_FIELDS(ok, head, more, lines);
    ExitCode exit_code() const { return ok ? kOk : kNotVerified; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives the clerks and services that were unusually busy on one of the last seven days.
struct ListUnusualDays {
  static constexpr Policy kPolicy{"log unusual", Right::kReadLog, Audit::kNone};
  SYMBOLON_FIELDS();
  struct Day : office::UnusualDay {
    std::string day, actor_office;
    SYMBOLON_FIELDS(day, actor, actor_office, act, count, usual, is_first);
  };
  struct Reply {
    bool counted = false;  // false unless the vault is shared: no other counts activity
    std::vector<Day> unusual;
    uint64_t more = 0;
    SYMBOLON_FIELDS(counted, unusual, more);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// The verdict on an export: its first fault, or else the number of its lines and the log's head.
struct LogExport {
  bool ok = false;
  std::string file, key, fault;
  Omittable<uint64_t> lines{};
  Omittable<std::string> head{};
  std::optional<uint64_t> earlier_lines{};  // the length of the log that this export continues
  SYMBOLON_FIELDS(ok, file, key, fault, lines, head);
  ExitCode exit_code() const { return ok ? kOk : kNotVerified; }
};

// Writes the log as signed JSON lines, or as a table if `out` ends in .csv.
struct ExportLog {
  static constexpr Policy kPolicy{"log export", Right::kReadLog, Audit::kChange};
  File out{};
  std::string merged{};                  // the code of an office, for the log of its former vault
  std::string head{};                    // only the lines after this head of an earlier export
  std::optional<office::RecordId> id{};  // this and the rest filter a table, as in ShowLog
  std::string actor{}, act{}, from{}, to{}, by_office{}, number{};
  SYMBOLON_FIELDS(out, head, id, actor, act, from, to, by_office, number);
  using Reply = LogExport;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Checks an export, and that it continues the export `since` or the log that had `head`. It needs no vault.
struct CheckLog {
  static constexpr Policy kPolicy{"log check", Right::kReadLog, Audit::kNone};
  File file{}, since{};
  std::string head{};
  SYMBOLON_FIELDS(file, since);
  using Reply = LogExport;
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
