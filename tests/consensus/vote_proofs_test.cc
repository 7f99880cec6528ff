// What a node believes of terms and leaders, and what it shows for its own (consensus/proofs/vote_proofs.h).

#include "consensus/proofs/vote_proofs.h"

#include "base/status_macros.h"
#include "tests/consensus/fake_signing.h"
#include "tests/consensus/test_node.h"

namespace symbolon::consensus {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::SizeIs;
using Kind = Ballot::Kind;

// A node behind its proofs.
class ProvenNode : public TestNode {
 public:
  explicit ProvenNode(NodeSetup setup = {}) : TestNode(std::move(setup)) {
    complete = [this](Effects& effects) { proofs_->Complete(raft(), effects); };
    Begin();
  }

  absl::Status Hear(Message message) {
    RETURN_IF_ERROR(proofs_->Admit(raft(), message));
    return Step(std::move(message));
  }
  void Pass(uint64_t ticks) {
    for (uint64_t i = 0; i < ticks; ++i) {
      proofs_->Tick();
      Tick();
    }
  }
  void CrashAndStart() {
    Restart();
    Begin();
  }

  std::vector<Message> asked;             // requests for a proof
  int checks = 0;                         // of signatures
  std::vector<Configuration> neighbours;  // of the members in force: they count as well

 private:
  void Begin() {
    Signing signing = FakeSigning(id(), [this](const Configuration& newest) {
      std::vector<Configuration> all = neighbours;
      all.push_back(newest);
      return all;
    });
    signing.check = [this, check = signing.check](NodeId voter, const Ballot& ballot, const Signature& by) {
      ++checks;
      return check(voter, ballot, by);
    };
    proofs_ = std::make_unique<VoteProofs>(std::move(signing), kElectionTicks,
                                           *DecodeVoteProof(disk_hard_state().proof),
                                           [this](const Message& message) { asked.push_back(message); });
  }

  std::unique_ptr<VoteProofs> proofs_;
};

std::shared_ptr<const VoteProof> Proof(Kind kind, uint64_t term, uint64_t candidate,
                                       const std::vector<uint64_t>& voters) {
  return FakeProof({kind, T(term), N(candidate), {}}, {voters.begin(), voters.end()});
}

Message With(std::shared_ptr<const VoteProof> proof, Message message) {
  message.proof = std::move(proof);
  return message;
}

Message Signed(const Ballot& ballot, Message message) {
  message.signature = FakeSignature(message.from, ballot);
  return message;
}

// The node enters the term, in which it has heard no leader and given no vote.
void Enter(ProvenNode& node, uint64_t term) {
  EXPECT_OK(node.Hear(With(Proof(Kind::kPreVote, term, 3, {2, 3}), Msg(3, 1, term, HeartbeatReply{}))));
  ASSERT_EQ(node.raft().term(), T(term));
  node.Sent();
}

// Everything that they say to each other arrives, until nobody has anything to say.
void Talk(const std::vector<ProvenNode*>& nodes) {
  for (bool more = true; more;) {
    more = false;
    for (ProvenNode* from : nodes) {
      std::vector<Message> said = from->Sent();
      for (Message& request : std::exchange(from->asked, {})) said.push_back(std::move(request));
      more = more || !said.empty();
      for (const Message& message : said) {
        for (ProvenNode* to : nodes) {
          if (to->id() == message.to) to->Hear(message).IgnoreError();  // refused: lost
        }
      }
    }
  }
}

TEST(VoteProofs, ALaterTermWithoutProofChangesNothingAndIsAskedFor) {
  ProvenNode node;
  const Message claim = Msg(2, 1, 5, HeartbeatReply{});
  EXPECT_FALSE(node.Hear(claim).ok());
  EXPECT_EQ(node.raft().term(), T(0));
  ASSERT_THAT(node.asked, SizeIs(1));
  EXPECT_EQ(node.asked[0].to, N(2));
  EXPECT_TRUE(std::holds_alternative<ProofRequest>(node.asked[0].body));

  EXPECT_OK(node.Hear(With(Proof(Kind::kPreVote, 5, 3, {2, 3}), claim)));
  EXPECT_EQ(node.raft().term(), T(5));
}

TEST(VoteProofs, ALeaderIsFollowedOnlyWithItsVotes) {
  ProvenNode node;
  const Message heartbeat = Msg(2, 1, 1, Heartbeat{});
  EXPECT_FALSE(node.Hear(With(Proof(Kind::kPreVote, 1, 2, {2, 3}), heartbeat)).ok());
  EXPECT_FALSE(node.Hear(With(Proof(Kind::kVote, 1, 3, {1, 3}), heartbeat)).ok()) << "node 3 leads";
  EXPECT_EQ(node.raft().leader(), std::nullopt);

  ProvenNode other;
  EXPECT_OK(other.Hear(With(Proof(Kind::kVote, 1, 2, {2, 3}), heartbeat)));
  EXPECT_EQ(other.raft().leader(), N(2));
}

TEST(VoteProofs, ACandidateShowsExactlyTheSignaturesThatItWasGiven) {
  ProvenNode node({.configuration = Voters(5)});
  node.Pass(10);
  const Ballot ballot{Kind::kPreVote, T(1), N(1), {}};
  const Ballot another{Kind::kPreVote, T(1), N(2), {}};
  EXPECT_OK(node.Hear(Signed(ballot, Msg(2, 1, 1, PreVoteReply{true}))));
  EXPECT_FALSE(node.Hear(Signed(another, Msg(3, 1, 1, PreVoteReply{true}))).ok());
  EXPECT_EQ(node.raft().role(), Role::kPreCandidate);
  EXPECT_OK(node.Hear(Signed(ballot, Msg(4, 1, 1, PreVoteReply{true}))));
  int shown = 0;
  for (const Message& message : node.Sent()) {
    if (!std::holds_alternative<VoteRequest>(message.body)) continue;
    ++shown;
    ASSERT_NE(message.proof, nullptr);
    EXPECT_EQ(message.proof->ballot, ballot);
    EXPECT_EQ(message.proof->signatures, FakeProof(ballot, {N(1), N(2), N(4)})->signatures);
  }
  EXPECT_EQ(shown, 4);
}

TEST(VoteProofs, AVoterThatIsBehindEntersTheProvenTermOfTheCandidateAndGrants) {
  ProvenNode node;
  const Message request = Msg(2, 1, 8, PreVoteRequest{At(3, 1)});
  EXPECT_FALSE(node.Hear(request).ok()) << "in a new network";
  Enter(node, 1);
  EXPECT_FALSE(node.Hear(request).ok());
  EXPECT_OK(node.Hear(With(Proof(Kind::kPreVote, 7, 2, {2, 3}), request)));
  EXPECT_EQ(node.raft().term(), T(7));
  const std::vector<Message> sent = node.Sent();
  ASSERT_THAT(sent, SizeIs(1));
  EXPECT_TRUE(std::get<PreVoteReply>(sent[0].body).granted);
  EXPECT_EQ(sent[0].signature, FakeSignature(N(1), {Kind::kPreVote, T(8), N(2), At(3, 1)}));
}

TEST(VoteProofs, NobodyGetsPreVotesForTwoTermsWithinHalfAnElectionTimeout) {
  ProvenNode node;
  Enter(node, 1);
  EXPECT_OK(node.Hear(Msg(2, 1, 2, PreVoteRequest{})));
  EXPECT_TRUE(Bodies<PreVoteReply>(node.Sent()).at(0).granted);
  const Message next = With(Proof(Kind::kPreVote, 2, 2, {1, 2}), Msg(2, 1, 3, PreVoteRequest{}));
  node.Pass(4);
  EXPECT_FALSE(node.Hear(next).ok());
  EXPECT_THAT(node.Sent(), IsEmpty());
  node.Pass(1);
  EXPECT_OK(node.Hear(next));
  EXPECT_TRUE(Bodies<PreVoteReply>(node.Sent()).at(0).granted);
}

TEST(VoteProofs, WhoWinsTermAfterTermAndCommitsNothingWaitsLongerEachTime) {
  ProvenNode node;
  Enter(node, 1);
  std::vector<uint64_t> waits;
  for (uint64_t term = 2; term < 8; ++term) {
    const Message request =
        With(Proof(Kind::kPreVote, term - 1, 2, {1, 2}), Msg(2, 1, term, PreVoteRequest{}));
    waits.push_back(0);
    while (!node.Hear(request).ok()) {
      node.Pass(1);
      ++waits.back();
    }
    EXPECT_TRUE(Bodies<PreVoteReply>(node.Sent()).at(0).granted);
  }
  EXPECT_THAT(waits, ElementsAre(0, 5, 10, 20, 40, 40));
}

// Node 2 asks for the next term as soon as it may. In each term it commits one entry, which `entry_term` gives.
uint64_t WaitOfLastTerm(const std::function<uint64_t(uint64_t term)>& entry_term, uint64_t ticks_as_leader) {
  ProvenNode node({.log_terms = {1}, .term = 1});
  uint64_t waited = 0, last_term = 1;
  for (uint64_t term = 2; term < 8; ++term) {
    const Message request = Msg(2, 1, term, PreVoteRequest{At(term - 1, last_term)});
    for (waited = 0; !node.Hear(request).ok(); ++waited) node.Pass(1);
    const Message append =
        AppendFrom(2, term, At(term - 1, last_term), {MakeEntry(term, entry_term(term))}, /*commit=*/term);
    last_term = entry_term(term);
    EXPECT_OK(
        node.Hear(With(FakeProof({Kind::kVote, T(term), N(2), At(term, last_term)}, {N(2), N(3)}), append)));
    EXPECT_EQ(node.raft().commit(), I(term));
    node.Pass(ticks_as_leader);
  }
  return waited;
}

TEST(VoteProofs, CommitsOfEarlierTermsDoNotEndTheWaiting) {
  EXPECT_EQ(WaitOfLastTerm([](uint64_t) { return 1; }, 0), 40);
}

TEST(VoteProofs, WhoLeadsOnlyForAMomentWaitsToo) {
  const auto own = [](uint64_t term) { return term; };
  EXPECT_GT(WaitOfLastTerm(own, 5), 0);
  EXPECT_EQ(WaitOfLastTerm(own, 20), 0);
}

TEST(VoteProofs, AVoteThatIsSaidAgainCostsNoCheck) {
  ProvenNode node;
  Enter(node, 1);
  node.Pass(20);
  ASSERT_EQ(node.raft().role(), Role::kPreCandidate);
  const Message vote =
      Signed({Kind::kPreVote, T(2), N(1), node.raft().last()}, Msg(2, 1, 2, PreVoteReply{true}));
  const int before = node.checks;
  EXPECT_OK(node.Hear(vote));
  EXPECT_OK(node.Hear(vote));
  EXPECT_EQ(node.checks, before + 1);
}

// The others still hear the old leader. Nobody's time is up.
TEST(VoteProofs, OnlyWithTheLeadersSignatureIsALeaderDisturbed) {
  ProvenNode one({.id = 1}), two({.id = 2}), three({.id = 3});
  one.Pass(10);
  Talk({&one, &two, &three});
  ASSERT_EQ(three.raft().leader(), N(1));

  const Message alone = With(Proof(Kind::kPreVote, 2, 2, {1, 2}),
                             Msg(2, 3, 2, VoteRequest{.last = one.raft().last(), .transfer = true}));
  EXPECT_OK(three.Hear(alone));
  EXPECT_FALSE(Bodies<VoteReply>(three.Sent()).at(0).granted);
  EXPECT_EQ(three.raft().leader(), N(1));

  ASSERT_TRUE(one.raft().TransferLeadership(N(2)).ok());
  Talk({&one, &two, &three});
  for (ProvenNode* node : {&one, &two, &three}) EXPECT_EQ(node->raft().leader(), N(2));
}

TEST(VoteProofs, NobodyGetsVotesWithTheProofOfAnotherCandidate) {
  ProvenNode node;
  const auto proof = Proof(Kind::kPreVote, 1, 2, {1, 2});
  EXPECT_FALSE(node.Hear(With(proof, Msg(3, 1, 1, VoteRequest{}))).ok());
  EXPECT_THAT(Bodies<VoteReply>(node.Sent()), IsEmpty());
  EXPECT_OK(node.Hear(With(proof, Msg(2, 1, 1, VoteRequest{}))));
  EXPECT_TRUE(Bodies<VoteReply>(node.Sent()).at(0).granted);
}

TEST(VoteProofs, NoLeaderHandsOverToItself) {
  ProvenNode node;
  const auto hand_over = [](uint64_t to) {
    auto proof = std::make_shared<VoteProof>();
    proof->ballot = {Kind::kHandOver, T(2), N(to), {}};
    proof->signatures = {{N(2), FakeSignature(N(2), proof->ballot)}};
    proof->leader = Proof(Kind::kVote, 1, 2, {2, 3});
    return proof;
  };
  EXPECT_FALSE(node.Hear(With(hand_over(2), Msg(2, 1, 2, VoteRequest{.last = {}, .transfer = true}))).ok());
  node.Pass(1);
  EXPECT_OK(node.Hear(With(hand_over(3), Msg(3, 1, 2, VoteRequest{.last = {}, .transfer = true}))));
}

TEST(VoteProofs, ARestartedNodeStillHasItsProofAndCanLiftOthers) {
  ProvenNode node({.id = 1}), behind({.id = 2});
  Enter(node, 5);
  node.CrashAndStart();
  EXPECT_OK(behind.Hear(With(Proof(Kind::kPreVote, 1, 3, {2, 3}), Msg(3, 2, 1, HeartbeatReply{}))));
  node.Pass(10);
  Talk({&node, &behind});
  EXPECT_EQ(node.raft().role(), Role::kLeader);
  EXPECT_EQ(behind.raft().leader(), N(1));
  EXPECT_EQ(behind.raft().term(), T(6));
}

// The third voter is down, and the disk of the first has kept its term without the proof.
TEST(VoteProofs, NodesInDifferentTermsElectALeaderWithoutTheProofOfTheLaterOne) {
  ProvenNode ahead({.id = 1, .term = 3}), behind({.id = 2});
  EXPECT_OK(behind.Hear(With(Proof(Kind::kPreVote, 1, 3, {2, 3}), Msg(3, 2, 1, HeartbeatReply{}))));
  for (int tick = 0; tick < 300 && !(ahead.raft().leader() && behind.raft().leader()); ++tick) {
    ahead.Pass(1);
    Talk({&ahead, &behind});
    behind.Pass(1);
    Talk({&ahead, &behind});
  }
  EXPECT_NE(ahead.raft().leader(), std::nullopt);
  EXPECT_EQ(behind.raft().leader(), ahead.raft().leader());
}

TEST(VoteProofs, NobodyGetsASecondProofOfATermWhileItsElectionRuns) {
  ProvenNode node;
  Enter(node, 1);
  for (int i = 0; i < 5; ++i) EXPECT_OK(node.Hear(Msg(2, 1, 0, ProofRequest{})));
  EXPECT_OK(node.Hear(Msg(2, 1, 1, PreVoteRequest{})));
  EXPECT_THAT(node.asked, IsEmpty());
}

TEST(VoteProofs, WhoHasShownAFalseProofCostsNoMoreChecksInThatTick) {
  ProvenNode node;
  auto proof = std::make_shared<VoteProof>(*Proof(Kind::kPreVote, 5, 2, {2, 3}));
  proof->signatures[0].signature[0] ^= 1;
  const Message claim = With(proof, Msg(2, 1, 5, HeartbeatReply{}));
  for (int i = 0; i < 3; ++i) EXPECT_FALSE(node.Hear(claim).ok());
  EXPECT_EQ(node.checks, 1);
  node.Pass(1);
  EXPECT_FALSE(node.Hear(claim).ok());
  EXPECT_EQ(node.checks, 2);
}

TEST(VoteProofs, EveryChangedByteIsRefusedOrSaysSomethingElse) {
  auto proof = std::make_shared<VoteProof>(*FakeProof({Kind::kHandOver, T(3), N(1), {}}, {N(2)}));
  proof->leader = FakeProof({Kind::kVote, T(2), N(2), At(7, 1)}, {N(1), N(2)});
  const Bytes bytes = EncodeVoteProof(proof.get());
  const Signing signing = FakeSigning(N(1));
  ProvenNode node;
  EXPECT_OK(CheckVoteProof(**DecodeVoteProof(bytes), signing, node.raft()));
  for (size_t i = 0; i < bytes.size(); ++i) {
    EXPECT_EQ(DecodeVoteProof(ByteView(bytes).substr(0, i)).ok(), i == 0) << "cut to " << i;
    Bytes changed = bytes;
    changed[i] = static_cast<char>(changed[i] ^ 1);
    const auto read = DecodeVoteProof(changed);
    if (!read.ok()) continue;
    EXPECT_EQ(EncodeVoteProof(read->get()), changed) << i;
    EXPECT_FALSE(CheckVoteProof(**read, signing, node.raft()).ok()) << i;
  }
}

TEST(VoteProofs, AMajorityOfNeighbouringMembersCountsToo) {
  ProvenNode node({.configuration = Voters(4)});
  const Message claim = With(Proof(Kind::kPreVote, 5, 2, {2, 3}), Msg(2, 1, 5, HeartbeatReply{}));
  EXPECT_EQ(node.Hear(claim).code(), absl::StatusCode::kFailedPrecondition);
  node.Pass(1);
  node.neighbours = {Voters(3)};
  EXPECT_OK(node.Hear(claim));
  EXPECT_EQ(node.raft().term(), T(5));
}

TEST(VoteProofs, AFounderThatWasTheOnlyVoterCannotBeginMuchLaterTerms) {
  ProvenNode node(
      {.id = 2,
       .configuration = Voters(1),
       .term = 3,
       .entries = {MakeChange(1, 3, Voters(2)), MakeChange(2, 3, Voters(3)), MakeChange(3, 3, Voters(4))},
       .tune = [](Options& options) { options.applied = I(3); }});
  const auto holds = [&](uint64_t term, const std::vector<uint64_t>& signers, LogPosition last = {}) {
    const auto proof = FakeProof({Kind::kPreVote, T(term), N(1), last}, {signers.begin(), signers.end()});
    return CheckVoteProof(*proof, FakeSigning(N(2)), node.raft()).ok();
  };
  EXPECT_TRUE(holds(11, {1}));
  EXPECT_FALSE(holds(12, {1}));
  EXPECT_FALSE(holds(12, {1, 4})) << "node 4 may have been misled while it joined";
  EXPECT_TRUE(holds(12, {1, 3, 4}));
  EXPECT_TRUE(holds(12, {1, 3}, At(2, 3))) << "node 3 only lags behind";
}

// A member that is quick could otherwise collect the proof of the next term from those who have just voted, and
// depose each new leader with it.
TEST(VoteProofs, WhoHasJustVotedWaitsForTheLeader) {
  ProvenNode node;
  EXPECT_OK(node.Hear(With(Proof(Kind::kPreVote, 1, 2, {2, 3}), Msg(2, 1, 1, VoteRequest{}))));
  EXPECT_TRUE(Bodies<VoteReply>(node.Sent()).at(0).granted);
  const Message request = Msg(3, 1, 2, PreVoteRequest{});
  EXPECT_FALSE(node.Hear(request).ok());
  EXPECT_THAT(node.Sent(), IsEmpty());
  node.Pass(5);
  EXPECT_OK(node.Hear(request)) << "there is no leader";
  EXPECT_TRUE(Bodies<PreVoteReply>(node.Sent()).at(0).granted);
}

// Raft ignores the leader's wish, as this node has not followed it yet.
TEST(VoteProofs, AHandOverThatComesTooEarlySpoilsNoLaterProof) {
  ProvenNode node;
  Enter(node, 1);
  EXPECT_OK(node.Hear(With(Proof(Kind::kVote, 1, 2, {2, 3}),
                           Signed({Kind::kHandOver, T(2), N(1), {}}, Msg(2, 1, 1, TimeoutNow{})))));
  EXPECT_EQ(node.raft().role(), Role::kFollower);
  node.Pass(10);
  EXPECT_OK(node.Hear(Signed({Kind::kPreVote, T(2), N(1), {}}, Msg(3, 1, 2, PreVoteReply{true}))));
  ASSERT_EQ(node.raft().role(), Role::kCandidate);
  const std::vector<Message> sent = node.Sent();
  ASSERT_NE(sent.back().proof, nullptr);
  EXPECT_OK(CheckVoteProof(*sent.back().proof, FakeSigning(N(3)), node.raft()));
  EXPECT_TRUE(DecodeVoteProof(node.disk_hard_state().proof).ok());
}

// The node would store a proof that it cannot read again, and would not start any more.
TEST(VoteProofs, ALeaderCannotHandOverALaterTermThanItLeads) {
  ProvenNode node;
  EXPECT_OK(node.Hear(With(Proof(Kind::kVote, 1, 2, {2, 3}), Msg(2, 1, 1, Heartbeat{}))));
  const Message later = Signed({Kind::kHandOver, T(3), N(1), {}}, Msg(2, 1, 2, TimeoutNow{}));
  EXPECT_FALSE(node.Hear(With(Proof(Kind::kPreVote, 2, 3, {2, 3}), later)).ok());
}

// What comes with a message of the term before is forgotten before it can be of use.
TEST(VoteProofs, AProofTravelsWithAMessageOfItsTerm) {
  ProvenNode node({.configuration = Voters(2)});
  EXPECT_OK(node.Hear(With(Proof(Kind::kVote, 1, 2, {1, 2}), Msg(2, 1, 1, Heartbeat{}))));
  node.Sent();
  node.persist_at_once = false;  // a driver that feeds several inputs before it takes effects
  EXPECT_OK(node.Hear(Msg(2, 1, 1, Heartbeat{})));
  EXPECT_OK(node.Hear(Signed({Kind::kHandOver, T(2), N(1), {}}, Msg(2, 1, 1, TimeoutNow{}))));
  node.Drain();
  node.PersistAll();
  const std::vector<Message> sent = node.Sent();
  ASSERT_THAT(sent, SizeIs(2));
  EXPECT_EQ(sent[0].term, T(1));
  EXPECT_EQ(sent[0].proof, nullptr);
  EXPECT_EQ(sent[1].term, T(2));
  EXPECT_NE(sent[1].proof, nullptr);
}

}  // namespace
}  // namespace symbolon::consensus
