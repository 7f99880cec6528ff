#pragma once
// Operations on the pending tasks of the caller's office, including the decisions that are needed after its vault (the
// encrypted record store) was restored or lost (docs/guides/recovery.md). Each `item` field is the identifier to pass
// in TaskChanges::dismiss.

#include <optional>
#include <string>
#include <vector>

#include "app/core/lapsed_requests.h"
#include "app/core/record_view.h"
#include "app/notices/incoming.h"

namespace symbolon::office {
class Waiting;
struct Unpublished;
}  // namespace symbolon::office

namespace symbolon::app {

// Identifies a record without its attributes, because the person concerned may have had them erased.
struct RecordNumbers {
  AttestationNumber attestation_number{};
  std::string record_type, number, number_as_registered;
  SYMBOLON_FIELDS(attestation_number, record_type, number, number_as_registered);
};

// A record whose change on the ledger is unknown to this vault, so that a clerk must decide about it.
struct UndecidedRecord : RecordNumbers {
  std::string change, advice;
  SYMBOLON_MORE_FIELDS(RecordNumbers, change);
};

// A batch that is on the ledger but missing from the vault, and that includes revoked or suspended records. New rows
// dated up to `time` might repeat those records, so they are held for a clerk's decision.
struct HeldRows {
  std::string item, time;
  // The number of revoked or suspended records in the batch.
  uint64_t not_valid = 0;
  SYMBOLON_FIELDS(item, time, not_valid);
};

// Reports that the database has lost the work done between `since` and a recovery. Each office dismisses it separately.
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
// Fills in the recovery tasks that the caller may decide. The vault must be open.
absl::Status ListRecoveryTasks(Context& context, RecoveryTasks& tasks, bool with_records = true);
// Revokes the attestations on the ledger whose records the vault lacks. Asks for confirmation unless `yes` is set.
absl::Status RevokeMissingAttestations(Context& context, bool yes);

// Lists the valid records that an earlier software release may have revived after they were revoked or erased. It reads
// all records.
struct ListRevived {
  static constexpr Policy kPolicy{"records revived", Right::kRead, Audit::kView};
  struct Record : RecordNumbers {
    std::optional<AttestationNumber> earlier;  // the earlier record that contradicts this record, if any
    std::string why;  // a reason code from docs/reference/life.md#checking-the-whole-vault
    SYMBOLON_MORE_FIELDS(RecordNumbers, earlier, why);
  };
  struct Reply {
    std::vector<Record> records;
    SYMBOLON_FIELDS(records);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Input that was not published: rows of a table, a whole file or a single record.
struct RefusedInput {
  std::string item;
  uint64_t id = 0;
  // `kind` is "rows", "file" or "record". `by` is who tried to publish. `name` is the file name or the record type.
  // `reason` is a code, and is empty for rows.
  std::string time, kind, by, name, reason;
  uint64_t rows = 0, not_kept = 0;  // how many rows still wait, and how many exceeded the storage limit
  bool restricted = false;
  uint64_t keep_years = 0;
  SYMBOLON_FIELDS(item, id, time, kind, by, name, reason, rows, not_kept, restricted, keep_years);
};

RefusedInput RefusedInputOf(const office::Unpublished& one);

// Describes what needs attention in the office as a whole.
struct OfficeAlerts : RecoveryTasks {
  // The work that the ledger has not confirmed yet. `count` is the number of new records, and `changes` the number of
  // changes to existing records.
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
  // A table column whose values look like record statuses. Dismissing the alert declares that they are not statuses.
  struct Column {
    std::string item, time, table, column;
    SYMBOLON_FIELDS(item, time, table, column);
  };

  // `on_server` is true if the vault is in PostgreSQL instead of a file.
  bool has_vault = false, on_server = false;
  std::optional<Unsent> unsent;
  bool lists_due = false;  // whether a change is still missing from the signed status lists
  std::optional<std::string> last_backup;
  std::string backup_failure;
  std::optional<Expiring> expiring;
  std::vector<Column> columns;
  SYMBOLON_MORE_FIELDS(RecoveryTasks, has_vault, on_server, unsent, lists_due, last_backup, backup_failure,
                       expiring, columns);
};
// Fills in the alerts. `waiting` is the office's stored task list. The vault must be open.
absl::Status ListAlerts(Context& context, office::Waiting& waiting, bool with_records, OfficeAlerts& alerts);

// All pending tasks of an office, the newest first. Lists and counts are capped, and each `more` flag tells whether the
// cap was reached.
struct Tasks : OfficeAlerts {
  // Two or more valid records that seem to be about one person.
  struct Duplicate {
    std::string item, time;
    std::vector<RecordView> records{};
    SYMBOLON_FIELDS(item, time, records);
  };
  // The records whose certificates have yet to be printed.
  struct Unprinted {
    std::string item;
    uint64_t count = 0;
    bool more = false;
    std::string since, attestations;
    SYMBOLON_FIELDS(item, count, more, since, attestations);
  };
  // A request for a second clerk's approval.
  struct Request {
    uint64_t request = 0;
    std::string clerk, approver;
    SYMBOLON_FIELDS(request, clerk, approver);
  };

  std::vector<RefusedInput> refused;
  std::vector<Duplicate> duplicates;
  uint64_t duplicate_count = 0;
  bool more_refused = false, more_duplicates = false;
  std::optional<Unprinted> to_print;
  NoticeCounts notices;
  std::vector<Request> requests;
  std::vector<LapsedView> lapsed;
  Omittable<bool> merged_keys_valid;  // whether a merged office still has valid signing keys
  uint64_t case_count = 0;
  bool more_cases = false;
  SYMBOLON_MORE_FIELDS(OfficeAlerts, refused, more_refused, duplicates, duplicate_count, more_duplicates,
                       to_print, notices, requests, lapsed, merged_keys_valid, case_count, more_cases);
};

// Returns the tasks with counts in the place of records. It logs no view, so pages can poll it.
struct SummarizeTasks {
  static constexpr Policy kPolicy{"tasks summary", Right::kRead, Audit::kNone};
  bool without_imports = false;  // leaves the records that tables have published out of `to_print`
  SYMBOLON_FIELDS(without_imports);
  using Reply = Tasks;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// The changes that ListTasks and ExportRefused make before they reply.
struct TaskChanges {
  bool send = false;  // send again what the ledger has not confirmed
  std::vector<std::string> dismiss{};
  bool yes = false;  // skips the confirmation before a batch that the vault lacks is dismissed or revoked
  // Revokes the attestations that the vault lacks. In the web interface, only a supervisor may do so.
  bool revoke_lost = false;
  SYMBOLON_FIELDS(send, dismiss, yes, revoke_lost);
};

// Returns the tasks with their records.
struct ListTasks : TaskChanges {
  static constexpr Policy kPolicy{"records waiting", Right::kManageOffice, Audit::kChange};
  bool without_records = false;
  // Fills in `merged_keys_valid`, for an administrator who can have those keys disabled.
  bool checks_merged_keys = false;
  SYMBOLON_MORE_FIELDS(TaskChanges, without_records);
  using Reply = Tasks;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Writes refused rows as CSV, or a refused record as JSON. Fails with NotFound (`waits_no_more`) if the input is no
// longer stored.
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
