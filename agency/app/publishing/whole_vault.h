#pragma once
// Bulk operations on all records of a vault (an office's encrypted record store). After an interruption, repeat the
// call to resume.

#include <string>
#include <vector>

#include "app/core/operation.h"
#include "client/observer.h"
#include "office/model/table_outcome.h"

namespace symbolon::app {

// Imports credential files of format 0 (from builds before 0.1.0), and attests their records on the ledger again.
struct ImportCredentials {
  static constexpr Policy kPolicy{"records import", Right::kAdminister, Audit::kChange, kAddsPeople};
  std::vector<std::string> paths{};     // the credential files, or their folders
  std::vector<std::string> statuses{};  // files with the output of the old `status get`
  uint64_t keep_years = 0;              // the retention period; 0 keeps the records until they are erased
  bool attest_revoked = false;          // from now on, also attest records that are already revoked
  using Reply = office::Format0Imported;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Adds missing look-up tags (the pseudonyms by which other agencies find a record) to published records.
struct TagRecords {
  static constexpr Policy kPolicy{"records tag", Right::kManageLookUps, Audit::kNone};
  SYMBOLON_FIELDS();
  using Reply = office::TaggedRecords;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives a new certificate to each record that was signed with a former key, unless it is suspended.
struct ReissueAllRecords {
  static constexpr Policy kPolicy{"records reissue all", Right::kAdminister, Audit::kChange};
  bool yes = false;  // skips the confirmation prompt
  struct Reply {
    // `suspended` counts the records that were skipped because they are suspended.
    uint64_t reissued = 0, suspended = 0;
    std::string day{};  // the day on which the reissue began
    SYMBOLON_FIELDS(reissued, suspended);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Moves the vault from a defunct network to the successor that the profile names, and attests its records there.
struct ReattestVault {
  static constexpr Policy kPolicy{"records reattest", Right::kAdminister, Audit::kChange};
  std::string predecessor{};  // a folder with the longest export of the former network
  std::string agreement{};    // the file in which the former members agree where their ledger ends
  bool yes = false;           // skips the confirmation prompt
  // Called with a message that says where the export ends, before the caller is asked to confirm.
  Note on_audited = NoNote;
  struct Reply {
    // `undecided` counts the record versions that await a clerk's decision, because their status was changed from
    // outside this vault. `head_size` is the number of entries at which the former ledger ends.
    uint64_t valid = 0, suspended = 0, undecided = 0, head_size = 0;
    std::string origin;    // the name of the successor network
    uint64_t revoked = 0;  // the number of records that this run has attested as revoked
    SYMBOLON_FIELDS(valid, suspended, revoked, undecided, head_size);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
