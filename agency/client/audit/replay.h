#pragma once
// Replays a ledger on all processors. Entries are read, hashed and their signatures verified ahead, many at the same time.
// Verdicts are found one after the other.

#include <absl/status/statusor.h>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "base/in_order.h"
#include "client/audit/audit_state.h"
#include "client/audit/saved_audit.h"
#include "client/observer.h"
#include "ledger/auditor.h"
#include "ledger/proofs/trust.h"

namespace symbolon {

struct ReplayPlan {
  Bytes head = {};                 // a signed head that was verified: the ledger ends there
  Bytes since = {};                // an earlier one with which the ledger must agree; empty: none
  std::string since_name;          // in findings
  Chronicle* chronicle = nullptr;  // is told of every entry, if not null
  std::string progress_file;       // where the replay notes how far it is; empty: nowhere
  AuditState* state = nullptr;     // says where the replay begins, and is told of every entry, if not null
  std::string source = {};         // for AuditState::Begin
  std::optional<ledger::Head> trusted = {};  // the trust bundle's head, if the ledger must pass it on its way
};

class Replay {
 public:
  struct Entry {
    ledger::DecodedEntry entry;
    ledger::EntryClaim claim;
  };
  // Called on any thread.
  using Read = std::function<absl::StatusOr<Entry>()>;

  // `saved` is what the plan's progress file has. The replay then goes on from there; it must be of the same plan.
  // It starts anew if the saved part has passed the size of `trusted` without comparing that head.
  static absl::StatusOr<std::unique_ptr<Replay>> Start(const Observer& observer, const ledger::Trust& trust,
                                                       ReplayPlan plan, std::optional<SavedAudit> saved);

  // The index of the entry that Add wants first.
  uint64_t begin() const { return begin_; }
  // The next entry. An error is that of an earlier `read`, or Cancelled after a finding. Nothing is judged after it.
  absl::Status Add(Read read);
  // Waits for the entries that were added.
  absl::Status Drain();

  // Of the entries that were judged.
  ledger::Auditor& auditor() { return auditor_; }

 private:
  struct Ready {
    absl::StatusOr<Entry> entry;
    ledger::BoundedSignatureMemo memo;
  };

  Replay(Observer observer, ReplayPlan plan, ledger::Auditor auditor, uint64_t size);
  absl::Status JudgeNext();
  absl::Status Judge(Ready next);
  absl::Status SaveWhenDue();

  const ReplayPlan plan_;
  ledger::Auditor auditor_;
  const uint64_t begin_;
  const uint64_t size_;
  const Observer observer_;
  absl::Status ended_;  // the first error
  std::chrono::steady_clock::time_point save_next_;
  InOrder<Ready> ahead_;
};

}  // namespace symbolon
