#pragma once
// Replaying a ledger, from a running node or from an export.

#include <absl/status/statusor.h>

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "client/audit/chronicle.h"
#include "client/audit/dated_ahead.h"
#include "client/audit/dated_behind.h"
#include "client/audit/export_check.h"
#include "client/audit/forks.h"
#include "client/observer.h"
#include "client/profile/profile.h"
#include "ledger/auditor.h"

namespace symbolon {

class AuditState;

// A signed head that is larger than the audited one.
struct LaterEntries {
  uint64_t size = 0;  // of the ledger, at least
  uint64_t time_ms = 0;
  std::string proved_by;  // "the trust bundle", or a node's name
};

// An outside witness has cosigned the first `size` entries of the audited ledger.
struct Witnessed {
  std::string witness;  // the name of its key
  uint64_t size = 0;
  uint64_t time_ms = 0;  // by the witness's clock
  uint64_t age_ms = 0;   // at the end of the audit, by the auditor's clock
};

struct Audited {
  ledger::AuditReport report;
  Bytes head;  // the signed head up to which the ledger was replayed
  uint64_t head_time_ms = 0;
  // Of an audit with a state:
  uint64_t verified_before = 0;  // so many entries were not replayed now
  bool resumed = false;          // they were replayed by a full replay that was interrupted
  uint64_t full_replay_ms = 0;   // when the last full replay began; 0 unless the ledger is sound
  std::string repeated_because;  // why it could not go on, and replayed all entries
  // Of an export:
  std::vector<WrongFile> wrong_files;
  std::vector<std::string> unknown_files;      // they belong to no export, and were not read
  std::optional<ledger::EntryHeader> altered;  // of the entry whose body was altered; the header is good

  bool of_export = false;
  bool own_genesis = false;             // the genesis came with the export
  std::optional<ledger::Trust> trust;   // by which the head was checked
  std::optional<ledger::Head> earlier;  // with which the ledger was compared
  uint64_t earlier_time_ms = 0;
  std::optional<LaterEntries> later;
  std::optional<Fork> fork;               // Then it is the finding, and no entry was replayed.
  std::vector<std::string> not_compared;  // nodes whose heads could not be compared with the others
  std::vector<DatedAhead> dated_ahead;    // of a sound ledger; they are no finding
  std::vector<DatedBehind> dated_behind;  // likewise
  std::vector<Witnessed> witnessed;
  // Whether earlier audits, and not an interrupted run of this one, have verified the first entries.
  bool IsIncremental() const { return verified_before > 0 && !resumed; }
  bool Agrees() const { return !report.finding && wrong_files.empty(); }
};

// Compares the dates of a sound ledger with the times of the audited head, the earlier one, the trust's date and
// `last_head`, which is that of the last audit. Adds to `dated_ahead` and `dated_behind`.
absl::Status CompareDatesWithHeads(Audited& audit, const DateOfEntry& date_of,
                                   const std::optional<ledger::SignedHead>& last_head = std::nullopt);

// A head's bytes, as they are or in the field `head` of a JSON text.
absl::StatusOr<Bytes> HeadIn(const std::string& file);

// Both audits end at a head that a majority of the voters has signed. `since_file` holds an earlier one,
// which the ledger must still agree with: the file `head` of an export, or the field `head` of an audit's
// report or of a trust bundle. Empty: none.
//
// In `progress_file` an audit notes how far it is. If the file is there already, the audit goes on from there, and comes to the
// same result as one without a pause. The caller removes the file in the end. Empty: none. `state` comes from AuditState::Audit.

// Streams every entry from the profile's node, up to its newest final head. The other agencies' nodes say whether there are more,
// and all heads are compared. The evidence of a fork is written beside the profile, or beside the export.
absl::StatusOr<Audited> AuditNode(const Observer& observer, const ClientProfile& profile,
                                  const std::string& since_file, Chronicle* chronicle = nullptr,
                                  const std::string& progress_file = "", AuditState* state = nullptr);

// The 50 entries in front of entry `before`, or all if there are fewer, newest first and as EntryJson has them. Nothing is replayed:
// each is proved to be under the head in `since_file`, or else the newest one, and its verdict is the node's word.
absl::StatusOr<Json> EntriesBefore(const ClientProfile& profile, uint64_t before,
                                   const std::string& since_file);

// Reads every file of an export. `trust_file` says which network it must be of. When it is empty, the
// export's own genesis is taken: that proves that the export is sound in itself, and not which network it is
// of. A note says so. `take_state` gets the state after the last entry, if the entries are sound.
absl::StatusOr<Audited> AuditBundle(const Observer& observer, const std::string& folder,
                                    const std::string& trust_file, const std::string& since_file,
                                    Chronicle* chronicle = nullptr, const std::string& progress_file = "",
                                    const std::function<void(const ledger::State&)>& take_state = nullptr,
                                    AuditState* state = nullptr);

}  // namespace symbolon
