#pragma once
// Operations for auditing an office's log of who did what. They reveal nothing of a record but its register number.

#include "app/operations/log_entry.h"

namespace symbolon::app {

// Returns the newest log lines that match the filters, in chronological order.
struct ShowLog {
  static constexpr Policy kPolicy{"log show", Right::kReadLog, Audit::kNone};
  std::optional<office::RecordId> id{};  // filters by record; the id of any of its versions will do
  // `actor` filters by who acted, and `act` by the kind of action, such as "revoke".
  std::string actor{}, act{};
  uint64_t before = 0;                    // If not 0, only lines with smaller numbers match.
  size_t most = office::LogQuery().most;  // the maximum number of lines
  std::string from{}, to{};               // the first and the last day, as YYYY-MM-DD in UTC
  std::string by_office{};                // the code of the office for which the actor was working
  std::string number{};                   // a register number, or OFFICE:NUMBER
  SYMBOLON_FIELDS(id, actor, act, before, from, to, by_office, number);
  struct Reply {
    bool ok = false;  // none of the lines is damaged
    // The log's line count and last hash, as "LINES:HASH".
    std::string head;
    // Whether older lines may match too.
    bool more = false;
    std::vector<LogEntry> lines;
    SYMBOLON_FIELDS(ok, head, more, lines);
    ExitCode exit_code() const { return ok ? kOk : kNotVerified; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Returns the clerks and services that were unusually busy on one of the last seven days.
struct ListUnusualDays {
  static constexpr Policy kPolicy{"log unusual", Right::kReadLog, Audit::kNone};
  SYMBOLON_FIELDS();
  struct Day : office::UnusualDay {
    std::string day, actor_office;
    SYMBOLON_FIELDS(day, actor, actor_office, act, count, usual, is_first);
  };
  struct Reply {
    // Whether activity is counted at all. Only a vault that several offices share counts it.
    bool counted = false;
    std::vector<Day> unusual;
    // The number of unusual days that the list omits.
    uint64_t more = 0;
    SYMBOLON_FIELDS(counted, unusual, more);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// The result of checking an exported log: the first fault, or else the line count and the head of the hash chain.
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
  // If set to the code of a merged office, the log of that office's former vault is exported.
  std::string merged{};
  std::string head{};  // If set to the head of an earlier export, only later lines are exported.
  // `id` and the fields below filter a CSV export, with the same meanings as in ShowLog.
  std::optional<office::RecordId> id{};
  std::string actor{}, act{}, from{}, to{}, by_office{}, number{};
  SYMBOLON_FIELDS(out, head, id, actor, act, from, to, by_office, number);
  using Reply = LogExport;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Verifies the exported log in `file`. Also checks that it extends the earlier export `since`, or the log whose head
// was `head`. It needs no vault.
struct CheckLog {
  static constexpr Policy kPolicy{"log check", Right::kReadLog, Audit::kNone};
  File file{}, since{};
  std::string head{};
  SYMBOLON_FIELDS(file, since);
  using Reply = LogExport;
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
