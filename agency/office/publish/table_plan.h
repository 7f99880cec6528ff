#pragma once
// The values that the stages of publishing a table hand to each other (office/publish/publisher.h).

#include <map>
#include <optional>
#include <vector>

#include "office/publish/listed_rows.h"
#include "office/publish/publish_options.h"
#include "office/publish/revoked_rows.h"
#include "office/publish/row_changes.h"
#include "office/publish/status_changes.h"
#include "office/publish/survey.h"
#include "office/publish/table_intent.h"
#include "office/publish/table_notes.h"
#include "office/publish/table_run.h"

namespace symbolon::office {

// A table with all that says how it is read.
struct TableInput {
  const PublishOptions& options;
  const Mapping& mapping;
  const RunMemory& memory;  // of its source, as it was when the run began
  uint64_t now_ms;
};

// The rows that are read a second time, because they are new or changed. A plan keeps two bits for each row of its table,
// and more only for the few rows about which the vault knows something.
struct RowsToAttest {
  struct Findings {
    RecordFacts facts{};  // They are set if they matter for the new version.
    std::vector<Refusal>
        bars{};  // These warnings and doubts allow no new version. The second reading has no warnings.
  };

  // By the place of a row, these say whether it is read again, and whether the vault has neither its number nor its person.
  std::vector<bool> is_planned{}, is_stranger{};
  std::map<uint64_t, Findings> findings{};                       // by line
  absl::flat_hash_map<uint64_t, std::vector<size_t>> emptied{};  // RowInWork::emptied, by line
  std::vector<uint64_t> decided{};  // PublishOptions::decision settles the rows on these lines.
  uint64_t count = 0;
  uint64_t new_versions = 0;
  RecordId first_unseen{};  // The plan has seen all versions with smaller ids.

  bool Has(uint64_t place) const { return place < is_planned.size() && is_planned[place]; }
};

struct LimitOfPlan {
  bool is_held = false;
  HoldReason reason{};
  std::map<Act, uint64_t> approved{};  // So many of the plan's changes need no further approval.
};

// All that publishing a table would do. Making it changes no record.
struct TablePlan {
  ListedRows listed;
  RevokedRows revoked_rows;
  TableRun run;
  TableNotes notes;

  Survey survey{};
  PublishSummary summary{};
  RowsToAttest rows{};
  StatusChanges statuses{};
  RowChanges changes{};
  bool only_ends = false;  // The table is refused, so it only revokes and suspends.
  LimitOfPlan limit{};
  // These changes of status wait for a person, and so these records do not get them.
  absl::flat_hash_set<RowChanges::Key> withheld{};
  absl::flat_hash_set<RecordId> unchanged_records{};

  // The following describe the rows to an approver. `intent` is set only if it was asked for.
  std::optional<TableIntent> intent{};
  Intent overrides{};                       // Its lines say what PublishOptions::decision overrides.
  std::map<Act, uint64_t> new_not_valid{};  // So many rows without a record are suspended or revoked.

  // So many rows are not read again, because they are unchanged, or short rows of ended records.
  uint64_t unchanged = 0, ended = 0;
  // A dry run reports these counts of all rows.
  struct {
    uint64_t to_attest = 0, unchanged = 0, ended = 0;
  } forecast{};

  // Tells whether bad rows stop the good ones.
  bool IsRefused(const PublishOptions& options) const {
    return survey.unreadable ? survey.bad > 0 : !options.skip_bad && survey.bad > survey.waiting();
  }
  // Tells whether the rows that stop the table only differ from their records. Otherwise it may be misread.
  bool OnlyDiffers() const { return !survey.unreadable && survey.bad == survey.waiting() + survey.differing; }
};

}  // namespace symbolon::office
