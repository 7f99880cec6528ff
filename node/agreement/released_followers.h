#pragma once
// Supports a rolling upgrade from release 0.1.0. With four or more voters, a 0.1.0 follower sends the Merkle root of
// its log to the other followers, and signs only after enough of them confirm that they have the same log. This class
// sends these confirmations, for committed entries only.

#include <algorithm>
#include <functional>
#include <map>
#include <optional>

#include "consensus/message.h"

namespace symbolon::node {

// Only the event loop may use it.
class ReleasedFollowers {
 public:
  using RootAt = std::function<std::optional<Digest>(consensus::Index)>;
  using Send = std::function<void(consensus::NodeId, const consensus::LogRoot&)>;

  // Handles a root from another follower. A message with a term requests a confirmation. A message without a term is
  // itself a confirmation, possibly of a shorter log, and is ignored.
  void Hear(consensus::NodeId from, consensus::Term term, const consensus::LogRoot& root) {
    if (term != consensus::Term()) waiting_[from] = {.asked = root.last, .told = consensus::Index()};
  }

  // Confirms each request up to the commit index, and the rest in later calls. Partial answers are needed because,
  // under load, the newest request is always ahead of `commit`.
  void Answer(consensus::Index commit, const RootAt& root_at, const Send& send) {
    for (auto& [node, question] : waiting_) {
      const consensus::Index last = std::min(question.asked, commit);
      if (last <= question.told) continue;
      question.told = last;
      if (const std::optional<Digest> root = root_at(last))
        send(node, {.last = last, .root = *root, .is_kept = true, .keeps_more = last < commit});
    }
  }

 private:
  struct Question {
    // The index that the follower wants confirmed, and the highest index confirmed so far.
    consensus::Index asked, told;
  };

  std::map<consensus::NodeId, Question> waiting_;
};

}  // namespace symbolon::node
