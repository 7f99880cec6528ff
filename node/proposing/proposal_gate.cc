#include "node/proposing/proposal_gate.h"

#include <algorithm>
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
    stopped_ = true;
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
    NoteArrival(std::move(client));
    const bool waits = state_ == State::kInRound || (state_ == State::kGathering && !answered_.busy.empty());
    if (waits && !stopped_ && waiting_bytes_ < kEnoughBytes) return;
    proposals = Open();
  }
  Propose(std::move(proposals));
}

void ProposalGate::NoteArrival(Client client) {
  const bool returns = answered_.busy.erase(client) + answered_.others.erase(client) > 0;
  const bool is_busy = returns && runtime_->Now() <= returns_until_;
  (is_busy ? waiting_clients_.busy : waiting_clients_.others).insert(std::move(client));
}

void ProposalGate::OnHead(uint64_t size) {
  {
    const std::lock_guard lock(mutex_);
    head_ = size;
  }
  EndCoveredRounds();
}

void ProposalGate::OnTick() {
  std::vector<Task> proposals;
  {
    const std::lock_guard lock(mutex_);
    if (state_ != State::kInRound) return;
    const Round& round = rounds_.back();
    if (round.clients.busy.size() >= kFewestBusyClients && runtime_->Now() - round.opened < kQuickRound)
      return;
    proposals = Open();
  }
  Propose(std::move(proposals));
}

void ProposalGate::EndCoveredRounds() {
  std::vector<Task> proposals;
  bool gathers = false;
  {
    const std::lock_guard lock(mutex_);
    const MonotonicTime now = runtime_->Now();
    bool was_busy = false;
    for (; !rounds_.empty() && rounds_.front().last <= head_; rounds_.pop_front()) {
      const auto duration = now - rounds_.front().opened;
      answered_ = duration < kQuickRound ? std::move(rounds_.front().clients) : Clients();
      returns_until_ = now + duration;
      was_busy = answered_.busy.size() >= kFewestBusyClients;
      // A client may have its receipt, and be back, before the gate hears of the head.
      for (const Client& client : std::exchange(waiting_clients_.others, {})) NoteArrival(client);
      for (const Client& client : waiting_clients_.busy) answered_.busy.erase(client);
    }
    if (state_ != State::kInRound || !rounds_.empty()) return;
    gathers = was_busy && !answered_.busy.empty();
    if (gathers) {
      state_ = State::kGathering;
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
    if (runtime_->Now() < returns_until_) return returns_until_;
    proposals = Open();
  }
  Propose(std::move(proposals));
  return kNever;
}

std::vector<ProposalGate::Task> ProposalGate::Open() {
  state_ = waiting_.empty() ? State::kOpen : State::kInRound;
  if (waiting_.empty()) return {};
  const MonotonicTime now = runtime_->Now();
  while (!rounds_.empty() && now - rounds_.front().opened >= kQuickRound) rounds_.pop_front();
  rounds_.push_back({now, std::exchange(waiting_clients_, {})});
  waiting_bytes_ = 0;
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
    const auto round = std::ranges::find(rounds_, UINT64_MAX, &Round::last);
    if (round != rounds_.end()) round->last = raft == nullptr ? 0 : raft->last().index.value();
  }
  EndCoveredRounds();
}

}  // namespace symbolon::node
