// Histories of single people through exports, forms, deaths and clerks' cases.
#include "base/error_reason.h"
#include "identity/canonical/mrz.h"
#include "office/notices/protection.h"
#include "office/registry/given_records.h"
#include "tests/app/walk.h"

namespace symbolon::app::walk {
namespace {

// A record as a register or a form has it.
struct Paper {
  std::string type = "birth";
  office::GivenAttributes values = Entry().Values();

  std::string number() const {
    return values.at(type == "travel_document" ? "document_number" : "registration_number");
  }
  Paper With(office::GivenAttributes changes) const {
    changes.insert(values.begin(), values.end());
    return {type, changes};
  }
  Paper Again() const { return With({{"registration_number", NewNumber()}}); }
  Paper Death() const { return {"death", Again().With({{"death_date", "2024-08-19"}}).values}; }
  Paper Passport(const std::string& issued = "2024-08-10") const {
    Paper passport = With({{"document_number", "P" + NewNumber().substr(3)},
                           {"document_code", "P"},
                           {"issuing_state", "THA"},
                           {"mrz_format", "td3"},
                           {"issue_date", issued},
                           {"expiry_date", "2034" + issued.substr(4)}});
    std::erase_if(passport.values, [](const auto& one) { return one.first.starts_with("registration_"); });
    const auto checked = [](const std::string& text) { return text + identity::MrzCheckDigit(text); };
    const std::string own = checked(passport.values["document_number"]), born = checked("240802"),
                      rest = checked("34" + issued.substr(5, 2) + issued.substr(8)) +
                             checked(std::string(14, '<'));
    passport.values["mrz"] =
        fmt::format("P<THA{:<<39}{}THA{}F{}{}",
                    absl::AsciiStrToUpper(values.at("family_name") + "<<" + values.at("given_name")), own,
                    born, rest, identity::MrzCheckDigit(own + born + rest));
    return {"travel_document", passport.values};
  }
};

class Life : public testing::Test {
 protected:
  static SharedVault& Shared() {
    static SharedVault vault;
    return vault;
  }
  void SetUp() override {
    for (const ShownCase& one : vault_->Do(ListCases()).cases) vault_->Do(DecideCase{one.id, "dismiss"});
  }

  template <typename Operation>
  auto Try(const Operation& request, const std::string& ground = "") {
    return vault_->command().Call(Principal::SystemUser(Channel::kTerminal).ForOffice(office_), request,
                                  {.why = {ground}});
  }
  template <typename Operation>
  auto Do(const Operation& request, const std::string& ground = "") {
    return Try(request, ground).value();
  }

  static ChangeRequest The(const Paper& paper) {
    return {{.words = {paper.number()}, .type = paper.type}, true};
  }
  ShowRecord::Reply Show(const Paper& paper) {
    return Do(ShowRecord{{.words = {paper.number()}, .type = paper.type}});
  }
  std::string Status(const Paper& paper) { return Show(paper).status.value(); }
  std::string Value(const Paper& paper, const std::string& name) { return Show(paper).attributes[name]; }

  static AddRecord Form(const Paper& paper) {
    return {.type = paper.type, .keep_years = 100, .yes = true, .attributes = Json(paper.values).dump()};
  }
  Paper Add(const Paper& paper) {
    const auto reply = Do(Form(paper));
    EXPECT_TRUE(reply.ok) << Encode(reply.refusals);
    return paper;
  }

  // Mappings differ by the heading of their status column.
  TableRequest Table(const std::vector<Paper>& papers, const std::string& status = "valid",
                     const std::string& heading = "status", const std::string& source = "") {
    std::string rows = heading,
                mapping = fmt::format(
                    "version = 1\nrecord_type = '{}'\nkeep_years = 100\nsource = '{}'\n[status.{}]\nvalid = "
                    "'valid'\nsuspended = 'suspended'\nrevoked = 'revoked'\n[fields]\n",
                    papers[0].type, source, heading);
    for (const auto& [name, value] : papers[0].values) {
      rows += "," + name;
      mapping += fmt::format("{0} = {{ column = '{0}' }}\n", name);
    }
    for (const Paper& paper : papers) {
      rows += "\n" + status;
      for (const auto& [name, value] : paper.values) rows += "," + value;
    }
    return {.file = vault_->Write(heading + ".csv", rows + "\n"),
            .mapping = vault_->Write("map.toml", mapping),
            .correct = true,
            .yes = true};
  }
  PublishTable::Reply Export(const Paper& paper, const auto&... how) {
    return Do(PublishTable{Table({paper}, how...)});
  }

  ShownCase OnlyCase(const std::string& reason) {
    const std::vector<ShownCase> all = Do(ListCases()).cases;
    EXPECT_EQ(all.size(), 1U);
    EXPECT_EQ(all.at(0).reason, reason);
    return all[0];
  }

  uint64_t NoticeOf(const Paper& death) {
    for (const auto& one : Do(ListNotices{.all = true, .catches_up = true}).notices) {
      if (one.attributes && one.attributes->at("registration_number") == death.number()) return one.notice;
    }
    throw std::runtime_error("the death reaches no clerk");
  }
  void Confirm(uint64_t notice, const Paper& paper) {
    Do(ConfirmDeath{notice, {Show(paper).attestation_number.value()}, false, true});
  }

  SharedVault* vault_ = &Shared();
  std::string office_ = kNorth;
  const Paper birth_;
};

TEST_F(Life, AnUnchangedExportLeavesACourtsCorrection) {
  Export(birth_);
  const Paper followed = birth_.With({{"family_name", "Respelt"}});
  Do(CorrectRecord{The(birth_), {"family_name=Respelt"}});
  Export(followed);
  Do(CorrectRecord{The(birth_), {"family_name=Ordered"}});
  EXPECT_EQ(Export(followed).unchanged, 1U);
  EXPECT_EQ(Value(birth_, "family_name"), "Ordered");
}

TEST_F(Life, TheRegisterRemovesAFatherWhomItHadTakenOverFromAClerk) {
  const Paper without = birth_.With({{"father_family_name", ""}});
  Export(without);
  Do(CorrectRecord{The(birth_), {"father_family_name=Added"}});
  Export(without.With({{"father_family_name", "Added"}}));
  Export(without);
  EXPECT_EQ(Value(birth_, "father_family_name"), "");
}

TEST_F(Life, ARespeltBirthMotherReversesNoAdoption) {
  const Paper born = birth_.With({{"mother_family_name", "First"}, {"mother_given_name", "Ana"}});
  const Paper respelt = born.With({{"mother_given_name", "Anna"}});
  Export(born);
  Do(CorrectRecord{
      The(born), {"family_name=Adoptive", "mother_family_name=Adoptive", "mother_given_name=Eva"}, {}, true});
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

TEST_F(Life, ARefugeeIsProtectedUnderHerOtherNames) {
  const Paper fled = Add(birth_.With({{"nationality", "XXB"}}));
  const std::string married = NewName();
  const Paper child =
      Paper().With({{"mother_family_name", married}, {"mother_given_name", fled.values.at("given_name")}});
  const auto is_protected = [&] {
    return office::NamesProtectedPerson(*vault_->Open(),
                                        office::CheckGiven(nullptr, {"birth", child.values})->record.value())
        .value();
  };
  EXPECT_FALSE(is_protected());
  Add({"marriage",
       {{"registration_number", NewNumber()},
        {"registration_date", "2024-08-20"},
        {"marriage_date", "2024-08-20"},
        {"party_1_family_name", fled.values.at("family_name")},
        {"party_1_given_name", fled.values.at("given_name")},
        {"party_1_family_name_after", married},
        {"party_1_sex", "F"},
        {"party_2_family_name", married},
        {"party_2_given_name", "Tom"},
        {"party_2_sex", "M"}}});
  EXPECT_TRUE(is_protected());
}

TEST_F(Life, AFoundPassportStaysSuspendedForADeathUnlessItIsAnothers) {
  for (const bool is_another : {false, true}) {
    const Paper birth = Add({}), lost = Add(birth.Passport());
    Do(SuspendRecord{The(lost)}, "lost");
    const uint64_t notice = NoticeOf(Add(birth.Death()));
    Confirm(notice, birth);
    EXPECT_TRUE(Do(ShowNotice{.notice = notice}).waits);
    if (is_another) Do(DismissNotice{notice});
    Do(ReinstateRecord{The(lost)}, "lost");
    EXPECT_EQ(Status(lost), is_another ? "valid" : "suspended");
  }
}

TEST_F(Life, TheSurvivorOfADeathThatWasRegisteredTwiceStillCounts) {
  const Paper passport = Add(birth_.Passport()), first = Add(birth_.Death()), second = Add(birth_.Death());
  const uint64_t notice = NoticeOf(first);
  Do(DismissNotice{NoticeOf(second)});
  Confirm(notice, passport);
  Do(RevokeDuplicates{The(first), Show(second).attestation_number});
  Do(UndoDeath{notice, {}, true});
  EXPECT_EQ(Status(passport), "suspended");
}

TEST_F(Life, APassportReturnsSuspendedIfItsHolderHasDiedMeanwhile) {
  for (const bool by_undoing : {false, true}) {
    const Paper birth = Add({}), passport = Add(birth.Passport());
    const uint64_t wrong = Export(passport, "revoked").publication.value();
    Confirm(NoticeOf(Add(birth.Death())), birth);
    if (by_undoing) Do(UndoPublication{.publication = wrong, .yes = true});
    TableRequest right = Table({passport});
    right.again = true;
    Do(PublishTable{right});
    EXPECT_EQ(Status(passport), "suspended");
  }
}

TEST_F(Life, ADeathReachesThePassportInAFormerName) {
  for (const bool by_hand : {false, true}) {
    const Paper birth = Add({}), passport = Add(birth.Passport()),
                renamed = birth.With({{"family_name", "Newname"}});
    if (by_hand) Do(CorrectRecord{The(birth), {"family_name=Newname"}});
    Export(renamed);
    const uint64_t notice = NoticeOf(Add(renamed.Death()));
    Confirm(notice, birth);
    EXPECT_EQ(Do(Form(birth.Passport("2024-09-01"))).refusals.at(0).reason, "needs_decision");
    Confirm(notice, passport);
    EXPECT_EQ(Status(passport), "suspended");
  }
}

TEST_F(Life, EachCourtLiftsOnlyItsOwnOrder) {
  Add(birth_);
  EXPECT_FALSE(Do(SuspendRecord{The(birth_), "A 1"}, "court_order").stood_already);
  EXPECT_TRUE(Do(SuspendRecord{The(birth_), "A 1"}, "court_order").stood_already);
  Do(SuspendRecord{The(birth_), "B 2"}, "court_order");
  EXPECT_EQ(ReasonOf(Try(ReinstateRecord{The(birth_)}, "court_order").status()), "several_causes");
  EXPECT_EQ(ReasonOf(Try(ReinstateRecord{The(birth_), "", "C 3"}).status()), "no_such_reference");
  for (int repeated = 0; repeated < 2; ++repeated) Do(ReinstateRecord{The(birth_), "", "A 1"});
  EXPECT_EQ(Status(birth_), "suspended");
  Do(ReinstateRecord{The(birth_), "", "B 2"});
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(Life, AnExportLiftsAnotherMappingsSuspensionOnlyIfAClerkCallsThemOneSource) {
  for (const std::string answer : {"dismiss", "accept"}) {
    const Paper passport = Paper().Passport();
    Export(passport, "suspended", "list_" + answer);
    EXPECT_EQ(Export(passport).refused, 0U);
    EXPECT_EQ(Status(passport), "suspended");
    Do(DecideCase{OnlyCase("other_source").id, answer});
    Export(passport);
    EXPECT_EQ(Status(passport), answer == "accept" ? "valid" : "suspended");
    EXPECT_TRUE(Do(ListCases()).cases.empty());
  }
}

TEST_F(Life, NamedSourcesNeedNoQuestionAndAreUndoneApart) {
  const Paper passport = Add(birth_.Passport());
  const uint64_t wrong = Export(passport, "suspended", "status", "office").publication.value();
  Export(passport, "suspended", "status", "police");
  Do(UndoPublication{.publication = wrong, .yes = true});
  Export(passport, "valid", "status", "office");
  EXPECT_EQ(Status(passport), "suspended");
  Export(passport, "valid", "new_heading", "police");
  EXPECT_EQ(Status(passport), "valid");
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_F(Life, ALostPassportIsSuspendedAndNotIssuedAgain) {
  const Paper lost = Add(birth_.Passport());
  EXPECT_EQ(ReasonOf(Try(ReissueRecord{The(lost)}, "lost").status()), "lost_document");
  Do(SuspendRecord{The(lost)}, "lost");
  EXPECT_TRUE(Do(Form(birth_.Passport("2024-09-01").With({{"replaces_document_number", lost.number()}})))
                  .warnings.empty());
}

TEST_F(Life, ARestoreExposesNoRestrictedBirth) {
  SharedVault own;
  vault_ = &own;
  Add({});
  const std::string backup = own.Do(BackUpVault{own.PathOf("backup"), Passphrase}).backup;
  AddRecord form = Form(birth_);
  form.restricted = true;
  Do(form);
  own.UseProfile(own.profile());
  own.Shell("rm net/THA-DOPA/registrar/records.vault");
  own.Do(PlaceBackup{backup, Passphrase});
  own.Do(FinishRestore{});
  own.Do(ListTasks{{.yes = true, .revoke_lost = true}});
  Export(birth_);
  EXPECT_TRUE(Show(birth_).restricted);
  vault_ = &Shared();
}

TEST_F(Life, FraudFollowsAStatedNumber) {
  const office::GivenAttributes link = {{"birth_registration_number", Add(birth_).number()}};
  const Paper passport = Add(birth_.Passport().With(link));
  Do(RevokeRecords{The(birth_)}, "fraud");
  EXPECT_EQ(OnlyCase("birth_was_fraud").record.value().number, passport.number());
  Do(RevokeRecords{The(passport)}, "error");
  EXPECT_FALSE(Do(Form(birth_.Passport("2024-09-01").With(link))).ok);
  OnlyCase("rests_on_fraud");
}

TEST_F(Life, EachSuspicionOfFraudNeedsItsOwnAnswer) {
  const office::GivenAttributes link = {{"birth_registration_number", Add(birth_).number()}};
  Add(birth_.Passport().With(link));
  Do(PublishTable{Table({birth_}, "suspended")}, "fraud");
  Do(DecideCase{OnlyCase("birth_was_fraud").id, "dismiss"});
  EXPECT_FALSE(Do(Form(birth_.Passport("2024-09-01").With(link))).ok);
  Do(DecideCase{OnlyCase("rests_on_fraud").id, "dismiss"});
  Export(birth_);
  Do(SuspendRecord{The(birth_)}, "fraud");
  OnlyCase("birth_was_fraud");
  Do(ReinstateRecord{The(birth_)}, "fraud");
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_F(Life, AHeldRowKeepsItsSuspensionAgainstAnotherSource) {
  const Paper again = Add(birth_).Again();
  Do(RevokeRecords{The(birth_)}, "fraud");
  Export(again, "suspended", "status", "police");
  Export(again, "valid", "status", "registry");
  Do(DecideCase{OnlyCase("repeats_ended").id, "accept"});
  EXPECT_EQ(Status(again), "suspended");
}

TEST_F(Life, AnOldExportReversesNoAdoption) {
  Export(birth_);
  Do(CorrectRecord{The(birth_), {"family_name=Adoptive"}, {}, true});
  Export(birth_.With({{"family_name", "Adoptive"}}));
  Export(birth_);
  OnlyCase("conflict");
  EXPECT_EQ(Value(birth_, "family_name"), "Adoptive");
}

TEST_F(Life, ACancellationInAnotherOfficesTableReachesTheOwner) {
  const Paper passport = Add(birth_.Passport());
  office_ = kSouth;
  EXPECT_EQ(Export(passport, "revoked").refused, 1U);
  EXPECT_TRUE(Do(ListCases()).cases.empty());
  office_ = kNorth;
  EXPECT_EQ(OnlyCase("ended_in_other_register").origin, "South");
}

TEST_F(Life, AMistakenRevocationIsMendedWithoutATable) {
  Do(RevokeRecords{The(Add(birth_))}, "fraud");
  EXPECT_EQ(ReasonOf(Try(ReissueRecord{The(birth_)}).status()), "revoked");
  Do(ReissueRecord{The(birth_), "valid"});
  EXPECT_EQ(Status(birth_), "valid");
}

TEST_F(Life, HeldRowsAreDecidedOneByOneAndTheLogHasTheOverride) {
  const Paper erased = Add({}), again = Add(birth_).Again();
  const AttestationNumber fraud = Do(RevokeRecords{The(birth_)}, "fraud").attestation_number.value();
  Do(EraseRecords{The(erased)});
  EXPECT_EQ(Do(PublishTable{Table({erased, again, {}})}).attested, 1U);
  const std::vector<ShownCase> cases = Do(ListCases()).cases;
  ASSERT_EQ(cases.size(), 2U);
  EXPECT_EQ(cases[1].against.value().attestation_number, fraud);
  Do(DecideCase{cases[1].id, "accept"});
  EXPECT_EQ(Status(again), "valid");
  OnlyCase("erased_number");
  EXPECT_EQ(vault_->Do(ShowLog{.id = Show(again).id, .act = "override"}).lines.at(0).line.detail,
            fmt::format("repeats_ended (attestation {}: fraud)", fraud));
}

TEST_F(Life, ANumberThatEndsInTheYearIsNobodyElses) {
  TableRequest table = Table({birth_.With({{"registration_number", "1"}}),
                              birth_.With({{"registration_number", "12024"}, {"family_name", "Unlike"}})});
  table.batch_size = 1;
  EXPECT_EQ(Do(PublishTable{table}).attested, 2U);
}

TEST_F(Life, TablesFormsTheServiceAndTheirPreviewsAgree) {
  const auto reasons = [](const auto& reply) {
    std::string all;
    for (const auto& one : reply.refusals) all += "refused: " + one.reason;
    for (const auto& one : reply.warnings) all += "warned: " + one.reason;
    return all;
  };
  for (const auto& [ground, expected] :
       {std::pair("fraud", "refused: needs_decision"), {"error", "warned: person_was_revoked"}}) {
    const auto next = [this, ground = ground] {
      const Paper first = Add({});
      Do(RevokeRecords{The(first)}, ground);
      return first.Again();
    };
    AddRecord preview = Form(next());
    preview.check = true;
    const std::vector<std::string> said = {
        reasons(Do(preview)), reasons(Do(Form(next()))), reasons(Do(CheckTable{Table({next()})})),
        reasons(Export(next())), reasons(Do(PublishRecords{{{"birth", next().values}}, 100}).outcomes.at(0))};
    EXPECT_EQ(said, std::vector<std::string>(said.size(), expected));
  }
}

// Gives North a held form that repeats the step's record, and returns its case.
uint64_t HoldTwin(Step& step) {
  return step.Once([&] {
    step.vault.Do(SuspendRecord{{step.Selector(), true}});
    step.vault.Do(PublishRecords{{{"birth", step.record().Twin().Values()}}, 100}, kNorth);
    return step.vault.Do(ListCases(), kNorth).cases.back().id;
  });
}

WALK(ListCases, kManageOffice, Reach::kAll) {
  const auto* const reply = step.Call({HoldTwin(step) - 1});
  if (!reply) return;
  EXPECT_EQ(!reply->cases.empty(), step.owns() && step.caller.principal.actor().name != "chief");
}

WALK(DecideCase, kManageOffice, Reach::kAll, kUsesUp) {
  const uint64_t id = HoldTwin(step);
  step.RefusedIf(!step.owns() || step.caller.principal.actor().name == "chief", "waits_no_more");
  if (step.Call({id, "accept"})) step.Expect({{"id", id}});
}

}  // namespace
}  // namespace symbolon::app::walk
