// A leader may send each node another entry of the same place and term. To Raft these are one.

#include "node/agreement/log_roots.h"

#include "ledger/state/place.h"
#include "node/agreement/entry_kind.h"
#include "tests/consensus/test_node.h"

namespace symbolon::node {
namespace {

using consensus::AppendFrom;
using consensus::At;
using consensus::Index;
using consensus::LogRoot;
using consensus::Msg;

// No-ops of term 1, made at `time_ms`.
LogTail TailOf(uint64_t entries, uint64_t time_ms) {
  LogTail tail{ledger::Place()};
  for (uint64_t i = 0; i < entries; ++i) {
    const auto header = ledger::NextHeader(tail.place(), 1, time_ms, ledger::Kind::kNoOp, 0, Bytes());
    tail.Append({Index(header.index), consensus::Term(1), EntryKindOf(header.kind),
                 std::make_shared<const consensus::EntryData>(
                     consensus::EntryData{ledger::EncodeEntryHeader(header), Bytes()})});
  }
  return tail;
}

class LogRootsTest : public testing::Test {
 protected:
  void Says(uint64_t voter, const LogTail& log, uint64_t last, bool keeps = false, uint64_t kept_in = 0) {
    roots_.Hear(mine_, Msg(voter, 1, 1,
                           LogRoot{Index(last), *log.RootAt(Index(last)), keeps, consensus::Term(kept_in)}));
  }
  LogRoots::Knowledge Compare(uint64_t claimed = 2) {
    return roots_.Compare(node_.raft(), mine_, Index(2), Index(claimed));
  }

  // Node 1 follows node 2.
  consensus::TestNode node_{{.configuration = consensus::Voters(5)}};
  const LogTail mine_ = TailOf(3, 10), other_ = TailOf(3, 20);
  LogRoots roots_{1, 10, [](Index) { return absl::NotFoundError("nothing is applied"); }};
};

TEST_F(LogRootsTest, AFollowerMaySignWhatAMajorityKeepsAndNobodyElseCan) {
  ASSERT_TRUE(node_.raft().Step(AppendFrom(2, 1)).ok());
  EXPECT_EQ(Compare().shared, Index(0));
  Says(3, mine_, 2);
  EXPECT_EQ(Compare(/*claimed=*/1).shared, Index(1)) << "the leader may not have stored entry 2 itself";
  EXPECT_EQ(Compare().shared, Index(2)) << "three of five, with the leader";
  EXPECT_EQ(Compare().signable, Index(0)) << "node 3 may still take another leader's log";
  Says(3, mine_, 2, /*keeps=*/true);
  EXPECT_EQ(Compare().signable, Index(2));
  Says(4, other_, 3);
  Says(5, other_, 3);
  EXPECT_EQ(Compare().signable, Index(0)) << "they are ahead, perhaps with something else";
}

TEST_F(LogRootsTest, ALeaderWhomTwoOthersContradictLies) {
  ASSERT_TRUE(node_.raft().Step(AppendFrom(2, 1)).ok());
  Says(4, other_, 2);
  EXPECT_FALSE(Compare().leader_lies) << "one follower may lie itself";
  Says(3, other_, 3);
  EXPECT_FALSE(Compare().leader_lies) << "this node has not come so far with this leader";
  Says(5, other_, 1);
  EXPECT_TRUE(Compare().leader_lies);
}

TEST_F(LogRootsTest, TwoVotersWhoKeepAnotherLogOutvoteThisOne) {
  const auto is_outvoted = [&](uint64_t kept) {
    return roots_.IsOutvoted(node_.raft(), Index(kept), consensus::Term(2));
  };
  Says(3, other_, 2, /*keeps=*/true);
  Says(4, mine_, 2, /*keeps=*/true);
  Says(6, other_, 2, /*keeps=*/true);
  EXPECT_FALSE(is_outvoted(0)) << "node 6 does not vote";
  Says(4, other_, 3, /*keeps=*/true);
  EXPECT_TRUE(is_outvoted(1));
  EXPECT_FALSE(is_outvoted(2)) << "this node has promised its own up to there";
  Says(4, other_, 3, /*keeps=*/true, /*kept_in=*/1);
  EXPECT_FALSE(is_outvoted(1)) << "a majority had this node's log in a later term";
  Says(4, other_, 3, /*keeps=*/true, /*kept_in=*/2);
  EXPECT_TRUE(is_outvoted(1));
}

TEST_F(LogRootsTest, ARootOfEarlierEntriesDoesNotHideAnotherHistory) {
  ASSERT_TRUE(node_.raft().Step(AppendFrom(2, 1)).ok());
  Says(3, mine_, 2, /*keeps=*/true);
  Says(4, other_, 2, /*keeps=*/true);
  roots_.Hear(mine_, Msg(5, 1, 0, LogRoot{Index(2), *other_.RootAt(Index(2)), true}));
  EXPECT_EQ(Compare().signable, Index(0));
  roots_.Hear(
      mine_,
      Msg(5, 1, 0,
          LogRoot{.last = Index(1), .root = *mine_.RootAt(Index(1)), .is_kept = true, .keeps_more = true}));
  EXPECT_TRUE(roots_.MayHaveRival(node_.raft(), mine_));
  EXPECT_EQ(Compare().signable, Index(0));
}

TEST_F(LogRootsTest, TwoOfFiveMayHaveSignedAnotherLogWithTheLiar) {
  Says(3, other_, 2, /*keeps=*/true);
  Says(4, mine_, 2, /*keeps=*/true);
  EXPECT_FALSE(roots_.MayHaveRival(node_.raft(), mine_));
  Says(5, TailOf(4, 20), 4, /*keeps=*/true);
  EXPECT_TRUE(roots_.MayHaveRival(node_.raft(), mine_)) << "node 5 is ahead, perhaps with something else";
}

}  // namespace
}  // namespace symbolon::node
