#pragma once
// Operations that list and undo publications. A publication is one run of publishing a table, even if interrupted.

#include <functional>
#include <string>
#include <vector>

#include "app/core/record_view.h"
#include "office/model/table_outcome.h"

namespace symbolon::app {

// Lists the newest hundred publications of the caller's office and the offices below it.
struct ListPublications {
  static constexpr Policy kPolicy{"records publications", Right::kRead, Audit::kNone};
  uint64_t before = 0;  // If not 0, only publications with smaller numbers are listed.
  SYMBOLON_FIELDS(before);
  struct Item {
    uint64_t publication = 0;
    std::string time, by, name, record_type;
    std::string state;  // interrupted (or still running), published, undoing or undone
    uint64_t added = 0, corrected = 0, revoked = 0, suspended = 0, reinstated = 0;
    SYMBOLON_FIELDS(publication, time, by, name, record_type, state, added, corrected, revoked, suspended,
                    reinstated);
  };
  struct Reply {
    std::vector<Item> publications;
    SYMBOLON_FIELDS(publications);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Revokes the records that a publication added, and republishes the records that it revoked or replaced. Changes made
// outside the publication remain, and erased records are not restored. After an interruption, repeat the call to
// resume.
struct UndoPublication {
  static constexpr Policy kPolicy{"records undo", Right::kPublish, Audit::kChange, kAddsPeople | kIsFrequent};
  uint64_t publication = 0;
  File earlier{}, mapping{};  // a table with the values that the publication has replaced
  // Skips the records whose former values are missing, instead of failing. A later call can still restore them.
  bool skip_missing = false;
  // `check` makes a dry run, and `yes` skips the confirmation prompt.
  bool check = false, yes = false;
  SYMBOLON_FIELDS(publication, earlier, mapping, skip_missing, check, yes);
  struct Record {
    std::string number;
    std::optional<AttestationNumber> attestation_number;
    std::string act;  // revoke, restore, suspend, reinstate or missing
    SYMBOLON_FIELDS(number, attestation_number, act);
  };
  struct Reply : office::UndoOutcome {
    bool ok = false;  // false if former values are missing, in which case nothing was changed
    bool checked_only = false;
    uint64_t publication = 0;
    // The first hundred records for each value of `act`. "restore" counts undone corrections and revocations separately.
    std::vector<Record> records{};
    SYMBOLON_MORE_FIELDS(office::UndoOutcome, ok, checked_only, publication, records);
    ExitCode exit_code() const { return ok ? kOk : kBadInput; }
  };
  std::function<void(const Reply&)> preview{};  // called before the caller is asked to confirm
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
