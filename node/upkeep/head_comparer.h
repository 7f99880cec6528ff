#pragma once
// Compares the heads that other nodes show with this node's own tree, all the time. Raft trusts its leader: one that
// gave two followers two histories would be found by neither. The signed heads prove it for ever.

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "api/backend.h"
#include "base/bytes.h"
#include "ledger/members/registry.h"
#include "ledger/proofs/head.h"

namespace symbolon::node {

// Belongs to one thread. Answers may come on any thread, also when it is no more.
class HeadComparer {
 public:
  // A node shows a head over another tree than this node's of the same size.
  struct Difference {
    uint64_t node = 0;
    std::string name;
    std::vector<std::string> signers;  // of the head
    uint64_t size = 0;
    Digest own_root{}, other_root{};
    uint64_t agreed_size = 0;  // of the largest tree that was the same: the first other entry lies behind it
    Bytes head;                // as it was signed
  };

  struct Callbacks {
    // Of this node's tree when it had that size; it has at least that.
    std::function<absl::StatusOr<Digest>(uint64_t size)> root_at;
    // Asks for the newest final head of a node. False when it cannot be asked now; `done` is not called then.
    std::function<bool(uint64_t node, api::Done<api::NewestHead> done)> fetch;
    // What the node has against others came with its head.
    std::function<void(const ledger::Node& from, const std::vector<Bytes>& evidence)> evidence;
    // What came was not a signed head.
    std::function<void(const ledger::Node& from, const absl::Status& why)> refused;
    // Once for each node.
    std::function<void(const Difference& difference)> differs;
    // Of each answer. Size 0: the node has no head, or cannot be asked. `is_final`: a majority of the voters has signed it.
    std::function<void(uint64_t node, uint64_t size, bool is_final)> shown = [](uint64_t, uint64_t, bool) {};
    std::function<void(uint64_t node, const api::NodeReport& report)> reported =
        [](uint64_t, const api::NodeReport&) {};
  };

  HeadComparer(uint64_t self, const Digest& network, Callbacks callbacks)
      : self_(self), network_(network), callbacks_(std::move(callbacks)) {}

  // Compares what has come, as far as the own tree, of `size` leaves, reaches. Then it asks one more member. A head of a
  // larger tree waits, and no later one of its node replaces it: a joining node compares its whole way with what the
  // others had signed when it began (L24).
  void Turn(const ledger::Registry& registry, uint64_t size);

  // Whether a majority of the voters has signed other trees: then this node's history is the wrong one. What fewer say
  // stops nobody, or one liar could stop all.
  bool IsOutvoted(const ledger::Registry& registry) const;

 private:
  struct Shown {
    ledger::SignedHead head;
    std::set<uint64_t> signers;
    Bytes bytes;
  };
  struct Answers;

  void TakeAnswers(const ledger::Registry& registry);
  absl::StatusOr<Shown> Check(const ledger::Registry& registry, Bytes bytes) const;
  void Compare(const ledger::Registry& registry, uint64_t size);
  void AskNext(const ledger::Registry& registry);

  const uint64_t self_;
  const Digest network_;
  const Callbacks callbacks_;
  const std::shared_ptr<Answers> answers_ = MakeAnswers();
  static std::shared_ptr<Answers> MakeAnswers();

  // By node number.
  std::set<uint64_t> asked_;
  std::map<uint64_t, Shown> waiting_;
  std::map<uint64_t, uint64_t> agreed_;  // sizes
  std::set<uint64_t> differing_;
  std::set<uint64_t> signed_others_;  // whoever signed another tree
  uint64_t last_asked_ = 0;
};

}  // namespace symbolon::node
