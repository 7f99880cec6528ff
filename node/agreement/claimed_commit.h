#pragma once
// What the leader says is committed, and this node cannot know yet. A follower applies it, because the voters sign a head only
// over what they have applied. But for Raft it is committed only when a majority has signed: until then a false claim can be
// taken back, and so does no harm.

#include <algorithm>
#include <variant>

#include "consensus/effects.h"
#include "consensus/message.h"
#include "consensus/raft.h"

namespace symbolon::node {

// Belongs to the event loop.
class ClaimedCommit {
 public:
  // Of a message that Raft may have: Raft sees no claim beyond what is committed for certain.
  void Take(const consensus::Raft& raft, consensus::Message& message) {
    if (message.term < raft.term()) return;
    if (auto* append = std::get_if<consensus::AppendRequest>(&message.body)) {
      Take(raft, message.term, append->match, append->commit);
      // Log matching (Raft paper 5.3). The entries behind it may have to wait until this one is applied.
      if (raft.TermAt(append->prev.index) == append->prev.term)
        agreed_ = std::max(agreed_, append->prev.index);
    } else if (auto* heartbeat = std::get_if<consensus::Heartbeat>(&message.body)) {
      Take(raft, message.term, heartbeat->match, heartbeat->commit);
    }
  }

  // The leader of this term has named a size for a head.
  void Take(consensus::Term term, consensus::Index named) {
    if (term == term_) said_ = std::max(said_, named);
  }

  // What Raft wants done, before it is: the log may be cut, and then agree with the leader's up to another place.
  void OnEffects(const consensus::Effects& effects) {
    if (!effects.append.empty()) agreed_ = std::min(agreed_, Before(effects.append.front().index));
    for (const auto* messages : {&effects.messages_now, &effects.messages_after_persist}) {
      for (const consensus::Message& message : *messages) {
        const auto* reply = std::get_if<consensus::AppendReply>(&message.body);
        if (reply != nullptr && reply->accepted && message.term == term_)
          agreed_ = std::max(agreed_, reply->last);
      }
    }
  }

  // The log ends before `first` now.
  void OnCut(consensus::Index first) { agreed_ = std::min(agreed_, Before(first)); }

  // Up to here the log of this node is that of the leader of this term.
  consensus::Index agreed(consensus::Term term) const { return term == term_ ? agreed_ : consensus::Index(); }

  // Up to here that leader says that a majority has its log.
  consensus::Index said(consensus::Term term) const { return term == term_ ? said_ : consensus::Index(); }

  // Up to here the state machine may apply.
  consensus::Index applicable(const consensus::Raft& raft) const {
    return std::min(raft.durable(), std::max(raft.replicated(), std::min(said_, agreed_)));
  }

 private:
  void Take(const consensus::Raft& raft, consensus::Term term, consensus::Index match,
            consensus::Index& commit) {
    if (term != term_) {
      term_ = term;
      said_ = agreed_ = {};
    }
    agreed_ = std::max(agreed_, std::min(match, raft.last().index));
    said_ = std::max(said_, commit);
    commit = std::min(commit, raft.commit());
  }

  consensus::Term term_;     // of the leader that spoke last
  consensus::Index said_;    // committed, as it says
  consensus::Index agreed_;  // up to here this log is the leader's
};

}  // namespace symbolon::node
