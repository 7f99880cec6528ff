#include "tests/simulation/simulation.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <utility>

#include "ledger/merkle/proof.h"
#include "ledger/proofs/statement_gathering.h"
#include "tests/support/trace_file.h"

namespace symbolon::simulation {
namespace {

constexpr Time kLook = 250 * kMillisecond;  // how often clients' waits and phases' ends are looked at
// Twenty election timeouts, and the patience of clients who wait for an answer that will not come.
constexpr Time kProgressWithin = 40 * kSecond + Office::kPatience;
constexpr Time kSettle = 8 * kSecond, kQuiet = 6 * kSecond;
constexpr Time kEndWithin = 90 * kSecond;
// A dishonest leader is followed for so long though it brings no heads (node/applying/apply_heads.cc), or serves nobody
// (node/complaints.h).
constexpr Time kPatienceWithLeader = 120 * kSecond;

consensus::Configuration ConfigurationOf(const Plan& plan) {
  std::vector<consensus::NodeId> voters, learners;
  for (uint64_t i = 1; i <= plan.voters + plan.learners; ++i)
    (i <= plan.voters ? voters : learners).emplace_back(i);
  return {std::move(voters), std::move(learners)};
}

// Whether each node finds the log that it has written, and hears only what nodes have said (tests/model/trace-format.md).
bool IsClosed(const Plan& plan) {
  return plan.dishonest == 0 && plan.liars == 0 &&
         std::none_of(plan.faults.begin(), plan.faults.end(),
                      [](const Fault& fault) { return LosesSomething(fault.kind); });
}

}  // namespace

Result Simulation::Run(const Plan& plan, std::function<void(const std::string&)> trace) {
  Simulation simulation(plan, std::move(trace));
  simulation.RunSafetyPhase();
  if (!plan.MayHalt() && simulation.AwaitHonestQuorum()) {
    simulation.RunLivenessPhase();
    simulation.RunToEnd();
  }
  World& world = simulation.world_;
  return {world.violation(), world.now(), world.digest(), world.events(), world.coverage()};
}

Simulation::Simulation(const Plan& plan, std::function<void(const std::string&)> trace)
    : plan_(plan),
      world_(plan.seed, std::move(trace)),
      founders_(Founders::Of(plan.voters, plan.learners)),
      network_(&world_, &plan_, founders_.nodes()),
      checker_(&world_, &plan_, &founders_, &network_, ConfigurationOf(plan)),
      nemesis_(&world_, &plan_, &network_, &nodes_),
      office_{&world_,
              &plan_,
              &founders_,
              &network_,
              &checker_,
              &history_,
              [this](uint64_t number) { return IsDiskInTrouble(number); }},
      verifier_(&office_),
      auditor_(&office_),
      stewards_(&office_, [this](uint64_t number) { node(number).Admit(); }) {
  const auto core_trace =
      consensus::OpenTrace(fmt::format("symbolon-sim-{}", plan.seed), IsClosed(plan), {"terms"});
  for (uint64_t i = 1; i <= founders_.nodes(); ++i) {
    nodes_.push_back(
        std::make_unique<SimulatedNode>(&world_, &plan_, &founders_, &network_, &checker_, i, core_trace));
    const bool founding = i <= founders_.founding_nodes();
    if (founding) registrars_.push_back(std::make_unique<Registrar>(&office_, i));
    if (!founding) nodes_.back()->KeepRunning(false);
  }
  for (const uint64_t number : {plan_.dishonest, plan_.accomplice}) {
    if (number == 0) continue;
    dishonest_.push_back(std::make_unique<DishonestMember>(&office_, number));
    network_.AddDishonest(dishonest_.back().get());
    checker_.Ignore(number, dishonest_.back()->MayFork());
  }
  if (plan_.MayHalt()) checker_.JudgeOnlyHistory();
  if (!plan_.twins || plan_.dishonest == 0) return;
  twins_ = std::make_unique<Twins>(
      &world_, founders_.nodes(), &node(plan_.dishonest),
      std::make_unique<SimulatedNode>(&world_, &plan_, &founders_, &network_, &checker_, plan_.dishonest,
                                      nullptr, /*is_twin=*/true));
  network_.SetTwins(twins_.get());
}

void Simulation::BeginLies() {
  for (const auto& member : dishonest_) member->Start();
  if (twins_) twins_->Start();
}

void Simulation::Switch() {
  if (heals_) return;
  for (uint64_t number = 1; number <= founders_.founding_nodes(); ++number) {
    if (node(number).running() && !node(number).parts()->raft_log().locks().lock.empty())
      locked_.insert(number);
  }
  if (checker_.ledger().trust().membership().in_force.liars < plan_.liars) {
    stewards_.Decide(0);
  } else if (locked_.size() == founders_.founding_nodes()) {
    world_.Count("networks in which all have locks");
    return BeginLies();
  }
  world_.After(kLook, [this] { Switch(); });
}

bool Simulation::IsDiskInTrouble(uint64_t number) const {
  return std::any_of(nodes_.begin(), nodes_.end(), [number](const auto& each) {
    return (number == Network::kOutside || each->number() == number) && each->disk_in_trouble();
  });
}

void Simulation::ScheduleOperations() {
  for (const Operation& operation : plan_.operations) {
    world_.At(operation.at, [this, &operation] { Begin(operation); });
  }
}

void Simulation::Begin(const Operation& operation) {
  Registrar& registrar = *registrars_[operation.client % registrars_.size()];
  switch (operation.kind) {
    case OperationKind::kPublish:
      return registrar.Publish(operation.dice);
    case OperationKind::kChangeStatus:
      return registrar.ChangeStatus(operation.dice);
    case OperationKind::kVerify:
      return verifier_.Ask(operation.dice);
    case OperationKind::kAudit:
      return auditor_.Look(operation.dice);
    case OperationKind::kDecide:
      return stewards_.Decide(operation.dice);
    case OperationKind::kCount:
      break;
  }
}

void Simulation::Await(const std::function<bool()>& holds, Time within,
                       const std::function<std::string()>& what) {
  const Time end = world_.now() + within;
  while (!world_.failed() && !holds()) {
    if (world_.now() >= end) return world_.Violate(what());
    world_.RunUntil(world_.now() + kLook);
    for (const auto& each : nodes_) each->CheckDuties();
  }
}

void Simulation::RunFor(Time duration) {
  const Time until = world_.now() + duration;
  Await([&] { return world_.now() >= until; }, duration + kSecond, [] { return "time stands still"; });
}

void Simulation::RunSafetyPhase() {
  for (const auto& each : nodes_) {
    // Founders do not press the button at the same moment.
    if (each->number() > founders_.founding_nodes()) continue;
    world_.At(world_.Chance("first start", each->number()).Below(500) * kMillisecond,
              [&each] { each->Start(); });
  }
  plan_.liars > 0 ? Switch() : BeginLies();
  nemesis_.Schedule();
  ScheduleOperations();
  RunFor(plan_.safety);
}

std::set<uint64_t> Simulation::PickHealthy() {
  Random dice = world_.Chance("healthy");
  std::vector<uint64_t> order;
  for (const auto& each : nodes_) {
    const bool honest = !plan_.IsDishonest(each->number());
    if (each->started() && !each->damaged() && honest) order.push_back(each->number());
  }
  for (size_t i = order.size(); i > 1; --i) std::swap(order[i - 1], order[dice.Below(i)]);
  std::set<uint64_t> healthy;
  // A change that is under way will be carried out: one voter more than a majority is still one after it.
  const bool changing = IsChanging();
  for (const consensus::Configuration& configuration : checker_.Configurations()) {
    // A liar may leave no voter to spare.
    if (changing && (configuration.voters().size() < 3 || !dishonest_.empty()))
      return {order.begin(), order.end()};
    const size_t needed = configuration.Majority() + (changing ? 1 : 0);
    size_t voters = 0;
    for (const uint64_t number : healthy) voters += configuration.IsVoter(consensus::NodeId(number)) ? 1 : 0;
    for (const uint64_t number : order) {
      if (voters >= needed) break;
      if (configuration.IsVoter(consensus::NodeId(number)) && healthy.insert(number).second) ++voters;
    }
  }
  return healthy;
}

void Simulation::KeepAsking(uint64_t number, const std::shared_ptr<bool>& answered) {
  verifier_.AskNode(number, [this, number, answered](bool ok) {
    *answered |= ok;
    if (!*answered) KeepAsking(number, answered);
  });
}

bool Simulation::IsChanging() const {
  return !stewards_.idle() || !checker_.ledger().trust().membership().IsCarriedOut();
}

// A removed node is never repaired, and nobody needs it.
bool Simulation::IsDamagedMember(const SimulatedNode& node) const {
  return node.damaged() && (IsChanging() ? !plan_.IsDishonest(node.number()) : IsHonestMember(node.number()));
}

// A voter whose disk has lost writes counts as down (docs/design/threat-model.md). During a change no voter may be to spare.
bool Simulation::HasHonestQuorum() const {
  std::set<consensus::NodeId> down;
  for (const auto& each : nodes_) {
    if (IsDamagedMember(*each)) down.emplace(each->number());
  }
  if (plan_.liars == 0 || down.empty()) return true;
  if (IsChanging()) return false;
  for (const auto& member : dishonest_) down.emplace(member->number());
  return std::ranges::all_of(checker_.Configurations(), [&](const consensus::Configuration& members) {
    const auto is_up = [&](consensus::NodeId voter) { return !down.contains(voter); };
    return std::cmp_greater_equal(std::ranges::count_if(members.voters(), is_up), members.Majority());
  });
}

void Simulation::FindRot() {
  for (const auto& each : nodes_) {
    if (!each->damaged() || !each->rotten()) continue;
    each->ReadEverything();  // what nothing has read yet
    each->Kill();
  }
}

// As a rule the damaged node is soon whole again, although the lies go on.
bool Simulation::AwaitHonestQuorum() {
  if (HasHonestQuorum()) return true;
  nemesis_.Stop();
  network_.BecomeReliable();
  FindRot();
  for (Time waited = 0; waited < kEndWithin + kPatienceWithLeader && !world_.failed(); waited += kSecond) {
    RunFor(kSecond);
    if (HasHonestQuorum()) return true;
  }
  const auto is_down = [this](const auto& each) {
    return IsDamagedMember(*each) && checker_.LacksWhatItPromised(each->number());
  };
  if (dishonest_.empty() || std::ranges::none_of(nodes_, is_down)) {
    world_.Violate("I-12: a damaged node has all that it promised, and does not catch up");
  }
  world_.Count("networks that end without a quorum of whole, honest voters");
  CheckHistory();
  return false;
}

// A hoard is made while no client waits, as at night. Clients that fail meanwhile would have the leader replaced.
void Simulation::StartSchemes() {
  const bool hoards = static_cast<Scheme>(plan_.scheme) == Scheme::kHoardedElections;
  if (hoards) {
    Await([this] { return AllIdle(); }, kProgressWithin,
          [] { return "I-12: nobody lies, yet not every transaction was acknowledged"; });
  }
  for (const auto& member : dishonest_) member->StartScheme();
  if (hoards) RunFor(Schemer::kHoardFor + kSecond);
}

void Simulation::RunLivenessPhase() {
  if (world_.failed()) return;
  const std::set<uint64_t> healthy = PickHealthy();
  if (world_.tracing()) world_.Trace(fmt::format("=== only nodes {} are well", fmt::join(healthy, ", ")));
  std::set<uint64_t> unharmed = healthy;
  for (const auto& member : dishonest_) unharmed.insert(member->number());  // it goes on lying
  nemesis_.HealOnly(unharmed, world_.Chance("broken"));
  network_.BecomeReliable();
  std::set<uint64_t> asked;
  for (const uint64_t number : healthy) {
    if (IsHonestMember(number)) asked.insert(number);
  }
  stewards_.UseOnly(asked);
  for (const auto& registrar : registrars_) {
    registrar->UseOnly(asked);
    registrar->ForgetWaiting();
  }
  StartSchemes();
  for (const auto& registrar : registrars_) registrar->Publish(1);
  // Of one of them: a broken node may lead that reaches a majority, but not every healthy node.
  auto answered = std::make_shared<bool>(false);
  for (const uint64_t number : asked) KeepAsking(number, answered);
  Await([&] { return AllIdle() && *answered; }, kProgressWithin + dishonest_.size() * kPatienceWithLeader,
        [&] {
          return fmt::format(
              "I-12: nodes {} are well and connected, yet {}", fmt::join(healthy, ", "),
              *answered ? "not every transaction was acknowledged" : "no linearizable read was answered");
        });
  *answered = true;
  // Of all healthy nodes together; both only grow.
  struct Times {
    uint64_t terms = 0, configurations = 0;
  };
  const auto times = [&] {
    Times sum;
    for (const uint64_t number : healthy) {
      if (!node(number).running()) continue;
      sum.terms += node(number).parts()->raft().term().value();
      sum.configurations += node(number).parts()->raft().configuration_index().value();
    }
    return sum;
  };
  RunFor(kSettle / 2);  // a broken leader may have brought about the progress
  const Times earlier = times();
  RunFor(kSettle / 2);
  const Times before = times();
  // A dishonest leader may end its own term. A dishonest member that got a majority of pre-votes may show them late, once (seed 115606).
  const bool keeps_leader = std::all_of(dishonest_.begin(), dishonest_.end(), [&](const auto& member) {
    return FollowHonestLeader(healthy) && member->term() <= node(*healthy.begin()).parts()->raft().term();
  });
  RunFor(kQuiet);
  const Times after = times();
  if (!dishonest_.empty() && keeps_leader) world_.Count("honest leaders beside a dishonest member");
  // A decision that takes the vote of the leader ends its term rightly, a moment after the last configuration.
  if (!world_.failed() && keeps_leader && after.terms != before.terms &&
      after.configurations == earlier.configurations) {
    world_.Violate(
        fmt::format("I-12: the leader of nodes {} was deposed by the broken ones", fmt::join(healthy, ", ")));
  }
  world_.Count("liveness phases");
}

bool Simulation::AllIdle() const {
  return stewards_.idle() && std::all_of(registrars_.begin(), registrars_.end(),
                                         [](const auto& registrar) { return registrar->idle(); });
}

// A liar's vote can elect a leader whose lock is below an honest voter's. That one must give way (rule 8), so it does not count.
bool Simulation::FollowHonestLeader(const std::set<uint64_t>& nodes) const {
  return std::all_of(nodes.begin(), nodes.end(), [this](uint64_t number) {
    node::RunningNode* const parts = nodes_[number - 1]->parts();
    const auto leader = parts == nullptr ? std::nullopt : parts->raft().leader();
    if (!leader || plan_.IsDishonest(leader->value())) return false;
    node::RunningNode* const leading = nodes_[leader->value() - 1]->parts();
    return leading == nullptr || !IsAbove(parts->raft().locks().lock, leading->raft().locks().lock);
  });
}

bool Simulation::AllAgree() const {
  return WhoIsBehind().empty();
}

// By the newest configuration of which a node can know, and the newest decision.
bool Simulation::IsHonestMember(uint64_t number) const {
  if (plan_.IsDishonest(number)) return false;
  const auto found = checker_.ledger().trust().registry().FindNode(number);
  return found.has_value() && found->node->IsMember();
}

std::string Simulation::WhoIsBehind() const {
  if (!checker_.ledger().trust().membership().IsCarriedOut()) return "a decision is not carried out";
  for (const auto& each : nodes_) {
    if (!IsHonestMember(each->number())) continue;
    if (!each->running()) return fmt::format("node {} does not run", each->number());
    const uint64_t applied = each->parts()->ledger().applied_index();
    if (applied != checker_.committed()) {
      return fmt::format("node {} has applied {} of {}", each->number(), applied, checker_.committed());
    }
    const uint64_t shown = each->parts()->applying().view()->head_size();
    if (shown != applied) return fmt::format("node {} proves {} of {}", each->number(), shown, applied);
    if (each->damaged()) {
      return fmt::format("node {} is not whole again", each->number());
    }
  }
  return "";
}

void Simulation::AwaitAgreement() {
  Await([this] { return AllIdle() && AllAgree(); }, kEndWithin,
        [this] {
          return fmt::format("I-12: at the end {}",
                             AllIdle() ? WhoIsBehind() : "not every transaction was acknowledged");
        });
}

void Simulation::RunToEnd() {
  if (world_.failed()) return;
  if (world_.tracing()) world_.Trace("=== everything heals");
  nemesis_.Stop();
  heals_ = true;
  for (const auto& member : dishonest_) member->End();
  if (twins_) twins_->End();
  FindRot();
  for (const auto& registrar : registrars_) registrar->UseOnly({});
  stewards_.UseOnly({});
  AwaitAgreement();
  ReadEverywhere();
  AwaitAgreement();  // a decision that the stewards had given up may have come late
  if (!world_.failed()) CheckEverything();
}

// Each member answers a linearizable read, not only the one that was quickest.
void Simulation::ReadEverywhere() {
  if (world_.failed()) return;
  std::map<uint64_t, std::shared_ptr<bool>> answered;
  for (const auto& each : nodes_) {
    if (!each->running() || !IsHonestMember(each->number())) continue;
    KeepAsking(each->number(), answered[each->number()] = std::make_shared<bool>(false));
  }
  const auto silent = [&] {
    return std::find_if(answered.begin(), answered.end(), [](const auto& item) { return !*item.second; });
  };
  Await([&] { return silent() == answered.end(); }, kEndWithin,
        [&] {
          return fmt::format("I-12: all is well again, and node {} answers no linearizable read",
                             silent()->first);
        });
}

void Simulation::CheckEntries(SimulatedNode& node) {
  const ReferenceLedger& ledger = checker_.ledger();
  for (uint64_t index = 1; index <= ledger.size() && !world_.failed(); ++index) {
    const auto entry = node.parts()->backend().ReadEntry(index);
    if (!entry.ok()) {
      world_.Violate(
          fmt::format("node {} cannot read entry {}: {}", node.number(), index, entry.status().ToString()));
    } else if (entry->header != ledger.DataOf(index).header || entry->body != ledger.DataOf(index).body) {
      world_.Violate(fmt::format("I-02: node {} has other bytes for entry {}", node.number(), index));
    } else if (static_cast<ledger::Verdict>(entry->verdict) != ledger.entries()[index - 1].verdict) {
      world_.Violate(fmt::format("I-09: node {} has another verdict on entry {}", node.number(), index));
    }
  }
}

// Receipts stay true for ever: under the last head as under their own.
void Simulation::CheckReceipts(SimulatedNode& from) {
  const ReferenceLedger& ledger = checker_.ledger();
  const uint64_t size = ledger.size();
  const Digest& root = ledger.HeadAt(size).ledger_root;
  for (const auto& registrar : registrars_) {
    for (const Handed& handed : registrar->handed()) {
      const auto inclusion = from.parts()->backend().InclusionProof(handed.entry_index, size);
      const auto consistency = from.parts()->backend().ConsistencyProof(handed.head_size, size);
      if (!inclusion.ok() || !consistency.ok() ||
          !ledger::VerifyInclusion(handed.leaf, handed.entry_index - 1, size, *inclusion, root).ok() ||
          !ledger::VerifyConsistency(handed.head_size, size, ledger.HeadAt(handed.head_size).ledger_root,
                                     root, *consistency)
               .ok()) {
        return world_.Violate(fmt::format("the receipt for entry {} under size {} is not true under size {}",
                                          handed.entry_index, handed.head_size, size));
      }
      world_.Count("receipts checked at the end");
    }
  }
}

// Certificates for offline posts need a majority's signatures, whatever the dishonest voters answer.
void Simulation::CheckStatements(const std::set<uint64_t>& honest) {
  const ledger::Trust& trust = office_.trust();
  if (plan_.liars == 0 || history_.known_attestations() == 0) return;
  const uint64_t number = history_.known_attestations() - 1;
  std::map<std::string, Bytes> said;
  for (const uint64_t voter : honest) {
    auto answer = node(voter).parts()->backend().SignStatement(number);
    if (answer.ok()) said[trust.registry().FindNode(voter)->node->name] = *std::move(answer);
  }
  if (said.empty()) return world_.Violate("no node signs a statement");
  const Bytes truth = said.begin()->second;
  std::set<std::string> liars;
  for (const auto& member : dishonest_) {
    const std::string& name = trust.registry().FindNode(member->number())->node->name;
    if (std::ranges::count(trust.VotersNow(), name) == 0) continue;
    said[name] = member->FalseStatement(truth);
    liars.insert(name);
  }
  std::vector<ledger::StatementAnswer> answers;
  answers.reserve(said.size());
  for (const auto& [name, bytes] : said) answers.push_back({name, bytes});
  const ledger::GatheredStatement gathered = ledger::GatherStatement(answers, number, trust);
  if (!gathered.statement) return world_.Violate("I-12: the honest voters' signatures make no statement");
  if (gathered.offenders != liars)
    world_.Violate(fmt::format("false signatures are blamed on: {}", fmt::join(gathered.offenders, ", ")));
}

void Simulation::CheckEverything() {
  std::set<uint64_t> whole;
  for (const auto& each : nodes_) {
    if (each->running() && IsHonestMember(each->number())) whole.insert(each->number());
  }
  checker_.AtEnd(whole);
  for (const uint64_t number : whole) CheckEntries(node(number));
  if (world_.failed()) return;
  CheckReceipts(node(*whole.begin()));
  CheckStatements(whole);
  CheckHistory();
}

void Simulation::CheckHistory() {
  Coverage general;
  const std::string wrong = history_.Check(checker_.ledger().entries(), &general);
  if (!wrong.empty()) return world_.Violate(wrong);
  for (const auto& [what, times] : general) world_.Count(what, times);
}

}  // namespace symbolon::simulation
