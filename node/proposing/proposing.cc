#include "node/proposing/proposing.h"

#include <utility>

#include "base/status_macros.h"

namespace symbolon::node {
namespace {

// A leader's next entry continues its whole log, not only what it had applied when it was stopped.
absl::StatusOr<LogTail> LoadTail(Applying* applying, const storage::RaftLog& log) {
  const auto members = [applying] { return applying->membership()->membership; };
  LogTail tail = applying->state().Read([&](const ledger::State& state, const ReadViewPtr&) {
    return LogTail(state.place(), members, state.ledger_range());
  });
  const consensus::Index last = log.LastIndex();
  for (consensus::Index next(tail.applied_index() + 1); next <= last;) {
    ASSIGN_OR_RETURN(const auto entries, log.Read(next, last, size_t{4} << 20));
    for (const consensus::Entry& entry : entries) tail.Append(entry);
    next = entries.back().index + 1;
  }
  return tail;
}

}  // namespace

absl::StatusOr<std::unique_ptr<Proposing>> Proposing::Open(Context* context, Applying* applying,
                                                           const storage::RaftLog& log,
                                                           ProposalGate::Post post) {
  ASSIGN_OR_RETURN(LogTail tail, LoadTail(applying, log));
  return std::unique_ptr<Proposing>(new Proposing(context, applying, std::move(tail), std::move(post)));
}

Proposing::Proposing(Context* context, Applying* applying, LogTail tail, ProposalGate::Post post)
    : context_(context),
      applying_(applying),
      proposer_(&applying->state(), applying->ledger(), &applying->memo(), &applying->decoded(),
                std::move(tail), [context] { return context->clock.NowMs(); }),
      changer_(context->self, &proposer_, &applying->state(), context->log),
      gate_(context->runtime, std::move(post)) {}

void Proposing::Propose(api::Transaction transaction, PlacementDone done) {
  if (context_->stopping || context_->failed()) return done(NodeIsStopping());
  if (!leading_) return done(absl::UnavailableError("this node does not lead now: send again"));
  // If all clocks have jumped, the entry would get the time from before.
  if (!context_->clock.IsSettled())
    return done(absl::UnavailableError("the leader compares its clock with the voters': send again"));
  if (context_->disk_low) {
    return done(absl::ResourceExhaustedError(
        "the leader's disk is almost full: nothing is taken until space is freed"));
  }
  if (applying_->has_backlog()) {
    return done(absl::ResourceExhaustedError("the leader is behind with applying: try again later"));
  }
  auto prepared = Prepare(std::move(transaction));
  if (!prepared.ok()) return done(prepared.status());
  const auto existing = FindInLedger((*prepared)->owner);
  if (!existing.ok()) return done(existing.status());
  if (*existing) return done(Placement{**existing, true});
  // A new leader may still have to apply what makes a transaction right: a new key, say.
  const bool is_final = applying_->view()->applied_index >= first_of_term_;
  if (const absl::Status status = proposer_.CheckAhead(**prepared); !status.ok()) {
    return done(is_final ? status
                         : absl::UnavailableError("the new leader applies what came before it: send again"));
  }

  const size_t bytes = (*prepared)->payload.size() + (*prepared)->body.size();
  const std::string issuer = (*prepared)->owner.issuer;
  const absl::Status share = disk_share_.Check(issuer, context_->free_disk_bytes, context_->runtime->Now());
  if (!share.ok()) return done(share);
  // Only what the issuer has signed, and what is in the log, counts.
  auto placed = [this, issuer, bytes, done = std::move(done)](const absl::StatusOr<Placement>& placement) {
    if (placement.ok() && !placement->existing) disk_share_.Add(issuer, bytes);
    done(placement);
  };
  ProposalGate::Client client(issuer, (*prepared)->owner.key_id);
  gate_.Add(std::move(client), bytes,
            [this, transaction = *std::move(prepared), placed = std::move(placed)](consensus::Raft* raft) {
              proposer_.Propose(raft, transaction, placed);
            });
}

absl::Status Proposing::Judge(const api::Transaction& transaction) const {
  ASSIGN_OR_RETURN(const auto prepared, Prepare(transaction));
  return proposer_.JudgeAlone(*prepared);
}

bool Proposing::IsOwed(const api::Transaction& transaction) const {
  const auto prepared = Prepare(transaction);
  if (!prepared.ok()) return false;
  const uint8_t rules = applying_->state().Read(
      [](const ledger::State& state, const ReadViewPtr&) { return state.place().rules; });
  return (*prepared)->decoded.rules <= rules && proposer_.JudgeAlone(**prepared).ok() &&
         !IsUsed((*prepared)->owner);
}

void Proposing::OnRole(bool leading) {
  leading_ = leading;
  if (!leading) proposer_.OnLost();
}

void Proposing::OnApplied(consensus::Raft& raft) {
  proposer_.OnApplied(raft, applying_->view()->applied_index);  // its judgements are by what readers see
  changer_.Consider(raft);
}

void Proposing::OnTick(consensus::Raft& raft, uint8_t rules) {
  proposer_.SetRules(rules);
  changer_.Consider(raft);
  gate_.OnTick();
}

}  // namespace symbolon::node
