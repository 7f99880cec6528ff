#pragma once
// Operations that bring a state to one vault on PostgreSQL (docs/operating/national.md). After an interruption, repeating
// the request resumes it.

#include <functional>

#include "app/core/record_view.h"

namespace symbolon::app {

// Moves the vault from its file into an empty database, and points the profile to that database.
struct MoveVault {
  static constexpr Policy kPolicy{"records move", Right::kAdminister, Audit::kChange};
  std::string url{};
  bool yes = false;  // do not ask
  struct Reply {
    Omittable<uint64_t> copied{};  // versions of records; none: the vault was there already
    SYMBOLON_FIELDS(copied);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

struct MergedOffice {
  struct Record {
    std::optional<AttestationNumber> attestation_number;
    std::optional<std::string> number{};  // none: it is erased
    std::optional<OfficeName> office{};
    std::string record_type{};
    SYMBOLON_FIELDS(attestation_number, number, office);
  };
  struct Conflict {
    std::string kind, advice;
    std::vector<Record> records{};  // a merged one, and one from elsewhere
    SYMBOLON_FIELDS(kind, records);
  };
  std::string office;
  uint64_t records = 0;
  bool is_new = false, had_rules = false;
  std::vector<std::string> staff_left_out;
  std::vector<Conflict> conflicts{};  // omits conflicts about records that are hidden from the caller
  SYMBOLON_FIELDS(office, records, is_new, staff_left_out, conflicts);
};

// Takes over other offices' vaults, and tells what is left to do after this and all earlier merges.
struct MergeVaults {
  static constexpr Policy kPolicy{"records migrate", Right::kAdminister, Audit::kChange, kAddsPeople};
  std::vector<std::string> merge{};       // CODE=PROFILE
  std::optional<uint64_t> local_types{};  // as in office::OfficePolicy
  bool yes = false;
  std::function<absl::StatusOr<std::string>(const std::string& code)> passphrase_of{};
  std::function<void(const MergedOffice&)> on_merged = [](const MergedOffice&) {
  };                        // called for each merged office, even if a later merge fails
  std::string as_office{};  // the code of the office that gets the agency's own records

  struct KeyToStop {
    std::string office;
    uint32_t number = 0;  // the office's number on the ledger
    SYMBOLON_FIELDS(office, number);
  };
  struct Reply : MoveVault::Reply {
    bool ok = false;
    std::vector<MergedOffice> merged;
    std::vector<KeyToStop> keys_to_stop;
    std::vector<std::string> used_since;       // offices whose keys have signed since their merge
    std::vector<uint64_t> transactions_since;  // how many transactions each of `used_since` has signed
    std::vector<std::string> files_to_delete;
    std::string vault, key_file, agency;
    Omittable<uint64_t> handed_over{};
    SYMBOLON_FIELDS(ok, merged, copied, handed_over, keys_to_stop, used_since, files_to_delete, vault);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
