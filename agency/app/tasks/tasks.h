#pragma once
// Operations on the work that waits for the caller's office, including what a person has to decide or check after a vault
// was restored or lost (docs/guides/recovery.md). An `item` is the name by which a task is dismissed.

#include <optional>
#include <string>
#include <vector>

#include "app/core/record_view.h"
#include "app/notices/incoming.h"

namespace symbolon::office {
class Waiting;
struct Unpublished;
}  // namespace symbolon::office

namespace symbolon::app {

// Names a record by its numbers alone, because its holder may have had the rest erased.
struct RecordNumbers {
  AttestationNumber attestation_number{};
  std::string record_type, number, number_as_registered;
  SYMBOLON_FIELDS(attestation_number, record_type, number, number_as_registered);
};

// A record that was changed on the ledger without this vault.
struct UndecidedRecord : RecordNumbers {
  std::string change, advice;
  SYMBOLON_MORE_FIELDS(RecordNumbers, change);
};

// A lost batch whose attestations were not all valid. New rows up to its time wait for a decision.
struct HeldRows {
  std::string item, time;
  uint64_t not_valid = 0;
  SYMBOLON_FIELDS(item, time, not_valid);
};

// The database has lost what was done between this time and a recovery. Each office dismisses the item for itself.
struct LostWork {
  std::string item, since;
  SYMBOLON_FIELDS(item, since);
};

struct RecoveryTasks {
  bool restoring = false;  // the vault has yet to be compared with the ledger
  uint64_t undecided_count = 0;
  std::vector<UndecidedRecord> undecided{};
  std::vector<HeldRows> held{};
  std::vector<LostWork> enter_again{};
  SYMBOLON_FIELDS(restoring, undecided_count, undecided, held, enter_again);
};
// Fills in what the caller may decide, for an operation that has opened the vault.
absl::Status ListRecoveryTasks(Context& context, RecoveryTasks& tasks, bool with_records = true);
// Revokes the attestations that the vault lacks. It asks first, unless `yes`.
absl::Status RevokeWhatIsLost(Context& context, bool yes);

// Lists the valid records that an earlier release may have brought back after they had ended. It reads all records.
struct ListRevived {
  static constexpr Policy kPolicy{"records revived", Right::kRead, Audit::kView};
  struct Record : RecordNumbers {
    std::optional<AttestationNumber> earlier;  // office::Doubt explains these two.
    std::string why;
    SYMBOLON_MORE_FIELDS(RecordNumbers, earlier, why);
  };
  struct Reply {
    std::vector<Record> records;
    SYMBOLON_FIELDS(records);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Rows of a table, a whole file or a single record that was not published. office::Unpublished explains the fields.
struct RefusedInput {
  std::string item;
  uint64_t id = 0;
  std::string time, kind, by, name, reason;
  uint64_t rows = 0, not_kept = 0;
  bool restricted = false;
  uint64_t keep_years = 0;
  SYMBOLON_FIELDS(item, id, time, kind, by, name, reason, rows, not_kept, restricted, keep_years);
};

RefusedInput RefusedInputOf(const office::Unpublished& one);

// Describes what needs attention in the office as a whole.
struct OfficeAlerts : RecoveryTasks {
  // What the ledger has not confirmed: `count` new records, and `changes` to others.
  struct Unsent {
    uint64_t count = 0, changes = 0;
    std::vector<RecordView> records;
    bool more = false;
    SYMBOLON_FIELDS(count, records, changes, more);
  };
  // Records that will be destroyed within 90 days.
  struct Expiring {
    uint64_t count = 0;
    bool more = false;
    std::string first;  // the earliest date
    SYMBOLON_FIELDS(count, more, first);
  };
  // A column with texts that may be a status. Dismissing it declares that they are not.
  struct Column {
    std::string item, time, table, column;
    SYMBOLON_FIELDS(item, time, table, column);
  };

  bool has_vault = false, on_server = false;
  std::optional<Unsent> unsent;
  bool lists_due = false;  // the status lists lack a change
  std::optional<std::string> last_backup;
  std::string backup_failure;
  std::optional<Expiring> expiring;
  std::vector<Column> columns;
  SYMBOLON_MORE_FIELDS(RecoveryTasks, has_vault, on_server, unsent, lists_due, last_backup, backup_failure,
                       expiring, columns);
};
// Fills in the alerts, for an operation that has opened the vault.
absl::Status ListAlerts(Context& context, office::Waiting& waiting, bool with_records, OfficeAlerts& alerts);

// The lists have the newest first. Lists and counts are bounded, and a `more` says that the bound was reached.
struct Tasks : OfficeAlerts {
  // Two or more valid records that seem to be about one person.
  struct Duplicate {
    std::string item, time;
    std::vector<RecordView> records{};
    SYMBOLON_FIELDS(item, time, records);
  };
  struct Unprinted {
    std::string item;
    uint64_t count = 0;
    bool more = false;
    std::string since, attestations;
    SYMBOLON_FIELDS(item, count, more, since, attestations);
  };
  struct Request {
    uint64_t request = 0;
    std::string clerk, approver;
    SYMBOLON_FIELDS(request, clerk, approver);
  };
  // A request that has ended without an approval. Only its author learns who has returned it, and why.
  struct Lapsed {
    std::string item;
    uint64_t request = 0;
    std::string time, clerk, why, counts;
    Omittable<std::string> returned_by{}, reason{};
    SYMBOLON_FIELDS(item, request, time, clerk, why, returned_by, reason);
  };

  std::vector<RefusedInput> refused;
  std::vector<Duplicate> duplicates;
  uint64_t duplicate_count = 0;
  bool more_refused = false, more_duplicates = false;
  std::optional<Unprinted> to_print;
  NoticeCounts notices;
  std::vector<Request> requests;
  std::vector<Lapsed> lapsed;
  Omittable<bool> merged_keys_valid;
  uint64_t case_count = 0;
  bool more_cases = false;
  SYMBOLON_MORE_FIELDS(OfficeAlerts, refused, more_refused, duplicates, duplicate_count, more_duplicates,
                       to_print, notices, requests, lapsed, merged_keys_valid, case_count, more_cases);
};

// Gives the tasks with counts in the place of records. It logs no view, so pages can poll it.
struct SummarizeTasks {
  static constexpr Policy kPolicy{"tasks summary", Right::kRead, Audit::kNone};
  SYMBOLON_FIELDS();
  using Reply = Tasks;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// The changes that ListTasks and ExportRefused make before they reply.
struct TaskChanges {
  bool send = false;  // send again what the ledger has not confirmed
  std::vector<std::string> dismiss{};
  bool yes = false;          // do not ask before a lost batch is dismissed or revoked
  bool revoke_lost = false;  // revoke the attestations that the vault lacks; at a desk, only a supervisor may
  SYMBOLON_FIELDS(send, dismiss, yes, revoke_lost);
};

// Gives the tasks with their records.
struct ListTasks : TaskChanges {
  static constexpr Policy kPolicy{"records waiting", Right::kManageOffice, Audit::kChange};
  bool without_records = false;
  bool checks_merged_keys = false;  // for an administrator, who can have the keys of merged offices stopped
  SYMBOLON_MORE_FIELDS(TaskChanges, without_records);
  using Reply = Tasks;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Writes refused rows as CSV, or a refused record as JSON. NotFound (`waits_no_more`) if they are gone.
struct ExportRefused : TaskChanges {
  static constexpr Policy kPolicy{"records refused", Right::kManageOffice, Audit::kChange};
  uint64_t refused = 0;  // RefusedInput::id
  File out{}, mapping_out{};
  SYMBOLON_MORE_FIELDS(TaskChanges, refused, out, mapping_out);
  struct Reply {
    std::vector<RefusedInput> refused;
    std::string file;
    SYMBOLON_FIELDS(refused, file);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
