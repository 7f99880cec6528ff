#include "node/proposing/log_tail.h"

#include <gmock/gmock.h>

#include "base/sha256.h"
#include "ledger/entries/batch.h"
#include "node/agreement/entry_kind.h"
#include "tests/ledger/membership_fixture.h"

namespace symbolon::node {
namespace {

MATCHER_P(Refused, why, "") {
  *result_listener << arg;
  return absl::IsInvalidArgument(arg) && arg.message().find(why) != std::string::npos;
}

ledger::Membership NoMembers() {
  ledger::Membership now;
  now.registry = std::make_shared<const ledger::Registry>();
  return now;
}

// An entry with a batch of `count` attestations; the signature is none, as the tail judges nothing.
consensus::Entry BatchEntry(uint64_t index, uint64_t term, uint64_t first, uint32_t count, uint64_t sequence,
                            uint64_t time_ms = 1000, const std::string& issuer = "TST-A") {
  ledger::BatchHeader batch;
  batch.issuer = issuer;
  batch.key_id = 1;
  batch.sequence = sequence;
  batch.record_type = 1;
  batch.version = 1;
  batch.count = count;
  batch.commitment_root[0] = static_cast<uint8_t>(sequence + 16 * term);
  ledger::EntryHeader header{.index = index,
                             .term = term,
                             .time_ms = time_ms,
                             .kind = ledger::Kind::kBatch,
                             .first_attestation_number = first,
                             .attestation_count = count,
                             .payload = ledger::EncodeBatchHeader(batch) + Bytes(sizeof(Signature), '\0')};
  auto data = std::make_shared<consensus::EntryData>();
  data->header = ledger::EncodeEntryHeader(header);
  return {consensus::Index(index), consensus::Term(term), consensus::EntryKind::kNormal, std::move(data)};
}

consensus::Entry MembershipEntry(uint64_t index, uint64_t term, ledger::Kind kind, Bytes payload) {
  const ledger::EntryHeader header{.index = index,
                                   .term = term,
                                   .time_ms = 1000,
                                   .kind = kind,
                                   .first_attestation_number = 0,
                                   .attestation_count = 0,
                                   .payload = std::move(payload)};
  auto data = std::make_shared<consensus::EntryData>();
  data->header = ledger::EncodeEntryHeader(header);
  return {consensus::Index(index), consensus::Term(term), EntryKindOf(kind), std::move(data)};
}

consensus::Entry ConfigurationEntry(uint64_t index, uint64_t term, uint64_t decision) {
  const ledger::Member member{1, ledger::NodeKind::kVoter, "AAA-REG", "NODE-1", "a:1", {}};
  return MembershipEntry(index, term, ledger::Kind::kConfiguration,
                         ledger::EncodeConfiguration({{}, decision, {member}}));
}

// RB-38: the configuration is a function of the log; what is cut never was.
TEST(LogTail, RB38KnowsTheNewestConfigurationAndForgetsWhatIsCut) {
  LogTail tail({}, NoMembers);
  EXPECT_EQ(tail.NewestConfiguration(), nullptr);
  EXPECT_FALSE(tail.HasMembershipEntry());
  tail.Append(ConfigurationEntry(1, 1, 7));
  tail.Append(BatchEntry(2, 1, 0, 1, 1));
  tail.Append(ConfigurationEntry(3, 1, 8));
  tail.Append(BatchEntry(4, 1, 1, 1, 2));
  EXPECT_EQ(tail.NewestConfiguration()->decision_index, 8u);
  tail.Append(BatchEntry(3, 2, 1, 1, 2));
  EXPECT_EQ(tail.NewestConfiguration()->decision_index, 7u);
  EXPECT_TRUE(tail.HasMembershipEntry());
  tail.DropThrough(1);  // the state knows it now
  EXPECT_EQ(tail.NewestConfiguration(), nullptr);
  EXPECT_FALSE(tail.HasMembershipEntry());
}

TEST(LogTail, ADecisionTakesARegistryVersion) {
  LogTail tail({}, NoMembers);
  const Bytes proposal = ledger::EncodeProposal({{}, 4, ledger::WithdrawChange{}});
  const ledger::StewardSignature signature{"AAA-REG", 1, {}};
  tail.Append(
      MembershipEntry(1, 1, ledger::Kind::kGovernance, ledger::EncodeDecision(proposal, {signature})));
  EXPECT_TRUE(tail.HasMembershipEntry());
  EXPECT_EQ(tail.NewestConfiguration(), nullptr);
  EXPECT_EQ(tail.LastSequence("", 0), 5u);
  EXPECT_TRUE(tail.Find(Sha256(proposal)).has_value());
}

TEST(LogTail, PredictsFromTheLogAndNotFromWhatIsApplied) {
  LogTail tail({.index = 10, .time_ms = 500, .attestation_count = 100}, NoMembers);
  EXPECT_EQ(tail.place().attestation_count, 100u);
  tail.Append(BatchEntry(11, 2, 100, 7, 4, 900));
  tail.Append(BatchEntry(12, 2, 107, 5, 5, 800));  // its leader's clock went back
  EXPECT_EQ(tail.last_index(), 12u);
  EXPECT_EQ(tail.place().attestation_count, 112u);
  EXPECT_EQ(tail.place().time_ms, 900u);
  EXPECT_EQ(tail.LastSequence("TST-A", 1), 5u);
  EXPECT_EQ(tail.LastSequence("TST-A", 2), std::nullopt);
}

TEST(LogTail, ConflictingAppendCutsTheTailAndAllThatWasPredictedFromIt) {
  LogTail tail({.index = 10, .time_ms = 0, .attestation_count = 0}, NoMembers);
  tail.Append(BatchEntry(11, 2, 0, 7, 1));
  tail.Append(BatchEntry(12, 2, 7, 5, 2));
  tail.Append(ConfigurationEntry(13, 2, 7));
  EXPECT_TRUE(tail.HasMembershipEntry());
  tail.Append(BatchEntry(12, 3, 7, 9, 2, 1000, "TST-B"));
  EXPECT_FALSE(tail.HasMembershipEntry());
  EXPECT_EQ(tail.last_index(), 12u);
  EXPECT_EQ(tail.place().attestation_count, 16u);
  EXPECT_EQ(tail.LastSequence("TST-A", 1), 1u);
  EXPECT_EQ(tail.LastSequence("TST-B", 1), 2u);
}

TEST(LogTail, FindsATransactionInFlightByItsSignedBytes) {
  LogTail tail({}, NoMembers);
  const consensus::Entry entry = BatchEntry(1, 1, 0, 3, 1);
  const auto header = ledger::DecodeEntryHeader(entry.data->header);
  ASSERT_TRUE(header.ok());
  const auto payload = ledger::DecodePayload(ledger::Kind::kBatch, header->payload, {});
  const Digest digest = ledger::SignedPartOf(payload)->SignedDigest();
  EXPECT_EQ(tail.Find(digest), std::nullopt);
  tail.Append(entry);
  ASSERT_TRUE(tail.Find(digest).has_value());
  EXPECT_EQ(tail.Find(digest)->index.value(), 1u);
  tail.DropThrough(1);
  EXPECT_EQ(tail.Find(digest), std::nullopt);
}

TEST(LogTail, AppliedEntriesLeaveTheirCountAndTime) {
  LogTail tail({.index = 0, .time_ms = 0, .attestation_count = 0}, NoMembers);
  for (uint64_t i = 0; i < 10; ++i) tail.Append(BatchEntry(i + 1, 1, i * 4, 4, i + 1, 1000 + i));
  tail.DropThrough(10);
  EXPECT_TRUE(tail.empty());
  EXPECT_EQ(tail.applied_index(), 10u);
  EXPECT_EQ(tail.place().attestation_count, 40u);
  EXPECT_EQ(tail.place().time_ms, 1009u);
  EXPECT_EQ(tail.LastSequence("TST-A", 1), std::nullopt);
  tail.Append(BatchEntry(10, 1, 36, 4, 10));  // sent once more
  EXPECT_TRUE(tail.empty());
}

consensus::AppendRequest Append(std::vector<consensus::Entry> entries) {
  consensus::AppendRequest append;
  append.entries = std::move(entries);
  return append;
}

// One false entry could end the ledger: a follower stores none.
TEST(LogTail, OnlyEntriesThatFollowAreTaken) {
  LogTail tail({.index = 10, .time_ms = 500, .attestation_count = 100}, NoMembers);
  tail.Append(BatchEntry(11, 2, 100, 7, 4, 900));
  const auto follows = [&](std::vector<consensus::Entry> entries) {
    return tail.CheckFollows(Append(std::move(entries)));
  };
  EXPECT_THAT(follows({BatchEntry(12, 3, 107, 5, 5, 900), BatchEntry(13, 3, 112, 5, 6, 2000)}),
              absl::OkStatus());
  EXPECT_THAT(follows({BatchEntry(11, 2, 100, 7, 4, 900), BatchEntry(12, 3, 107, 5, 5)}), absl::OkStatus());
  EXPECT_THAT(follows({BatchEntry(11, 3, 100, 1, 4, 500)}), absl::OkStatus()) << "another branch";
  EXPECT_THAT(follows({BatchEntry(13, 3, 0, 1, 4)}), absl::OkStatus()) << "a gap is for Raft to refuse";

  consensus::AppendRequest elsewhere = Append({BatchEntry(12, 3, 300, 1, 9)});
  elsewhere.prev = {consensus::Index(11), consensus::Term(3)};
  EXPECT_THAT(tail.CheckFollows(elsewhere), absl::OkStatus()) << "the end here is of another branch";

  EXPECT_THAT(follows({BatchEntry(12, 3, 108, 5, 5)}), Refused("first attestation number"));
  EXPECT_THAT(follows({BatchEntry(12, 3, 107, 5, 5, 899)}), Refused("time is before"));
  EXPECT_THAT(follows({BatchEntry(12, 3, 107, 5, 5, uint64_t{1} << 62)}), Refused("2200"));
  consensus::Entry entry = BatchEntry(12, ~uint64_t{0}, 107, 5, 5);
  entry.term = consensus::Term(3);
  EXPECT_THAT(follows({entry}), Refused("names term 18446744073709551615"));
  entry = BatchEntry(13, 3, 107, 5, 5);
  entry.index = consensus::Index(12);
  EXPECT_THAT(follows({entry}), Refused("names another index"));
}

TEST(LogTail, AConfigurationThatNobodyHasDecidedIsFalse) {
  LogTail tail({}, NoMembers);
  EXPECT_THAT(tail.CheckFollows(Append({ConfigurationEntry(1, 1, 7)})), Refused("does not follow"));
}

using LogTailMembers = ledger::fixtures::MembershipFixture;

// A lying leader can write any number of the others, and an introduction has a limit.
TEST_F(LogTailMembers, OnlyWhatChangesTheMembersIsAStep) {
  LogTail tail(ledger_.state().place(), [genesis = now()] { return genesis; });
  Do(ledger::fixtures::Add(4));
  const uint64_t added = ledger_.entries().size();
  ledger_.AppendDecision(ledger::fixtures::Add(4));
  ledger_.Append({ledger::Kind::kConfiguration, ledger::EncodeConfiguration(now().in_force), "", 0});
  Do(ledger::RemoveNode{4});
  uint64_t index = 0;
  for (const auto& entry : ledger_.entries()) {
    auto data = std::make_shared<consensus::EntryData>();
    data->header = entry.header;
    tail.Append({consensus::Index(++index), consensus::Term(1), consensus::EntryKind::kNormal, data});
  }
  using testing::ElementsAre, testing::Key;
  const consensus::Index end(index);
  EXPECT_THAT(tail.StepsUpTo(end), ElementsAre(Key(added - 1), Key(added), Key(added + 3), Key(added + 4)));
  EXPECT_THAT(tail.StepsUpTo(Before(end)), ElementsAre(Key(added - 1), Key(added), Key(added + 3)));
  tail.DropThrough(added - 1);
  tail.Append(BatchEntry(added + 3, 2, 0, 1, 1));
  EXPECT_THAT(tail.StepsUpTo(end), ElementsAre(Key(added)));
}

}  // namespace
}  // namespace symbolon::node
