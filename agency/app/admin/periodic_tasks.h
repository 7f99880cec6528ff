#pragma once
// Operations that must be repeated for as long as an office works, and the tasks that repeat them while a desk, a service or
// a connector runs.

#include <absl/time/time.h>

#include <chrono>
#include <functional>
#include <list>

#include "app/core/application.h"
#include "app/core/operation.h"
#include "client/periodic_task.h"
#include "office/model/recovery.h"

namespace symbolon::app {

// Waits for at most this long, and returns whether the program is ending. Long work stops then.
using EndsWithin = std::function<bool(absl::Duration)>;

// Makes a backup if the folder has no recent one, and deletes the oldest.
struct BackUpIfDue {
  static constexpr Policy kPolicy{"periodic backup", Right::kAdminister, Audit::kChange};
  office::BackupSchedule schedule{};
  struct Reply : Done {
    std::string erasures_stamp{};
  };
  Reply last{};
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives look-up tags to the batches that are new since the last run, unless a large table is being published.
struct TagNewRecords {
  static constexpr Policy kPolicy{"periodic tagging", Right::kManageLookUps, Audit::kChange};
  struct Reply : Done {
    office::RecordId seen{}, done_below{};
    std::chrono::steady_clock::time_point next_full_pass{};
  };
  Reply last{};
  EndsWithin ends_within = [](absl::Duration) { return false; };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Signs all status lists anew, and hands them to the agency's node.
struct PublishStatusLists {
  static constexpr Policy kPolicy{"signer lists", Right::kAdminister, Audit::kNone};
  struct Reply {
    uint64_t lists = 0;
    std::string url;
    SYMBOLON_FIELDS(lists);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Signs the lists that are due, or older than twelve hours. It does nothing while the vault is missing or locked.
struct RenewStatusLists {
  static constexpr Policy kPolicy{"periodic status-lists", Right::kAdminister, Audit::kNone};
  using Reply = Done;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Compares new deaths with the records, and exchanges the notices that are due. A problem with a partner is Unavailable.
struct ExchangeDueNotices {
  static constexpr Policy kPolicy{"periodic notices", Right::kDecideDeaths, Audit::kChange};
  EndsWithin ends_within = [](absl::Duration) { return false; };
  bool only_compares = false;  // exchanges no notices; does nothing while the vault is missing or locked
  using Reply = Done;
  absl::StatusOr<Reply> Run(Context& context) const;
};

struct PeriodicOptions {
  office::BackupSchedule backups{};  // no backups are made unless it names a folder
  AskPassphrase ask_passphrase{};    // asks for the vault's passphrase
  bool asks_a_person = true;  // `ask_passphrase` prompts a person, so status lists alone do not call it
  bool exchanges_notices = false;
};

// Starts the tasks that the profile and the options call for. They stop when the result is destroyed, and `application` must
// outlive them. A passphrase unlocks the vault for the tasks only, not for the application's other callers.
absl::StatusOr<std::list<PeriodicTask>> StartPeriodicTasks(Application& application,
                                                           const PeriodicOptions& options);

}  // namespace symbolon::app
