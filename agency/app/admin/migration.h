#pragma once
// Operations that consolidate a country's vaults (encrypted record stores) into one vault on PostgreSQL
// (docs/operating/national.md). After an interruption, repeat the request to resume.

#include <functional>

#include "app/core/record_view.h"

namespace symbolon::app {

// Moves the vault from its file into an empty database, and points the profile to that database.
struct MoveVault {
  static constexpr Policy kPolicy{"records move", Right::kAdminister, Audit::kChange};
  std::string url{};
  bool yes = false;  // skips the confirmation prompt
  struct Reply {
    // The number of record versions copied. Unset if the vault was already in the database.
    Omittable<uint64_t> copied{};
    SYMBOLON_FIELDS(copied);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

// The result of merging one office's vault.
struct MergedOffice {
  struct Record {
    std::optional<AttestationNumber> attestation_number;
    std::optional<std::string> number{};  // unset if the record is erased
    std::optional<OfficeName> office{};
    std::string record_type{};
    SYMBOLON_FIELDS(attestation_number, number, office);
  };
  struct Conflict {
    std::string kind, advice;
    std::vector<Record> records{};  // the merged record, and the record that it conflicts with
    SYMBOLON_FIELDS(kind, records);
  };
  std::string office;
  uint64_t records = 0;
  // `is_new` is false if an earlier call has already merged this vault. `had_rules` means that the vault had approval
  // rules, which are not merged.
  bool is_new = false, had_rules = false;
  // The log-ins that were not copied: auditors, services, and clerks whose names are already in use.
  std::vector<std::string> staff_left_out;
  std::vector<Conflict> conflicts{};  // omits conflicts about records that are hidden from the caller
  SYMBOLON_FIELDS(office, records, is_new, staff_left_out, conflicts);
};

// Merges other offices' vaults into this vault, and reports what is left to do after this and all earlier merges.
struct MergeVaults {
  static constexpr Policy kPolicy{"records migrate", Right::kAdminister, Audit::kChange, kAddsPeople};
  // The offices to merge, each as CODE=PROFILE: the office's code, and the path of its client profile.
  std::vector<std::string> merge{};
  // A bit mask (office::TypeBit) of the record types whose numbers are unique only within an office.
  std::optional<uint64_t> local_types{};
  bool yes = false;  // skips the confirmation prompt
  // Asks for the vault passphrase of the office with this code.
  std::function<absl::StatusOr<std::string>(const std::string& code)> passphrase_of{};
  // Called for each merged office, even if a later merge fails.
  std::function<void(const MergedOffice&)> on_merged = [](const MergedOffice&) {};
  // The code of the office that receives the records which so far belong directly to the agency.
  std::string as_office{};

  // A merged office whose signing keys have yet to be disabled on the ledger.
  struct KeyToStop {
    std::string office;
    uint32_t number = 0;  // the office's number on the ledger
    SYMBOLON_FIELDS(office, number);
  };
  struct Reply : MoveVault::Reply {
    bool ok = false;  // true if `used_since` is empty
    std::vector<MergedOffice> merged;
    std::vector<KeyToStop> keys_to_stop;
    std::vector<std::string> used_since;       // offices whose keys have signed since their merge
    std::vector<uint64_t> transactions_since;  // how many transactions each of `used_since` has signed
    std::vector<std::string> files_to_delete;
    std::string vault, key_file, agency;
    Omittable<uint64_t> handed_over{};  // the number of records transferred to `as_office`
    SYMBOLON_FIELDS(ok, merged, copied, handed_over, keys_to_stop, used_since, files_to_delete, vault);
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
