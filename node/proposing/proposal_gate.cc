#include "node/proposing/proposal_gate.h"

#include <utility>

namespace symbolon::node {
namespace {

// Batches of attestations are large enough to go alone, one behind the other.
constexpr size_t kEnoughBytes = size_t{64} << 10;

}  // namespace

ProposalGate::ProposalGate(Runtime* runtime, Post post)
    : runtime_(runtime),
      post_(std::move(post)),
      worker_(runtime->NewWorker(WorkerKind::kAnswers, [this] { return EndGatheringIfDue(); })) {}

void ProposalGate::Stop() {
  worker_->Stop();
  std::vector<Task> proposals;
  {
    const std::lock_guard lock(mutex_);
    proposals = Open();
  }
  Propose(std::move(proposals));
}

void ProposalGate::Add(Client client, size_t bytes, Task proposal) {
  std::vector<Task> proposals;
  {
    const std::lock_guard lock(mutex_);
    waiting_.push_back(std::move(proposal));
    waiting_bytes_ += bytes;
    expected_.erase(client);
    waiting_clients_.insert(std::move(client));
    const bool waits = state_ == State::kInRound || (state_ == State::kGathering && !expected_.empty());
    if (waits && waiting_bytes_ < kEnoughBytes) return;
    proposals = Open();
  }
  Propose(std::move(proposals));
}

void ProposalGate::OnHead(uint64_t size) {
  {
    const std::lock_guard lock(mutex_);
    head_ = size;
  }
  EndRoundIfCovered();
}

void ProposalGate::OnTick() {
  std::vector<Task> proposals;
  {
    const std::lock_guard lock(mutex_);
    if (state_ != State::kInRound || (is_quick_ && runtime_->Now() - opened_ < kQuickRound)) return;
    is_quick_ = false;
    proposals = Open();
  }
  Propose(std::move(proposals));
}

void ProposalGate::EndRoundIfCovered() {
  std::vector<Task> proposals;
  bool gathers = false;
  {
    const std::lock_guard lock(mutex_);
    if (state_ != State::kInRound || head_ < last_) return;
    const MonotonicTime now = runtime_->Now();
    is_quick_ = now - opened_ < kQuickRound;
    gathers =
        is_quick_ && !expected_.empty() && expected_.size() + waiting_clients_.size() >= kFewestBusyClients;
    if (gathers) {
      state_ = State::kGathering;
      gathers_until_ = now + (now - opened_);
    } else {
      proposals = Open();
    }
  }
  if (gathers) worker_->Wake();
  Propose(std::move(proposals));
}

MonotonicTime ProposalGate::EndGatheringIfDue() {
  std::vector<Task> proposals;
  {
    const std::lock_guard lock(mutex_);
    if (state_ != State::kGathering) return kNever;
    if (runtime_->Now() < gathers_until_) return gathers_until_;
    proposals = Open();
  }
  Propose(std::move(proposals));
  return kNever;
}

std::vector<ProposalGate::Task> ProposalGate::Open() {
  state_ = waiting_.empty() ? State::kOpen : State::kInRound;
  expected_ = std::exchange(waiting_clients_, {});
  waiting_bytes_ = 0;
  last_ = UINT64_MAX;
  opened_ = runtime_->Now();
  return std::exchange(waiting_, {});
}

void ProposalGate::Propose(std::vector<Task> proposals) {
  if (proposals.empty()) return;
  const auto shared = std::make_shared<const std::vector<Task>>(std::move(proposals));
  if (!post_([this, shared](consensus::Raft* raft) { Run(*shared, raft); })) Run(*shared, nullptr);
}

void ProposalGate::Run(const std::vector<Task>& proposals, consensus::Raft* raft) {
  for (const Task& proposal : proposals) proposal(raft);
  {
    const std::lock_guard lock(mutex_);
    last_ = raft == nullptr ? 0 : raft->last().index.value();
  }
  EndRoundIfCovered();
}

}  // namespace symbolon::node
