#include "cli/verify.h"

#include <gmock/gmock.h>

#include "client/verify/online.h"
#include "client/verify/unconfirmed.h"
#include "identity/present.h"
#include "tests/client/test_node.h"
#include "tests/identity/issued.h"

namespace symbolon::cli {
namespace {

using identity::Answer;
using identity::testing::Issued;
using ledger::Status;
using ledger::Verdict;

class AskedNode : public SilentNode {
 public:
  explicit AskedNode(api::Verified answer) : answer_(std::move(answer)) {}
  absl::StatusOr<api::Verified> Verify(uint64_t, api::Freshness) override { return answer_; }

 private:
  const api::Verified answer_;
};

class VerifyOnlineTest : public ::testing::Test {
 protected:
  // The holder shows what was proved when it was made; the node answers now.
  identity::Presentation Shown() const {
    identity::Presentation p =
        *identity::Present(issued_.CredentialOf(0), std::vector<std::string>{"birth_date"});
    p.proof = issued_.ProofOf(0);
    return p;
  }
  identity::PresentationResult Ask(const identity::Presentation& shown, const Bytes& proof,
                                   api::AttestationStatus word = api::AttestationStatus::kValid) const {
    AskedNode node({word, {}, proof, "", ""});
    ledger::Trust trust = issued_.trust();
    const uint64_t now_ms = issued_.TimeOfEntry(issued_.size());
    return *VerifyOnline(shown, trust, node, {.now_ms = now_ms})->result;
  }
  Bytes ProofNow(size_t record = 0) const { return EncodeAttestationProof(issued_.ProofOf(record)); }

  Issued issued_;
};

TEST_F(VerifyOnlineTest, TheNodesProofCountsAndNotThePresentations) {
  const identity::Presentation valid = Shown();
  issued_.SetStatus(0, Status::kSuspended);
  const identity::Presentation suspended = Shown();
  EXPECT_EQ(Ask(valid, ProofNow()).reason, PaperReason::kSuspended);
  issued_.SetStatus(0, Status::kValid);
  EXPECT_EQ(Ask(suspended, ProofNow()).reason, PaperReason::kAccepted);
  issued_.SetStatus(0, Status::kRevoked);
  const identity::PresentationResult revoked = Ask(valid, ProofNow());
  EXPECT_EQ(revoked.reason, PaperReason::kRevoked);
  EXPECT_EQ(VerdictJson(revoked)["status"]["value"].get<std::string>(), "revoked");
}

TEST_F(VerifyOnlineTest, WhatTheLedgerDoesNotKnowOrHasVoidIsTheNodesWord) {
  const auto unknown = Ask(Shown(), "", api::AttestationStatus::kUnknown);
  EXPECT_EQ(unknown.answer(), Answer::kStatusUnknown);
  EXPECT_FALSE(unknown.facts->status);
  EXPECT_EQ(Ask(Shown(), "", api::AttestationStatus::kVoid).reason, Verdict::kAttestationVoid);
}

TEST_F(VerifyOnlineTest, ANodeThatIsBehindCatchesUpForANewPaper) {
  class Behind : public AskedNode {
    using AskedNode::AskedNode;
    absl::StatusOr<api::Verified> Verify(uint64_t number, api::Freshness freshness) override {
      if (freshness.mode == api::Freshness::Mode::kLinearizable) return AskedNode::Verify(number, freshness);
      return api::Verified{api::AttestationStatus::kUnknown, {}, "", "", ""};
    }
  };
  Behind node({api::AttestationStatus::kValid, {}, ProofNow(), "", ""});
  ledger::Trust trust = issued_.trust();
  const auto result = VerifyOnline(Shown(), trust, node, {.now_ms = issued_.TimeOfEntry(issued_.size())});
  EXPECT_EQ(result->result->answer(), Answer::kVerified);
}

TEST_F(VerifyOnlineTest, AProofOfAnotherAttestationIsRefused) {
  EXPECT_EQ(Ask(Shown(), ProofNow(1)).reason, PaperReason::kOtherAttestation);
}

TEST_F(VerifyOnlineTest, AShortCodeIsCompletedByTheNode) {
  identity::Presentation code = Shown();
  code.proof = ledger::SignedStatement{issued_.StatementOf(0).statement, {}};
  EXPECT_EQ(Ask(code, ProofNow()).reason, PaperReason::kAccepted);
  EXPECT_EQ(Ask(code, "", api::AttestationStatus::kUnknown).reason, Verdict::kUnknownAttestation);
  code.disclosures[0].value = "1990-01-01";
  EXPECT_EQ(Ask(code, ProofNow()).reason, Verdict::kNotThisRecord);
}

// The nodes have signed that it is valid, though it was revoked an hour before.
TEST_F(VerifyOnlineTest, AFalseStatementIsEvidenceAgainstItsSigners) {
  identity::Presentation code = Shown();
  issued_.SignAt(issued_.TimeOfEntry(2) + 3'600'000);
  code.proof = issued_.StatementOf(0);
  issued_.SetStatus(0, Status::kRevoked);
  AskedNode node({api::AttestationStatus::kRevoked,
                  {},
                  ProofNow(),
                  "",
                  EncodeReceipt(issued_.ReceiptOf(issued_.size()))});
  ledger::Trust trust = issued_.trust();
  const auto result =
      *VerifyOnline(code, trust, node, {.now_ms = issued_.TimeOfEntry(issued_.size())})->result;
  EXPECT_EQ(result.reason, PaperReason::kRevoked);
  EXPECT_EQ(result.facts->revoked_at_ms, issued_.TimeOfEntry(issued_.size()));
  EXPECT_EQ(result.liars, (std::vector<std::string>{"NODE-1", "NODE-2", "NODE-3"}));
}

// "section line how": what is not confirmed of a birth certificate whose code shows these attributes.
std::vector<std::string> NotConfirmed(const std::map<std::string, std::optional<Bytes>>& shown) {
  identity::PresentationFacts facts;
  facts.record_type = identity::FindRecordType("birth");
  for (const auto& [name, value] : shown)
    facts.attributes.push_back({FindSlot(*facts.record_type, name), value});
  const Json json = UnconfirmedJson(facts);
  std::vector<std::string> lines;
  for (const Json& line : json["not_confirmed"]) {
    lines.push_back(line.value("section", "") + " " + line.value("line", "") + " " +
                    line.value("confirmed", ""));
  }
  return lines;
}

TEST(VerifyOffline, NamesEachLineOfThePaperThatTheCodeDoesNotWhollyConfirm) {
  using ::testing::Contains, ::testing::Not, ::testing::StartsWith;
  const auto lines = NotConfirmed({{"family_name_latin", "JAIDEE"},
                                   {"given_name", "Kan"},
                                   {"birth_date", "2024-01-12"},
                                   {"birth_country", "THA"},
                                   {"personal_number", std::nullopt}});
  EXPECT_THAT(lines,
              ::testing::IsSupersetOf({"child family_name latin", "child given_name part",
                                       "child birth_place part", "child nationality nothing",
                                       "mother family_name nothing", "entry registration_number nothing"}));
  EXPECT_THAT(lines, Not(Contains(StartsWith("child birth_date"))));
  EXPECT_THAT(lines, Not(Contains(StartsWith("child personal_number"))));  // confirmed to be none

  std::map<std::string, std::optional<Bytes>> all;
  for (const identity::Slot& slot : identity::FindRecordType("birth")->slots)
    all[std::string(slot.name)] = "x";
  EXPECT_THAT(NotConfirmed(all), ::testing::IsEmpty());
}

TEST(VerifyOffline, EachAnswerHasAWordAndAnExitCode) {
  const std::tuple<PaperReason, int, std::string> cases[] = {
      {PaperReason::kAccepted, 0, "verified"},
      {PaperReason::kTooOld, 4, "status_unknown"},
      {Verdict::kVotersUnknown, 3, "not_checked"},
      {PaperReason::kMalformedPresentation, 5, "unreadable"},
      {PaperReason::kRevoked, 1, "not_verified"}};
  for (const auto& [reason, code, word] : cases) {
    const identity::PresentationResult result{reason, "", {}};
    EXPECT_EQ(ExitCodeOf(result.answer()), code);
    EXPECT_EQ(VerdictJson(result)["answer"].get<std::string>(), word);
  }
}

}  // namespace
}  // namespace symbolon::cli
