#pragma once
// The executor is the only code that changes records. It takes each plan through approval, audit log, vault, ledger and
// status lists. A decision is in the vault's outbox before the ledger hears of it, so after a crash the next
// program finishes it.

#include <absl/status/statusor.h>

#include <functional>
#include <span>
#include <vector>

#include "office/executor/registrar.h"
#include "office/rules/decide.h"
#include "office/rules/plan.h"
#include "office/vault/maintenance/merge.h"

namespace symbolon::office {

struct Applied {
  PublishedBatch batch{};        // the last batch of record versions that the plan has created, if any
  api::Submitted transaction{};  // the ledger's answer to a TransactionPlan
};

// Carries out one plan of a multi-plan change whose Intent was permitted as a whole.
using ApplyStep = std::function<absl::StatusOr<Applied>(Plan)>;
// Hands the plans of such a change over, one by one.
using Steps = std::function<absl::Status(const ApplyStep&)>;

// One caller's change, which can share a batch or a ledger transaction with those of other callers. While its methods
// run, the vault acts for `author`. An exception in one of them fails this mutation alone.
class Mutation {
 public:
  virtual ~Mutation() = default;
  // Says whether the plan may publish new record versions.
  virtual bool attests() const = 0;
  // Reads the vault and asks the rules for a plan. It is called again if an earlier mutation concerns the same record.
  virtual absl::StatusOr<Decided> Prepare(Registrar& registrar, Vault& vault) = 0;
  // Runs once if there was a plan. `applied` says whether that was permitted and carried out. Returns the final status.
  virtual absl::Status Finish(Vault& vault, absl::Status applied) = 0;
  // These prefetch what Prepare and Finish will read (ReadAhead), so that mutations share their round trips.
  virtual absl::Status ExpectPrepare(Vault& /*vault*/) const { return absl::OkStatus(); }
  virtual void ExpectFinish(Vault& /*vault*/) const {}

  Author author;
  Note warn = NoNote;  // gets the registrar's warnings in a WriteQueue, possibly on another caller's thread
  absl::Status status;
};

// An Executor is cheap to construct. It works on the registrar's vault, for that vault's present author. The registrar
// must hold the batch key. Not thread-safe.
class Executor {
 public:
  explicit Executor(Registrar& registrar);

  // Carries out one plan. It changes no record unless Approvals::Permit allows the intent. An approved request stays until the
  // plan is stored. `first` runs under the same permission, before the plan.
  absl::StatusOr<Applied> Apply(IntendedPlan intended, const Steps& first = nullptr);
  // Works like Apply for an intent that takes many plans, such as a table. An approved request stays until all are stored.
  absl::Status ApplyInSteps(const Intent& intent, const Steps& steps);
  // Has the effect of BeginChange and Apply for each mutation, and sets its status. A refusal does not stop the others.
  void ApplyTogether(std::span<Mutation* const> mutations);
  // Carries out a plan that needs no registrar, if the vault's author may change the records that it names.
  static absl::Status ApplyLocal(Vault& vault, const LocalPlan& plan);
  // Merges another office's vault into this vault (MergeVault), and compares its records with the ledger. The same
  // commit suspends valid copies of revoked or erased records. `admit` is called before that commit, and may name further
  // records to suspend.
  absl::StatusOr<MergeResult> Merge(const VaultToMerge& source, const OnMoving& on_progress,
                                    const BeforeMergeCommit& admit);

  // Sends the work that earlier processes left pending: unconfirmed batches, the outbox, and a merge's suspensions.
  // Returns the batches.
  absl::StatusOr<std::vector<PublishedBatch>> FinishPending();
  // Destroys the records whose retention has ended by the ledger's clock (Registrar::CheckClock), and returns how many.
  absl::StatusOr<uint64_t> EraseExpired() { return registrar_.EraseExpired(); }
  // Returns the ledger transactions that the office's keys have signed, but that the vault lacks. It also copies into
  // the vault the suspensions that the ledger's status no longer shows because the record was later revoked.
  absl::StatusOr<Lost> FindLost() { return registrar_.FindLost(); }
  // Reapplies the erasures and restrictions that this server has recorded and the vault lacks. It contacts no node.
  absl::Status RepeatErasures() { return registrar_.CatchUpWith(nullptr, nullptr, kNoRecord); }
  // Signs the status lists that need a new signature, if the office has a document signer. A failure causes only a
  // warning, and the next call tries again.
  void SignDueLists() { registrar_.SignDueLists(); }

 private:
  class Round;
  // Suspends the valid records that a merge has found to be copies of revoked or erased records. Returns whether it has
  // suspended any.
  absl::StatusOr<bool> SuspendCopies();

  // Stores and sends one plan of a permitted intent.
  absl::StatusOr<Applied> ApplyPlan(const Intent& intent, Plan plan, bool completes);
  ApplyStep StepOf(const Intent& intent);
  // Applies together the mutations that do not conflict with each other, and returns the rest for the next call.
  std::vector<Mutation*> ApplyRound(std::span<Mutation* const> mutations);

  Registrar& registrar_;
  Vault& vault_;
};

inline constexpr char kRecordChanged[] = "record_changed";

// Fails with kRecordChanged if a decision for `act` was made at the revision `seen` of these records, and no longer
// applies (vault/log/revisions.h). Call it while the registrar has the turn.
absl::Status CheckRevision(Vault& vault, Act act, const std::vector<RecordId>& ids,
                           std::optional<uint64_t> seen);

// Carries out one mutation for the vault's present author, and returns its status.
absl::Status ApplyAlone(Registrar& registrar, Vault& vault, Mutation& mutation);

// Runs `work`, and turns an exception into an Internal error. Its text is dropped, because it may quote personal data.
absl::Status CatchingExceptions(const std::function<absl::Status()>& work);

}  // namespace symbolon::office
