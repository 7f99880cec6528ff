#pragma once
// The work queue, which lists all of the caller's pending tasks. The cost of a call depends on the requested page, not
// on the total number of tasks.

#include <optional>
#include <string>
#include <vector>

#include "app/tasks/tasks.h"

namespace symbolon::app {

inline constexpr size_t kTasksOnPage = 20;
inline constexpr size_t kMostCountedToPrint = 1000;

// The number of tasks of one kind. In queue order, the kinds are "approval", "notice" (a report from or to a partner),
// "case" (a doubtful row or record), "draft", "refused" (input that was not published) and "print".
struct TaskCount {
  std::string kind;
  uint64_t count = 0;  // Counting stops at kTasksOnPage, and then sets `more`.
  bool more = false;
  SYMBOLON_FIELDS(kind, count, more);
};

struct TaskRow {
  std::string kind;
  // An approval has the status of an OpenRequest, or is "returned" (rejected) or "lapsed" (closed for another reason). A
  // notice is "to_compare" (incoming) or "to_release" (outgoing). A case is "held" (a row that awaits a decision),
  // "duplicate" or "to_review", and "asked" or "to_finish" while a request would settle it. A record to print is "print",
  // or "to_review" if OpenTasks::needs_review says so. For the other kinds, `status` equals `kind`.
  std::string status;
  uint64_t id = 0;  // the number of the request, notice, case or refusal
  std::string time;
  std::string topic{};  // a request's action, a case's reason, a draft's form, or a notice's partner
  std::string title{};  // the name of the file or the clerk, if the task is not about one person
  std::string record_type{}, number{};
  Attributes names{};
  std::optional<AttestationNumber> attestation_number{};
  Omittable<std::string> draft{};  // the text of the caller's draft, or of a call saved for approval
  Omittable<RefusedInput> refused{};
  RecordId record{};
  Omittable<std::string> why{};  // why a request was returned or has lapsed, as in LapsedView
  SYMBOLON_FIELDS(kind, status, id, time, topic, title, record_type, number, names, attestation_number, draft,
                  refused, why);
};

// Returns the tasks that wait for a decision and are no case: requests for approval and notices, at most kTasksOnPage of each,
// with their people's names. The kind "column" is a column that may be a status, and "recovery" an unfinished recovery.
absl::StatusOr<std::vector<TaskRow>> ListOtherDecisions(Context& context);

struct DecisionCount {
  uint64_t count = 0;
  bool more = false;  // Counting has stopped early.
  SYMBOLON_FIELDS(count, more);

  // Returns a sentence such as "3 tasks wait for a decision".
  std::string Sentence() const;
};

// Counts those tasks and the cases. It shows no names and logs nothing.
absl::StatusOr<DecisionCount> CountDecisions(Context& context);

// Counts the tasks of each kind. It shows no names and logs nothing, so pages can poll it.
struct CountQueue {
  static constexpr Policy kPolicy{"tasks counts", Right::kManageOffice, Audit::kNone};
  bool without_imports = false;  // as in ListQueue
  SYMBOLON_FIELDS(without_imports);
  struct Reply {
    std::vector<TaskCount> counts;
    std::vector<std::string> needs_approval;  // the acts for which even one record needs a second clerk
    SYMBOLON_FIELDS(counts, needs_approval);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Returns one page of tasks with the names of the people concerned, which the audit log notes as a list.
struct ListQueue {
  static constexpr Policy kPolicy{"tasks queue", Right::kManageOffice, Audit::kView};
  std::string kind{};  // If this is empty, the page has all kinds.
  uint64_t page = 0;   // The first page is 0.
  // Records that tables have published are not listed for printing, and the others are counted up to kMostCountedToPrint.
  bool without_imports = false;
  SYMBOLON_FIELDS(kind, page, without_imports);
  struct Reply {
    std::vector<TaskRow> rows;
    bool more = false;
    std::vector<TaskCount> counts;
    OfficeAlerts alerts;
    SYMBOLON_FIELDS(rows, more, counts, alerts);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
