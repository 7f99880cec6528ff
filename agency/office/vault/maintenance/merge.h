#pragma once
// Merges the separate vault of an office, which signs with its own key, into the agency's vault on PostgreSQL. The
// ledger is not involved, so issued certificates are unaffected (docs/operating/national.md#merging-vaults).

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "office/vault/maintenance/migration.h"
#include "office/vault/vault.h"

namespace symbolon::office {

struct VaultToMerge {
  std::string file;
  Opener opener;
  OfficeId office{};           // This office gets the records, clerks and letterhead.
  uint32_t ledger_office = 0;  // the office's number on the ledger
  std::string lists_url{};     // where the office publishes its status lists
};

// Pairs a merged record with a conflicting record from outside the vault that is being merged.
struct MergeConflict {
  enum Kind : uint8_t {
    kDuplicate,   // Both are valid, and about one person.
    kSameNumber,  // Both are valid, and about different people.
    kEnded,       // One is valid, and the other is revoked, suspended or erased.
  };
  Kind kind = kDuplicate;
  RecordId id{}, other_id{};
  bool operator==(const MergeConflict&) const = default;
};

struct MergeResult {
  uint64_t number = 0;  // Merged vaults are numbered from 1.
  // False if an earlier call had already merged this vault.
  bool is_new = false;
  // The staff who were not copied: auditors, services, and clerks whose names the target already uses.
  std::vector<std::string> staff_left_out{};
  bool had_rules = false;  // The vault had approval rules, which are not merged.
  std::vector<MergeConflict> conflicts{};
};

// Runs within the merge's transaction, when the target has all records. It may add conflicts.
using BeforeMergeCommit = std::function<absl::Status(MergeResult&)>;

// Merges in one transaction, during which nobody else changes `target`. Just before the commit, the source file is
// marked so that no program can use it again. If the vault was merged before, the call only lists the conflicts.
// Fails with FailedPrecondition while the source vault has pending work.
absl::StatusOr<MergeResult> MergeVault(Vault& target, const WritePermit& permit, const VaultToMerge& vault,
                                       const OnMoving& on_progress, const BeforeMergeCommit& before_commit);

}  // namespace symbolon::office
