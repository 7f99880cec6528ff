#pragma once
// Command-line options and start-up for a server's periodic tasks, such as scheduled backups.

#include "app/admin/periodic_tasks.h"
#include "cli/office.h"

namespace symbolon::cli {

struct BackupArguments {
  office::BackupSchedule schedule;
  std::string passphrase_file;
};
void AddBackupSchedule(CLI::App& command, BackupArguments& arguments);

// Starts the periodic tasks, which run until the result is destroyed. Passphrases are read from the given files, or
// from the terminal.
absl::StatusOr<std::list<PeriodicTask>> StartPeriodicTasks(const Console& console,
                                                           app::Application& application,
                                                           const std::string& passphrase_file,
                                                           const BackupArguments& backups,
                                                           bool exchanges_notices = false);

}  // namespace symbolon::cli
