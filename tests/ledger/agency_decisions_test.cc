// Decisions about agencies, their keys and the policy of the network (docs/operating/governance.md).

#include <sodium.h>

#include "ledger/proofs/attestation_proof.h"
#include "ledger/proofs/receipt.h"
#include "tests/ledger/membership_fixture.h"

namespace symbolon::ledger {
namespace {

using namespace fixtures;  // NOLINT(google-build-using-namespace)

class AgencyDecisions : public MembershipFixture {
 protected:
  // An agency as it is, for a decision that changes something of it.
  Agency Terms(size_t i) {
    Agency terms = *now().registry->FindAgency(TestNetwork::AgencyId(i));
    terms.nodes.clear();
    terms.batch_keys = {{1, TestNetwork::BatchKeyOf(i).public_key()}};
    return terms;
  }
  static Agency Newcomer() {
    return {.id = "DDD-REG",
            .display_name = "Registration office 3",
            .ca_certificate = "certificate of DDD-REG",
            .record_types = {1},
            .batch_keys = {{1, TestNetwork::BatchKeyOf(3).public_key()}},
            .clients = {{Role::kRegistrar, TestNetwork::ClientKey(3, Role::kRegistrar)}},
            .nodes = {}};
  }
  static BatchKey NewKey(size_t agency) { return {7, TestNetwork::BatchKeyOf(agency, 7).public_key()}; }
  Outcome Publish(size_t agency, uint32_t key_id) {
    BatchOptions batch;
    batch.agency = agency;
    batch.key_id = key_id;
    batch.sequence = ledger_.state().ExpectedSequence(TestNetwork::AgencyId(agency), key_id);
    return ledger_.Append(MakeBatch(ledger_.network(), batch));
  }
};

TEST_F(AgencyDecisions, ANewAgencyIsAdmittedAndPublishes) {
  EXPECT_EQ(Publish(3, 1).verdict, Verdict::kUnknownIssuer);
  Accept(ChangeAgency{Newcomer()});
  EXPECT_TRUE(now().IsCarriedOut());
  EXPECT_EQ(Publish(3, 1).verdict, Verdict::kAccepted);
  Do(AddNode{"DDD-REG", MakeNode(4, kVoter, "DDD-REG-1")});
  EXPECT_EQ(ledger_.Voters().size(), 4u);
}

TEST_F(AgencyDecisions, AStolenBatchKeyEndsAndWhatItSignedBeforeStays) {
  EXPECT_EQ(Publish(0, 1).verdict, Verdict::kAccepted);
  Agency terms = Terms(0);
  terms.batch_keys = {NewKey(0)};
  Accept(ChangeAgency{terms});
  EXPECT_EQ(Publish(0, 1).verdict, Verdict::kKeyNotValid);
  EXPECT_EQ(Publish(0, 7).verdict, Verdict::kAccepted);
  EXPECT_TRUE(now().registry->FindBatchKey("AAA-REG", 1, 1)->IsValidAt(1));
  // It cannot be brought back, not even by the stewards.
  terms.batch_keys.insert(terms.batch_keys.begin(), {1, TestNetwork::BatchKeyOf(0).public_key()});
  ExpectRejected(Verdict::kNothingToChange, ChangeAgency{terms});
  terms.batch_keys = {NewKey(0), {8, TestNetwork::BatchKeyOf(0).public_key()}};
  ExpectRejected(Verdict::kRegistryNotWellFormed, ChangeAgency{terms});
  terms.batch_keys = {{1, NewKey(0).key}};
  ExpectRejected(Verdict::kKeyUsed, ChangeAgency{terms});
}

TEST_F(AgencyDecisions, AnAgencyRenewsItsOwnKeysAndNothingElse) {
  Agency terms = Terms(0);
  terms.batch_keys.push_back(NewKey(0));
  terms.clients = {{Role::kRegistrar, DigestOf("a new certificate's key")}};
  ExpectRejected(Verdict::kTooFewStewards, ledger_.Decision(ChangeAgency{terms}, {1}));
  EXPECT_EQ(ledger_.AppendDecision(ChangeAgency{terms}, {0}).verdict, Verdict::kAccepted);
  Agency more = terms;
  more.record_types = {1, 2, 3};
  ExpectRejected(Verdict::kTooFewStewards, ledger_.Decision(ChangeAgency{more}, {0}));
  more = terms;
  more.ca_certificate = "a new authority";
  ExpectRejected(Verdict::kTooFewStewards, ledger_.Decision(ChangeAgency{more}, {0}));
  // No key ever gives its place back, and there are 255.
  more = terms;
  more.batch_keys.push_back({8, TestNetwork::BatchKeyOf(0, 8).public_key()});
  more.batch_keys.push_back({9, TestNetwork::BatchKeyOf(0, 9).public_key()});
  ExpectRejected(Verdict::kTooFewStewards, ledger_.Decision(ChangeAgency{more}, {0}));

  Policy strict = *now().registry;
  strict.agencies_renew_keys = false;
  Accept(ChangePolicy{strict});
  terms = Terms(1);
  terms.batch_keys.push_back(NewKey(1));
  ExpectRejected(Verdict::kTooFewStewards, ledger_.Decision(ChangeAgency{terms}, {1}));
}

// The keys with which it answers look-ups, and who may ask how often.
TEST_F(AgencyDecisions, AnAgencyAnswersLookUpsAsItDecidesAlone) {
  const auto element = [](const std::string& name) {
    Digest key;
    const Bytes uniform = Bytes(View(DigestOf(name))) + Bytes(32, '\0');
    crypto_core_ristretto255_from_hash(key.data(), Data(uniform));
    return key;
  };
  const LookupRules rules{{{1, 2, 1, element("old")}, {1, 2, 2, element("new")}},
                          {{"", 1, 2, "registration", 100}, {"BBB-REG", 1, 2, "registration", 5}}};
  const auto change = [](LookupRules next) { return ChangeLookup{"AAA-REG", std::move(next)}; };
  ExpectRejected(Verdict::kTooFewStewards, ledger_.Decision(change(rules), {1}));
  ASSERT_EQ(ledger_.AppendDecision(change(rules), {0}).verdict, Verdict::kAccepted);
  ExpectRejected(Verdict::kNothingToChange, change(rules));
  ExpectRejected(Verdict::kUnknownAgency, ChangeLookup{"ZZZ-REG", rules});

  const LookupRules decided = now().registry->FindAgency("AAA-REG")->lookup;
  EXPECT_EQ(decided, rules);
  EXPECT_EQ(BudgetOf(decided, "CCC-REG", 1, 2, "registration"), 100u);
  EXPECT_EQ(BudgetOf(decided, "BBB-REG", 1, 2, "registration"), 5u);
  EXPECT_EQ(BudgetOf(decided, "CCC-REG", 1, 2, "curiosity"), 0u);
  EXPECT_EQ(BudgetOf(decided, "CCC-REG", 1, 3, "registration"), 0u);

  const auto refuse = [&](auto edit) {
    LookupRules wrong = rules;
    edit(wrong);
    ExpectRejected(Verdict::kRegistryNotWellFormed, change(wrong));
  };
  refuse([&](LookupRules& r) { r.keys.push_back({1, 2, 3, element("a third epoch")}); });
  refuse([](LookupRules& r) { r.keys[1].key = r.keys[0].key; });
  refuse([](LookupRules& r) { r.keys[0].key = Digest{}; });
  refuse([](LookupRules& r) { r.keys[0].key.fill(0xff); });
  refuse([](LookupRules& r) { r.keys[0].epoch = 0; });
  refuse([](LookupRules& r) { r.keys[0].record_type = 99; });
  refuse([](LookupRules& r) { std::swap(r.keys[0], r.keys[1]); });
  refuse([](LookupRules& r) { r.budgets[1] = r.budgets[0]; });
  refuse([](LookupRules& r) { r.budgets[1].asker = "nobody"; });
  refuse([](LookupRules& r) { r.budgets[0].purpose = "Border control"; });

  // Other decisions about the agency leave them, but for its removal. They come back with the stored state.
  Agency terms = Terms(0);
  terms.display_name = "Civil Registry";
  Accept(ChangeAgency{terms});
  const Membership stored = Get(DecodeMembership(EncodeMembership(now()), ledger_.network().id()));
  EXPECT_EQ(stored.registry->FindAgency("AAA-REG")->lookup, rules);
  Do(RemoveNode{1});
  Accept(RemoveAgency{"AAA-REG"});
  EXPECT_EQ(now().registry->FindAgency("AAA-REG")->lookup, LookupRules());
  ExpectRejected(Verdict::kUnknownSteward, change(rules));
  ExpectRejected(Verdict::kRegistryNotWellFormed, ledger_.Decision(change(rules), {1, 2}));
}

// Each renewal makes the proposals of all others void.
TEST_F(AgencyDecisions, OneAgencyCannotKeepTheOthersFromDeciding) {
  const auto renew = [&](size_t agency, int time) {
    Agency terms = Terms(agency);
    terms.clients = {{Role::kRegistrar, DigestOf(TestNetwork::AgencyId(agency) + std::to_string(time))}};
    return ledger_.AppendDecision(ChangeAgency{terms}, {agency}).verdict;
  };
  for (int i = 0; i < kMaxRenewals; ++i) ASSERT_EQ(renew(0, i), Verdict::kAccepted);
  EXPECT_EQ(renew(0, kMaxRenewals), Verdict::kTooFewStewards);
  EXPECT_EQ(renew(1, 0), Verdict::kAccepted);
  EXPECT_TRUE(Get(DecodeMembership(EncodeMembership(now()), ledger_.network().id())) == now());
  Accept(RemoveNode{3});
  EXPECT_EQ(renew(0, kMaxRenewals), Verdict::kAccepted);
}

// What it issued was right at that time, and every verifier can see when that was.
TEST_F(AgencyDecisions, RecordsStayGenuineWhenTheirIssuerMayIssueThemNoMore) {
  ASSERT_EQ(Publish(0, 1).verdict, Verdict::kAccepted);
  Agency terms = Terms(0);
  terms.record_types = {4};
  Accept(ChangeAgency{terms});
  terms.standing = Standing::kSuspended;
  Accept(ChangeAgency{terms});
  Trust trust = *Trust::FromGenesis(ledger_.network().genesis_bytes());
  for (const uint64_t index : now().history)
    ASSERT_TRUE(trust.Follow(ledger_.entries()[index - 1].header).ok());
  const auto proved = VerifyAttestation(ledger_.MakeProof(0), ledger_.CommitmentOf(0), trust);
  EXPECT_TRUE(proved.ok()) << VerdictName(proved.reason());
  // The entry was refused, and its receipt must not make anybody believe it.
  EXPECT_EQ(Publish(0, 1).verdict, Verdict::kRecordTypeNotAllowed);
  const auto late = VerifyReceipt(ledger_.MakeReceipt(ledger_.entries().size()), trust);
  EXPECT_EQ(late.reason(), Verdict::kRecordTypeNotAllowed);
}

TEST_F(AgencyDecisions, ASuspendedAgencyNeitherIssuesNorRenewsUntilTheStewardsLetIt) {
  Agency terms = Terms(0);
  terms.standing = Standing::kSuspended;
  Accept(ChangeAgency{terms});
  EXPECT_EQ(Publish(0, 1).verdict, Verdict::kRecordTypeNotAllowed);
  terms.batch_keys.push_back(NewKey(0));
  ExpectRejected(Verdict::kTooFewStewards, ledger_.Decision(ChangeAgency{terms}, {0}));
  terms.standing = Standing::kMember;
  ExpectRejected(Verdict::kTooFewStewards, ledger_.Decision(ChangeAgency{terms}, {0}));
  Accept(ChangeAgency{terms});
  EXPECT_EQ(Publish(0, 7).verdict, Verdict::kAccepted);
}

// An agency leaves after its nodes.
TEST_F(AgencyDecisions, AgencyHasNodes) {
  ExpectRejected(Verdict::kUnknownAgency, RemoveAgency{"ZZZ-REG"});
  ExpectRejected(Verdict::kAgencyHasNodes, RemoveAgency{"CCC-REG"});
  Do(RemoveNode{3});
  Accept(RemoveAgency{"CCC-REG"});
  EXPECT_EQ(Publish(2, 1).verdict, Verdict::kKeyNotValid);
  EXPECT_FALSE(now().registry->FindClient(TestNetwork::ClientKey(2, Role::kVerifier)).has_value());
  ExpectRejected(Verdict::kUnknownSteward, ledger_.Decision(RemoveNode{2}, {1, 2}));
  ExpectRejected(Verdict::kNothingToChange, RemoveAgency{"CCC-REG"});
}

TEST_F(AgencyDecisions, RegistryNotWellFormed) {
  Agency terms = Newcomer();
  terms.record_types = {99};
  ExpectRejected(Verdict::kRegistryNotWellFormed, ChangeAgency{terms});
  terms = Newcomer();
  terms.clients = {{Role::kRegistrar, TestNetwork::ClientKey(0, Role::kRegistrar)}};
  ExpectRejected(Verdict::kRegistryNotWellFormed, ChangeAgency{terms});
  // Two stewards decide, and two would be left: the next one cannot go.
  Do(RemoveNode{3});
  Accept(RemoveAgency{"CCC-REG"});
  Do(RemoveNode{2});
  ExpectRejected(Verdict::kRegistryNotWellFormed, RemoveAgency{"BBB-REG"});
}

// New stewards sign before they decide. A mistake in a key must not end all decisions.
TEST_F(AgencyDecisions, TooFewNewStewards) {
  Policy policy = *now().registry;
  policy.stewards = {TestNetwork::StewardOf(0), {"BBB-REG", 2, TestNetwork::StewardKey(5).public_key()}};
  ExpectRejected(Verdict::kTooFewNewStewards, ChangePolicy{policy});
  const Bytes proposal = EncodeProposal({ledger_.network().id(), now().version, ChangePolicy{policy}});
  std::vector<StewardSignature> signatures;
  for (const size_t i : {0, 1}) {
    signatures.push_back(SignProposal(proposal, TestNetwork::StewardOf(i), TestNetwork::StewardKey(i)));
  }
  signatures.push_back(SignProposal(proposal, policy.stewards[1], TestNetwork::StewardKey(5)));
  const Outcome outcome = ledger_.Append({Kind::kGovernance, EncodeDecision(proposal, signatures), "", 0});
  EXPECT_EQ(outcome.verdict, Verdict::kAccepted);
  ExpectRejected(Verdict::kUnknownSteward, ledger_.Decision(RemoveNode{2}, {0, 1}));

  policy.stewards.clear();
  policy.steward_threshold = 0;
  ExpectRejected(Verdict::kUnknownSteward, ChangePolicy{policy});
}

TEST_F(AgencyDecisions, NobodyCanBeLeftWithoutStewards) {
  Policy none = *now().registry;
  none.stewards.clear();
  none.steward_threshold = 0;
  ExpectRejected(Verdict::kTooFewNewStewards, ChangePolicy{none});
  Policy all = *now().registry;
  all.steward_threshold = 4;
  ExpectRejected(Verdict::kTooFewNewStewards, ledger_.Decision(ChangePolicy{all}, {0, 1, 2}));
  all.steward_threshold = 3;
  ExpectRejected(Verdict::kTooFewNewStewards, ledger_.Decision(ChangePolicy{all}, {0, 1}));
  EXPECT_EQ(ledger_.AppendDecision(ChangePolicy{all}, {0, 1, 2}).verdict, Verdict::kAccepted);
}

// Agencies go on with their keys while a new node is still catching up.
TEST_F(AgencyDecisions, AreIndependentOfNodesThatChange) {
  Accept(Add(4, kVoter));
  Agency terms = Terms(1);
  terms.display_name = "Civil Registry";
  Accept(ChangeAgency{terms});
  EXPECT_FALSE(now().IsCarriedOut());
  ledger_.CarryOut();
  EXPECT_EQ(KindOf(4), kVoter);
  EXPECT_EQ(now().registry->FindAgency("BBB-REG")->display_name, "Civil Registry");
}

}  // namespace
}  // namespace symbolon::ledger
