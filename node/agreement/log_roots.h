#pragma once
// What the voters tell each other of their logs. Raft takes two entries of one place and term for the same (paper 5.3). So it does
// not notice a leader that sends each node another one. The Merkle roots of the logs show it.

#include <absl/status/statusor.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "consensus/effects.h"
#include "consensus/message.h"
#include "consensus/raft.h"
#include "node/proposing/log_tail.h"

namespace symbolon::node {

// Belongs to the event loop.
class LogRoots {
 public:
  // `incarnation`: as in Message. `applied`: the root at an index that is applied.
  LogRoots(uint64_t incarnation, uint64_t election_ticks,
           std::function<absl::StatusOr<Digest>(consensus::Index index)> applied)
      : incarnation_(incarnation), election_ticks_(election_ticks), applied_(std::move(applied)) {}

  // ---- what this node says
  // After Raft::TakeEffects. A leader's requests name its root.
  void AddRootsToAppends(const LogTail& tail, consensus::Effects& effects) const;
  // After Compare. A follower tells the other followers its root at `agreed`: when that is news, and twice in an election timeout.
  // `kept`: what it has just begun to keep.
  std::vector<consensus::Message> Tell(const consensus::Raft& raft, const LogTail& tail,
                                       consensus::Index agreed, std::optional<consensus::LogRoot> kept);
  // This node keeps its log up to there, whoever leads: for all other voters.
  std::vector<consensus::Message> TellKept(const consensus::Raft& raft, const consensus::LogRoot& kept) const;
  // To be called once a tick. Where another node has told its root at an index that is final here, it is sent this node's root there.
  std::vector<consensus::Message> Answer(const consensus::Raft& raft, const LogTail& tail,
                                         consensus::Index kept);

  // ---- what it hears
  void Hear(const LogTail& tail, const consensus::Message& message);
  // The log of this node ends before `first` now.
  void OnCut(consensus::Index first);

  // What this node knows now. `agreed`: up to here its log is the leader's. `claimed`: up to here a majority has it, as the
  // leader says.
  struct Knowledge {
    // Up to here a majority has the same log.
    consensus::Index shared;
    // Up to here a majority keeps it, so this node may store it without a final head.
    consensus::Index storable;
    // Up to here no other majority can keep anything else either, so this node may sign it.
    consensus::Index signable;
    // Two other voters report entries from this leader that differ from those here.
    bool leader_lies = false;
  };
  Knowledge Compare(const consensus::Raft& raft, const LogTail& tail, consensus::Index agreed,
                    consensus::Index claimed);

  // Whether the voters that may keep another log are a majority with one liar. With an odd number of voters that log may be signed, although a majority has this one.
  bool MayHaveRival(const consensus::Raft& raft, const LogTail& tail) const;

  // Whether two voters keep other entries than this log has after `promised`. So these can never be final. `kept_in` is the term
  // of the last entry that this node keeps. What a voter keeps from an earlier term counts only if it has signed or stored that.
  bool IsOutvoted(const consensus::Raft& raft, consensus::Index promised, consensus::Term kept_in) const;

 private:
  // What another node says of its log, as far as this node's log has come.
  class Said {
   public:
    void Add(const consensus::LogRoot& root);
    void AddSame(consensus::Index last) { same_ = std::max(same_, last); }
    // False: there was nothing new to compare.
    bool Compare(const LogTail& tail, consensus::Index agreed);
    void OnCut(consensus::Index first);

    const std::optional<consensus::LogRoot>& newest() const { return newest_; }
    consensus::Index same() const { return same_; }  // up to here its log is this node's
    bool differs() const { return differs_at_ != consensus::Index(); }
    consensus::Index differs_at() const { return differs_at_; }  // its log is another one there
    bool is_ahead() const { return !waiting_.empty(); }          // it cannot be compared yet

   private:
    std::optional<consensus::LogRoot> newest_;
    std::vector<consensus::LogRoot> waiting_;  // the nearest one, and the newest
    consensus::Index same_;
    consensus::Index differs_at_;
  };

  struct Voter {
    uint64_t heard = 0;  // tick
    consensus::Term term;
    Said has;                  // in that term
    Said keeps;                // whatever the term is
    consensus::Index opposes;  // there it keeps something else than this node has
    consensus::Term kept_in;   // as in LogRoot
  };

  const uint64_t incarnation_;
  const uint64_t election_ticks_;
  const std::function<absl::StatusOr<Digest>(consensus::Index)> applied_;
  uint64_t ticks_ = 0;
  std::map<consensus::NodeId, Voter> voters_;
  std::map<consensus::NodeId, consensus::Index> asked_;  // the furthest root of each node in this tick
  std::pair<consensus::Term, consensus::LogRoot> told_;
  uint64_t next_repeat_ = 0;                              // tick
  std::pair<consensus::Term, consensus::NodeId> leader_;  // the last one, though it may be silent now
};

}  // namespace symbolon::node
