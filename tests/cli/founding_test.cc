#include "client/governance/founding.h"

#include <gmock/gmock.h>

#include <filesystem>
#include <functional>

#include "api/tls.h"
#include "base/sha256.h"
#include "client/governance/admission.h"
#include "client/governance/consequences.h"
#include "client/governance/country_votes.h"
#include "files/atomic_file.h"
#include "ledger/entries/entry_header.h"
#include "tests/ledger/fixtures.h"

namespace symbolon::cli {
namespace {

using ledger::fixtures::KeyNamed;
using testing::ElementsAre;
using testing::HasSubstr;

class FoundingTest : public testing::Test {
 protected:
  static Founder State(const std::string& id, uint64_t created_ms = 1'700'000'000'000) {
    Founder founder{created_ms, {}, KeyNamed(id).public_key()};
    ledger::Agency& agency = founder.agency;
    agency.id = id;
    agency.display_name = "Registry";
    agency.ca_certificate = *api::CertificateDer(api::CreateAuthority(id, 1'700'000'000, 100)->certificate);
    agency.record_types = {1};
    agency.batch_keys = {{1, KeyNamed(id + " batch").public_key()}};
    agency.clients = {{ledger::Role::kRegistrar, Sha256(id + " registrar")}};
    agency.nodes = {{0, FoundingNodeName(id), ledger::NodeKind::kVoter, id + ".example:4100",
                     Sha256(id + " node"), KeyNamed(id + " log").public_key(),
                     KeyNamed(id + " cosigning").public_key()}};
    return founder;
  }
  static std::string Why(const absl::Status& status) { return std::string(status.message()); }

  void SignBy(const std::string& id, Admission& admission) const {
    const absl::Status status =
        SignAdmission({{id, 1, KeyNamed(id).public_key()}, KeyNamed(id), genesis_}, admission);
    ASSERT_TRUE(status.ok()) << status;
  }
  void Decide(const Bytes& decision) {
    ledger::EntryHeader header;
    header.index = trust_.followed().size() + 1;
    header.rules = 1;
    header.term = 1;
    header.kind = ledger::Kind::kGovernance;
    header.payload = decision;
    const absl::Status status = trust_.Follow(ledger::EncodeEntryHeader(header));
    ASSERT_TRUE(status.ok()) << status;
  }

  const Founder a_ = State("AAA-REG"), b_ = State("BBB-REG", 1'600'000'000'000), c_ = State("CCC-REG");
  const Founder later_ = State("DDD-REG");
  const ledger::Genesis genesis_ = *AssembleGenesis({c_, a_, b_}, {"states.example"});
  ledger::Trust trust_ = *ledger::Trust::FromGenesis(*ledger::EncodeGenesis(genesis_));
};

TEST_F(FoundingTest, NoCharacterOfAFoundersFileCanBeChanged) {
  std::string file = (std::filesystem::temp_directory_path() / "symbolon-test-XXXXXX").string();
  const files::FileDescriptor fd(mkstemp(file.data()));
  const auto read = [&](const std::string& text) {
    EXPECT_EQ(pwrite(fd.get(), text.data(), text.size(), 0), static_cast<ssize_t>(text.size()));
    return ReadFounderFile(file);
  };
  const std::string text = *SignFounder(a_, KeyNamed("AAA-REG"));
  EXPECT_TRUE(read(text).value_or(b_) == a_);
  for (size_t at = 0; at < text.size(); ++at) {
    std::string changed = text;
    changed[at] = text[at] == 'B' ? 'C' : 'B';
    EXPECT_TRUE(absl::IsInvalidArgument(read(changed).status())) << at;
  }
  std::filesystem::remove(file);
}

TEST_F(FoundingTest, FoundersMustFitTogether) {
  const auto why = [&](const std::function<void(ledger::Agency&)>& change) {
    Founder other = b_;
    change(other.agency);
    return Why(AssembleGenesis({a_, other}, {"states.example"}).status());
  };
  EXPECT_THAT(why([](auto& b) { b.nodes[0].address = "aaa-reg.example:4100"; }),
              HasSubstr("the same address"));
  EXPECT_THAT(why([&](auto& b) { b.batch_keys = a_.agency.batch_keys; }), HasSubstr("the same key"));
  EXPECT_THAT(why([](auto& b) { b.ca_certificate = State("AAA-REG").agency.ca_certificate; }),
              HasSubstr("the same name"));
  EXPECT_THAT(Why(AssembleGenesis({a_, b_}, {.origin = "x", .steward_threshold = 3}).status()),
              HasSubstr("threshold is 3"));
  for (const char* address :
       {"node", "node:0", "::1:4100", "0.0.0.0:4100", "[::]:4100", "a\"b:4100", "http://a:1"}) {
    EXPECT_FALSE(CheckNodeAddress(address).ok()) << address;
  }
  EXPECT_TRUE(CheckNodeAddress("[2001:db8::1]:4100").ok());
}

TEST_F(FoundingTest, AStateJoinsOnlyAGenesisThatTheFoundersFilesGive) {
  const auto why = [&](const std::function<void(ledger::Registry&)>& change) {
    ledger::Genesis changed = genesis_;
    change(changed.registry);
    ledger::SortRegistry(changed.registry);
    return Why(CheckGenesisFor(a_, changed));
  };
  const PublicKey key = KeyNamed("somebody").public_key();
  EXPECT_EQ(why([](auto&) {}), "");
  EXPECT_EQ(genesis_.created_ms, b_.created_ms);
  EXPECT_THAT(why([&](auto& r) {
                r.stewards.push_back({"AAA-REG", 2, key});
              }),
              HasSubstr("differs in: stewards"));
  EXPECT_THAT(why([&](auto& r) {
                r.agencies[0].batch_keys.push_back({2, key});
              }),
              HasSubstr("in: batch keys"));
  EXPECT_THAT(why([&](auto& r) { r.agencies[0].batch_keys[0].valid_from = 9; }),
              HasSubstr("only for a time"));
  EXPECT_THAT(why([&](auto& r) { r.agencies[0].clients[0].spki = key; }), HasSubstr("in: clients"));
  EXPECT_THAT(why([&](auto& r) { r.agencies[0].nodes[0].log_key = key; }), HasSubstr("in: nodes"));
  EXPECT_THAT(why([](auto& r) { r.agencies[0].nodes[0].address = "x:1"; }), HasSubstr("in: node's address"));
  EXPECT_THAT(why([](auto& r) { r.agencies[0].record_types = {}; }), HasSubstr("in: record types"));
  EXPECT_THAT(why([&](auto& r) {
                r.stewards.push_back({"BBB-REG", 2, key});
              }),
              HasSubstr("BBB-REG: has 2 stewards"));
  EXPECT_THAT(why([](auto& r) { r.agencies[1].nodes.clear(); }), HasSubstr("BBB-REG: has 0 nodes"));
  EXPECT_THAT(why([](auto& r) { r.agencies[1].nodes[0].number = 9; }), HasSubstr("not numbered"));
}

TEST_F(FoundingTest, StatesAreToldWhatTheirNetworkWithstands) {
  std::vector<size_t> failed, lying;
  for (size_t voters = 1; voters <= 7; ++voters) {
    failed.push_back(ToleranceOf(voters).failed);
    lying.push_back(ToleranceOf(voters).lying);
  }
  EXPECT_THAT(failed, ElementsAre(0, 0, 1, 1, 2, 2, 3));
  EXPECT_THAT(lying, ElementsAre(0, 0, 0, 1, 0, 1, 0));
  EXPECT_THAT(ToleranceOf(5, 1), testing::FieldsAre(1, 1));
  EXPECT_THAT(ToleranceOf(7, 1), testing::FieldsAre(2, 1));
  EXPECT_THAT(WarningsOfMembers(
                  AssembleGenesis({a_, b_, c_, later_}, {.origin = "x", .steward_threshold = 2})->registry),
              ElementsAre(HasSubstr("2 of 4 stewards are no majority")));
  EXPECT_THAT(WarningsOfMembers(AssembleGenesis({a_}, {"x"})->registry),
              ElementsAre(HasSubstr("fewer than three voters"), HasSubstr("Every steward must sign")));
}

TEST_F(FoundingTest, AStateWithTwoOfFourVotesGetsAWarningAndNoPromise) {
  const std::vector<Founder> founders = {a_, b_, c_, State("AAA-IMM")};
  const ledger::Registry registry = AssembleGenesis(founders, {"x"})->registry;
  const auto warning =
      AllOf(HasSubstr("AAA holds 2 of the 4 votes (AAA-IMM, AAA-REG)"), HasSubstr("neutral"));
  const auto promise = testing::ContainsRegex("may lie|neither halt nor fork");
  EXPECT_THAT(WarningsOfMembers(registry), ElementsAre(warning));
  EXPECT_THAT(CostsOfTolerance(registry, 1), Each(Not(promise)));
  EXPECT_THAT(DescribeTolerance(registry), Not(promise));
  ledger::Membership members = trust_.membership();
  members.registry = std::make_shared<ledger::Registry>(registry);
  EXPECT_THAT(WarningsOf(members, ledger::ChangeTolerance{1}), AllOf(Contains(warning), Each(Not(promise))));
  EXPECT_FALSE(FindDominantCountry(registry, 2));

  const auto warnings_of_admitting = [&](ledger::NodeKind kind) {
    return (*DescribeAdmission(*ProposeAdmission(founders.back(), trust_, 0, kind), genesis_))["warnings"];
  };
  EXPECT_THAT(warnings_of_admitting(ledger::NodeKind::kVoter).dump(), warning);
  EXPECT_TRUE(warnings_of_admitting(ledger::NodeKind::kLearner).empty());

  const ledger::Registry four_states = AssembleGenesis({a_, b_, c_, later_}, {"x"})->registry;
  EXPECT_THAT(CostsOfTolerance(four_states, 1), Contains(promise));
}

TEST_F(FoundingTest, FoundersChooseWhoVotes) {
  const auto found = [&](std::vector<std::string> voters) {
    return AssembleGenesis({a_, b_, c_}, {.origin = "x", .voters = std::move(voters)});
  };
  const ledger::Genesis genesis = *found({"CCC-REG", "AAA-REG"});
  const ledger::Agency& learner = *genesis.registry.FindAgency("BBB-REG");
  EXPECT_EQ(genesis.registry.voters().size(), 2u);
  EXPECT_EQ(learner.nodes.front().kind, ledger::NodeKind::kLearner);
  EXPECT_EQ(MemberDigest(genesis.registry, learner), FounderDigest(b_));
  for (const Founder& founder : {a_, b_, c_}) EXPECT_EQ(Why(CheckGenesisFor(founder, genesis)), "");
  EXPECT_THAT(Why(found({"AAA-REG", "DDD-REG"}).status()), HasSubstr("\"DDD-REG\" is none of the founders"));
  EXPECT_THAT(Why(found({"AAA-REG", "AAA-REG"}).status()), HasSubstr("named twice"));
}

TEST_F(FoundingTest, MoreThanNineVotersGetAWarningButLearnersDoNot) {
  std::vector<Founder> founders;
  FoundingTerms terms{"x"};
  for (char letter = 'A'; letter < 'K'; ++letter) {
    founders.push_back(State(std::string(3, letter) + "-REG"));
    if (letter != 'A') terms.voters.push_back(founders.back().agency.id);
  }
  EXPECT_THAT(WarningsOfMembers(AssembleGenesis(founders, {"x"})->registry),
              ElementsAre(AllOf(HasSubstr("10 voters"), HasSubstr("learners"))));
  EXPECT_THAT(WarningsOfMembers(AssembleGenesis(founders, terms)->registry), ElementsAre());
}

TEST_F(FoundingTest, AStateMayBeAdmittedWithoutAVote) {
  const Admission admission = *ProposeAdmission(later_, trust_, 0, ledger::NodeKind::kLearner);
  const SimulatedAdmission course = *SimulateAdmission(admission, genesis_);
  EXPECT_EQ(course.after().voters().size(), 3u);
  EXPECT_EQ(Why(CheckOwnPart(later_, course.after())), "");
  EXPECT_EQ((*DescribeAdmission(admission, genesis_))["digest"], FounderDigest(later_));
}

TEST_F(FoundingTest, AnAdmissionKeepsAMajorityAndTheNewStewardCounts) {
  EXPECT_THAT((*DescribeAdmission(*ProposeAdmission(later_, trust_, 2), genesis_))["warnings"].dump(),
              HasSubstr("2 of 4 stewards, which is no majority"));
  Admission admission = *ProposeAdmission(later_, trust_, 0);
  EXPECT_TRUE((*DescribeAdmission(admission, genesis_))["warnings"].empty());
  Admission copy = admission;
  SignBy("AAA-REG", admission);
  SignBy("BBB-REG", admission);
  EXPECT_THAT(Why(AssembleAdmission(admission, trust_).status()),
              HasSubstr("must sign"));  // enough for the first step alone
  SignBy("DDD-REG", copy);
  ASSERT_TRUE(AddSignatures(copy, admission).ok());
  const std::vector<Bytes> decisions = *AssembleAdmission(admission, trust_);
  for (const Bytes& decision : decisions) Decide(decision);
  EXPECT_EQ(trust_.registry().steward_threshold, 3);
  EXPECT_TRUE(CheckOwnPart(later_, trust_.registry()).ok());
  SignBy("CCC-REG", admission);
  EXPECT_EQ(*AssembleAdmission(admission, trust_), decisions);
}

TEST_F(FoundingTest, AnAdmissionThatAnotherDecisionOvertookIsProposedAgainWithWhatIsLeft) {
  const auto signed_by_all = [&](const Founder& founder) {
    Admission admission = *ProposeAdmission(founder, trust_, 0);
    for (const char* id : {"AAA-REG", "BBB-REG", "CCC-REG"}) SignBy(id, admission);
    return admission;
  };
  const Admission first = signed_by_all(later_);
  Decide(AssembleAdmission(first, trust_)->front());
  Decide(AssembleAdmission(signed_by_all(State("EEE-REG")), trust_)->front());
  EXPECT_THAT(Why(AssembleAdmission(first, trust_).status()), HasSubstr("another decision came first"));
  EXPECT_TRUE(absl::IsAlreadyExists(ProposeAdmission(State("DDD-REG"), trust_, 0).status()));
  const std::vector<Bytes> rest = *AssembleAdmission(signed_by_all(later_), trust_);
  EXPECT_EQ(rest.size(), 2U);
  for (const Bytes& decision : rest) Decide(decision);
  EXPECT_TRUE(CheckOwnPart(later_, trust_.registry()).ok());
}

TEST_F(FoundingTest, AnAdmissionHidesNoOtherDecision) {
  Admission admission = *ProposeAdmission(later_, trust_, 0);
  EXPECT_THAT(Why(SimulateAdmission(admission, *AssembleGenesis({a_, b_, c_}, {"other.example"})).status()),
              HasSubstr("another network's"));
  ledger::Agency other = a_.agency;
  other.nodes.clear();
  other.clients.clear();
  admission.steps[1].proposal = ledger::EncodeProposal({trust_.network(), 1, ledger::ChangeAgency{other}});
  EXPECT_THAT(Why(SimulateAdmission(admission, genesis_).status()), HasSubstr("do not admit one agency"));
}

}  // namespace
}  // namespace symbolon::cli
