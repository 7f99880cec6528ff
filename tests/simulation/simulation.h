#pragma once
// One run: a plan, from the first start of its nodes to the last check.

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "tests/simulation/clients.h"
#include "tests/simulation/dishonest_member.h"
#include "tests/simulation/nemesis.h"
#include "tests/simulation/plan.h"
#include "tests/simulation/simulated_node.h"
#include "tests/simulation/twins.h"

namespace symbolon::simulation {

struct Result {
  std::string violation;  // empty: all is well
  Time when = 0;          // it was seen, or the run ended
  uint64_t digest = 0;
  uint64_t events = 0;
  Coverage coverage;
};

class Simulation {
 public:
  // `trace`: gets a line for whatever happens; may be null.
  static Result Run(const Plan& plan, std::function<void(const std::string&)> trace = nullptr);

 private:
  Simulation(const Plan& plan, std::function<void(const std::string&)> trace);

  // Faults all the time: only safety is asked for.
  void RunSafetyPhase();
  // A majority is whole and mutually connected, the rest stays broken for ever: progress, and then quiet, are
  // asked for (I-12).
  void StartSchemes();
  void RunLivenessPhase();
  // Everything heals: all nodes agree, every client has its answer.
  void RunToEnd();
  void ReadEverywhere();
  void CheckStatements(const std::set<uint64_t>& honest);
  void CheckEverything();

  // Has the stewards decide on f, and begins the lies when all have locks.
  void Switch();
  void BeginLies();
  void ScheduleOperations();
  void Begin(const Operation& operation);
  // Runs until it holds; a violation when that takes longer than `within`.
  void Await(const std::function<bool()>& holds, Time within, const std::function<std::string()>& what);
  void RunFor(Time duration);
  // Of a node, or of any (Network::kOutside).
  bool IsDiskInTrouble(uint64_t number) const;
  // Voters that are a majority of every configuration that may be in force.
  std::set<uint64_t> PickHealthy();
  bool HasHonestQuorum() const;
  bool AwaitHonestQuorum();
  void FindRot();
  void AwaitAgreement();
  void CheckHistory();
  bool IsHonestMember(uint64_t number) const;
  bool IsDamagedMember(const SimulatedNode& node) const;
  bool IsChanging() const;
  bool FollowHonestLeader(const std::set<uint64_t>& nodes) const;
  // Linearizable reads of one node, until any of those who share `answered` has an answer.
  void KeepAsking(uint64_t number, const std::shared_ptr<bool>& answered);
  bool AllIdle() const;
  bool AllAgree() const;
  std::string WhoIsBehind() const;
  void CheckEntries(SimulatedNode& node);
  void CheckReceipts(SimulatedNode& node);

  SimulatedNode& node(uint64_t number) { return *nodes_[number - 1]; }

  const Plan plan_;
  World world_;
  const Founders& founders_;
  Network network_;
  Checker checker_;
  History history_;
  std::vector<std::unique_ptr<DishonestMember>> dishonest_;
  std::unique_ptr<Twins> twins_;  // null: there are none
  std::vector<std::unique_ptr<SimulatedNode>> nodes_;
  std::set<uint64_t> locked_;  // founding nodes that have had a durable lock
  bool heals_ = false;
  Nemesis nemesis_;
  Office office_;
  std::vector<std::unique_ptr<Registrar>> registrars_;
  Verifier verifier_;
  Auditor auditor_;
  Stewards stewards_;
};

}  // namespace symbolon::simulation
