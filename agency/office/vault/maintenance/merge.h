#pragma once
// Takes the vault of an office with a batch key of its own into the agency's vault on PostgreSQL. The ledger is not
// involved, so all papers stay as they are (docs/operating/national.md#merging-vaults).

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
  OfficeId office{};  // This office gets the records, clerks and letterhead.
  uint32_t ledger_office = 0;
  std::string lists_url{};
};

// Pairs a merged record with a conflicting record from outside its vault.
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
  uint64_t number = 0;  // This is MergedVault::number.
  bool is_new = false;
  std::vector<std::string> staff_left_out{};  // These are auditors, services, and clerks with taken names.
  bool had_rules = false;                     // The vault had approval rules, which are not merged.
  std::vector<MergeConflict> conflicts{};
};

// Runs within the merge's transaction, when the target has all records. It may add conflicts.
using BeforeMergeCommit = std::function<absl::Status(MergeResult&)>;

// Merges in one transaction, during which nobody else changes `target`. The file is frozen just before the commit. For a
// vault that is merged already, it only lists the conflicts. Fails with FailedPrecondition while anything waits in the file.
absl::StatusOr<MergeResult> MergeVault(Vault& target, const WritePermit& permit, const VaultToMerge& vault,
                                       const OnMoving& on_progress, const BeforeMergeCommit& before_commit);

}  // namespace symbolon::office
