// How one node applies entries and makes heads final with the others. The test is the clock, consensus, and the other
// nodes.

#include "node/applying/apply_loop.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "node/agreement/entry_kind.h"
#include "node/answering/queries.h"
#include "tests/ledger/fixtures.h"
#include "tests/node/hand_runtime.h"
#include "tests/storage/support/simulated_disk.h"

namespace symbolon::node {
namespace {

using consensus::Index;
using consensus::Term;
using ledger::SignedHead;
using std::chrono::milliseconds;
using std::chrono::seconds;
using testing::ElementsAre;
using testing::IsEmpty;

// Node 1 of three voters.
class ApplyLoopTest : public testing::Test {
 protected:
  static constexpr uint64_t kLeader = 2, kOther = 3;

  explicit ApplyLoopTest(size_t voters = 3) : ledger_(voters) {}
  ~ApplyLoopTest() override { Stop(); }

  void Start() {
    storage::Options files;
    files.dir = "/store";
    files.disk = &disk_;
    files.create_if_missing = true;
    store_ = *storage::Store::Open(files, {network().id(), 1});
    log_ = *storage::RaftLog::Open(store_.get());
    rows_ = *storage::LedgerStore::Open(store_.get());
    const auto snapshot = *rows_->LoadState();
    ledger::State state = snapshot ? *ledger::State::Restore(network().genesis(), *snapshot)
                                   : *ledger::State::AtGenesis(network().genesis());
    ReadView view;
    view.applied_index = state.applied_index();
    view.attestation_count = state.attestation_count();
    view.membership = *ViewMembership(state.membership(), nullptr, *rows_);
    state_ = std::make_unique<SharedState>(std::move(state), std::move(view));
    signer_ = std::make_unique<HeadSigner>(options_.self, network().id(), &log_key_, rows_.get(), &disk_,
                                           "/SIGNING_STOPPED");
    loop_ = std::make_unique<ApplyLoop>(
        options_,
        ApplyLoop::Parts{&runtime_, state_.get(), rows_.get(), log_.get(), &buffer_, &decoded_, &memo_,
                         signer_.get(), &clock_},
        ApplyLoop::Callbacks{
            .applied = [this](Index index) { applied_ = index.value(); },
            .accepted = [](const std::string&, uint32_t, size_t) {},
            .published = [this](const ReadViewPtr& shown) { views_.push_back(*shown); },
            .send = [this](uint64_t node, const HeadMessage& message) { sent_.emplace_back(node, message); },
            .no_heads = [this] { ++complaints_; },
            .other_history = [this](const SignedHead&) { ++other_histories_; },
            .signing_stopped = [](const absl::Status&) {},
            .failed = [this](const absl::Status&) { ++failures_; }});
    loop_->SetLogEnd(log_->LastIndex().value());
    ASSERT_TRUE(loop_->ApplyBeforeStart(loop_->LastKnownCommitted().value()).ok());
    Run();
  }
  void Stop() {
    loop_.reset();
    signer_.reset();
    state_.reset();
    rows_.reset();
    log_.reset();
    store_.reset();
  }
  void Restart() {
    Stop();
    views_.clear();
    Start();
  }
  void StartFollowing() {
    Start();
    Follow();
  }
  void Follow() { loop_->SetLeadership({.leading = false, .leader = kLeader}); }
  void Lead(uint64_t first_own_entry) {
    loop_->SetLeadership({.leading = true, .leader = 1, .first_own_entry = first_own_entry});
  }

  // Turns until the loop waits.
  void Run() {
    while (failures_ == 0 && runtime_.Turn(WorkerKind::kApply) == kAtOnce) {
    }
  }
  void Pass(milliseconds time) {
    runtime_.Pass(time);
    Run();
  }

  // The leader writes batches up to this entry.
  void Write(uint64_t last) {
    while (ledger_.state().applied_index() < last) {
      ledger_.AppendBatch(0, 2);
      heads_[ledger_.state().applied_index()] = ledger_.state().MakeHead();
    }
  }
  // This node has them in its log.
  void Store(uint64_t last, uint64_t term = 1) {
    Write(last);
    storage::LogWrite write;
    write.hard_state = consensus::HardState{Term(term), {}};
    while (stored_ < last) {
      const auto& entry = ledger_.entries()[stored_++];
      const auto kind = EntryKindOf(ledger::DecodeEntryHeader(entry.header)->kind);
      auto data =
          std::make_shared<const consensus::EntryData>(consensus::EntryData{entry.header, entry.body});
      write.append.push_back({Index(stored_), Term(term), kind, std::move(data)});
    }
    ASSERT_TRUE(log_->Persist(write).ok());
    loop_->SetLogEnd(last);
  }
  // So many entries more that nobody else has.
  void StoreTail(uint64_t count) {
    storage::LogWrite write;
    const auto data = std::make_shared<const consensus::EntryData>(consensus::EntryData{"lost", ""});
    for (uint64_t i = 1; i <= count; ++i) {
      write.append.push_back({Index(stored_ + i), Term(1), consensus::EntryKind::kNormal, data});
    }
    ASSERT_TRUE(log_->Persist(write).ok());
    loop_->SetLogEnd(stored_ + count);
  }
  // It knows that they are committed.
  void Commit(uint64_t last) {
    if (stored_ < last) Store(last);
    loop_->SetApplicable(Index(last));
    Run();
  }

  // As so many voters have signed it now.
  SignedHead Final(uint64_t size, const std::vector<uint64_t>& signers = {kLeader, kOther}) {
    return ledger_.SignedBy(signers, heads_.at(size), runtime_.wall_ms);
  }
  void Hear(uint64_t from, HeadMessage message) {
    loop_->Deliver(from, std::move(message));
    Run();
  }
  void HearName(uint64_t size, std::optional<SignedHead> final_head = {}) {
    Hear(kLeader, HeadNews{size, std::move(final_head)});
  }
  void HearFinal(const SignedHead& head) { HearName(0, head); }
  void HearVote(uint64_t node, uint64_t size) {
    Hear(node, HeadVote{size, ledger_.Sign(heads_.at(size), node, runtime_.wall_ms)});
  }

  // What it has signed since the last look. The leader must find it good.
  std::vector<uint64_t> Signed() {
    std::vector<uint64_t> sizes;
    for (const auto& [to, message] : std::exchange(sent_, {})) {
      const auto* vote = std::get_if<HeadVote>(&message);
      if (vote == nullptr) continue;
      EXPECT_EQ(to, kLeader);
      EXPECT_EQ(vote->signature, ledger_.Sign(heads_.at(vote->size), 1, runtime_.wall_ms));
      sizes.push_back(vote->size);
    }
    return sizes;
  }
  // The sizes that it has named since the last look.
  std::set<uint64_t> Named() {
    std::set<uint64_t> sizes;
    for (const auto& [to, message] : std::exchange(sent_, {})) {
      const auto* news = std::get_if<HeadNews>(&message);
      if (news != nullptr && news->named_size != 0) sizes.insert(news->named_size);
    }
    return sizes;
  }
  // Of which final heads it has told whom since the last look.
  std::set<std::pair<uint64_t, uint64_t>> Told() {
    std::set<std::pair<uint64_t, uint64_t>> out;
    for (const auto& [to, message] : std::exchange(sent_, {})) {
      const auto* news = std::get_if<HeadNews>(&message);
      if (news != nullptr && news->final_head) out.emplace(to, news->final_head->head.size);
    }
    return out;
  }
  // Of the views since the last look: what was shown with a proof.
  std::vector<uint64_t> Proved() {
    std::vector<uint64_t> sizes;
    for (const ReadView& view : std::exchange(views_, {})) {
      if (view.is_proved()) sizes.push_back(view.applied_index);
    }
    return sizes;
  }
  ReadView Shown() { return *state_->view(); }
  absl::StatusOr<api::Verified> Verify(uint64_t number) {
    return Queries(state_.get(), rows_.get(), {}).Verify(number);
  }
  const ledger::fixtures::TestNetwork& network() const { return ledger_.network(); }

  ledger::fixtures::TestLedger ledger_;     // what the leader has written
  std::map<uint64_t, ledger::Head> heads_;  // of it, by size
  uint64_t stored_ = 0;                     // of it, in this node's log
  const SigningKey log_key_ = ledger::fixtures::TestNetwork::LogKey(0);
  ApplyLoop::Options options_{.self = 1, .election_timeout = seconds(1), .max_range_entries = 1};
  storage::SimulatedDisk disk_;
  HandRuntime runtime_;
  NetworkClock clock_{1, &runtime_, seconds(1)};
  EntryBuffer buffer_{1 << 20};
  DecodedCache decoded_{1 << 20};
  ledger::BoundedSignatureMemo memo_{16};
  std::unique_ptr<storage::Store> store_;
  std::unique_ptr<storage::RaftLog> log_;
  std::unique_ptr<storage::LedgerStore> rows_;
  std::unique_ptr<SharedState> state_;
  std::unique_ptr<HeadSigner> signer_;
  std::unique_ptr<ApplyLoop> loop_;
  uint64_t applied_ = 0;
  std::vector<ReadView> views_;
  std::vector<std::pair<uint64_t, HeadMessage>> sent_;
  int complaints_ = 0, other_histories_ = 0, failures_ = 0;
};

// ---- a follower

TEST_F(ApplyLoopTest, AFollowerStopsAtTheNamedSizeAndSignsThere) {
  StartFollowing();
  Pass(seconds(30));  // nothing happens for long
  Commit(3);
  EXPECT_EQ(applied_, 0u) << "the name is on its way";
  HearName(2);
  EXPECT_EQ(applied_, 2u);
  EXPECT_THAT(Signed(), ElementsAre(2));
  HearName(5);
  EXPECT_EQ(applied_, 3u);
  EXPECT_THAT(Signed(), IsEmpty());
  Commit(6);
  EXPECT_EQ(applied_, 5u);
  EXPECT_THAT(Signed(), ElementsAre(5));
  Pass(seconds(2));
  EXPECT_EQ(applied_, 6u) << "no name came for two election timeouts";
}

TEST_F(ApplyLoopTest, EntriesAreShownWithTheFinalHeadOverThemInOneStep) {
  StartFollowing();
  Commit(3);
  HearName(3);
  EXPECT_EQ(Shown().applied_index, 0u);
  EXPECT_EQ(rows_->applied_index(), 0u);
  views_.clear();
  HearFinal(Final(3, {1, kLeader}));
  ASSERT_EQ(views_.size(), 1u);
  EXPECT_THAT(Proved(), ElementsAre(3));
  EXPECT_EQ(Shown().head->time_ms, runtime_.wall_ms);
  const auto verified = Verify(5);
  ASSERT_TRUE(verified.ok()) << verified.status();
  const auto proof = ledger::DecodeAttestationProof(verified->proof);
  ASSERT_TRUE(proof.ok()) << proof.status();
  Digest commitment;
  std::copy(verified->commitment.begin(), verified->commitment.end(), commitment.begin());
  const auto trust = *ledger::Trust::FromGenesis(network().genesis_bytes());
  const auto facts = ledger::VerifyAttestation(*proof, commitment, trust);
  EXPECT_TRUE(facts.ok()) << facts.message();
}

TEST_F(ApplyLoopTest, AHeadIsBelievedOnlyWithTheSignaturesOfAMajority) {
  StartFollowing();
  Commit(1);
  HearName(1);
  HearFinal(Final(1, {kLeader}));
  SignedHead forged = Final(1);
  forged.signatures[0].time_ms += 1;
  HearFinal(forged);
  EXPECT_EQ(Shown().applied_index, 0u);
  // Else one member could keep all others from signing.
  forged.head.size = uint64_t{1} << 60;
  Hear(kOther, HeadNews{0, forged});
  Signed();
  Commit(2);
  HearName(2);
  EXPECT_THAT(Signed(), ElementsAre(2));
}

struct ApplyLoopOfFiveTest : ApplyLoopTest {
  ApplyLoopOfFiveTest() : ApplyLoopTest(5) {}
};

TEST_F(ApplyLoopOfFiveTest, AHeadIsNotTakenFromTheVoterThatBackdatesIt) {
  runtime_.wall_ms = 100'000;
  StartFollowing();
  Commit(1);
  for (const uint64_t backdater : {kLeader, kOther}) {
    SignedHead head = Final(1, {1, kLeader, kOther});
    head.signatures[backdater - 1] = ledger_.Sign(head.head, backdater, 1);
    HearName(1, head);
    EXPECT_EQ(Shown().is_proved(), backdater != kLeader);
  }
}

TEST_F(ApplyLoopTest, AnotherStateThatAMajorityHasSignedIsReported) {
  StartFollowing();
  Commit(1);
  HearName(1);
  ledger::Head other = heads_[1];
  other.status_root[0] ^= 1;
  HearFinal(ledger_.SignedBy({kLeader}, other, 1000));
  EXPECT_EQ(other_histories_, 0);
  for (int i = 0; i < 3; ++i) HearFinal(ledger_.SignedBy({kLeader, kOther}, other, 1000));
  EXPECT_EQ(other_histories_, 1);
  EXPECT_EQ(Shown().applied_index, 0u);
}

// Two followers have stored a revocation, and the leader dies before it says that it is committed. While there is no
// other leader, nobody can give the state before it a new date.
TEST_F(ApplyLoopTest, ASizeIsSignedAgainOnlyWhileTheLogEndsThere) {
  StartFollowing();
  Commit(2);
  HearName(2);
  EXPECT_THAT(Signed(), ElementsAre(2));
  Pass(seconds(10));
  HearName(2);
  EXPECT_THAT(Signed(), ElementsAre(2));
  StoreTail(3);
  HearName(2);
  EXPECT_THAT(Signed(), IsEmpty());
  Restart();
  Follow();
  Commit(2);
  HearName(2);
  EXPECT_THAT(Signed(), IsEmpty());

  // The next leader has other entries there.
  Store(3, /*term=*/2);
  Commit(3);
  for (int i = 0; i < 2; ++i) {
    HearName(3);
    EXPECT_THAT(Signed(), ElementsAre(3));
    Pass(seconds(10));
  }
}

TEST_F(ApplyLoopTest, AnEarlierHeadOfTheSameSizeReplacesOnlyOneFromTheFuture) {
  constexpr uint64_t kNowMs = 1'800'000'000'000, kDayMs = 86'400'000;
  runtime_.wall_ms = kNowMs;
  StartFollowing();
  Commit(2);
  const auto time_after_hearing = [&](uint64_t time_ms) {
    HearFinal(ledger_.SignedBy({kLeader, kOther}, heads_.at(2), time_ms));
    return Shown().head->time_ms;
  };
  EXPECT_EQ(time_after_hearing(kNowMs + 2 * kDayMs), kNowMs + 2 * kDayMs);
  EXPECT_EQ(time_after_hearing(kNowMs + kDayMs), kNowMs + 2 * kDayMs);
  EXPECT_EQ(time_after_hearing(kNowMs), kNowMs);
  EXPECT_EQ(time_after_hearing(kNowMs - 1000), kNowMs);
  Restart();
  EXPECT_EQ(Shown().head->time_ms, kNowMs);
}

TEST_F(ApplyLoopTest, ANodeThatStartsAloneProvesWhatItHasProvedBefore) {
  StartFollowing();
  Pass(seconds(5));
  Commit(3);
  HearName(2);
  HearFinal(Final(2));
  HearName(3);
  const uint64_t time_ms = runtime_.wall_ms;
  runtime_.Pass(seconds(40));
  Restart();
  EXPECT_THAT(Proved(), ElementsAre(2));
  EXPECT_EQ(Shown().head->time_ms, time_ms) << "its age is the true one";
  EXPECT_TRUE(Verify(3).ok());
  sent_.clear();
  Follow();
  Commit(3);
  HearName(3);
  EXPECT_THAT(Signed(), ElementsAre(3)) << "as before the restart";
}

TEST_F(ApplyLoopTest, SoItDoesAfterACrashBetweenTwoWrites) {
  StartFollowing();
  Commit(3);
  StoreTail(1);  // with it the log says that the first three are committed
  HearName(3);
  disk_.FailFrom(2, storage::Fault::kError);
  HearFinal(Final(3));
  ASSERT_EQ(std::exchange(failures_, 0), 1);
  ASSERT_LT(rows_->applied_index(), 3u);
  disk_.KillProcess();
  disk_.Heal();
  Restart();
  EXPECT_THAT(Proved(), ElementsAre(3));
}

// The disk has lost the write that replaced entry 3, so the earlier one is there again.
TEST_F(ApplyLoopTest, AStoredHeadDoesNotVouchForOtherEntriesInItsPlace) {
  StartFollowing();
  Commit(3);
  HearName(3);
  stored_ = 2;
  StoreTail(1);
  disk_.FailFrom(2, storage::Fault::kError);
  HearFinal(Final(3));
  ASSERT_EQ(std::exchange(failures_, 0), 1);
  disk_.KillProcess();
  disk_.Heal();
  Restart();
  ASSERT_TRUE(rows_->final_head().has_value());
  EXPECT_LT(rows_->applied_index(), 3U);
}

TEST_F(ApplyLoopTest, ASlowFollowerComesToAFinalHeadAgainAndAgain) {
  StartFollowing();
  Store(12);
  loop_->SetApplicable(Index(12));
  loop_->Deliver(kLeader, HeadNews{8, Final(4)});
  while (applied_ < 5) runtime_.Turn(WorkerKind::kApply);
  loop_->Deliver(kLeader, HeadNews{12, Final(8)});
  Run();
  EXPECT_THAT(Proved(), ElementsAre(4, 8));
  EXPECT_THAT(Signed(), ElementsAre(12)) << "only the newest name counts";
}

// Heads are small, and overtake the entries. The network writes ten entries while this node's link carries one.
class ApplyLoopBehindASlowLinkTest : public ApplyLoopTest {
 protected:
  // Returns the most entries that have arrived while readers saw nothing new.
  uint64_t LongestPauseIn(uint64_t entries) {
    StartFollowing();
    uint64_t longest = 0;
    for (uint64_t arrived = 1; arrived <= entries; ++arrived) {
      for (uint64_t size = 10 * arrived - 8; size <= 10 * arrived; size += 2) {
        Write(size);
        HearName(size, Final(size));
      }
      Commit(arrived);
      EXPECT_EQ(applied_, arrived);
      longest = std::max(longest, arrived - Shown().head_size());
    }
    return longest;
  }
};

TEST_F(ApplyLoopBehindASlowLinkTest, ReadersSeeEachFinalHeadWhoseEntriesHaveArrived) {
  EXPECT_EQ(LongestPauseIn(20), 1u);
  EXPECT_THAT(Proved(), ElementsAre(2, 4, 6, 8, 10, 12, 14, 16, 18, 20));
}

TEST_F(ApplyLoopBehindASlowLinkTest, HeadsThatDoNotFitAreDroppedEvenly) {
  options_.max_waypoints = 50;
  EXPECT_LE(LongestPauseIn(40), 2 * 400 / options_.max_waypoints);
}

TEST_F(ApplyLoopTest, AFollowerThatHasTheEntriesStopsOnlyOnceInARange) {
  options_.max_range_entries = 4;
  StartFollowing();
  Write(10);
  for (uint64_t size = 1; size <= 10; ++size) HearFinal(Final(size));
  Commit(10);
  EXPECT_THAT(Proved(), ElementsAre(1, 5, 9, 10));
}

TEST_F(ApplyLoopTest, AFollowerIsStillBehindWhenItPassesOneOfSeveralHeads) {
  StartFollowing();
  Store(9);
  for (uint64_t size = 1; size <= 9; ++size) HearFinal(Final(size));
  loop_->SetApplicable(Index(9));
  runtime_.Turn(WorkerKind::kApply);
  runtime_.Pass(milliseconds(1001));
  runtime_.Turn(WorkerKind::kApply);
  EXPECT_TRUE(loop_->is_behind()) << "it should not lead";
  Run();
  EXPECT_FALSE(loop_->is_behind());
}

TEST_F(ApplyLoopTest, ANewLeaderDoesNotWaitForHeadsThatItHasPassed) {
  options_.max_range_entries = 8;
  StartFollowing();
  Write(6);
  for (uint64_t size = 1; size <= 5; ++size) HearFinal(Final(size));
  Lead(6);
  Commit(6);
  EXPECT_THAT(Named(), ElementsAre(6));
}

TEST_F(ApplyLoopTest, HeadsWithoutAMajorityCrowdOutNoTrueOnes) {
  options_.max_waypoints = 2;
  StartFollowing();
  Write(9);
  for (uint64_t size = 1; size <= 3; ++size) HearFinal(Final(size));
  for (uint64_t size = 4; size <= 9; ++size) Hear(kOther, HeadNews{0, Final(size, {kOther})});
  Commit(9);
  EXPECT_THAT(Proved(), ElementsAre(1, 2, 3));
}

TEST_F(ApplyLoopTest, ANodeThatIsFarBehindCatchesUpWithoutHeads) {
  options_.max_pending_ranges = 4;
  StartFollowing();
  Store(10);
  Write(20);
  loop_->SetApplicable(Index(10));
  loop_->Deliver(kLeader, HeadNews{20, Final(20)});
  runtime_.Turn(WorkerKind::kApply);
  EXPECT_FALSE(loop_->is_behind());
  runtime_.Pass(milliseconds(1001));
  runtime_.Turn(WorkerKind::kApply);
  EXPECT_TRUE(loop_->is_behind()) << "it should not lead";
  Run();
  EXPECT_EQ(applied_, 10u);
  EXPECT_LT(Shown().applied_index, 10u) << "a head may come";
  Commit(20);
  EXPECT_THAT(Proved(), ElementsAre(20));

  // Under steady load its readers keep what was proved last.
  Store(40);
  Write(50);
  loop_->SetApplicable(Index(40));
  loop_->Deliver(kLeader, HeadNews{50, Final(50)});
  Run();
  EXPECT_EQ(applied_, 40u);
  EXPECT_EQ(Shown().applied_index, 20u);
  EXPECT_TRUE(Verify(0).ok());
  Commit(50);
  EXPECT_THAT(Proved(), ElementsAre(50));
  EXPECT_TRUE(Verify(0).ok());
  EXPECT_FALSE(loop_->is_behind());
}

TEST_F(ApplyLoopTest, AVoterWithoutNewHeadsForAMinuteComplainsOfItsLeader) {
  StartFollowing();
  Commit(1);
  HearName(1);
  for (int i = 0; i < 10; ++i) {
    Pass(seconds(10));
    HearFinal(Final(1));
  }
  SignedHead last = Final(1);
  Pass(seconds(59));
  HearFinal(last);
  last.signatures[0] = Final(1).signatures[0];  // a lying leader's own
  HearFinal(last);
  EXPECT_EQ(complaints_, 0);
  EXPECT_LE(runtime_.Turn(WorkerKind::kApply), runtime_.now + seconds(1)) << "it wakes by itself";
  Pass(seconds(1));
  EXPECT_EQ(complaints_, 1);
  loop_->SetLeadership({.leading = false, .leader = 0});
  Pass(seconds(70));
  loop_->SetLeadership({.leading = false, .leader = 3});
  Pass(seconds(59));
  EXPECT_EQ(complaints_, 1) << "the next leader has as much time";
}

TEST_F(ApplyLoopTest, ALeaderGainsNoTimeWhenItIsElectedAgain) {
  StartFollowing();
  Run();
  for (int i = 0; i < 3; ++i) {
    Pass(seconds(19));
    EXPECT_EQ(complaints_, 0);
    loop_->SetLeadership({.leading = false, .leader = 3});
    Run();
    Pass(seconds(1));
    loop_->SetLeadership({.leading = false, .leader = 0});
    Run();
    Pass(seconds(40));
    Follow();
    Run();
  }
  Pass(seconds(3));
  EXPECT_EQ(complaints_, 1);
}

// Else the members could not replace those that do not sign.
TEST_F(ApplyLoopTest, WithoutHeadsForTenMinutesEntriesAreShownAllTheSame) {
  StartFollowing();
  Commit(1);
  HearName(1);
  Pass(std::chrono::minutes(9));
  EXPECT_EQ(Shown().applied_index, 0u);
  Pass(std::chrono::minutes(1));
  EXPECT_EQ(Shown().applied_index, 1u);
  EXPECT_FALSE(Shown().is_proved());
  HearFinal(Final(1));
  EXPECT_TRUE(Shown().is_proved());
}

TEST_F(ApplyLoopTest, ANodeThatMayNotSignFollowsAllTheSame) {
  StartFollowing();
  loop_->SetMaySign(false);  // it has lost promises
  Commit(1);
  HearName(1);
  HearFinal(Final(1));
  EXPECT_THAT(Proved(), ElementsAre(1));
  options_.self = 9;  // no member
  Restart();
  Follow();
  Commit(2);
  HearName(2);
  EXPECT_EQ(Shown().applied_index, 2u) << "no leader need tell it of heads";
  HearFinal(Final(2));
  EXPECT_THAT(Proved(), ElementsAre(1, 2));
  EXPECT_THAT(Signed(), IsEmpty());
  EXPECT_EQ(rows_->last_signed().size, 0u);
}

// S-53, G2: Raft has counted with it, so that it cannot be rejected and be done with.
TEST_F(ApplyLoopTest, S53AConfigurationThatNobodyDecidedStopsSigningForEver) {
  StartFollowing();
  ledger::Configuration forged = ledger_.state().membership().in_force;
  forged.members.push_back(ledger::Member{9, ledger::NodeKind::kLearner, "AAA-REG", "AAA-REG-9", "a:1", {}});
  ledger_.AppendConfiguration(forged);
  heads_[1] = ledger_.state().MakeHead();
  Store(1);
  // Otherwise a start could find it applied, and sign over it.
  disk_.FailFrom(1, storage::Fault::kError);
  Commit(1);
  HearName(1);
  EXPECT_EQ(std::exchange(failures_, 0), 1);
  EXPECT_EQ(rows_->applied_index(), 0u);
  disk_.KillProcess();
  disk_.Heal();
  for (uint64_t size = 1; size <= 2; ++size) {
    Restart();
    Follow();
    Commit(size);
    HearName(size);
    HearFinal(Final(size));
    EXPECT_EQ(Shown().applied_index, size) << "it goes on all the same";
    EXPECT_THAT(std::string(signer_->stopped().message()), testing::HasSubstr("entry 1"));
  }
  EXPECT_THAT(Signed(), IsEmpty());
}

// ---- a leader

TEST_F(ApplyLoopTest, ALeaderNamesWhatItHasAppliedAndTellsEverybodyOfFinalHeads) {
  Start();
  Lead(/*first_own_entry=*/2);
  Commit(1);
  EXPECT_THAT(Named(), IsEmpty()) << "another leader may have named a larger size before";
  Commit(2);
  EXPECT_THAT(Named(), ElementsAre(2));
  EXPECT_EQ(Shown().applied_index, 0u);
  HearVote(kLeader, 2);
  EXPECT_THAT(Proved(), ElementsAre(2));
  EXPECT_THAT(Told(), ElementsAre(testing::Pair(kLeader, 2), testing::Pair(kOther, 2)));
}

TEST_F(ApplyLoopTest, ALeaderWaitsForHeadsWhenItIsFarAhead) {
  options_.max_ranges_ahead = 3;
  Start();
  Lead(/*first_own_entry=*/1);
  Commit(10);
  EXPECT_EQ(applied_, 3u);
  EXPECT_THAT(Named(), ElementsAre(1));
  HearVote(kOther, 1);
  EXPECT_EQ(applied_, 4u);
  EXPECT_THAT(Named(), ElementsAre(3));
}

// Its voters signed the size that it waits for, the signatures were lost, and none signs it again: their logs go on.
TEST_F(ApplyLoopTest, ALeaderWhoseSignaturesWereLostNamesALargerSize) {
  options_.max_ranges_ahead = 3;
  Start();
  Lead(/*first_own_entry=*/1);
  Commit(10);
  Pass(options_.election_timeout);
  EXPECT_THAT(Named(), ElementsAre(1, 3));
  Pass(options_.election_timeout);
  EXPECT_THAT(Named(), ElementsAre(3, 4));
  HearVote(kOther, 4);
  EXPECT_THAT(Proved(), ElementsAre(4));
}

// After a restart of all nodes, say, whose applied state is made again.
TEST_F(ApplyLoopTest, ALeaderThatIsFarFromItsOwnFirstEntryGetsThereWithoutHeads) {
  options_.max_ranges_ahead = 2;
  options_.max_pending_ranges = 4;
  Start();
  Lead(/*first_own_entry=*/10);
  Commit(10);
  EXPECT_THAT(Named(), ElementsAre(10));
}

}  // namespace
}  // namespace symbolon::node
