#pragma once
// Prints the replies that several commands share as human-readable text: record changes, the tasks after a vault
// recovery (docs/guides/recovery.md), and lines of the office's log.

#include <string>
#include <vector>

#include "app/operations/log_entry.h"
#include "app/operations/record_changes.h"
#include "app/tasks/tasks.h"
#include "cli/console.h"

namespace symbolon::cli {

std::string OpenRequestText(const app::OpenRequest& request);
void PrintLapsed(const Console& console, const std::vector<app::LapsedView>& lapsed);
void PrintProblems(const Console& console, const std::vector<office::RecordProblem>& problems);

// Returns a callback that previews a change: it prints the people concerned, the differences and the warnings.
// `console` must outlive the callback.
app::PreviewChange ChangePreview(const Console& console);

void PrintCauseSources(const Console& console, const std::vector<app::CauseSource>& sources);
void PrintChange(const Console& console, const app::ChangeReply& reply);
// Returns a text such as "birth 17/2024 is revoked (attestation 3)". `records` may be empty.
std::string NewStatusText(const std::string& records,
                          const std::vector<office::AttestationNumber>& attestations,
                          const std::string& status);

void PrintRecoveryTasks(const Console& console, const app::RecoveryTasks& tasks);
void PrintRevived(const Console& console, const app::ListRevived::Reply& reply);

void PrintLogEntries(const Console& console, const std::vector<app::LogEntry>& entries);
// Prints who did what to one record, and when, and then who has seen it. It leaves out the vault's IDs.
void PrintHistory(const Console& console, const std::vector<app::LogEntry>& history);

}  // namespace symbolon::cli
