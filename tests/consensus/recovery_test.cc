// Nodes whose storage found less than they once promised: CONSENSUS L11, L14, L16, L18, L22.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/consensus/test_cluster.h"

namespace symbolon::consensus {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

// Its log ends at `log_terms`, and it had acknowledged up to `promised`.
NodeSetup Recovering(std::vector<uint64_t> log_terms, LogPosition promised, uint64_t term) {
  return {.log_terms = std::move(log_terms), .term = term, .tune = [promised](Options& options) {
            options.standing = Standing::kRecovering;
            options.promised = promised;
          }};
}

template <typename Reply>
Reply Last(TestNode& node) {
  const auto replies = Bodies<Reply>(node.Sent());
  EXPECT_FALSE(replies.empty());
  return replies.empty() ? Reply() : replies.back();
}

// --- recovering: L14, RB-40 ---

TEST(Recovery, RB40_L14_VotesAsIfItStillHadWhatItAcknowledged) {
  for (const LogPosition candidate : {At(2, 2), At(4, 2), At(9, 1)}) {
    TestNode node(Recovering({1, 2}, At(5, 2), 2));
    EXPECT_OK(node.Step(Msg(2, 1, 3, PreVoteRequest{candidate})));
    EXPECT_FALSE(Last<PreVoteReply>(node).granted) << candidate;
    EXPECT_OK(node.Step(Msg(2, 1, 3, VoteRequest{candidate})));
    EXPECT_FALSE(Last<VoteReply>(node).granted) << candidate;
  }
  for (const LogPosition candidate : {At(5, 2), At(6, 2), At(3, 3)}) {
    TestNode node(Recovering({1, 2}, At(5, 2), 3));
    EXPECT_OK(node.Step(Msg(2, 1, 4, PreVoteRequest{candidate})));
    EXPECT_TRUE(Last<PreVoteReply>(node).granted) << candidate;
    EXPECT_OK(node.Step(Msg(2, 1, 4, VoteRequest{candidate})));
    EXPECT_TRUE(Last<VoteReply>(node).granted) << candidate;
  }
}

TEST(Recovery, AHeartbeatCommitsNothingBeyondALogThatItsLeaderHasCut) {
  TestNode node(Recovering({1, 1, 1}, At(9, 3), 3));
  EXPECT_OK(node.Step(AppendFrom(2, 3, At(3, 1), {})));
  EXPECT_OK(node.Step(AppendFrom(2, 3, At(1, 1), {MakeEntry(2, 2)})));
  EXPECT_OK(node.Step(Msg(2, 1, 3, Heartbeat{I(3), 0, I(3)})));
  EXPECT_EQ(node.raft().commit(), I(2));
}

TEST(Recovery, L14_ItDoesNotCampaignNotEvenWhenTold) {
  TestNode node(Recovering({1, 2}, At(5, 2), 2));
  node.Tick(100);
  EXPECT_THAT(node.Sent(), IsEmpty());
  ASSERT_TRUE(node.Step(Msg(2, 1, 3, Heartbeat{})).ok());
  ASSERT_TRUE(node.Step(Msg(2, 1, 3, TimeoutNow{})).ok());
  EXPECT_EQ(node.raft().role(), Role::kFollower);
}

TEST(Recovery, L14_ALeaderThatRemembersMoreIsToldAndBeginsAgain) {
  TestNode node(Recovering({1, 2}, At(5, 2), 2));
  ASSERT_TRUE(node.Step(Msg(2, 1, 2, Heartbeat{.commit = I(5), .round = 7, .match = I(5)})).ok());
  const auto reply = Last<AppendReply>(node);
  EXPECT_FALSE(reply.accepted);
  EXPECT_TRUE(reply.recovering);
  EXPECT_EQ(reply.hint, At(2, 2));
  EXPECT_EQ(reply.round, 7u) << "that it follows is true";
  EXPECT_EQ(node.raft().commit(), I(0)) << "what the leader remembers proves nothing about this log";
  ASSERT_TRUE(node.raft().failure().ok());
  // An append is refused in the same way, also one that would fit.
  ASSERT_TRUE(node.Step(AppendFrom(2, 2, At(2, 2), {MakeEntry(3, 2)}, 5, 5)).ok());
  EXPECT_TRUE(Last<AppendReply>(node).recovering);
  EXPECT_EQ(node.raft().last(), At(2, 2));
  // From the beginning.
  ASSERT_TRUE(node.Step(AppendFrom(2, 2, At(2, 2), {MakeEntry(3, 2)}, 5, 0)).ok());
  EXPECT_EQ(Last<AppendReply>(node).last, I(3));
  EXPECT_EQ(node.raft().commit(), I(3));
  ASSERT_TRUE(node.Step(Msg(2, 1, 2, Heartbeat{.commit = I(3), .round = 7, .match = I(3)})).ok());
  EXPECT_THAT(Bodies<HeartbeatReply>(node.Sent()), SizeIs(1)) << "what it has proved since counts again";
}

TEST(Recovery, L14_TheLeaderForgetsTheMatchAndNeverItsCommit) {
  TestNode leader;
  leader.Lead();
  for (int i = 0; i < 4; ++i) EXPECT_OK(leader.Propose());
  EXPECT_OK(leader.Acknowledge(2, I(5)));
  ASSERT_EQ(leader.raft().commit(), I(5));
  EXPECT_OK(leader.Propose());
  leader.Sent();
  ASSERT_TRUE(
      leader.Step(Msg(2, 1, 1, AppendReply{.prev = I(5), .hint = At(2, 1), .recovering = true})).ok());
  EXPECT_EQ(leader.raft().commit(), I(5));
  EXPECT_EQ(leader.raft().Peers()[0].match, I(0));
  const auto appends = Bodies<AppendRequest>(leader.Sent(), N(2));
  ASSERT_THAT(appends, SizeIs(1));
  EXPECT_EQ(appends[0].prev, At(2, 1));
  EXPECT_EQ(appends[0].match, I(0));
  EXPECT_OK(leader.Acknowledge(3, I(6)));
  EXPECT_OK(leader.Acknowledge(2, I(6)));
  EXPECT_EQ(leader.raft().commit(), I(6));
}

// A hint beyond the leader's log, from a node that has it all: asked again from the end on.
TEST(Recovery, ARecoveringReplyAlwaysLeadsToAProbe) {
  TestNode leader;
  leader.Lead();
  leader.Settle();
  ASSERT_TRUE(
      leader.Step(Msg(2, 1, 1, AppendReply{.prev = I(9), .hint = At(9, 1), .recovering = true})).ok());
  EXPECT_THAT(Bodies<AppendRequest>(leader.Sent(), N(2)), SizeIs(1));
}

TEST(Recovery, L14_IsAMemberAgainWhenTheLogHoldsTheMark) {
  TestNode node(Recovering({1, 2}, At(4, 2), 2));
  ASSERT_TRUE(node.Step(AppendFrom(2, 2, At(2, 2), {MakeEntry(3, 2)})).ok());
  EXPECT_EQ(node.raft().standing(), Standing::kRecovering);
  ASSERT_TRUE(node.Step(AppendFrom(2, 2, At(3, 2), {MakeEntry(4, 2)})).ok());
  EXPECT_EQ(node.raft().standing(), Standing::kMember);
  node.Tick(30);
  EXPECT_EQ(node.raft().role(), Role::kPreCandidate);
}

TEST(Recovery, L14_OrWhenItHoldsAnEntryOfALaterTerm) {
  TestNode node(Recovering({1, 1}, At(5, 2), 2));
  ASSERT_TRUE(node.Step(AppendFrom(2, 4, At(2, 1), {MakeEntry(3, 1)})).ok());
  EXPECT_EQ(node.raft().standing(), Standing::kRecovering) << "of an earlier term: the mark still binds";
  ASSERT_TRUE(node.Step(AppendFrom(2, 4, At(3, 1), {MakeEntry(4, 4)})).ok());
  EXPECT_EQ(node.raft().standing(), Standing::kMember);
}

TEST(Recovery, L14_NotBeforeThatIsDurable) {
  TestNode node(Recovering({1, 2}, At(3, 2), 2));
  node.persist_at_once = false;
  ASSERT_TRUE(node.Step(AppendFrom(2, 2, At(2, 2), {MakeEntry(3, 2)})).ok());
  node.Drain();
  EXPECT_EQ(node.raft().standing(), Standing::kRecovering);
  node.PersistAll();
  EXPECT_EQ(node.raft().standing(), Standing::kMember);
}

TEST(Recovery, ALogThatReachesTheMarkIsThatOfAMember) {
  TestNode node(Recovering({1, 2, 2}, At(3, 2), 2));
  EXPECT_EQ(node.raft().standing(), Standing::kMember);
}

// The mark may itself be behind: then the leader of the term knows better.
TEST(Recovery, L22_WhatTheLeaderSaysWasAcknowledgedBindsToo) {
  TestNode node(Recovering({1, 2}, At(3, 2), 4));
  ASSERT_TRUE(node.Step(Msg(2, 1, 4, Heartbeat{.commit = I(6), .match = I(6)})).ok());
  EXPECT_TRUE(Last<AppendReply>(node).recovering);
  node.Tick(30);  // the leader is gone
  EXPECT_OK(node.Step(Msg(3, 1, 5, VoteRequest{At(5, 4)})));
  EXPECT_FALSE(Last<VoteReply>(node).granted);
  EXPECT_OK(node.Step(Msg(3, 1, 6, VoteRequest{At(6, 4)})));
  EXPECT_TRUE(Last<VoteReply>(node).granted);
}

// What becomes of a recovering node with such a log, mark and term.
absl::Status StartRecovering(std::vector<uint64_t> log_terms, LogPosition promised, uint64_t term) {
  const MemoryLog log(std::move(log_terms));
  Options options;
  options.id = N(1);
  options.genesis = Voters(3);
  options.no_op = NoOpData;
  options.random = [] { return 0; };
  options.standing = Standing::kRecovering;
  options.promised = promised;
  return Raft::Create(options, HardState{T(term), std::nullopt}, &log).status();
}

TEST(Recovery, L18_AMarkOfALaterTermThanTheStoredOneIsNoRecovery) {
  const absl::Status status = StartRecovering({1, 2}, At(5, 7), 6);
  EXPECT_TRUE(absl::IsDataLoss(status));
  EXPECT_THAT(std::string(status.message()), HasSubstr("must be replaced"));
}

// Storage drops such a branch before the start; the core does not rely on it.
TEST(Recovery, L14_ABranchOfALaterTermThanTheMarkIsRefused) {
  const absl::Status status = StartRecovering({1, 1, 2}, At(5, 1), 2);
  EXPECT_TRUE(absl::IsDataLoss(status));
  EXPECT_THAT(std::string(status.message()), HasSubstr("entries that had been cut"));
}

// The whole story, on the very case that loses data without the mark (NuRaft #185): the entry is on the
// leader and on the node that lost it; the third never had it and stands for election.
TEST(Recovery, RB40_ACommittedEntrySurvivesTheLossOfATail) {
  for (const bool with_mark : {true, false}) {
    const LogPosition promised = At(3, 1);
    TestNode voter(with_mark ? Recovering({1}, promised, 1) : NodeSetup{.log_terms = {1}, .term = 1});
    EXPECT_OK(voter.Step(Msg(3, 1, 2, VoteRequest{At(2, 1)})));
    EXPECT_EQ(Last<VoteReply>(voter).granted, !with_mark);
  }
  TestCluster cluster(
      3,
      {{.log_terms = {1, 1, 1}, .term = 1}, Recovering({1}, At(3, 1), 1), {.log_terms = {1, 1}, .term = 1}});
  cluster.Down(1);
  cluster.Tick(100);
  EXPECT_EQ(cluster.Leader(), 0u) << "rather nobody than one without the entry";
  cluster.Up(1);
  cluster.Tick(60);
  ASSERT_EQ(cluster.Leader(), 1u);
  EXPECT_EQ(cluster.raft(2).standing(), Standing::kMember);
  EXPECT_EQ(cluster.raft(2).commit(), cluster.raft(1).commit());
  EXPECT_EQ(cluster.raft(3).commit(), cluster.raft(1).commit());
}

// Not disturbed: the cluster works on, and the node is filled again by the leader that knew it before.
TEST(Recovery, L14_L16_TheLeaderOfTheTermRepairsATailWhileTheClusterWorks) {
  TestCluster cluster(3);
  cluster.Elect(1);
  for (int i = 0; i < 5; ++i) EXPECT_OK(cluster[1].Propose());
  cluster.Tick(2);
  ASSERT_EQ(cluster.raft(2).last(), At(6, 1));
  cluster[2].disk().mutable_entries().resize(2);
  cluster[2].RestartWith([](Options& options) {
    options.standing = Standing::kRecovering;
    options.promised = At(6, 1);
  });
  EXPECT_OK(cluster[1].Propose());
  cluster.Tick(3);
  EXPECT_EQ(cluster.raft(1).role(), Role::kLeader);
  EXPECT_EQ(cluster.raft(2).standing(), Standing::kMember);
  EXPECT_EQ(cluster.raft(2).commit(), I(7));
  for (uint64_t i = 1; i <= 7; ++i)
    EXPECT_EQ(*cluster[2].disk().entries()[i - 1].data, *cluster[1].disk().entries()[i - 1].data);
}

// --- copied disks and messages of earlier lives: L11, S-50 ---

Message Of(uint64_t incarnation, Message message) {
  message.incarnation = incarnation;
  return message;
}

TEST(Recovery, L11_S50_ASenderWhoseNumberFallsIsRefusedAndNamed) {
  TestNode node;
  ASSERT_TRUE(node.Step(Of(5, Msg(2, 1, 1, Heartbeat{}))).ok());
  const absl::Status refused =
      node.Step(Of(4, Msg(2, 1, 9, VoteRequest{.last = At(0, 0), .transfer = true})));
  EXPECT_TRUE(absl::IsInvalidArgument(refused));
  for (const char* part : {"node 2", "incarnation 4", "incarnation 5", "copies of one disk"}) {
    EXPECT_THAT(std::string(refused.message()), HasSubstr(part));
  }
  EXPECT_EQ(node.raft().term(), T(1)) << "nothing has changed";
  EXPECT_EQ(node.raft().leader(), N(2));
  EXPECT_TRUE(node.Step(Of(5, Msg(2, 1, 1, Heartbeat{}))).ok());
  EXPECT_TRUE(node.Step(Of(6, Msg(2, 1, 1, Heartbeat{}))).ok());
  EXPECT_TRUE(node.Step(Of(1, Msg(3, 1, 1, HeartbeatReply{}))).ok()) << "another node's numbers are its own";
  EXPECT_FALSE(node.Step(Msg(2, 1, 1, Heartbeat{})).ok()) << "no number is the smallest";
}

TEST(Recovery, L11_EveryMessageCarriesTheNumber) {
  TestNode node({.tune = [](Options& options) { options.incarnation = 77; }});
  node.Lead();
  EXPECT_OK(node.Propose());
  EXPECT_OK(node.Step(Msg(2, 1, 0, ReadRequest{1})));
  EXPECT_OK(node.Step(Msg(3, 1, 3, PreVoteRequest{At(0, 0)})));
  const std::vector<Message> sent = node.Sent();
  EXPECT_FALSE(sent.empty());
  for (const Message& m : sent) EXPECT_EQ(m.incarnation, 77u) << m;
}

// An acknowledgement of a life whose tail is lost since must not raise the match again.
TEST(Recovery, L11_AcknowledgementsOfAnEarlierLifeAreNotCounted) {
  TestNode leader;
  leader.Lead();
  for (int i = 0; i < 3; ++i) EXPECT_OK(leader.Propose());
  ASSERT_TRUE(leader.Step(Of(2, Msg(2, 1, 1, AppendReply{.hint = At(1, 1), .recovering = true}))).ok());
  EXPECT_FALSE(leader.Step(Of(1, Msg(2, 1, 1, AppendReply{.accepted = true, .last = I(4)}))).ok());
  EXPECT_EQ(leader.raft().Peers()[0].match, I(0));
  EXPECT_EQ(leader.raft().commit(), I(0));
}

// The other way round: answers to what an earlier life of this node asked are harmless, since a new life asks
// in a new term, under new read numbers, and counts nothing before.
TEST(Recovery, L11_AnswersToAnEarlierLifesQuestionsAreHarmless) {
  TestNode node;
  node.Tick(10);
  EXPECT_OK(node.Step(Msg(2, 1, 1, PreVoteReply{true})));
  ASSERT_EQ(node.raft().role(), Role::kCandidate);
  node.Restart();
  ASSERT_TRUE(node.Step(Msg(2, 1, 1, VoteReply{true})).ok());
  ASSERT_TRUE(node.Step(Msg(3, 1, 1, VoteReply{true})).ok());
  EXPECT_EQ(node.raft().role(), Role::kFollower);
  node.Tick(10);
  ASSERT_TRUE(node.Step(Msg(2, 1, 1, VoteReply{true})).ok());
  ASSERT_TRUE(node.Step(Msg(2, 1, 1, PreVoteReply{true})).ok());
  EXPECT_EQ(node.raft().role(), Role::kPreCandidate) << "a grant for term 1 is none for term 2";

  TestNode leader;
  leader.Lead();
  EXPECT_OK(leader.Propose());
  leader.Restart();
  leader.Lead();
  ASSERT_EQ(leader.raft().term(), T(2));
  ASSERT_TRUE(leader.Step(Msg(2, 1, 1, AppendReply{.accepted = true, .last = I(2)})).ok());
  EXPECT_EQ(leader.raft().Peers()[0].match, I(0)) << "it answers the leader of term 1";
}

// --- priority ---

TEST(Priority, WhoShouldLeadLastWaitsThatMuchLonger) {
  TestNode node({.tune = [](Options& options) { options.election_delay_ticks = 25; }});
  node.Tick(34);
  EXPECT_EQ(node.raft().role(), Role::kFollower);
  node.Tick();
  EXPECT_EQ(node.raft().role(), Role::kPreCandidate);
}

TEST(Priority, TheOthersAreFirst) {
  for (uint64_t favoured = 1; favoured <= 3; ++favoured) {
    std::vector<NodeSetup> setups(3);
    for (uint64_t id = 1; id <= 3; ++id) {
      if (id != favoured) setups[id - 1].tune = [](Options& options) { options.election_delay_ticks = 20; };
    }
    TestCluster cluster(3, setups);
    cluster.Tick(60);
    EXPECT_EQ(cluster.Leader(), favoured);
  }
}

TEST(Priority, WithNobodyBetterItLeads) {
  std::vector<NodeSetup> setups(3);
  setups[1].tune = setups[2].tune = [](Options& options) { options.election_delay_ticks = 40; };
  TestCluster cluster(3, setups);
  cluster.Elect(1);
  cluster.Down(1);
  cluster.Tick(150);
  EXPECT_NE(cluster.Leader(), 0u);
  // One that is favoured but cannot win for want of the log holds up nobody.
  setups[0] = {.log_terms = {1}, .term = 2};
  setups[1].log_terms = setups[2].log_terms = {1, 2};
  setups[1].term = setups[2].term = 2;
  TestCluster stale(3, setups);
  stale.Tick(150);
  EXPECT_GT(stale.Leader(), 1u);
  TestNode alone(
      {.configuration = Voters(1), .tune = [](Options& options) { options.election_delay_ticks = 40; }});
  alone.Tick(50);
  EXPECT_EQ(alone.raft().role(), Role::kLeader);
}

TEST(Priority, ADelayWithoutBoundIsRefused) {
  MemoryLog log;
  Options options;
  options.id = N(1);
  options.genesis = Voters(3);
  options.no_op = NoOpData;
  options.random = [] { return 0; };
  options.election_delay_ticks = 1001;
  EXPECT_TRUE(absl::IsInvalidArgument(Raft::Create(options, {}, &log).status()));
}

}  // namespace
}  // namespace symbolon::consensus
