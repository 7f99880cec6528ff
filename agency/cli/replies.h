#pragma once
// Prints the replies that several commands share, for people: changes of records, the tasks of a recovery
// (docs/guides/recovery.md), and lines of the office's log.

#include <vector>

#include "app/operations/log_entry.h"
#include "app/operations/record_changes.h"
#include "app/tasks/tasks.h"
#include "cli/console.h"

namespace symbolon::cli {

void PrintProblems(const Console& console, const std::vector<office::RecordProblem>& problems);

// Prints whose records they are, what will differ, and the warnings. `console` must outlive the result.
app::PreviewChange ChangePreview(const Console& console);
void PrintCauseSources(const Console& console, const std::vector<app::CauseSource>& sources);
void PrintChange(const Console& console, const app::ChangeReply& reply);

void PrintRecoveryTasks(const Console& console, const app::RecoveryTasks& tasks);
void PrintRevived(const Console& console, const app::ListRevived::Reply& reply);

void PrintLogEntries(const Console& console, const std::vector<app::LogEntry>& entries);

}  // namespace symbolon::cli
