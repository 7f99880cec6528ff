#pragma once
// A folder that stores what audits have verified, so that the next audit replays only the new ledger entries.
//
// The folder holds the last audited head (ledger size and Merkle root), which the ledger must extend in every later
// audit, and the entries that were found to be dated ahead or behind.
// The other files are a cache. All entries are replayed if the cache is damaged, or if an incremental audit
// finds a problem other than a fork or a missing file. Such problems are therefore reported only from a full replay.
//
// A full replay saves its progress in a file of its own, and the next audit of the same source resumes it. No signed
// head has confirmed that progress yet, so it becomes the cache only when a replay has come from there to such a head.
//
// Releases up to 0.5.0 kept no EntryArchive. Audits go on without one, until a full replay builds it.

#include "client/audit/audit.h"
#include "client/audit/audit_index.h"
#include "client/audit/entry_search.h"
#include "client/audit/saved_audit.h"

namespace symbolon {

class AuditState {
 public:
  // A callback that runs the audit, by passing its arguments to AuditNode or AuditBundle. The Chronicle collects the
  // ledger's events for the audit's report.
  using Run = std::function<absl::StatusOr<Audited>(Chronicle*, AuditState*)>;
  // A callback that reads the ledger after a sound audit. It is called once more if it meets damage that a full replay mends.
  using Ask = std::function<absl::Status(const Audited&, const AuditIndex&, const AuditedLedger&)>;

  // Runs an audit with the state in `folder`. Creates the folder if needed, and waits for other audits that use it.
  // `full` forces a replay of all entries, unless it resumes one. Fails with FailedPrecondition if the ledger ends before
  // the stored head, and with DataLoss if that head is missing, damaged or from another network. With `ask`, a state without
  // an archive is replayed in full.
  static absl::StatusOr<Audited> Audit(const Observer& observer, const std::string& folder, bool full,
                                       Chronicle& chronicle, const Run& run, const Ask& ask = nullptr);
  // Gives `read` the ledger as the last sound audit has left it, and needs no node. Its cost does not grow with the number of
  // attestations. Fails with FailedPrecondition (`not_indexed`) if the folder has no archive.
  static absl::Status ReadLast(const std::string& folder,
                               const std::function<absl::Status(const AuditedLedger&)>& read);

  // Called by Replay. Returns an auditor that is positioned at the first entry to replay. `waypoints` are the heads
  // that the replay must reproduce; the first waypoint is the end of the ledger. `source` identifies the copy that is read.
  absl::StatusOr<ledger::Auditor> Begin(const ledger::Trust& trust, std::vector<ledger::Waypoint> waypoints,
                                        const std::string& source);
  // Called by Replay for each entry that the auditor has found sound. `before` is the registry in front of the entry.
  absl::Status Add(const ledger::DecodedEntry& entry, const ledger::Registry& before,
                   ledger::Auditor& auditor);
  // Called by Replay from time to time, after Add. Does nothing in an incremental audit.
  absl::Status SaveProgress(ledger::Auditor& auditor);

  // Whether Begin has resumed an interrupted full replay.
  bool resumes() const { return resumes_; }
  // Returns the file that holds the head of the last audit, if there was one.
  const std::string& head_file() const { return head_file_; }

 private:
  AuditState(const std::string& folder, bool full, Ask ask)
      : folder_(folder),
        head_file_(folder + "/head.json"),
        cache_file_(folder + "/state.audit-cache"),
        progress_file_(folder + "/progress.audit-cache"),
        full_(full),
        ask_(std::move(ask)) {}

  absl::StatusOr<Audited> Attempt(Chronicle& chronicle, const Run& run);
  absl::StatusOr<ledger::Auditor> Continue(const ledger::Genesis& genesis,
                                           const std::vector<ledger::Waypoint>& waypoints,
                                           const std::string& file, const std::optional<SavedAudit>& saved);
  absl::Status Remove(const std::string& file) const;
  // Saves all that a sound audit has verified.
  absl::Status Conclude(Audited& audit);
  // Fills in the entries that this audit or an earlier one has found to be dated ahead or behind, and saves them.
  absl::Status KeepWrongDates(Audited& audit) const;
  // Saves the head and the cache.
  absl::Status Keep(const Bytes& head);
  // Makes the index and the archive durable, and adds their states to `saved`.
  absl::Status SyncInto(Json& saved);
  // Records that the archive ends at this audit's head, and calls `ask_`.
  absl::Status PublishArchive(const Audited& audit);
  absl::Status damage() const;

  const std::string folder_, head_file_, cache_file_, progress_file_;
  const bool full_;
  const Ask ask_;
  bool is_incremental_ = false;
  bool resumes_ = false;
  std::string source_;
  uint64_t end_ = 0;
  std::optional<ledger::SignedHead> last_head_;  // of the last audit
  AuditIndex index_;
  std::optional<EntryArchive> archive_;
  Chronicle chronicle_{std::vector<uint64_t>()};
  Bytes auditor_;      // the auditor's state after the last entry; empty if that entry was not replayed
  std::string doubt_;  // why this attempt must be repeated in full
};

}  // namespace symbolon
