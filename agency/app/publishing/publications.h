#pragma once
// Operations that list and undo publications. A publication is one run of a table, also an interrupted one.

#include <functional>
#include <string>
#include <vector>

#include "app/core/record_view.h"
#include "office/model/table_outcome.h"

namespace symbolon::app {

// Lists the newest hundred publications in the caller's jurisdiction.
struct ListPublications {
  static constexpr Policy kPolicy{"records publications", Right::kRead, Audit::kNone};
  uint64_t before = 0;  // unless this is 0, only those that are older than this one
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

// Revokes what a publication has added, and attests anew what it has revoked or replaced. All other decisions stay, and
// nothing erased returns. If it is interrupted, repeating the call resumes it.
struct UndoPublication {
  static constexpr Policy kPolicy{"records undo", Right::kPublish, Audit::kChange, kAddsPeople | kIsFrequent};
  uint64_t publication = 0;
  File earlier{}, mapping{};  // a table with the values that the publication has replaced
  bool skip_missing =
      false;  // records whose former values are missing wait for a later call, and stop no others
  bool check = false, yes = false;
  SYMBOLON_FIELDS(publication, earlier, mapping, skip_missing, check, yes);
  struct Record {
    std::string number;
    std::optional<AttestationNumber> attestation_number;
    std::string act;  // revoke, restore, suspend, reinstate or missing
    SYMBOLON_FIELDS(number, attestation_number, act);
  };
  struct Reply : office::UndoOutcome {
    bool ok = false;  // false: former values are missing, and nothing was changed
    bool checked_only = false;
    uint64_t publication = 0;
    std::vector<Record> records{};  // the first hundred of each act
    SYMBOLON_MORE_FIELDS(office::UndoOutcome, ok, checked_only, publication, records);
    ExitCode exit_code() const { return ok ? kOk : kBadInput; }
  };
  std::function<void(const Reply&)> preview{};  // called before the caller is asked to confirm
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
