// Look-ups at whole nodes: an issuer's node makes tags for the desks of others, and every node finds what carries them.

#include <gmock/gmock.h>

#include <algorithm>
#include <chrono>
#include <ctime>
#include <limits>

#include "files/seed_file.h"
#include "ledger/journal/journal_reader.h"
#include "ledger/proofs/tag_proof.h"
#include "lookup/voprf.h"
#include "tests/node/test_network.h"

namespace symbolon::test {
namespace {

using api::Role;
using testing::HasSubstr;

constexpr uint16_t kBirth = 1, kProfile = 2;
constexpr int kIssuer = 0, kDesk = 1, kOther = 2;

class Lookup : public testing::Test {
 protected:
  Lookup() : seed_(Secret<32>::Random()), net_({.nodes = 3, .settings = "[lookup]\nseed = \"lookup.seed\""}) {
    for (int i = 0; i < net_.size(); ++i) WriteSeed(i, i == kIssuer ? seed_.Clone() : Secret<32>::Random());
    key_ = lookup::DeriveKeyPair(seed_, lookup::KeyInfo({net_.agency(kIssuer), kBirth, kProfile, 1}));
    EXPECT_TRUE(net_.StartAll().ok());
    EXPECT_GE(net_.AwaitAll(), 0);
  }

  void WriteSeed(int node, const Secret<32>& seed) {
    std::vector<Secret<32>> seeds;
    seeds.push_back(seed.Clone());
    ASSERT_TRUE(files::WriteSeedFile(net_.NodeDir(node) + "/lookup.seed", seeds).ok());
  }

  // Others may ask for `budget` tags a day for registrations.
  void Permit(uint32_t budget) {
    ledger::LookupRules rules;
    rules.keys = {{kBirth, kProfile, 1, key_.public_key}};
    rules.budgets = {{"", kBirth, kProfile, "registration", budget}};
    const auto decided = net_.Decide(kIssuer, ledger::ChangeLookup{net_.agency(kIssuer), rules});
    ASSERT_TRUE(decided.ok()) << decided.status();
  }

  // As after a crash, until it knows the rules again.
  void RestartIssuer() {
    net_.KillNode(kIssuer);
    ASSERT_TRUE(net_.StartNode(kIssuer).ok());
    ASSERT_TRUE(Eventually([&] { return net_.backend(kIssuer).Membership(0)->registry_version == 1; }));
  }

  api::LookupQuestion Question(const lookup::Blinded& blinded, std::string purpose = "registration") const {
    return {kBirth, kProfile, 1, std::move(purpose), blinded.elements};
  }

  absl::StatusOr<api::LookupAnswer> Ask(const api::LookupQuestion& question, int of = kDesk) const {
    return net_.NewClient(of, Role::kVerifier, kIssuer)->Evaluate(question);
  }

  Secret<32> seed_;
  lookup::KeyPair key_;
  TestNetwork net_;
};

lookup::Blinded People(size_t count) {
  std::vector<Bytes> inputs;
  for (size_t i = 0; i < count; ++i) inputs.push_back("person " + std::to_string(i));
  return lookup::Blind(std::move(inputs)).value();
}

std::string Says(const absl::Status& status) {
  return std::string(status.message());
}

TEST_F(Lookup, ADeskFindsThePersonAndTheIssuerDoesNotLearnWho) {
  Permit(10);
  const ledger::LookupTag tag{kProfile, lookup::TagOf(key_, "person 1").value()};
  const TestBatch batch = net_.MakeBatch(kIssuer, 1, 3, std::chrono::seconds(60), {{}, {tag}, {}});
  const auto published =
      net_.NewClient(kIssuer, Role::kRegistrar, kIssuer)->SubmitBatch(batch.signed_bytes, batch.body);
  ASSERT_TRUE(published.ok()) << published.status();

  const lookup::Blinded blinded = People(2);
  const auto answer = Ask(Question(blinded));
  ASSERT_TRUE(answer.ok()) << answer.status();
  EXPECT_EQ(answer->left_today, 8u);
  const auto tags = lookup::Finalize(blinded, {answer->evaluated, answer->proofs}, key_.public_key).value();
  const auto found = net_.NewClient(kDesk, Role::kVerifier, kOther)
                         ->FindTags(net_.agency(kIssuer), {{kProfile, tags[0]}, {kProfile, tags[1]}},
                                    {api::Freshness::Mode::kLinearizable, 0});
  ASSERT_TRUE(found.ok()) << found.status();
  ASSERT_EQ(found->size(), 1u);
  const api::TagMatch& match = found->front();
  EXPECT_EQ(match.tag, 1u);
  EXPECT_EQ(match.attestation_number, published->first_attestation + 1);
  const ledger::Trust trust = net_.TrustAsOf(kOther);
  const auto attestation = Check(match.attestation, trust);
  ASSERT_TRUE(attestation.ok());
  const auto proof = ledger::DecodeTagProof(match.tag_proof);
  ASSERT_TRUE(proof.ok()) << proof.status();
  EXPECT_TRUE(ledger::VerifyTag(*proof, tag, *attestation, trust).ok());
}

TEST_F(Lookup, WhateverTheRulesRefuseIsRefusedWithTheSameWordsAndAsSlowly) {
  Permit(500);
  const lookup::Blinded blinded = People(64);
  // The nodes run in this process. Its processor time, unlike the clock, hardly depends on the machine's load.
  const auto desk = net_.NewClient(kDesk, Role::kVerifier, kIssuer);
  const auto time_of = [&](const api::LookupQuestion& question, bool answered) {
    const std::clock_t start = std::clock();
    EXPECT_EQ(desk->Evaluate(question).ok(), answered);
    return std::clock() - start;
  };
  std::clock_t answered = std::numeric_limits<std::clock_t>::max(), refused = answered;
  for (int i = 0; i < 5; ++i) {
    answered = std::min(answered, time_of(Question(blinded), true));
    refused = std::min(refused, time_of(Question(blinded, "curiosity"), false));
  }
  EXPECT_GT(refused, answered / 4);

  const absl::Status no_purpose = Ask(Question(blinded, "curiosity")).status();
  EXPECT_TRUE(absl::IsPermissionDenied(no_purpose)) << no_purpose;
  api::LookupQuestion other = Question(blinded);
  other.profile = 1;
  EXPECT_EQ(Ask(other).status(), no_purpose);
  EXPECT_TRUE(Ask(Question(blinded)).ok());
  EXPECT_TRUE(Ask(Question(blinded)).ok());
  EXPECT_EQ(Ask(Question(blinded)).status(), no_purpose) << "500 are used up";
  EXPECT_TRUE(Ask(Question(blinded), kOther).ok()) << "another agency has a budget of its own";
}

TEST_F(Lookup, TheJournalSaysWhoAskedAndNothingThatAClientInvents) {
  Permit(5);
  const lookup::Blinded blinded = People(3);
  const auto answer = Ask(Question(blinded));
  ASSERT_TRUE(answer.ok()) << answer.status();
  EXPECT_FALSE(Ask(Question(blinded, "alam_rahim")).ok());
  EXPECT_FALSE(Ask(Question(blinded)).ok());
  RestartIssuer();
  EXPECT_FALSE(Ask(Question(blinded), kDesk).ok()) << "a restart brings no second budget";

  const ledger::Node& node = *net_.genesis().registry.FindNodeByName("NODE-1")->node;
  ledger::JournalReader reader;
  reader.Expect(ledger::VerifyJournalHead(answer->journal_head, net_.genesis(), node).value());
  std::vector<ledger::JournalLine> lines;
  const auto read = [&](int of) {
    return net_.NewClient(of, Role::kAuditor, kIssuer)->ReadJournal(0, 0, [&](const api::JournalPage& page) {
      if (!page.head.empty())
        reader.Expect(ledger::VerifyJournalHead(page.head, net_.genesis(), node).value());
      return reader.Read(page.lines, [&](const ledger::JournalLine& line) { lines.push_back(line); });
    });
  };
  EXPECT_TRUE(absl::IsPermissionDenied(read(kDesk)));
  ASSERT_TRUE(read(kIssuer).ok());
  EXPECT_TRUE(reader.End().ok()) << reader.End();
  using ledger::LookupOutcome;
  using testing::Pair;
  std::vector<std::pair<std::string, LookupOutcome>> seen;
  for (const ledger::JournalLine& line : lines) {
    EXPECT_EQ(line.asker, net_.agency(kDesk));
    seen.emplace_back(line.purpose, line.outcome);
  }
  EXPECT_THAT(seen, testing::ElementsAre(Pair("registration", LookupOutcome::kEvaluated),
                                         Pair("", LookupOutcome::kNotPermitted),
                                         Pair("registration", LookupOutcome::kBudgetUsedUp),
                                         Pair("registration", LookupOutcome::kBudgetUsedUp)));
}

TEST_F(Lookup, ARestartedNodeKnowsWhichBatchesLackTags) {
  Permit(10);
  const TestBatch batch = net_.MakeBatch(kIssuer, 1, 3), tags = net_.MakeTags(kIssuer, 2, 0, 3);
  const auto registrar = [&] { return net_.NewClient(kIssuer, Role::kRegistrar, kIssuer); };
  ASSERT_TRUE(registrar()->SubmitBatch(batch.signed_bytes, batch.body).ok());
  EXPECT_TRUE(Ask(Question(People(1))).value().incomplete);
  RestartIssuer();
  EXPECT_TRUE(Ask(Question(People(1))).value().incomplete);
  ASSERT_TRUE(Eventually([&] { return registrar()->SubmitTags(tags.signed_bytes, tags.body).ok(); }));
  RestartIssuer();
  EXPECT_FALSE(Ask(Question(People(1))).value().incomplete);
}

TEST_F(Lookup, AQuestionThatMakesNoSenseIsNotCounted) {
  Permit(5);
  const lookup::Blinded blinded = People(1);
  api::LookupQuestion question = Question(blinded);
  question.epoch = 2;
  EXPECT_THAT(Says(Ask(question).status()), HasSubstr("has no such look-up key"));
  question = Question(blinded);
  question.blinded = {Digest{}};  // the identity, of which every key makes the same
  EXPECT_TRUE(absl::IsInvalidArgument(Ask(question).status()));
  question.blinded[0].fill(0xff);
  EXPECT_TRUE(absl::IsInvalidArgument(Ask(question).status()));
  EXPECT_EQ(Ask(Question(blinded))->left_today, 4u);
}

TEST_F(Lookup, ANodeWithAnotherSeedAnswersNothingAndTellsItsOperator) {
  Permit(5);
  WriteSeed(kIssuer, Secret<32>::Random());
  RestartIssuer();
  const absl::Status status = Ask(Question(People(1))).status();
  EXPECT_TRUE(absl::IsFailedPrecondition(status)) << status;
  EXPECT_THAT(Says(status), HasSubstr(std::string(api::kNoLookups)));
  EXPECT_THAT(net_.LogLines(), HasSubstr("lookup_failed"));
  EXPECT_THAT(net_.backend(kIssuer).State().last_error, HasSubstr("another seed"));
}

}  // namespace
}  // namespace symbolon::test
