// The rules of docs/specification/consensus.md, "Certificates and locks", by their numbers.

#include "tests/consensus/locked_node.h"

namespace symbolon::consensus {
namespace {

// A log with one entry for each term given. Logs with different `branch`es differ from the entry `fork` on.
std::vector<Entry> Branch(const std::vector<uint64_t>& terms, const std::string& branch = "a",
                          size_t fork = 1) {
  std::vector<Entry> log;
  for (size_t i = 1; i <= terms.size(); ++i)
    log.push_back(
        MakeEntry(i, terms[i - 1], fmt::format("{} {} {}", i, terms[i - 1], i >= fork ? branch : "a")));
  return log;
}

class LockRules : public testing::Test {
 protected:
  // Node 1 has this log of term 1, and a certificate of its end.
  void LockOn(const std::vector<Entry>& log) {
    EXPECT_OK(one_.Append(1, log));
    EXPECT_OK(one_.Ask(1, {.certificate = CertificateOf(EndOf(log))}));
    ASSERT_EQ(one_.stored.lock, EndOf(log));
    one_.node.Sent();
  }

  bool WouldVote(LogPosition last, LogPosition lock) {
    one_.node.Restart();  // it hears no leader
    EXPECT_OK(one_.node.Step(Msg(3, 1, 9, PreVoteRequest{last, lock})));
    return Bodies<PreVoteReply>(one_.node.Sent()).at(0).granted;
  }

  // To node 1, which leads.
  void Sign(uint64_t voter, Claim::Kind kind, const Configuration& voters = OneMayLie(4)) {
    const SignReply::Part part{one_.end().index, SignatureOf(N(voter), {kind, one_.end(), voters})};
    const SignReply reply = kind == Claim::Kind::kAck ? SignReply{.ack = part} : SignReply{.lock = part};
    EXPECT_OK(one_.node.Step(Msg(voter, 1, one_.raft().term().value(), reply)));
  }

  LockedNode one_;
  const std::vector<Entry> a_ = Branch({1, 1, 1});
};

TEST(LockQuorum, AnyTwoShareAnHonestVoter) {
  EXPECT_EQ(OneMayLie(4).Majority(), 3U);
  EXPECT_EQ(OneMayLie(5).Majority(), 4U);
  EXPECT_EQ(OneMayLie(6).Majority(), 4U);
  EXPECT_EQ(Configuration(Ids(1, 7), {}, 2).Majority(), 5U);
  EXPECT_FALSE(OneMayLie(3).Validate().ok());
  EXPECT_TRUE(Voters(4).IsStepTo(OneMayLie(4)));
  EXPECT_FALSE(Voters(4).IsStepTo(OneMayLie(5)));
  EXPECT_FALSE(OneMayLie(4).IsStepTo(Voters(4)));
}

TEST_F(LockRules, R1_NothingOfAnEarlierTermIsSigned) {
  EXPECT_OK(one_.Append(1, a_));
  EXPECT_OK(one_.Ask(2, {.named = EndOf(a_), .certificate = CertificateOf(EndOf(a_)), .again = true}));
  const SignReply reply = one_.Signed();
  EXPECT_EQ(reply.locked_at, At(3, 1));
  EXPECT_EQ(reply.ack.index, I(0));
  EXPECT_EQ(reply.lock.index, I(0));
}

TEST_F(LockRules, R1_ASignatureLeavesWhenTheLockIsDurable) {
  EXPECT_OK(one_.Append(1, a_));
  one_.node.persist_at_once = false;
  EXPECT_OK(one_.Ask(1, {.certificate = CertificateOf(EndOf(a_))}));
  EXPECT_EQ(one_.Signed().lock.index, I(0));
  EXPECT_EQ(one_.node.batch(0).locks.value().lock, EndOf(a_));
  one_.node.PersistAll();
  EXPECT_EQ(one_.Signed().lock.signature, SignatureOf(N(1), {Claim::Kind::kLock, EndOf(a_), OneMayLie(4)}));
}

TEST_F(LockRules, R2_EntriesOfThisTermStay) {
  EXPECT_OK(one_.Append(1, a_));
  EXPECT_TRUE(IsTwoLogs(one_.Append(1, Branch({1, 1, 1}, "b", 2))));
  EXPECT_EQ(one_.end(), EndOf(a_));
}

TEST_F(LockRules, R2_ALaterLeaderReplacesOtherEntriesOfTheSameTerms) {
  EXPECT_OK(one_.Append(1, a_));
  const std::vector<Entry> b = Branch({1, 1, 1, 2}, "b", 2);
  EXPECT_OK(one_.Append(2, b, 3));
  EXPECT_FALSE(Bodies<AppendReply>(one_.node.Sent()).back().accepted);
  EXPECT_OK(one_.Append(2, b));
  EXPECT_EQ(one_.end(), EndOf(b));
}

TEST_F(LockRules, R3_OnlyAPositionInTheLogIsAcknowledged) {
  EXPECT_OK(one_.Append(1, a_, 0, 1));
  EXPECT_TRUE(IsTwoLogs(one_.Ask(1, {.named = EndOf(Branch({1}, "b"))})));
  EXPECT_OK(one_.Ask(1, {.named = EndOf(a_)}));
  EXPECT_EQ(one_.Signed().ack.index, I(0));
  EXPECT_OK(one_.Append(1, a_, 1));
  EXPECT_EQ(one_.Signed().ack.signature, SignatureOf(N(1), {Claim::Kind::kAck, EndOf(a_), OneMayLie(4)}));
}

TEST_F(LockRules, R3_NothingIsAcknowledgedWithoutTheEntriesOfTheLock) {
  const std::vector<Entry> b = Branch({2}, "b");
  EXPECT_OK(one_.Ask(2, {.proof = ProofOf(EndOf(a_))}));
  EXPECT_OK(one_.Append(2, b));
  EXPECT_OK(one_.Ask(2, {.named = EndOf(b)}));
  EXPECT_EQ(one_.Signed().ack.index, I(0));
}

TEST_F(LockRules, R4_ACertificateLocksOnlyWithItsEntries) {
  EXPECT_OK(one_.Ask(1, {.certificate = CertificateOf(EndOf(a_))}));
  EXPECT_EQ(one_.stored.lock, Position());
  EXPECT_OK(one_.Append(1, a_));
  EXPECT_EQ(one_.stored.lock, EndOf(a_));
}

TEST_F(LockRules, R4_OnlyTheLeadersCertificatesCount) {
  EXPECT_OK(one_.Append(1, a_));
  EXPECT_FALSE(one_.node.Step(Msg(3, 1, 1, SignRequest{.certificate = CertificateOf(EndOf(a_))})).ok());
  EXPECT_FALSE(one_.node.Step(Msg(3, 1, 0, ProofNotice{CertificateOf(EndOf(a_))})).ok());
  EXPECT_EQ(one_.stored.lock, Position());
}

TEST_F(LockRules, R5_OnlyAQuorumsLocksCommit) {
  LockOn(a_);
  EXPECT_OK(one_.node.Step(Msg(2, 1, 1, Heartbeat{I(3), 0, I(3)})));
  EXPECT_OK(one_.node.raft().Committed(At(3, 1)));
  const Claim claim{Claim::Kind::kLock, EndOf(a_), OneMayLie(4)};
  Certificate moved = *ProofOf(EndOf(a_, 2));
  moved.claim = claim;
  for (const CertificatePtr& proof :
       {SignedBy(Ids(2, 3), claim), SignedBy({N(2), N(2), N(2)}, claim), SignedBy(Ids(3, 5), claim),
        SignedBy(Ids(2, 2), {claim.kind, claim.position, Members({2})}),
        SignedBy(Ids(5, 7), {claim.kind, claim.position, Configuration(Ids(4, 7), {}, 1)}),
        std::make_shared<const Certificate>(moved)}) {
    EXPECT_FALSE(one_.Ask(1, {.proof = proof}).ok());
  }
  EXPECT_EQ(one_.raft().commit(), I(0));
  EXPECT_OK(one_.Ask(1, {.proof = ProofOf(EndOf(a_))}));
  EXPECT_EQ(one_.raft().commit(), I(3));
}

TEST_F(LockRules, R5_ALeaderCommitsAfterBothRounds) {
  one_.node.Lead();
  one_.node.Settle();
  Sign(2, Claim::Kind::kAck);
  Sign(3, Claim::Kind::kAck, OneMayLie(5));
  EXPECT_EQ(one_.stored.lock, Position());
  Sign(3, Claim::Kind::kAck);
  EXPECT_EQ(one_.stored.lock, one_.end());
  Sign(2, Claim::Kind::kLock);
  EXPECT_EQ(one_.raft().commit(), I(0));
  Sign(4, Claim::Kind::kLock);
  EXPECT_EQ(one_.raft().commit(), I(1));
  EXPECT_EQ(PositionOf(Bodies<SignRequest>(one_.node.Sent(), N(3)).back().proof), one_.end());
}

TEST_F(LockRules, R6_LockedEntriesGiveWayOnlyToAllEntriesOfAHigherCertificate) {
  LockOn(a_);
  const std::vector<Entry> b = Branch({1, 2, 2, 2}, "b", 2);
  EXPECT_OK(one_.Append(3, b));
  EXPECT_EQ(one_.end(), EndOf(a_));
  EXPECT_OK(one_.Ask(3, {.certificate = CertificateOf(EndOf(b))}));
  EXPECT_FALSE(one_.Append(3, Branch({1, 2, 2, 2}, "c", 2)).ok());
  std::vector<Entry> mislabelled = b;
  mislabelled.back().term = T(3);
  EXPECT_FALSE(one_.Append(3, mislabelled).ok());
  EXPECT_OK(one_.Append(3, b, 0, 3));
  EXPECT_EQ(Bodies<AppendReply>(one_.node.Sent()).back().hint, At(3, 2));
  EXPECT_EQ(one_.end(), EndOf(a_));
  EXPECT_EQ(one_.stored.lock, EndOf(a_));

  one_.node.persist_at_once = false;
  EXPECT_OK(one_.Append(3, b, 3));
  one_.node.Drain();
  EXPECT_EQ(one_.node.batch(0).append.size(), 3U);
  EXPECT_EQ(one_.node.batch(0).locks.value().lock, EndOf(b));
}

TEST_F(LockRules, R6_AHigherProofFreesLockedEntriesAndLocksNeverFall) {
  LockOn(a_);
  const std::vector<Entry> b = Branch({1, 2}, "b", 2);
  EXPECT_OK(one_.Ask(2, {.certificate = CertificateOf(EndOf(a_, 2)), .proof = ProofOf(EndOf(a_, 1))}));
  EXPECT_EQ(one_.raft().locks().lock, EndOf(a_));
  EXPECT_OK(one_.Ask(2, {.proof = ProofOf(EndOf(b))}));
  EXPECT_OK(one_.Append(2, b));
  EXPECT_EQ(one_.end(), EndOf(b));
  EXPECT_EQ(one_.raft().commit(), I(2));
}

TEST_F(LockRules, R7_TheWindowMovesOnlyWithAPathToACommitProof) {
  const std::vector<Entry> log = Branch(std::vector<uint64_t>(40, 1));
  EXPECT_OK(one_.Append(1, log));
  const size_t held = one_.end().index.value();
  ASSERT_EQ(held, 27U);
  one_.node.Restart();
  SignRequest request{
      .proof = ProofOf(EndOf(log)), .held = I(held), .path = TreeOf(log).Consistency(held + 1, log.size())};
  EXPECT_OK(one_.Ask(1, request));
  EXPECT_OK(one_.Append(1, log, held));
  EXPECT_EQ(one_.end().index, I(held));
  request.path = TreeOf(log).Consistency(held, log.size());
  EXPECT_OK(one_.Ask(1, request));
  EXPECT_EQ(one_.raft().commit(), I(held));
  EXPECT_OK(one_.Append(1, log, held));
  EXPECT_EQ(one_.raft().commit(), I(40));
}

TEST_F(LockRules, R7_AFollowerThatIsFarBehindIsAskedOnlyOnceInAnElectionTimeout) {
  one_.inflight_bytes = 400;
  one_.node.Restart();
  one_.node.Lead();
  const auto commit = [&] {
    for (const Claim::Kind kind : {Claim::Kind::kAck, Claim::Kind::kLock}) {
      for (const uint64_t voter : {2, 3}) Sign(voter, kind);
    }
  };
  const auto requests_to_4 = [&] {
    one_.node.Sent();
    for (uint64_t tick = 0; tick < TestNode::kElectionTicks; ++tick) {
      for (const uint64_t voter : {2, 3}) EXPECT_OK(one_.node.Acknowledge(voter, one_.end().index));
      one_.node.Tick();
    }
    return Bodies<SignRequest>(one_.node.Sent(), N(4)).size();
  };
  one_.node.Settle();
  commit();
  ASSERT_TRUE(one_.node.Propose(std::string(300, 'x')).ok());
  EXPECT_EQ(requests_to_4(), TestNode::kElectionTicks) << "its signature may be needed";
  commit();
  EXPECT_EQ(requests_to_4(), 1U);
  EXPECT_OK(one_.node.Acknowledge(4, one_.end().index));
  EXPECT_EQ(requests_to_4(), TestNode::kElectionTicks);
}

TEST_F(LockRules, R7_AFullWindowTakesTheFirstEntryOfATerm) {
  std::vector<Entry> log = {MakeEntry(1, 1, std::string(LockedNode::kWindow, 'x')), MakeEntry(2, 2),
                            MakeEntry(3, 2)};
  log[1].kind = log[2].kind = EntryKind::kNoOp;
  EXPECT_OK(one_.Append(2, log));
  EXPECT_EQ(one_.end(), EndOf(log, 2));
}

TEST_F(LockRules, R8_VotesGoByLocksAndNotByTheEndsOfLogs) {
  LockOn(Branch({1, 1}));
  EXPECT_OK(one_.Append(1, a_));
  EXPECT_FALSE(WouldVote(At(100, 8), At(1, 1)));
  EXPECT_TRUE(WouldVote(At(2, 1), At(2, 1)));
}

TEST_F(LockRules, R8_NoVoteIsSignedForALogThatEndsBeforeWhatIsCommitted) {
  EXPECT_OK(one_.Append(1, a_));
  EXPECT_OK(one_.Ask(1, {.proof = ProofOf(EndOf(a_))}));
  EXPECT_FALSE(WouldVote(LogPosition(), At(100, 8)));
  EXPECT_TRUE(WouldVote(At(3, 1), At(3, 1)));
}

TEST_F(LockRules, R8_ANodeWithoutTheEntriesOfItsLockShowsItsProofAndDoesNotCampaign) {
  EXPECT_OK(one_.Ask(1, {.proof = ProofOf(EndOf(a_))}));
  one_.node.Tick(3 * TestNode::kElectionTicks);
  EXPECT_EQ(one_.raft().role(), Role::kFollower);
  EXPECT_OK(one_.node.Step(Msg(3, 1, 2, PreVoteRequest{At(3, 1), At(3, 1)})));
  EXPECT_EQ(PositionOf(Bodies<ProofNotice>(one_.node.Sent(), N(3)).at(0).proof), EndOf(a_));
}

// Whether a leader that cannot commit stays, when that node tells it of that lock.
bool StaysInOffice(const Configuration& members, uint64_t from, LogPosition lock) {
  LockedNode one(members);
  EXPECT_OK(one.Append(1, Branch({1, 1, 1})));
  one.node.Lead();
  EXPECT_OK(one.node.Step(Msg(from, 1, 2, SignReply{.locked_at = lock})));
  for (uint64_t i = 0; i < 3 * TestNode::kElectionTicks && one.raft().role() == Role::kLeader; ++i) {
    one.node.Settle();
    one.node.Tick();
  }
  return one.raft().role() == Role::kLeader;
}

TEST_F(LockRules, R8_ALeaderThatCannotCommitGivesWayToAHigherLockOfAVoter) {
  const Configuration members(Ids(1, 4), {N(5)}, 1);
  EXPECT_FALSE(StaysInOffice(members, 2, At(5, 1)));
  EXPECT_TRUE(StaysInOffice(members, 2, LogPosition()));
  EXPECT_TRUE(StaysInOffice(members, 5, At(5, 1)));
  EXPECT_TRUE(StaysInOffice(Voters(4), 2, At(5, 1)));
}

TEST_F(LockRules, R8_AnOutrankedLeaderStaysAsLongAsAVoterStagesMore) {
  EXPECT_OK(one_.Append(1, a_));
  one_.node.Lead();
  EXPECT_OK(one_.node.Step(Msg(2, 1, 2, SignReply{.locked_at = At(5, 1)})));
  const auto stage = [&](uint64_t last) {
    EXPECT_OK(one_.node.Step(Msg(3, 1, 2, AppendReply{.prev = I(0), .hint = At(last, 1)})));
    for (uint64_t i = 0; i <= TestNode::kElectionTicks && one_.raft().role() == Role::kLeader; ++i) {
      one_.node.Settle();
      one_.node.Tick();
    }
    return one_.raft().role();
  };
  for (const uint64_t last : {1, 2, 3}) EXPECT_EQ(stage(last), Role::kLeader);
  EXPECT_EQ(stage(3), Role::kFollower);
}

TEST_F(LockRules, R9_AChangeCountsOnceItIsProvedAndTheNextWaitsForThat) {
  const std::vector<Entry> log = {MakeChange(1, 1, Voters(5)), MakeEntry(2, 1), MakeChange(3, 1, Voters(6))};
  EXPECT_OK(one_.Append(1, log));
  EXPECT_EQ(one_.end(), EndOf(log, 2));
  EXPECT_OK(one_.Ask(1, {.named = EndOf(log, 2)}));
  EXPECT_EQ(one_.Signed().ack.signature, SignatureOf(N(1), {Claim::Kind::kAck, EndOf(log, 2), OneMayLie(4)}));
  EXPECT_OK(one_.Ask(1, {.proof = ProofOf(EndOf(log, 1))}));
  EXPECT_EQ(one_.Signed().ack.signature, SignatureOf(N(1), {Claim::Kind::kAck, EndOf(log, 2), OneMayLie(5)}));
  EXPECT_OK(one_.Append(1, log));
  EXPECT_EQ(one_.end(), EndOf(log));
}

TEST_F(LockRules, R10_ANodeThatLostEntriesSignsNoOtherBranchOfThatTerm) {
  EXPECT_OK(one_.Append(1, a_));
  one_.LoseAllBut(1);
  const std::vector<Entry> b = Branch({1, 1, 1, 1}, "b", 2);
  EXPECT_OK(one_.Append(1, b));
  EXPECT_OK(one_.Ask(1, {.named = EndOf(b)}));
  EXPECT_EQ(one_.Signed().ack.index, I(0));

  one_.LoseAllBut(1);
  EXPECT_OK(one_.Append(1, a_));
  EXPECT_OK(one_.Ask(1, {.named = EndOf(a_)}));
  EXPECT_EQ(one_.Signed().ack.index, I(3));
}

// It may come to hold the highest lock. Then nobody else gets its vote.
TEST_F(LockRules, R10_ALeadersWordDoesNotProlongARecovery) {
  EXPECT_OK(one_.Append(1, a_));
  one_.lost = At(3, 1);
  one_.LoseAllBut(1);
  EXPECT_OK(one_.node.Step(Msg(2, 1, 1, Heartbeat{I(0), 0, I(1000)})));
  EXPECT_EQ(one_.raft().standing(), Standing::kRecovering);
  EXPECT_OK(one_.Append(1, a_));
  EXPECT_EQ(one_.raft().standing(), Standing::kMember);
}

TEST(LockSwitch, R11_FromItsEntryOnALeadersWordCommitsNothing) {
  LockedNode one(Voters(5));
  const std::vector<Entry> log = {MakeEntry(1, 1), MakeChange(2, 1, Voters(5))};
  EXPECT_OK(one.Append(1, log, 0, 1));
  EXPECT_EQ(one.raft().commit(), I(1));
  EXPECT_OK(one.Append(1, log, 1));
  EXPECT_EQ(one.raft().commit(), I(1));
  EXPECT_OK(one.Ask(1, {.named = EndOf(log)}));
  EXPECT_EQ(one.Signed().ack.signature, SignatureOf(N(1), {Claim::Kind::kAck, EndOf(log), OneMayLie(5)}));
  EXPECT_FALSE(one.Ask(1, {.proof = SignedBy(Ids(2, 4), {Claim::Kind::kLock, EndOf(log), Voters(5)})}).ok());
}

}  // namespace
}  // namespace symbolon::consensus
