#pragma once
// Operations that work through a whole register. If one is interrupted, repeating the call resumes where it stopped.

#include <string>
#include <vector>

#include "app/core/operation.h"
#include "client/observer.h"
#include "office/model/table_outcome.h"

namespace symbolon::app {

// Takes credential files of format 0 into the vault, and attests them anew.
struct ImportCredentials {
  static constexpr Policy kPolicy{"records import", Right::kAdminister, Audit::kChange, kAddsPeople};
  std::vector<std::string> paths{};     // the credential files, or their folders
  std::vector<std::string> statuses{};  // files with the output of the old `status get`
  uint64_t keep_years = 0;              // 0: until they are erased
  bool attest_revoked = false;          // from now on, also attest the revoked ones
  using Reply = office::Format0Imported;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Adds the look-up tags that published records lack.
struct TagRecords {
  static constexpr Policy kPolicy{"records tag", Right::kManageLookUps, Audit::kNone};
  SYMBOLON_FIELDS();
  using Reply = office::TaggedRecords;
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Gives a new certificate to each record that was signed with a former key, unless it is suspended.
struct ReissueAllRecords {
  static constexpr Policy kPolicy{"records reissue all", Right::kAdminister, Audit::kChange};
  bool yes = false;
  struct Reply {
    uint64_t reissued = 0, suspended = 0;
    std::string day{};  // the day on which the reissue began
    SYMBOLON_FIELDS(reissued, suspended);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// Moves the vault to the profile's network, which succeeds one that has ended, and attests its records there.
struct ReattestVault {
  static constexpr Policy kPolicy{"records reattest", Right::kAdminister, Audit::kChange};
  std::string predecessor{};  // a folder with the longest export of the former network
  std::string agreement{};    // the file in which its members agree on its end
  bool yes = false;
  Note on_audited = NoNote;  // is told where that export ends, before the caller confirms
  struct Reply {
    uint64_t valid = 0, suspended = 0, undecided = 0, head_size = 0;
    std::string origin;    // the origin of the successor network
    uint64_t revoked = 0;  // the number of records that this run has attested as revoked
    SYMBOLON_FIELDS(valid, suspended, revoked, undecided, head_size);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
