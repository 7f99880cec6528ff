#pragma once
// An office's recurring maintenance operations, and the background tasks that run them in a server or a connector.

#include <absl/time/time.h>

#include <chrono>
#include <functional>
#include <list>

#include "app/core/application.h"
#include "app/core/operation.h"
#include "client/periodic_task.h"
#include "office/model/recovery.h"

namespace symbolon::app {

// Waits up to the given duration for shutdown, and returns true if it has begun. Long-running work must then stop.
using WaitForShutdown = std::function<bool(absl::Duration)>;

// Makes a backup unless the backup folder has a recent backup, and deletes the oldest backups.
struct BackUpIfDue {
  static constexpr Policy kPolicy{"periodic backup", Right::kAdminister, Audit::kChange};
  office::BackupSchedule schedule{};
  struct Reply : Done {
    // Detects changes to the file that lists erased records, and to its backup copy. While both are unchanged, the next
    // run does not read them.
    std::string erasures_stamp{};
  };
  Reply last{};  // the previous run's reply, which carries state between runs
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Adds look-up tags (the pseudonyms by which other agencies find a record) to the records published since the last run.
// It does nothing while a large table is being published.
struct TagNewRecords {
  static constexpr Policy kPolicy{"periodic tagging", Right::kManageLookUps, Audit::kChange};
  struct Reply : Done {
    // `seen` was the next unused record id during this run. All records with ids below `done_below` are tagged.
    office::RecordId seen{}, done_below{};
    std::chrono::steady_clock::time_point next_full_pass{};
  };
  Reply last{};  // the previous run's reply, which carries state between runs
  WaitForShutdown wait_for_shutdown = [](absl::Duration) { return false; };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Re-signs all status lists (the statuses of the office's wallet credentials and signed barcodes), and uploads them to
// the agency's node.
struct PublishStatusLists {
  static constexpr Policy kPolicy{"signer lists", Right::kAdminister, Audit::kNone};
  struct Reply {
    uint64_t lists = 0;
    std::string url;
    SYMBOLON_FIELDS(lists);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Signs the status lists that have pending changes, or are older than twelve hours. It does nothing while the vault is
// missing or locked.
struct RenewStatusLists {
  static constexpr Policy kPolicy{"periodic status-lists", Right::kAdminister, Audit::kNone};
  using Reply = Done;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Matches newly reported deaths against the records, and exchanges pending notices (reports of deaths, births and
// marriages) with partner offices. Fails with Unavailable if there is a problem with a partner.
struct ExchangeDueNotices {
  static constexpr Policy kPolicy{"periodic notices", Right::kDecideDeaths, Audit::kChange};
  WaitForShutdown wait_for_shutdown = [](absl::Duration) { return false; };
  // If true, deaths are matched but no notices are exchanged, and a missing or locked vault is skipped.
  bool only_compares = false;
  using Reply = Done;
  absl::StatusOr<Reply> Run(Context& context) const;
};

struct PeriodicOptions {
  office::BackupSchedule backups{};  // no backups are made unless it names a folder
  AskPassphrase ask_passphrase{};    // asks for the vault's passphrase
  // Whether `ask_passphrase` is interactive. If so, it is not called merely to sign status lists.
  bool asks_a_person = true;
  bool exchanges_notices = false;
};

// Starts the tasks that the profile and the options call for. They stop when the result is destroyed, and `application`
// must outlive them. A passphrase unlocks the vault for the tasks only, not for the application's other callers.
absl::StatusOr<std::list<PeriodicTask>> StartPeriodicTasks(Application& application,
                                                           const PeriodicOptions& options);

}  // namespace symbolon::app
