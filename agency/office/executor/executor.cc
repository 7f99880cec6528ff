#include "office/executor/executor.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/nodes/successors.h"
#include "ledger/entries/batch_limits.h"
#include "office/executor/begin.h"
#include "office/executor/round.h"
#include "office/vault/approvals/approval_use.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/approvals/outdated_requests.h"
#include "office/vault/cases/run_memories.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/log/office_log.h"
#include "office/vault/maintenance/merged_copies.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/records/read_ahead.h"
#include "office/vault/sources/publications.h"
#include "office/vault/sources/row_sources.h"
#include "office/vault/staff/keyed_acts.h"
#include "office/vault/staff/staff.h"
#include "office/vault/writing/ended_records.h"
#include "office/vault/writing/record_writer.h"
#include "office/vault/writing/record_writer_filings.h"

namespace symbolon::office {
namespace {

// The records and numbers that the mutations of one round concern.
struct RoundClaims {
  // Returns false if the plan collides with an earlier one, or would overfill a batch.
  bool Claim(const Vault& vault, const Decided& decided) {
    const std::vector<RecordId> own_ids = decided.intent.records.First(SIZE_MAX);
    std::vector<uint64_t> own_numbers;
    const auto add = [&](const HeldRecord& held) {
      own_numbers.push_back(
          vault.hashes().NumberKey(*held.record.type, WithoutSpelling(held.number), held.office));
    };
    for (const HeldRecord& held : decided.plan.to_attest) add(held);
    for (const ReadyRecord& ready : decided.plan.ready) add(*ready.held);
    const bool collides =
        std::ranges::any_of(own_ids, [&](RecordId id) { return ids.contains(id); }) ||
        std::ranges::any_of(own_numbers, [&](uint64_t number) { return numbers.contains(number); });
    const size_t most = decided.plan.initial_status == InitialStatus::kValid ? ledger::kMaxBatchCount
                                                                             : ledger::kMaxStatusChanges;
    if (collides || (records > 0 && records + own_numbers.size() > most)) return false;
    ids.insert(own_ids.begin(), own_ids.end());
    numbers.insert(own_numbers.begin(), own_numbers.end());
    records += own_numbers.size();
    return true;
  }

  std::set<RecordId> ids;
  std::set<uint64_t> numbers;
  size_t records = 0;
};

// Mutation::Prepare meets any error again, and reports it.
void ExpectRound(Vault& vault, std::span<Mutation* const> mutations) {
  if (!vault.is_on_server()) return;
  ReadAhead(vault).Outbox();
  for (const Mutation* const mutation : mutations) {
    const OfficeLog::As as(vault.log(), mutation->author);
    ExpectPermission(vault, mutation->author.actor);
    CatchingExceptions([&] { return mutation->ExpectPrepare(vault); }).IgnoreError();
  }
}

absl::Status StoreLocal(Vault& vault, RecordWriter& writer, const RenumberPlan& plan) {
  return Refiler(vault, writer).Renumber(plan);
}

absl::Status StoreLocal(Vault& vault, RecordWriter& writer, const HandOverPlan& plan) {
  RETURN_IF_ERROR(Refiler(vault, writer).HandOver(plan));
  if (plan.is_whole) RETURN_IF_ERROR(HandOverRunMemories(vault, plan.from, plan.to));
  return RowSources(vault).TakeOver(vault, plan.from, plan.to);
}

absl::Status StoreLocal(Vault& vault, RecordWriter&, const PublicationPlan& plan) {
  return Publications(vault).Advance(plan.number, plan.state);
}

absl::Status StoreLocal(Vault&, RecordWriter& writer, const RetentionPlan& plan) {
  return writer.ExtendRetention(plan.ids, plan.years);
}

absl::Status StoreLocal(Vault& vault, RecordWriter& writer, const RestrictionPlan& plan) {
  if (!plan.is_restricted)
    RETURN_IF_ERROR(Approvals(vault, NowMs()).Permit(Intent::Of(Act::kUnrestrict, {plan.id})));
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  if (!plan.is_restricted) RETURN_IF_ERROR(UseUpApproval(vault, vault.log().author().request));
  if (plan.keyed) RETURN_IF_ERROR(KeyedActs(vault).Add({&*plan.keyed, 1}));
  RETURN_IF_ERROR(writer.Restrict(plan.id, plan.is_restricted));
  return transaction.Commit();
}

absl::Status StoreLocal(Vault&, RecordWriter& writer, const LastRowPlan& plan) {
  return writer.NoteLastRow(plan);
}

absl::Status StoreLocal(Vault&, RecordWriter& writer, const RegisterRevocationPlan& plan) {
  return writer.SetStandingInRegister(*plan.type, plan.number, InRegister::kRevoked);
}

std::optional<KeyedAct> KeyOf(const ChangePlan& plan) {
  return plan.to_attest.empty() ? plan.keyed : plan.to_attest[0].keyed;
}

}  // namespace

Executor::Executor(Registrar& registrar) : registrar_(registrar), vault_(registrar.vault_) {
  registrar_.writer_ = &vault_.writer(WritePermit());
}

absl::StatusOr<Applied> Executor::ApplyPlan(const Intent& intent, Plan plan, bool completes) {
  Round round(*this);
  round.Add(intent, std::move(plan), absl::OkStatus(), completes);
  const std::vector<Round::Entry> entries = std::move(round).Send();
  const absl::Status& status = entries[0].status;
  // The later steps are not stored.
  if (!completes && ReasonOf(status) == kUnsent) return absl::Status(status.code(), status.message());
  RETURN_IF_ERROR(status);
  return entries[0].applied;
}

ApplyStep Executor::StepOf(const Intent& intent) {
  return [this, &intent](Plan plan) { return ApplyPlan(intent, std::move(plan), /*completes=*/false); };
}

absl::Status Executor::ApplyInSteps(const Intent& intent, const Steps& steps) {
  RETURN_IF_ERROR(Approvals(vault_, NowMs()).Permit(intent));
  const uint64_t request = vault_.log().author().request;
  RETURN_IF_ERROR(BeginApproved(vault_, request));
  RETURN_IF_ERROR(steps(StepOf(intent)));
  RETURN_IF_ERROR(FinishApproved(vault_, request, absl::OkStatus));
  SignDueLists();
  return absl::OkStatus();
}

absl::StatusOr<Applied> Executor::Apply(IntendedPlan intended, const Steps& first) {
  RETURN_IF_ERROR(Approvals(vault_, NowMs()).Permit(intended.intent));
  if (first) RETURN_IF_ERROR(first(StepOf(intended.intent)));
  ASSIGN_OR_RETURN(Applied applied, ApplyPlan(intended.intent, std::move(intended.plan), /*completes=*/true));
  SignDueLists();
  return applied;
}

// Returns the mutations that must wait for the next round.
std::vector<Mutation*> Executor::ApplyRound(std::span<Mutation* const> mutations) {
  Round round(*this);
  RoundClaims claims;
  std::vector<Mutation*> taken, later;
  std::optional<absl::Status> may_reinstate;
  const ReadScope reads = vault_.CacheReads();
  ExpectRound(vault_, mutations);
  for (Mutation* const mutation : mutations) {
    if (reads.has_written()) ExpectRound(vault_, {&mutation, 1});
    const OfficeLog::As as(vault_.log(), mutation->author);
    absl::StatusOr<Decided> decided;
    mutation->status =
        CatchingExceptions([&] { return (decided = mutation->Prepare(registrar_, vault_)).status(); });
    // ApplyTogether has begun it like a revocation, which may join the changes that wait.
    if (decided.ok() && decided->intent.act == Act::kReinstate) {
      if (!may_reinstate) may_reinstate = BeginChange(registrar_, vault_, Act::kReinstate);
      mutation->status = *may_reinstate;
      if (!mutation->status.ok()) continue;
    }
    // What it has refused or found unchanged may be different after an earlier mutation.
    if (decided.ok() ? !claims.Claim(vault_, *decided) : !claims.ids.empty()) {
      later.push_back(mutation);
    } else if (decided.ok()) {
      const absl::Status permitted = Approvals(vault_, NowMs()).Permit(decided->intent, KeyOf(decided->plan));
      round.Add(decided->intent, std::move(decided->plan), permitted,
                /*completes=*/true);
      taken.push_back(mutation);
    }
  }
  const std::vector<Round::Entry> entries = std::move(round).Send();
  for (const Mutation* const mutation : taken) {
    const OfficeLog::As as(vault_.log(), mutation->author);
    if (vault_.is_on_server()) mutation->ExpectFinish(vault_);
  }
  for (size_t i = 0; i < taken.size(); ++i) {
    const OfficeLog::As as(vault_.log(), *entries[i].author);
    taken[i]->status = CatchingExceptions([&] { return taken[i]->Finish(vault_, entries[i].status); });
  }
  return later;
}

void Executor::ApplyTogether(std::span<Mutation* const> mutations) {
  std::map<bool, absl::Status> begun;  // by Mutation::attests: a wrong clock stops no revocation
  std::vector<Mutation*> left;
  for (Mutation* const mutation : mutations) {
    const OfficeLog::As as(vault_.log(), mutation->author);
    const bool attests = mutation->attests();
    if (!begun.contains(attests))
      begun[attests] = BeginChange(registrar_, vault_, attests ? Act::kReissue : Act::kRevoke);
    mutation->status = begun[attests];
    if (mutation->status.ok()) left.push_back(mutation);
  }
  while (!left.empty()) left = ApplyRound(left);
  const auto done = std::ranges::find_if(mutations, [](const Mutation* one) { return one->status.ok(); });
  if (done == mutations.end()) return;
  const OfficeLog::As as(vault_.log(), (*done)->author);
  SignDueLists();
}

absl::Status Executor::ApplyLocal(Vault& vault, const LocalPlan& plan) {
  RETURN_IF_ERROR(CheckMayChange(vault.log().actor()));
  RecordWriter& writer = vault.writer(WritePermit());
  return std::visit([&](const auto& kind) { return StoreLocal(vault, writer, kind); }, plan);
}

absl::StatusOr<MergeResult> Executor::Merge(const VaultToMerge& source, const OnMoving& on_progress,
                                            const BeforeMergeCommit& admit) {
  const auto before_commit = [&](MergeResult& merge) {
    RETURN_IF_ERROR(admit(merge));
    RETURN_IF_ERROR(QueueCopiesOfEnded(vault_, merge));
    return SuspendCopies().status();
  };
  ASSIGN_OR_RETURN(MergeResult result, MergeVault(vault_, WritePermit(), source, on_progress, before_commit));
  RETURN_IF_ERROR(registrar_.LetOthersWork());
  RETURN_IF_ERROR(registrar_.FlushOutbox());
  RETURN_IF_ERROR(FinishPending().status());
  return result;
}

absl::StatusOr<std::vector<PublishedBatch>> Executor::FinishPending() {
  ASSIGN_OR_RETURN(std::vector<PublishedBatch> finished, registrar_.Finish());
  if (vault_.merged().empty()) return finished;
  // Release 0.4.0 suspended the copies after its commit, and may have been interrupted.
  ASSIGN_OR_RETURN(const bool has_suspended, SuspendCopies());
  if (has_suspended) RETURN_IF_ERROR(registrar_.Finish().status());
  return finished;
}

absl::StatusOr<bool> Executor::SuspendCopies() {
  const auto has_successor = [&](AttestationNumber ended) -> absl::StatusOr<bool> {
    if (ended.value() >= kOfPredecessor) return false;
    ASSIGN_OR_RETURN(const NewestVersion newest,
                     FollowSuccessors(registrar_.client(), registrar_.trust(), registrar_.profile().agency,
                                      ended.value(), {api::Freshness::Mode::kLinearizable, 0}));
    return newest.first_successor && newest.status == ledger::Status::kValid;
  };
  return SuspendCopiesOfEnded(vault_, vault_.writer(WritePermit()), has_successor);
}

absl::Status CheckRevision(Vault& vault, Act act, const std::vector<RecordId>& ids,
                           std::optional<uint64_t> seen) {
  if (!seen) return absl::OkStatus();
  ASSIGN_OR_RETURN(const Revision now, RevisionOf(vault, ids));
  // A restore may have taken away the act that the caller has seen.
  if (!now.Outdates(act, *seen) && *seen <= now.changed) return absl::OkStatus();
  return WithReason(absl::FailedPreconditionError("nothing was changed, because the record has changed since "
                                                  "you have read it. Read it again, and then decide"),
                    kRecordChanged);
}

absl::Status ApplyAlone(Registrar& registrar, Vault& vault, Mutation& mutation) {
  mutation.author = vault.log().author();
  Executor(registrar).ApplyTogether(std::array{&mutation});
  return mutation.status;
}

absl::Status CatchingExceptions(const std::function<absl::Status()>& work) {
  try {
    return work();
  } catch (...) {
    return absl::InternalError("an internal error has ended this request: check whether it was carried out");
  }
}

}  // namespace symbolon::office
