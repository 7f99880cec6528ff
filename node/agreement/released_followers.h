#pragma once
// All that a rolling upgrade from 0.1.0 needs. Among four voters or more, a follower of that release tells the other
// followers the root of its log. It signs only when enough of them answer that they keep the same log. This node keeps what
// is committed.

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

  // A root with a term is a question. One without says what its sender keeps, which may be less.
  void Hear(consensus::NodeId from, consensus::Term term, const consensus::LogRoot& root) {
    if (term != consensus::Term()) waiting_[from] = {.asked = root.last, .told = consensus::Index()};
  }

  // A question beyond `commit` is answered in parts. Under load the newest question is always beyond it.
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
    consensus::Index asked, told;
  };

  std::map<consensus::NodeId, Question> waiting_;
};

}  // namespace symbolon::node
