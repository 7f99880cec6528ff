// Follows an eVisa through the events of its holder's life, with its seal and without it.

#include "office/travellers/stored_visas.h"
#include "provision/free_ports.h"
#include "tests/app/life.h"
#include "tests/identity/made_zone.h"

namespace symbolon::app::walk {
namespace {

class Visas : public Life {
 protected:
  Visas() {
    static SharedVault issuer;
    [[maybe_unused]] static const std::string said = [] {
      const int port = cli::FreePorts().Next().value();
      return issuer.Shell(fmt::format(R"(symbolon network down net
          printf '\n[http]\nlisten = "127.0.0.1:{0}"\n' >>net/THA-DOPA/node/node.toml
          symbolon network up net
          cd net/THA-DOPA/registrar
          sed -i '1i status_lists = "http://127.0.0.1:{0}/statuslists"' client.toml
          symbolon signer new --country TH
          symbolon member lookup-keys --steward ../steward/steward.toml --budget all:travel_document:all:border:1000)",
                                      port));
    }();
    vault_ = &issuer;
    std::erase_if(visa_.values, [](const auto& one) { return one.first.starts_with("registration_"); });
  }

  std::string SealOf(const Paper& visa) {
    ExportRecord request{{.words = {visa.number()}}};
    request.returns_text = true;
    request.as = "vds-nc";
    return *Do(request).text;
  }
  Json Verify(const std::string& seal, bool checks_passport = false) {
    VerifyPaper request;
    request.text = seal;
    request.zones = zone_.Text();
    request.on = day_;
    request.check_passport = checks_passport;
    request.skip_passport = !checks_passport;
    request.linearizable = true;
    return Do(request).json();
  }
  std::string WithoutPaper() {
    const auto said =
        Do(AnswerVisas{{{{zone_.start.substr(2), zone_.number, "2024-08-02"}}, day_}}).visas.at(0);
    return said.reason.empty() ? said.answer : said.reason;
  }
  // Returns the seal's verdict, and the answer without it.
  std::string Both(const std::string& seal) {
    return TextField(Verify(seal), "reason") + ", " + WithoutPaper();
  }

  // Returns another visa for the same passport, with other dates.
  Paper Second() const { return visa_.With({{"visa_number", NewNumber()}, {"expiry_date", "2030-07-31"}}); }
  visas::VisaQuery Query() const { return {"THA", passport_.number(), "2024-08-02"}; }
  std::vector<std::string> Found(const std::string& words) {
    std::vector<std::string> numbers;
    for (const RecordView& one : Do(FindRecords{{.words = {words}}}).records) numbers.push_back(one.number);
    return numbers;
  }

  const Paper passport_ = birth_.Passport();
  Paper visa_{"visa", birth_
                          .With({{"visa_number", NewNumber()},
                                 {"passport_state", "THA"},
                                 {"passport_number", passport_.number()},
                                 {"valid_from", "2030-03-01"},
                                 {"expiry_date", "2030-05-31"},
                                 {"issue_date", "2024-08-12"},
                                 {"entries", "single"},
                                 {"stay_days", "30"}})
                          .values};
  identity::MadeZone zone_{
      .number = passport_.number(),
      .name = absl::AsciiStrToUpper(birth_.values.at("family_name") + "<<" + birth_.values.at("given_name")),
      .born = "240802"};
  std::string day_ = "2030-04-01";
};

TEST_F(Visas, ALostPassportIsRedIfItIsCheckedAndOtherwiseCalledUnchecked) {
  Add(passport_);
  const std::string seal = SealOf(Add(visa_));
  EXPECT_EQ(Verify(seal, true).at("seal").at("passport_reason"), "accepted");
  Do(SuspendRecord{The(passport_)}, "lost");
  EXPECT_EQ(Verify(seal, true).at("reason"), "suspended");
  EXPECT_EQ(Verify(seal).at("seal").at("passport_reason"), "unchecked");
  EXPECT_EQ(Both(seal), "accepted, valid");
  Do(SuspendRecord{The(visa_)}, "lost");
  EXPECT_EQ(Both(seal), "suspended, suspended");
}

TEST_F(Visas, APassportOfAStateThatIsNoMemberStaysUnchecked) {
  zone_.start = "P<FRA";
  const Json verdict = Verify(SealOf(Add(visa_.With({{"passport_state", "FRA"}}))), true);
  EXPECT_EQ(verdict.at("reason"), "accepted");
  EXPECT_EQ(verdict.at("seal").at("passport_reason"), "state_no_member");
}

TEST_F(Visas, MovingToANewPassportEndsTheOldSeal) {
  const std::string old = SealOf(Add(visa_));
  Do(CorrectRecord{The(visa_), {"passport_number=N7654321"}});
  EXPECT_EQ(Both(old), "revoked, ask_the_state");
  EXPECT_EQ(Verify(SealOf(visa_)).at("reason"), "other_document");
  zone_.number = "N7654321";
  EXPECT_EQ(Both(SealOf(visa_)), "accepted, valid");
}

TEST_F(Visas, ATableExtendsAVisaButACopyOfARevokedOneWaits) {
  Export(visa_);
  const std::string old = SealOf(visa_);
  const Paper extended = visa_.With({{"expiry_date", "2030-08-31"}});
  Export(extended);
  EXPECT_EQ(Verify(old).at("reason"), "revoked");
  day_ = "2030-08-31";
  EXPECT_EQ(Both(SealOf(visa_)), "accepted, valid");
  Do(RevokeRecords{The(visa_)});
  EXPECT_EQ(Do(Form(extended.With({{"visa_number", NewNumber()}}))).refusals.at(0).reason, "needs_decision");
  EXPECT_EQ(WithoutPaper(), "revoked");
}

TEST_F(Visas, ASuspendedOneGetsNoNewSealThatAnOlderListWouldAccept) {
  Do(SuspendRecord{The(Add(visa_))}, "fraud");
  Do(CorrectRecord{The(visa_), {"stay_days=60"}});
  EXPECT_THROW(SealOf(visa_), absl::BadStatusOrAccess);
  Do(ReinstateRecord{The(visa_)}, "fraud");
  EXPECT_EQ(Both(SealOf(visa_)), "accepted, valid");
}

TEST_F(Visas, AnAgencyThatAnswersForPassportsCannotDeclareThatItHasNone) {
  const std::string said = vault_->Shell(
      "cd net/THA-DOPA/registrar; ! symbolon member lookup-keys --steward ../steward/steward.toml "
      "--visas-only 2>&1");
  EXPECT_NE(said.find("--remove travel_document:document"), std::string::npos) << said;
}

TEST_F(Visas, ADeathSuspendsIt) {
  const std::string seal = SealOf(Add(visa_));
  Confirm(NoticeOf(Add(birth_.Death())), visa_);
  EXPECT_EQ(Both(seal), "suspended, suspended");
}

TEST_F(Visas, TheDayOfArrivalDecidesForTheVisaAndThePassport) {
  const std::string seal = SealOf(Add(visa_));
  for (const auto& [day, answers] : {std::pair("2030-02-28", "not_yet_valid, not_yet_valid"),
                                     {"2030-03-01", "accepted, valid"},
                                     {"2030-06-01", "record_expired, expired"},
                                     {"2030-05-31", "accepted, valid"}}) {
    day_ = day;
    EXPECT_EQ(Both(seal), answers) << day;
  }
  zone_.expiry = "300530";
  EXPECT_EQ(Verify(seal).at("reason"), "visa_passport_expired");
}

TEST_F(Visas, ItsEntriesAreShownAndNotCounted) {
  const std::string seal = SealOf(Add(visa_));
  EXPECT_EQ(Verify(seal).at("seal").at("terms").at("entries"), 1);
  EXPECT_EQ(Both(seal), "accepted, valid");
}

TEST_F(Visas, ARestrictedOrErasedOneAnswersLikeNone) {
  const std::string seal = SealOf(Add(visa_));
  Do(RestrictRecord{{.words = {visa_.number()}}});
  EXPECT_EQ(Both(seal), "accepted, ask_the_state");
  Do(EraseRecords{The(visa_)});
  EXPECT_EQ(Both(seal), "revoked, ask_the_state");
}

TEST_F(Visas, ItHasNoFormThatIsValidWithoutAPassport) {
  ExportRecord request{{.words = {Add(visa_).number()}}};
  request.returns_text = true;
  for (const char* const form : {"credential", "sd-jwt"}) {
    request.as = form;
    EXPECT_EQ(ReasonOf(Try(request).status()), "only_as_seal") << form;
  }
}

TEST_F(Visas, ItsCategoryIsSealedInAsciiAndShown) {
  const std::string category = "ผ่านแดน <TS>";
  const std::string seal = SealOf(Add(visa_.With({{"category", category}})));
  EXPECT_TRUE(std::ranges::all_of(seal, absl::ascii_isprint)) << seal;
  EXPECT_EQ(Verify(seal).at("seal").at("terms").at("category"), category);
  EXPECT_EQ(Verify(absl::StrReplaceAll(seal, {{"<TS>", "<TR>"}})).at("answer"), "not_verified");
  Add(Second().With({{"category", "Work"}}));
  EXPECT_EQ(Do(AnswerVisas{{{Query()}, day_}}).visas.at(0).category.value(), "Work; " + category);
  Do(CorrectRecord{The(visa_), {"category="}});
  EXPECT_EQ(Verify(seal).at("reason"), "revoked");
  EXPECT_EQ(SealOf(visa_).find("\"cat\""), std::string::npos);
}

TEST_F(Visas, AFormRefusesWhatNoPassportHasAndACorrectionDoubtsIt) {
  EXPECT_EQ(ReasonsOf(Do(Form(visa_.With({{"passport_state", "HKG"}}))).refusals), "not_in_passports");
  EXPECT_EQ(ReasonOf(Try(CorrectRecord{The(Add(visa_)), {"passport_number=64 № 2041778"}}).status()),
            "odd_passport_number");
}

TEST_F(Visas, ItIsIssuedAndMovedByItsPassportsZone) {
  Add(visa_.Without({"family_name", "given_name", "birth_date", "sex", "passport_state", "passport_number"})
          .With({{"passport_mrz", zone_.Text()}}));
  EXPECT_EQ(Both(SealOf(visa_)), "accepted, valid");
  zone_.number = "N7654322";
  EXPECT_EQ(Verify(SealOf(visa_)).at("reason"), "other_document");
  EXPECT_EQ(ReasonOf(Try(CorrectRecord{The(visa_), {"passport_number=N7654322"}}).status()),
            "mrz_contradicts_row");
  Do(CorrectRecord{The(visa_), {"passport_mrz=" + zone_.Text(" ")}});
  EXPECT_EQ(Both(SealOf(visa_)), "accepted, valid");
  zone_.born = "240803";
  EXPECT_EQ(ReasonOf(Try(CorrectRecord{The(visa_), {"passport_mrz=" + zone_.Text()}}).status()),
            "mrz_contradicts_row");
}

TEST_F(Visas, ItsPassportsNumberFindsItButSelectsItForNoChange) {
  Add(visa_);
  EXPECT_EQ(Found(absl::AsciiStrToLower(passport_.number())), std::vector{visa_.number()});
  EXPECT_TRUE(absl::IsNotFound(Try(RevokeRecords{{{.words = {passport_.number()}}, true}}).status()));
  Add(passport_);
  const Paper second = Add(Second());
  EXPECT_EQ(Found(passport_.number()), (std::vector{passport_.number(), second.number(), visa_.number()}));
  Do(RestrictRecord{{.words = {second.number()}}});
  office_ = kSouth;
  EXPECT_EQ(Found(passport_.number()), (std::vector{passport_.number(), visa_.number()}));
}

TEST_F(Visas, TheOfficesAnswerNamesIt) {
  Add(visa_);
  Do(RestrictRecord{{.words = {Add(Second()).number()}}});
  const auto named = Do(AskVisas{{{Query()}, day_}, /*names_visas=*/true}).records.value();
  ASSERT_EQ(named.size(), 1U);
  EXPECT_EQ(named[0].number, visa_.number());
}

TEST_F(Visas, AFurtherOneForALostPassportIsAdmittedWithAWarning) {
  Add(visa_);
  const Paper second = Second();
  EXPECT_EQ(ReasonsOf(Do(Form(second)).warnings), "");
  EXPECT_EQ(ReasonsOf(Do(SuspendRecord{The(visa_)}, "lost").warnings.value()), "holder_has_other_visa");
  EXPECT_EQ(ReasonsOf(Do(Form(Second())).warnings), "passport_lost");
  EXPECT_NE(ReplyJson(Export(Second())).dump().find("passport_lost"), std::string::npos);
  EXPECT_EQ(ReasonsOf(Do(Form(Second().With({{"passport_state", "LAO"}}))).warnings), "");
}

TEST_F(Visas, RevokingOneForFraudNamesTheHoldersOthersAndLeavesThemValid) {
  const Paper other = Add(Second().With({{"passport_number", "N7654323"}})), mistaken = Add(Second());
  Add(visa_);
  EXPECT_FALSE(Do(RevokeRecords{The(mistaken)}, "error").warnings);
  const auto warnings = Do(RevokeRecords{The(visa_)}, "fraud").warnings.value();
  ASSERT_EQ(ReasonsOf(warnings), "holder_has_other_visa");
  EXPECT_NE(warnings[0].sentence.find(fmt::format("attestation {}.", Show(other).attestation_number.value())),
            std::string::npos);
  EXPECT_EQ(Status(other), "valid");
}

TEST_F(Visas, ATablesRevocationForFraudNamesTheOtherToo) {
  Export(visa_);
  Add(Second());
  const Json said = ReplyJson(Do(PublishTable{Table({visa_}, "revoked")}, "fraud"));
  EXPECT_NE(said.dump().find("holder_has_other_visa"), std::string::npos) << said;
}

TEST_F(Visas, AThousandCopiesOfAPassportNeedOneStatus) {
  Add(visa_);
  std::vector<visas::VisaQuery> copies(1000, Query());
  copies[7].number = absl::AsciiStrToLower(copies[7].number);
  const office::FoundVisas found = office::FindStoredVisas(*vault_->Open(), copies, day_).value();
  ASSERT_EQ(found.passports.size(), 1U);
  EXPECT_EQ(found.passports[0].current.size(), 1U);
  copies[3].birth_date = "2024-08-03";
  const auto answers = Do(AnswerVisas{{copies, day_}}).visas;
  EXPECT_EQ(answers.at(3).answer, "ask_the_state");
  EXPECT_EQ(std::ranges::count(answers, "valid", &visas::VisaAnswer::answer), 999);
}

TEST_F(Visas, ACarrierCannotTrySeveralBirthdaysInOneCall) {
  Add(visa_);
  const auto ask = [&](std::vector<visas::VisaQuery> queries) {
    const Principal carrier = Principal::NamedToken(vault_->Member("token-N"), {"visas"});
    std::string said;
    const auto reply = vault_->server().Call(carrier, AnswerVisas{{std::move(queries), day_}}).value();
    for (const auto& one : reply.visas) said += one.answer + " ";
    return said;
  };
  const std::string number = passport_.number();
  EXPECT_EQ(ask({Query(), {"TH", absl::AsciiStrToLower(number), "2024-08-03"}, {"THA", "X1", "2024-08-04"}}),
            "not_checked not_checked ask_the_state ");
  EXPECT_EQ(ask({Query(), Query(), {"THA", number, "2024-02-08"}}), "valid valid ask_the_state ")
      << "a list may leave open which number is the day";
  EXPECT_EQ(ask({Query(), {"THA", number, "2023-02-08"}, {"THA", number, "2024-08-XX"}}),
            "not_checked not_checked not_checked ");
}

TEST_F(Visas, ImpossibleTermsAreRefused) {
  EXPECT_EQ(Do(Form(visa_.With({{"valid_from", "2030-06-01"}}))).refusals.at(0).reason, "before_first_day");
  EXPECT_EQ(Do(Form(visa_.With({{"stay_days", "0"}}))).refusals.at(0).reason, "bad_stay");
}

}  // namespace
}  // namespace symbolon::app::walk
