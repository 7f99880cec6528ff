// Doubtful values in records that come without a table, and in records that are published already.

#include "client/nodes/connect.h"
#include "identity/canonical/register_number.h"
#include "office/connectors/reconciler.h"
#include "office/publish/published_doubts.h"
#include "tests/app/small_office.h"
#include "tests/office/test_permit.h"

namespace symbolon::app::walk {
namespace {

class RecordDoubts : public SmallOffice {
 protected:
  void SetUp() override {
    UseNewVault();
    Add({});  // This makes the vault.
  }

  static std::string DoubtsIn(const std::vector<office::RecordProblem>& problems) {
    std::string names;
    for (const office::RecordProblem& one : problems) {
      if (one.is_doubt) names += (names.empty() ? "" : " ") + one.attribute + ":" + one.reason;
    }
    return names;
  }
  static AddRecord Accepting(const Paper& paper, const std::vector<std::string>& doubts) {
    AddRecord form = Form(paper);
    form.accept_doubts = doubts;
    return form;
  }

  // Gives the connector an event with these editions, and then perhaps a revocation. Returns its problem.
  std::string Follow(const Papers& editions, bool is_revoked = false) {
    office::CountrySettings country;
    country.keep_years = 100;
    country.accept_doubts = accepted_;
    office::EventForm& form = country.forms.emplace_back();
    form.type = identity::FindRecordType(form.event = editions[0].type);
    documents::Json actions = documents::Json::array();
    for (const Paper& paper : editions) {
      documents::Json declared;
      for (const auto& [name, value] : paper.values) {
        if (name != "registration_number") form.fields[name] = {"form." + name};
        declared["form." + name] = value;
      }
      actions.push_back({{"type", actions.empty() ? "REGISTER" : "APPROVE_CORRECTION"},
                         {"declaration", declared},
                         {"registrationNumber", paper.number()}});
    }
    if (is_revoked) actions.push_back({{"type", "REVOKE_REGISTRATION"}});
    for (documents::Json& action : actions)
      action.update({{"status", "Accepted"}, {"createdAt", "2024-08-20T10:00:00.000Z"}});
    const auto events = office::OpenCrvsEvents::Create(country).value();

    const auto vault = vault_->Open();
    const office::OfficeLog::As as(vault->log(), {office::SystemUser()});
    const ClientProfile profile = LoadProfile(vault_->profile()).value();
    const auto registrar = office::Registrar::Open(profile, *vault, Connect(profile).value(), {}).value();
    office::Reconciled done;
    office::Reconciler connector(*vault, *events, *registrar, done);
    EXPECT_TRUE(connector.Begin(/*attest_revoked=*/true).ok());
    EXPECT_TRUE(connector.Take("e", events->Read({{"type", form.event}, {"actions", actions}}).value()).ok());
    EXPECT_TRUE(connector.Finish().ok());
    return connector.problems().empty() ? "" : connector.problems().begin()->second;
  }

  // Publishes records as a release did that only warned of their doubts.
  void AddUnasked(const Papers& papers) {
    office::ChangePlan plan{.keep_until_ms = UINT64_C(4'000'000'000'000)};
    for (const Paper& paper : papers) {
      plan.to_attest.push_back({*identity::RegisterNumberInParts(paper.number()),
                                office::CheckGiven(nullptr, {paper.type, paper.values})->record.value()});
      office::TestPermit::Admit(plan.to_attest.back().admitted);
    }
    const auto vault = vault_->Open();
    const office::OfficeLog::As as(vault->log(), {office::SystemUser()});
    const ClientProfile profile = LoadProfile(vault_->profile()).value();
    const auto registrar = office::Registrar::Open(profile, *vault, Connect(profile).value(), {}).value();
    EXPECT_EQ(office::Executor(*registrar).Apply({{}, std::move(plan)}).status(), absl::OkStatus());
  }
  size_t OpenCases() { return Do(ListCases()).cases.size(); }

  std::vector<std::string> accepted_;
};

TEST_F(RecordDoubts, AFormAndACorrectionRefuseEachDoubtOfASingleValue) {
  const Paper sound = Add({});
  for (const auto& [name, value, reason] :
       std::vector<std::array<std::string, 3>>{{"family_name", "NULL", "looks_like_none"},
                                               {"family_name", "Joy (cancelled)", "marked_row"},
                                               {"given_name", "Mary UNKNOWN", "half_unknown"},
                                               {"given_name", "Dr. Mary", "title_in_name"},
                                               {"birth_place", "ditto", "ditto_mark"},
                                               {"birth_place", "Logro??o", "damaged_letters"},
                                               {"birth_date", "1900-01-01", "stand_in_date"},
                                               {"registration_number", "17/24 VOID", "marked_row"}}) {
    AddRecord form = Insisting(Paper().With({{name, value}}));
    for (const bool is_dry_run : {true, false}) {
      form.check = is_dry_run;
      EXPECT_EQ(DoubtsIn(Do(form).refusals), fmt::format("{}:{}", name, reason));
    }
    const std::vector<std::string> set = {fmt::format("{}={}", name, value)};
    EXPECT_EQ(DoubtsIn(Do(CheckCorrection{Select(sound), set}).refusals), fmt::format("{}:{}", name, reason));
    EXPECT_EQ(Outcome(CorrectRecord{The(sound), set, {}, false, "valid"}), reason);
  }
  EXPECT_EQ(OpenCases(), 0U);
}

TEST_F(RecordDoubts, APassportThatLacksTheFamilyNameOfItsZoneIsInDoubt) {
  EXPECT_THAT(ReasonsOf(Do(Form(Paper().Passport().Without({"family_name"}))).refusals),
              HasSubstr("name_not_in_mrz"));
}

TEST_F(RecordDoubts, ARequestAcceptsOnlyTheDoubtsThatItNames) {
  const Paper paper = Paper().With({{"family_name", "NULL"}, {"father_family_name", "NULL"}});
  const auto refused = Do(Accepting(paper, {"family_name:looks_like_none", "ditto_mark"}));
  EXPECT_EQ(DoubtsIn(refused.refusals), "father_family_name:looks_like_none");
  EXPECT_THAT(refused.refusals.at(0).sentence,
              HasSubstr("accept the doubt father_family_name:looks_like_none"));
  EXPECT_EQ(DoubtsIn(refused.warnings), "family_name:looks_like_none");
  EXPECT_TRUE(Do(Accepting(paper, {"looks_like_none"})).is_new);

  // What is published is no doubt.
  EXPECT_TRUE(Do(Form(paper)).ok);
  EXPECT_EQ(Outcome(CorrectRecord{The(paper), {"given_name=Ada"}}), "done");
  EXPECT_EQ(ReasonsOf(Do(Form(paper.With({{"given_name", "ditto"}}))).refusals), "differs");
  EXPECT_EQ(Do(CheckRecords()).doubtful, 0U);
}

TEST_F(RecordDoubts, AnApproverSeesTheAcceptedDoubtsAndTheRequestKeepsThem) {
  const Paper paper = Paper().With({{"family_name", "NULL"}});
  DemandApproval("publish");
  Do(SetApprovalRule{"correct"});
  const auto approve = [&](const std::string& attribute) {
    const uint64_t request = OnlyRequest().request;
    const auto shown = AsClerk("ben", ShowRequest{request}).value();
    EXPECT_THAT(shown.shown,
                testing::Contains("overrides: doubtful_value (" + attribute + ": looks_like_none)"));
    EXPECT_EQ(DoubtsIn(shown.check.value().warnings), attribute + ":looks_like_none");
    EXPECT_EQ(AsClerk("ben", ApproveRequest{request, true}).status(), absl::OkStatus());
    return request;
  };
  EXPECT_EQ(ReasonOf(AsClerk("ana", Accepting(paper, {"looks_like_none"})).status()), "approval_needed");
  EXPECT_EQ(AsClerk("ana", FinishRequest{approve("family_name")}).status(), absl::OkStatus());

  CorrectRecord correction{The(paper), {"given_name=None"}};
  correction.accept_doubts = {"looks_like_none"};
  EXPECT_EQ(ReasonOf(AsClerk("ana", correction).status()), "approval_needed");
  approve("given_name");
  EXPECT_EQ(Value(paper, "given_name"), "None");
}

TEST_F(RecordDoubts, TheConnectorHoldsANewRecordUntilOneAnswer) {
  for (const std::string answer : {"publish", "keep-refused"}) {
    const Paper paper = Paper().With({{"father_family_name", "NULL"}});
    for (int run = 0; run < 2; ++run)
      EXPECT_THAT(Follow({paper}), HasSubstr("father_family_name: looks_like_none"));
    EXPECT_EQ(Statuses({&paper, 1}), "-");
    Do(DecideCase{OnlyCase("doubtful_value").id, answer});
    EXPECT_EQ(Follow({paper}).empty(), answer == "publish");
    EXPECT_EQ(Do(CheckRecords()).doubtful + OpenCases(), 0U);
    EXPECT_EQ(Statuses({&paper, 1}), answer == "publish" ? "v" : "-");

    EXPECT_EQ(Follow({paper, paper.With({{"father_family_name", "Tendai"}})}), "");
    EXPECT_EQ(Value(paper, "father_family_name"), "Tendai");
  }
}

TEST_F(RecordDoubts, TheConnectorHoldsAChangeUntilOneAnswer) {
  for (const std::string value : {"NULL", "Tendai (cancelled)"}) {
    for (const std::string answer : {"take-row", "keep-record"}) {
      const Paper sound = Paper().With({{"father_family_name", "Tendai"}, {"birth_place", "Nakhon"}}),
                  doubtful = sound.With({{"father_family_name", value}, {"birth_place", "Tak"}});
      Follow({sound});
      EXPECT_THAT(Follow({sound, doubtful}), HasSubstr("father_family_name"));
      EXPECT_EQ(Value(sound, "birth_place"), "Nakhon");
      Do(DecideCase{OnlyCase("doubtful_value").id, answer});
      EXPECT_EQ(Follow({sound, doubtful}), "") << value << answer;
      EXPECT_EQ(Value(sound, "father_family_name"), answer == "take-row" ? value : "Tendai");
      if (answer == "keep-record") EXPECT_EQ(Value(sound, "father_family_name_latin"), "TENDAI");
      EXPECT_EQ(Value(sound, "birth_place"), "Tak");
      EXPECT_EQ(Follow({sound, doubtful, doubtful.With({{"birth_place", "Loei"}})}), "") << value << answer;
      EXPECT_EQ(OpenCases(), 0U);
    }
  }
}

TEST_F(RecordDoubts, TheConnectorKeepsARecordWhoseNewDateMakesAnAgeUnlikely) {
  const Paper sound = Paper().Death().With({{"birth_date", "1890-03-04"}, {"death_date", "1974-08-19"}}),
              doubtful = sound.With({{"death_date", "2024-08-19"}});
  Follow({sound});
  EXPECT_THAT(Follow({sound, doubtful}), HasSubstr("unlikely_age"));
  Do(DecideCase{OnlyCase("doubtful_value").id, "keep-record"});
  EXPECT_EQ(Follow({sound, doubtful}), "");
  EXPECT_EQ(Value(sound, "death_date"), "1974-08-19");
}

TEST_F(RecordDoubts, ARevocationAndADoubtInTheSettingsDoNotWait) {
  const Papers papers = {Paper(), Paper().With({{"family_name", "NULL"}}),
                         Paper().With({{"given_name", "Dr. Mary"}})};
  Follow({papers[0]});
  Follow({papers[0], papers[0].With({{"family_name", "NULL"}})}, /*is_revoked=*/true);
  Follow({papers[1]}, /*is_revoked=*/true);
  accepted_ = {"given_name:title_in_name"};
  Follow({papers[2]});
  EXPECT_EQ(Statuses(papers), "ssv");
  EXPECT_EQ(OpenCases(), 0U);
}

TEST_F(RecordDoubts, ACheckAsksOnceAboutEachPublishedDoubtUntilItIsMended) {
  const Papers papers = {
      Paper().With({{"family_name", "NULL"}}),        Paper().With({{"birth_place", "ditto"}}),
      Paper().With({{"birth_place", "Logro??o"}}),    Paper().With({{"birth_date", "1900-01-01"}}),
      Paper().With({{"given_name", "Mary UNKNOWN"}}), Paper().With({{"given_name", "Joy (cancelled)"}}),
      Paper().With({{"given_name", "Dr. Mary"}}),     Paper()};
  AddUnasked(papers);
  EXPECT_TRUE(Says(Do(CheckRecords()), {{"opened", 6}, {"doubtful", 6}}));
  const std::vector<ShownCase> cases = Do(ListCases()).cases;
  const auto null = std::ranges::find_if(
      cases, [](const ShownCase& one) { return one.sentence.contains("(family_name: looks_like_none)"); });
  ASSERT_NE(null, cases.end());
  Do(DecideCase{null->id, "keep-valid"});
  Do(CorrectRecord{The(papers[0]), {"given_name=Ada"}});
  Do(CorrectRecord{The(papers[1]), {"birth_place=Tak"}});
  Do(SuspendRecord{The(papers[2])});
  EXPECT_EQ(OpenCases(), 3U);
  EXPECT_TRUE(Says(Do(CheckRecords()), {{"opened", 0}, {"doubtful", 3}}));
}

TEST_F(RecordDoubts, ACheckOpensALimitedNumberOfCasesAtATime) {
  Papers papers(office::kMostCasesOfPublishedDoubts + 2);
  for (Paper& paper : papers) paper.values["father_family_name"] = "NULL";
  AddUnasked(papers);
  EXPECT_TRUE(Says(Do(CheckRecords()), {{"opened", papers.size() - 2}, {"doubtful", papers.size()}}));
  Do(DecideCase{Do(ListCases()).cases.at(0).id, "keep-valid"});
  EXPECT_EQ(Do(CheckRecords()).opened, 1U);
}

TEST_F(RecordDoubts, ACheckRespectsTheAnswerRealToATable) {
  const Papers papers = {Born("NULL, Ada"), Born("NULL, Bea")};
  EXPECT_TRUE(Publish(papers, "v", {.doubts = {{"family_name", "looks_like_none", "real"}}}).ok);
  Publish(papers);
  Do(DecideCase{OnlyCase("doubt").id, "real"});
  Publish(papers);
  EXPECT_EQ(Statuses(papers), "vv");
  EXPECT_EQ(Do(CheckRecords()).doubtful, 0U);
}

}  // namespace
}  // namespace symbolon::app::walk
