// One voter, and a leader that lies: every order of a few messages. The model (tests/agreement) shows that a network is safe if each honest
// voter keeps these rules. This shows that the code keeps them.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tests/consensus/locked_node.h"

namespace symbolon::consensus {
namespace {

class LyingLeader {
 public:
  static constexpr size_t kMoves = 13;

  // The rule that the voter has broken by its answer; empty: none.
  std::string Play(size_t move) {
    const Position lock = voter_.stored.lock;
    const Position committed = EndOf(voter_.node.disk().entries(), voter_.raft().commit().value());
    Say(move).IgnoreError();  // it may refuse
    if (IsAbove(lock, voter_.stored.lock)) return "rule 6: locks only rise";
    if (!Holds(committed)) return "rule 5: what is committed stays";
    if (voter_.raft().commit() > Index(0) && proved_ != voter_.end().root && committed.empty())
      return "rule 5: only a proof commits";
    if (!Holds(voter_.stored.lock) && voter_.stored.lock != PositionOf(voter_.raft().locks().proof))
      return "rules 4 and 6: a certificate locks only with its entries";
    for (const SignReply& reply : Bodies<SignReply>(voter_.node.Sent())) {
      if (std::string broken = Judge(reply); !broken.empty()) return broken;
    }
    return "";
  }

  size_t signatures() const { return signatures_; }

 private:
  absl::Status Say(size_t move) {
    const uint64_t term = voter_.raft().term().value();
    if (move < 2) return voter_.Append(1, logs_[move]);
    if (move < 5) return voter_.Append(2, logs_[move - 2]);
    if (move < 8) return voter_.Ask(term, {.named = EndOf(logs_[move - 5])});
    // A term has certificates of one branch only.
    const Position certified = EndOf(logs_[move % 2 == 0 ? 0 : 2]);
    if (move < 10) return voter_.Ask(term, {.certificate = CertificateOf(certified)});
    // And all commit proofs are of one.
    if (move < 12 && !proved_) proved_ = certified.root;
    if (move < 12)
      return proved_ == certified.root ? voter_.Ask(term, {.proof = ProofOf(certified)}) : absl::OkStatus();
    voter_.node.Restart();
    return absl::OkStatus();
  }

  std::string Judge(const SignReply& reply) {
    for (const std::vector<Entry>& log : logs_) {
      const Position end = EndOf(log);
      const auto signs = [&](Claim::Kind kind, const SignReply::Part& part) {
        return part.signature == SignatureOf(N(1), {kind, end, OneMayLie(4)});
      };
      const bool locks = signs(Claim::Kind::kLock, reply.lock);
      if (!locks && !signs(Claim::Kind::kAck, reply.ack)) continue;
      ++signatures_;
      if (end.term != voter_.raft().term()) return "rule 1: only positions of the current term";
      if (signed_in_.emplace(end.term, end.root).first->second != end.root)
        return "rule 2: one branch in a term";
      if (!Holds(end) || !Holds(voter_.stored.lock)) return "rule 3: the log holds the position and the lock";
      if (locks && IsAbove(end, voter_.stored.lock)) return "rule 4: LOCK follows the lock";
    }
    return "";
  }

  bool Holds(const Position& position) {
    return EndOf(voter_.node.disk().entries(), position.index.value()) == position;
  }

  // Two branches of term 1, and one of term 2.
  const std::vector<std::vector<Entry>> logs_ = {{MakeEntry(1, 1), MakeEntry(2, 1, "a")},
                                                 {MakeEntry(1, 1), MakeEntry(2, 1, "b")},
                                                 {MakeEntry(1, 1), MakeEntry(2, 2, "c")}};
  LockedNode voter_{OneMayLie(4), [](std::string_view) {}};  // no trace file for each of so many orders
  std::optional<Digest> proved_;
  std::map<Term, Digest> signed_in_;
  size_t signatures_ = 0;
};

TEST(LockExploration, NoOrderOfFiveMessagesBreaksARule) {
  constexpr size_t kMoves = LyingLeader::kMoves;
  size_t signatures = 0;
  for (size_t order = 0; order < kMoves * kMoves * kMoves * kMoves; ++order) {
    LyingLeader leader;
    std::vector<size_t> moves = {0};  // without entries nothing is signed
    for (size_t rest = order; moves.size() < 5; rest /= kMoves) moves.push_back(rest % kMoves);
    for (const size_t move : moves) ASSERT_EQ(leader.Play(move), "") << testing::PrintToString(moves);
    signatures += leader.signatures();
  }
  EXPECT_GT(signatures, 0U);
}

}  // namespace
}  // namespace symbolon::consensus
