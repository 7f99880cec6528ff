#pragma once
// A folder in which audits keep what they have verified, so that each replays only the new entries.
//
// Every later ledger must extend the head that is kept there. All else is a cache. If that is damaged, or a continued audit
// finds anything wrong but a fork or a missing file, all entries are replayed: a finding is always that of a full replay.

#include "client/audit/audit.h"
#include "client/audit/audit_index.h"

namespace symbolon {

class AuditState {
 public:
  // Calls AuditNode or AuditBundle with these arguments.
  using Run = std::function<absl::StatusOr<Audited>(Chronicle*, AuditState*)>;

  // Makes the folder if need be, and waits for other audits that use it. `full` replays all entries in any case.
  // FailedPrecondition if the ledger ends before the kept head. DataLoss if that head is lost, or is of another network.
  static absl::StatusOr<Audited> Audit(const Observer& observer, const std::string& folder, bool full,
                                       Chronicle& chronicle, const Run& run);

  // Called by Replay. Returns an auditor that has seen all entries which need no replay. The ledger ends at the first
  // waypoint.
  absl::StatusOr<ledger::Auditor> Begin(const ledger::Trust& trust, std::vector<ledger::Waypoint> waypoints);
  // Called by Replay for each entry that the auditor has found sound.
  absl::Status Add(const ledger::DecodedEntry& entry, ledger::Auditor& auditor);

  // Returns the file that holds the head of the last audit, if there was one.
  const std::string& head_file() const { return head_file_; }

 private:
  AuditState(const std::string& folder, bool full)
      : folder_(folder),
        head_file_(folder + "/head.json"),
        cache_file_(folder + "/state.audit-cache"),
        full_(full) {}

  absl::StatusOr<Audited> Attempt(Chronicle& chronicle, const Run& run);
  absl::StatusOr<ledger::Auditor> Continue(const ledger::Genesis& genesis,
                                           const std::vector<ledger::Waypoint>& waypoints);
  absl::Status Keep(const Bytes& head);

  const std::string folder_, head_file_, cache_file_;
  const bool full_;
  uint64_t end_ = 0;
  AuditIndex index_;
  Chronicle chronicle_{std::vector<uint64_t>()};
  Bytes auditor_;      // the auditor's state after the last entry; empty if that was not replayed
  std::string doubt_;  // why this attempt must be repeated in full
};

}  // namespace symbolon
