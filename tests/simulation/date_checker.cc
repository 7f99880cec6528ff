#include "tests/simulation/date_checker.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "ledger/entries/entry_header.h"

namespace symbolon::simulation {
namespace {

// The figures of docs/specification/consensus.md, "Time".
constexpr int64_t kRightMs = 10'000;
constexpr uint64_t kBoundMs = 60'000;
constexpr Time kRecovery = 20 * kSecond;
// A majority of so many voters has three clocks, so two right ones outvote a wrong one whoever is absent.
constexpr size_t kVotersToOutvoteOne = 4;

int64_t ClockErrorMs(const Machine& machine) {
  return static_cast<int64_t>(machine.WallMilliseconds() - machine.TrueMilliseconds());
}

bool HasRightClock(const Machine& machine) {
  return std::abs(ClockErrorMs(machine)) <= kRightMs;
}

}  // namespace

void DateChecker::OnStart(uint64_t node) {
  const Time now = world_->now();
  nodes_[node] = {.machine = nodes_[node].machine,
                  .is_running = true,
                  .started = now,
                  .last_turn = now,
                  .reaches_since = now};
}

bool DateChecker::Reaches(uint64_t from, uint64_t to) const {
  const auto is_clean = [](const Link& link) { return !link.cut && link.loss == 0 && link.extra_delay == 0; };
  const Node& other = nodes_.at(to);
  return from == to || (other.is_running && !other.machine->paused() && is_clean(network_->link(from, to)) &&
                        is_clean(network_->link(to, from)));
}

void DateChecker::OnTurn(uint64_t number, const consensus::Raft& raft) {
  Node& node = nodes_[number];
  const Time now = world_->now();
  const auto& voters = raft.configuration().voters();
  size_t right = 0, reached = 0;
  std::set<uint64_t> wrong, fast;
  for (const consensus::NodeId voter : voters) {
    const Machine& machine = *nodes_.at(voter.value()).machine;
    if (HasRightClock(machine)) {
      ++right;
      if (Reaches(number, voter.value())) ++reached;
    } else {
      wrong.insert(voter.value());
      if (ClockErrorMs(machine) > 0) fast.insert(voter.value());
    }
  }
  const bool was_paused = now - std::exchange(node.last_turn, now) > kSecond;
  if (reached <= voters.size() / 2 || was_paused) node.reaches_since = now;
  const bool has_recovered = now - node.reaches_since >= kRecovery;
  node.was_misled = right <= voters.size() / 2 || (node.was_misled && !has_recovered);
  if (has_recovered) {
    node.wrong_clocks.clear();
    node.fast_clocks.clear();
    node.fewest_voters = SIZE_MAX;
  }
  node.wrong_clocks.insert(wrong.begin(), wrong.end());
  node.fast_clocks.insert(fast.begin(), fast.end());
  node.fewest_voters = std::min(node.fewest_voters, voters.size());
  if (raft.role() != consensus::Role::kLeader || plan_->dishonest != 0) return;

  // A process that has just started has only one chance to hear each voter.
  const bool has_heard = plan_->drop == 0 && now - node.reaches_since >= kSecond;
  const bool outvotes = node.wrong_clocks.size() <= 1 && node.fewest_voters >= kVotersToOutvoteOne;
  const bool must_be_right = !node.was_misled && (has_recovered || has_heard || outvotes);
  // One fast clock dates nothing ahead, whoever answers. Two outvote a right one while the others are away.
  const bool must_not_be_ahead = must_be_right || (!node.was_misled && node.fast_clocks.size() <= 1);
  for (auto index = raft.last().index; raft.TermAt(index) == raft.term(); index = consensus::Before(index)) {
    const Made made{.true_ms = node.machine->TrueMilliseconds(),
                    .must_not_be_ahead = must_not_be_ahead,
                    .must_not_be_behind = must_be_right,
                    .own_clock_is_wrong = !HasRightClock(*node.machine),
                    .is_first_of_term = raft.TermAt(consensus::Before(index)) != raft.term(),
                    .follows_start = now - node.started < 5 * kSecond,
                    .needs_slow_voter = reached <= voters.size() / 2 && wrong.size() > fast.size()};
    if (!made_.try_emplace({index, raft.term()}, made).second) break;
  }
}

void DateChecker::OnCommitted(const consensus::Entry& entry) {
  const auto header = ledger::DecodeEntryHeader(entry.data->header);
  if (!header.ok()) return;
  const uint64_t date_ms = header->time_ms, before_ms = std::exchange(last_date_ms_, date_ms);
  const auto found = made_.find({entry.index, entry.term});
  if (found == made_.end()) return;
  const Made& made = found->second;
  // A date never goes back, so an entry may repeat one that a wrong majority has given.
  const bool is_ahead = date_ms > std::max(made.true_ms + kBoundMs, before_ms);
  const bool is_behind = date_ms + kBoundMs < made.true_ms;
  if ((made.must_not_be_ahead && is_ahead) || (made.must_not_be_behind && is_behind)) {
    world_->Violate(fmt::format("I-17: entry {} of term {} is dated {} s off true time", entry.index,
                                entry.term, static_cast<int64_t>(date_ms - made.true_ms) / 1000));
  }
  if (!made.must_not_be_behind) return;
  world_->Count("dates checked");
  if (made.needs_slow_voter && made.follows_start)
    world_->Count("dates checked after a start with a slow clock and no reachable majority of right ones");
  if (!made.own_clock_is_wrong) return;
  world_->Count("dates checked of a leader with a wrong clock");
  if (made.is_first_of_term) world_->Count("dates checked of its first entry");
  if (made.is_first_of_term && made.follows_start)
    world_->Count("dates checked of its first entry after a start");
}

}  // namespace symbolon::simulation
