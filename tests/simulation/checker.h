#pragma once
// What must hold in every history of whole nodes, looked at after every turn of every worker. The numbers are
// those of docs/specification/consensus.md; tests/consensus/invariants.h has what concerns consensus alone.

#include <map>
#include <set>
#include <tuple>
#include <vector>

#include "node/applying/head_message.h"
#include "node/running_node.h"
#include "tests/consensus/invariants.h"
#include "tests/consensus/memory_log.h"
#include "tests/simulation/date_checker.h"
#include "tests/simulation/founders.h"
#include "tests/simulation/machine.h"
#include "tests/simulation/reference_ledger.h"
#include "tests/simulation/world.h"
#include "tests/storage/support/simulated_disk.h"

namespace symbolon::simulation {

class Checker {
 public:
  Checker(World* world, const Plan* plan, const Founders* founders, Network* network,
          consensus::Configuration configuration);

  // The checker reads what a node's log holds also when the node cannot.
  void Attach(uint64_t node, storage::SimulatedDisk* disk, const Machine* machine) {
    seen(node).disk = disk;
    seen(node).machine = machine;
    dates_.Attach(node, machine);
  }

  // It is not judged, and may have stored whatever it has acknowledged. `may_fork`: it may send each node other entries.
  void Ignore(uint64_t node, bool may_fork) {
    ignored_.insert(node);
    may_fork_ = may_fork;
    invariants_.Distrust(consensus::NodeId(node));
  }

  // From now on nothing is judged but this: all heads that the liar can make final belong to one history.
  void JudgeOnlyHistory() { only_history_ = true; }

  // ---- moments in the life of a node's process
  void OnStart(uint64_t node, const node::RunningNode& parts);
  // The disk has lost something.
  void OnHarm(uint64_t node);
  // It cuts its log beside a liar. So it may have had other entries than another node, of the same terms.
  void OnFork(uint64_t node, consensus::Index from);
  // `write_under_way`: a write was cut short; the disk may hold it or not.
  void OnEnd(uint64_t node, bool write_under_way);
  void OnSend(uint64_t node, const consensus::Message& message);
  void AfterTurn(uint64_t node, const node::RunningNode& parts, node::WorkerKind kind);
  // Everything has healed and come to rest; these nodes are members.
  void AtEnd(const std::set<uint64_t>& whole);

  // ---- what is so now
  // What is committed, as far as any node has applied it.
  const ReferenceLedger& ledger() const { return ledger_; }
  // Every configuration that may be in force: in the log of some node, running or not.
  std::vector<consensus::Configuration> Configurations() const;
  // Whether its disk lacks the entries of its mark, or the entries or the certificate of its lock.
  bool LacksWhatItPromised(uint64_t node) const;
  uint64_t committed() const { return invariants_.committed().value(); }

 private:
  struct Seen {
    storage::SimulatedDisk* disk = nullptr;
    const Machine* machine = nullptr;
    consensus::MemoryLog durable;
    std::set<std::pair<consensus::Index, consensus::Term>> held;  // was durable there at any time
    consensus::HardState hard_state;
    const node::RunningNode* parts = nullptr;  // null: not running
    bool write_under_way = false;              // when it ended
    uint64_t committed_at_end = 0;  // of `durable`; others may later commit what its last write has cut
    consensus::Role role = consensus::Role::kFollower;
    consensus::Term term;
    consensus::Index configuration_index;  // of the newest configuration in its log
    uint64_t applied = 0;
    bool forked = false;
    std::set<std::pair<consensus::Term, consensus::Index>> cuts;  // beside a liar: in which term, from where
    bool harmed = false;                       // since its last start, or it has not met all of it yet
    std::optional<consensus::MemoryLog> lost;  // as its log was before it lost something of it
    consensus::Standing standing = consensus::Standing::kMember;
    consensus::LogPosition promised;               // while it is recovering
    storage::SignedTree signed_last;               // the newest head that it signed, in all its lives
    std::shared_ptr<const node::FinalHead> shown;  // the final head that was looked at last
  };

  // Who has signed the head of one size.
  struct SignedSize {
    std::map<uint64_t, Time> signed_at;  // by node number: when it did last, by the world's time
    std::optional<Time> final_since;     // when a majority had signed
  };

  Seen& seen(uint64_t node) { return seen_[node - 1]; }
  void ReadDurable(uint64_t node);
  std::vector<consensus::Entry> ReadEntries(const Seen& seen, consensus::Index first,
                                            consensus::Index last) const;
  bool LooksUnchanged(const Seen& seen) const;
  void CheckRestart(uint64_t node);
  bool MayHaveCut(const Seen& seen, consensus::Index index) const;
  void CheckSameLog(uint64_t node);
  void CheckEarlierLog(uint64_t node);
  void CheckPromises(uint64_t node);
  void CheckStanding(uint64_t node);
  void CheckRecovered(uint64_t node);
  void CheckVotes(uint64_t node, const consensus::Message& message);
  void CheckApplied(uint64_t node);
  void CheckMembers(uint64_t node);
  void CheckChangesOfMembers(uint64_t node, consensus::Index from);
  absl::StatusOr<consensus::Configuration> NewestConfiguration(const consensus::MemoryLog& log,
                                                               consensus::Index before) const;
  void CountRole(uint64_t node);
  void CountMessage(const consensus::Message& message);
  void PassOn();

  // checker_heads.cc
  void CheckOneHistory(uint64_t node);
  bool MayKnow(uint64_t node, uint64_t size);
  void CheckHeadMessage(uint64_t node, const consensus::ApplicationMessage& message);
  void CheckVote(uint64_t node, const node::HeadVote& vote);
  void CheckSigned(uint64_t node);
  void CheckShown(uint64_t node);
  void NoteSignature(uint64_t size, const ledger::HeadSignature& signature);

  World* const world_;
  const Founders* const founders_;
  const consensus::Configuration genesis_;
  consensus::Invariants invariants_;
  ReferenceLedger ledger_;
  DateChecker dates_;
  std::set<uint64_t> ignored_;  // dishonest members
  bool may_fork_ = false;
  bool only_history_ = false;
  std::map<Digest, std::set<uint64_t>> signers_;  // the honest ones, by head
  std::vector<Bytes> history_;                    // the headers under the heads that can be final
  std::vector<Seen> seen_;
  std::vector<consensus::NodeView> views_;
  std::map<uint64_t, SignedSize> signed_sizes_;
  std::set<std::tuple<uint64_t, uint64_t, uint64_t>> signatures_;  // size, node number, stated time
  std::map<std::tuple<uint64_t, uint64_t, uint64_t>, Time>
      signed_at_;                                 // when an honest voter has made which of these
  std::map<uint64_t, ledger::SignedHead> shown_;  // final heads that were verified, by size
  std::map<std::pair<consensus::NodeId, consensus::Term>, consensus::LogPosition> claimed_;  // by candidates
  std::map<std::pair<consensus::Index, consensus::Term>, consensus::Entry> sent_;  // that any node ever sent
};

}  // namespace symbolon::simulation
