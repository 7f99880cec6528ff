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

TEST_P(Adoptions, NoFormerValueIsLeftOnAPaperOrInAnAnswerToAnotherOffice) {
  const Paper born = Add(birth_.With({{"family_name", "ใจดี"},
                                      {"family_name_latin", "Jaidee"},
                                      {"personal_number", "1103700111111"},
                                      {"mother_family_name", "ใจดี"},
                                      {"mother_family_name_latin", "Jaidee"},
                                      {"mother_given_name", "Orn"},
                                      {"mother_personal_number", "3100500222222"}}));
  CorrectRecord adoption = Adopting(born, {"family_name=ศรีสุข", "mother_family_name=Srisuk"});
  EXPECT_EQ(Outcome(adoption), "adoption_leftovers");
  const auto leftovers = Do(CheckCorrection{Select(born), adoption.set}).leftovers.value();
  EXPECT_THAT(leftovers, testing::IsSupersetOf({"family_name_latin", "personal_number", "mother_given_name",
                                                "mother_personal_number"}));
  for (const std::string_view name : leftovers)
    adoption.set.push_back(fmt::format("{}={}", name, name.ends_with("_latin") ? "Srisuk" : ""));
  Do(adoption);

  const std::string credential = vault_->PathOf(NewNumber());
  Do(ExportRecord{Select(born), credential});
  const ReportWithCertificates print{.attestations = {AttestationOf(born)}};
  const std::string pdf = vault_->Write("adopted.pdf", Do(print).reports.at(0).pdf);
  vault_->Shell(fmt::format("pdftotext '{0}' '{0}.txt'", pdf));
  std::string seen = Contents(pdf + ".txt") + Contents(credential) + ReplyJson(Verify(CodeOf(born))).dump();
  EXPECT_THAT(absl::AsciiStrToUpper(Contents(pdf + ".txt")), HasSubstr("SRISUK"));
  office_ = kSouth;
  EXPECT_TRUE(absl::IsNotFound(Try(ShowRecord{Select(born)}).status()));
  for (const char* const word : {"Jaidee", "ใจดี", "1103700111111", "3100500222222"}) {
    EXPECT_FALSE(Try(FindRecords{{.words = {word}}}).ok()) << word;
    EXPECT_THAT(absl::AsciiStrToUpper(seen), testing::Not(HasSubstr(absl::AsciiStrToUpper(word))));
  }
}

TEST_P(Adoptions, AParentThatAnEarlierCorrectionHasReplacedCountsToo) {
  const Paper born =
      Add(birth_.With({{"mother_family_name", "First"}, {"mother_personal_number", "3100500222222"}}));
  Do(CorrectRecord{The(born), {"mother_family_name=Adoptive"}});
  EXPECT_THAT(Complaint(Adopting(born, {"family_name=Adoptive"})), HasSubstr("mother_personal_number"));
}

TEST_P(Adoptions, ADecisionAboutAllRowsTouchesNoAdoptedRecord) {
  const Paper born = birth_.With({{"mother_family_name", "First"}, {"mother_given_name", "Ana"}});
  Export(born);
  Do(Adopting(born, {"mother_family_name=Adoptive", "mother_given_name=Eva"}));
  TableRequest respelt = Table({born.With({{"mother_given_name", "Anna"}})});
  Do(PublishTable{respelt});
  OnlyCase("conflict");
  respelt.decide = "valid";
  Do(PublishTable{respelt});
  EXPECT_EQ(Value(born, "mother_given_name"), "Eva");
}

TEST_P(Adoptions, AnUpgradeHidesTheRecordAndAsksAboutItsLeftovers) {
  UseNewSharedVault();
  const Paper born =
      Add(birth_.With({{"mother_family_name", "First"}, {"mother_personal_number", "3100500222222"}}));
  // This leaves what an adoption by release 0.8.0 has left.
  Do(Adopting(born, {"mother_family_name=Adoptive", "mother_personal_number=3100500222222"}));
  Do(UnrestrictRecord{Select(born)});
  Sql("DELETE FROM settings WHERE name IN ('adoptions sealed', 'schema')");
  vault_->UseProfile(vault_->profile());
  EXPECT_TRUE(Show(born).restricted);
  EXPECT_EQ(OnlyCase("adoption_leftovers").evidence, "mother_personal_number");
  Do(CorrectRecord{The(born), {"mother_personal_number="}});
  EXPECT_TRUE(Do(ListCases()).cases.empty());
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
  vault_->Do(UnrestrictRecord{Select(birth_)}, kNorth);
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
  Do(UnrestrictRecord{Select(birth_)});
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
