// Follows an eVisa through the events of its holder's life, with its seal and without it.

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

TEST_F(Visas, ImpossibleTermsAreRefused) {
  EXPECT_EQ(Do(Form(visa_.With({{"valid_from", "2030-06-01"}}))).refusals.at(0).reason, "before_first_day");
  EXPECT_EQ(Do(Form(visa_.With({{"stay_days", "0"}}))).refusals.at(0).reason, "bad_stay");
}

}  // namespace
}  // namespace symbolon::app::walk
