// Both ways to record an adoption have the same effects in the vault. They differ only in what the ledger shows.

#include "tests/app/small_office.h"

namespace symbolon::app::walk {
namespace {

// The parameter tells whether the adoption is unlinked.
class Adoptions : public SmallOffice, public testing::WithParamInterface<bool> {
 protected:
  // Other suites leave sources behind, which would change what a table's row means.
  void SetUp() override {
    static const auto kCommon = [this] {
      UseNewSharedVault();
      return std::pair(vault_, vault_->profile());
    }();
    vault_ = kCommon.first;
    vault_->UseProfile(kCommon.second);
    office_ = kNorth;
    for (const ShownCase& one : vault_->Do(ListCases()).cases) vault_->Do(DecideCase{one.id, "dismiss"});
  }

  static CorrectRecord Adopting(const Paper& paper, const std::vector<std::string>& settings) {
    CorrectRecord request{The(paper), settings};
    (GetParam() ? request.unlinked : request.adoption) = true;
    return request;
  }
  // Tells whether a job's change of an attribute that no clerk has touched waits, which it does only after an adoption.
  bool HoldsChangeByJob(const Paper& paper) {
    return Export(paper.With({{"birth_place", "Nan"}})).refused == 1 && Value(paper, "birth_place").empty();
  }
};

INSTANTIATE_TEST_SUITE_P(, Adoptions, testing::Bool(),
                         [](const auto& way) { return way.param ? "Unlinked" : "Linked"; });

TEST_P(Adoptions, OnlyAnUnlinkedOneNamesNoSuccessor) {
  const std::string paper = CodeOf(Add(birth_));
  const auto next = Do(Adopting(birth_, {"family_name=Lindqvist"})).attestation_number;
  const VerifyPaper::Reply old = Verify(paper);
  EXPECT_EQ(old.exit_code(), kNotVerified);
  EXPECT_TRUE(Says(old, {{"successor/attestation_number", GetParam() ? Json() : Json(next.value())}}));
}

TEST_P(Adoptions, ARespeltBirthMotherReversesNoAdoption) {
  const Paper born = birth_.With({{"mother_family_name", "First"}, {"mother_given_name", "Ana"}});
  const Paper respelt = born.With({{"mother_given_name", "Anna"}});
  Export(born);
  Do(Adopting(born, {"family_name=Adoptive", "mother_family_name=Adoptive", "mother_given_name=Eva"}));
  EXPECT_EQ(Export(respelt, "suspended").refused, 1U);
  EXPECT_EQ(Status(born), "suspended") << "a status applies while the values wait";
  Do(DecideCase{OnlyCase("conflict").id, "dismiss"});
  EXPECT_EQ(Export(respelt).unchanged, 1U);
  EXPECT_EQ(Value(born, "mother_given_name"), "Eva");

  Export(born.With({{"mother_given_name", "Eve"}}));
  Do(DecideCase{OnlyCase("conflict").id, "accept"});
  EXPECT_EQ(Value(born, "mother_given_name"), "Eve");
  EXPECT_EQ(Value(born, "family_name"), "Adoptive");
  office_ = kSouth;
  EXPECT_TRUE(Do(Form(born.Again())).warnings.empty())
      << "the former name must lead no other office to the child";
}

TEST_P(Adoptions, NoCaseShowsAnAdoptionToAnotherOffice) {
  Do(SuspendRecord{The(Add(birth_))}, "fraud");
  office_ = kSouth;
  Export(birth_.Again());
  vault_->Do(Adopting(birth_, {"family_name=Adoptive"}));
  EXPECT_FALSE(Do(Form(birth_.Passport().With({{"birth_registration_number", birth_.number()}}))).ok);
  const std::vector<ShownCase> held = Do(ListCases()).cases;
  EXPECT_EQ(held.size(), 2U);
  for (const ShownCase& one : held) {
    EXPECT_FALSE(one.against.has_value());
    EXPECT_EQ(one.evidence, one.reason);
  }
}

TEST_P(Adoptions, AnAdoptionOutlastsLaterCorrectionsOfTheRegister) {
  Export(birth_);
  Do(Adopting(birth_, {"family_name=Smyth"}));
  for (const char* const name : {"Smyth", "Smith"}) Export(birth_.With({{"family_name", name}}));
  Export(birth_);
  OnlyCase("conflict");
  EXPECT_EQ(Value(birth_, "family_name"), "Smith");
}

TEST_P(Adoptions, AnAttestationFromBeforeAnAdoptionLeadsOnlyItsOwnOfficeOn) {
  const ShowRecord old{{.attestation = {Show(Add(birth_)).attestation_number.value()}}};
  Do(Adopting(birth_, {"family_name=Adoptive"}));
  EXPECT_EQ(ReasonOf(Try(old).status()), "replaced");
  office_ = kSouth;
  EXPECT_EQ(ReasonOf(Try(old).status()), "");
}

TEST_P(Adoptions, AnOldExportReversesNoAdoption) {
  Export(birth_);
  Do(Adopting(birth_, {"family_name=Adoptive"}));
  Export(birth_.With({{"family_name", "Adoptive"}}));
  Export(birth_);
  OnlyCase("conflict");
  EXPECT_EQ(Value(birth_, "family_name"), "Adoptive");
}

TEST_P(Adoptions, LinkedRecordsShowNoAdoptionToAnotherOffice) {
  const Paper passport = Add(Add(birth_).Passport());
  Do(Adopting(birth_, {"family_name=" + NewName()}));
  for (const Paper& paper : {birth_, passport}) {
    const ShowRecord show{{.attestation = {Show(paper).attestation_number.value()}}, false, false, true};
    EXPECT_EQ(Do(show).linked->size(), 1U);
    EXPECT_EQ(vault_->Do(show, kSouth).linked->size(), 0U);
  }
}

TEST_P(Adoptions, AnOpenCaseKeepsNoFormerName) {
  Export(birth_);
  Do(CorrectRecord{The(birth_), {"given_name=" + NewName()}});
  Export(birth_.With({{"given_name", NewName()}}));
  OnlyCase("conflict");
  Do(Adopting(birth_, {"family_name=" + NewName()}));
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_P(Adoptions, LaterVersionsOfAnyTypeStayConfidential) {
  for (const Paper& paper : {birth_, Paper().Death()}) {
    office_ = kNorth;
    const ShowRecord old{{.attestation = {AttestationOf(Add(paper))}}};
    Do(Adopting(paper, {"family_name=" + NewName()}));
    Do(CorrectRecord{The(paper), {"given_name=" + NewName()}});
    Do(ReissueRecord{The(paper)});
    office_ = kSouth;
    EXPECT_EQ(ReasonOf(Try(old).status()), "") << paper.type;
  }
}

TEST_P(Adoptions, TheApproverSeesItAndCarriesItOut) {
  UseNewVault();  // It has no offices.
  Export(birth_);
  const std::string paper = CodeOf(birth_);
  DemandApproval("correct");
  EXPECT_EQ(ReasonOf(AsClerk("ana", Adopting(birth_, {"family_name=Adoptive"})).status()), "approval_needed");
  const RequestView asked = OnlyRequest();
  EXPECT_TRUE(Says(asked, {{"adoption", true}, {"unlinked", GetParam()}}));
  ASSERT_TRUE(AsClerk("ben", ApproveRequest{asked.request, true}).ok());
  EXPECT_EQ(Verify(paper).paper.successor.has_value(), !GetParam());
  Do(SetApprovalRule{.act = "correct", .off = true});
  EXPECT_TRUE(HoldsChangeByJob(birth_));
}

TEST_P(Adoptions, OneThatARestoreHasLostIsRepeated) {
  UseNewVault();  // It has no offices.
  Export(birth_);
  const std::string paper = CodeOf(birth_), backup = BackUp();
  Do(Adopting(birth_, {"family_name=Adoptive"}));
  const auto undecided = Restore(backup).undecided;
  ASSERT_EQ(undecided.size(), 1U);
  EXPECT_EQ(undecided[0].change, GetParam() ? "revoked" : "replaced");
  EXPECT_THAT(undecided[0].advice, HasSubstr("`correct --adoption`"));
  ListTasks revoking;
  revoking.revoke_lost = revoking.yes = true;
  Do(revoking);
  CorrectRecord again{The(birth_), {"family_name=Adoptive"}};
  again.adoption = true;
  Do(again);
  EXPECT_EQ(Status(birth_) + Value(birth_, "family_name"), "validAdoptive");
  EXPECT_EQ(Verify(paper).paper.successor.has_value(), !GetParam()) << "the repetition adds no link";
  for (const auto& hold : Do(ListTasks()).held) {
    revoking.dismiss = {hold.item};
    Do(revoking);
  }
  EXPECT_TRUE(HoldsChangeByJob(birth_));
}

TEST_P(Adoptions, AnOrdinaryCorrectionIsNoRepetitionOfOne) {
  CorrectRecord request = Adopting(birth_, {});
  static_cast<ChangeRequest&>(request) = {{.attestation = {AttestationOf(Add(birth_))}}, true, {}, true};
  request.attributes = {{"family_name", "Adoptive"}};
  const auto next = Do(CorrectRecord{The(birth_), {"family_name=Adoptive"}}).attestation_number;
  EXPECT_EQ(Outcome(request), "replaced");
  request.attestation = {next.value()};
  EXPECT_EQ(Outcome(request), "same_values");
  request.attributes = {{"family_name", "Lindqvist"}};
  for (const bool is_new : {true, false}) EXPECT_EQ(Do(request).is_new, is_new);
}

}  // namespace
}  // namespace symbolon::app::walk
