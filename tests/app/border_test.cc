// What a border learns by look-ups: whatever the office knows as revoked is red, and good papers are not.

#include "identity/travel_documents.h"
#include "tests/app/small_office.h"
#include "tests/identity/made_zone.h"

namespace symbolon::app::walk {
namespace {

class AtTheBorder : public SmallOffice {
 protected:
  void SetUp() override {
    static SharedVault network(SharedVault::kWithoutStaff);
    vault_ = &network;
    office_ = "";
    [[maybe_unused]] static const bool kHasKeys = (OfferLookUps(), true);
  }
  void SetKeys(const std::string& options) {
    vault_->Shell(
        "cd net/THA-DOPA/registrar; symbolon member lookup-keys --steward ../steward/steward.toml " +
        options);
  }
  void OfferLookUps() {
    std::string options;
    for (const char* const way : {"birth:certificate", "birth:no_place", "marriage:certificate",
                                  "travel_document:zone", "travel_document:document"})
      options += fmt::format(" --add {0} --budget all:{0}:border:1000", way);
    SetKeys(options);
  }

  template <typename Operation>
  Operation::Reply AsVerifier(Operation request) {
    if (!verifier_)
      verifier_.emplace(ApplicationOptions{vault_->PathOf("net/THA-DOPA/verifier/client.toml")});
    request.linearizable = true;
    return verifier_->Call(Principal::SystemUser(Channel::kTerminal), request).value();
  }
  // Asks with the lines that the certificate has.
  LookUpPerson::Reply LookUp(const Paper& paper, const std::string& by = "certificate") {
    LookUpPerson question{{{kAgency}, paper.type, {by}, "border"}};
    for (const auto& [name, value] : paper.Without({"registration_date", "nationality"}).values)
      question.words.push_back(fmt::format("{}={}", name, value));
    return AsVerifier(question);
  }
  std::string FoundBy(const Paper& birth, const std::string& by = "certificate") {
    const Json said = LookUp(birth, by).json();
    return said["issuers"][0].contains("incomplete") ? "not yet" : said["found"].get<std::string>();
  }
  // Returns the answers by the certificate's lines, and by the name alone.
  std::string Answers(const Paper& birth) { return FoundBy(birth) + ", " + FoundBy(birth, "no_place"); }
  VerifyPaper::Reply Scan(const Paper& document) {
    const std::string zone = document.values.at("mrz");
    return AsVerifier(
        VerifyPaper{{}, {}, zone.substr(0, zone.size() / 2) + "\n" + zone.substr(zone.size() / 2)});
  }
  std::string Outcomes(const Papers& documents) {
    return absl::StrJoin(documents, " ", [&](std::string* out, const Paper& one) {
      *out += Scan(one).json()["passport"]["outcome"].get<std::string>();
    });
  }

  // Returns a passport (P), a card (I) or a visa (V). An empty `expiry` means that it never expires.
  static Paper Document(const std::string& code, const std::string& number,
                        const std::string& expiry = "2060-01-01", const std::string& optional_data = "") {
    const std::string end = expiry.empty() ? "<<<<<<" : absl::StrReplaceAll(expiry.substr(2), {{"-", ""}});
    const identity::MadeZone zone{code + "<THA", number, end, "THA", "DOE", "500102", optional_data};
    return {"travel_document",
            {{"mrz", zone.Text("")},
             {"family_name", "Doe"},
             {"sex", "F"},
             {"expiry_date", expiry},
             {"document_number", number}}};
  }
  void Issue(const Papers& documents, const std::string& statuses = "", const TableRequest& how = {}) {
    const TableRequest table = Rows(documents, statuses, how);
    for (const std::string name : {"mrz_format", "document_code", "issuing_state"})
      Edit(table.mapping, "[fields]", fmt::format("[fields]\n{} = {{ from = 'mrz' }}", name));
    const TableReport report = Do(PublishTable{table});
    EXPECT_TRUE(report.ok) << RefusedLines(report);
  }

  std::optional<Application> verifier_;
  const TableRequest attest_{.attest_revoked = true};
};

TEST_F(AtTheBorder, ARevokedRowIsFoundOnlyByItsNumberAndAnErasedOneIsNotAttested) {
  const Papers rows(2);
  Publish(rows, "v");
  Do(EraseRecords{The(rows[0])});
  EXPECT_EQ(Publish(rows, "rr", attest_).revoked_attested, 1U);
  EXPECT_EQ(Answers(rows[1]), "not_valid, nobody");
  Do(EraseRecords{The(rows[1])});
  EXPECT_EQ(Publish(rows, "rr").revoked_attested, 0U);
  const TableRequest other_meaning = Rows({birth_});
  Edit(other_meaning.mapping, "valid = 'valid'", "valid = 'revoked'");
  EXPECT_TRUE(Says(Do(PublishTable{other_meaning}), {{"revoked_attested", 0}, {"revoked_unconfirmed", 1}}));
}

TEST_F(AtTheBorder, AnErasureThatARestoredBackupLacksIsNotTakenForALeftOutRow) {
  const Paper erased;
  Publish({birth_});
  const std::string backup = BackUp();
  const uint64_t lost = Publish({erased}).batches.at(0).entry_index;
  Do(EraseRecords{The(erased)});
  Restore(backup);
  Publish({birth_}, "", {.revoke_lost = true});
  Do(ListTasks{{.dismiss = {fmt::format("lost-{}", lost)}, .yes = true}});
  EXPECT_EQ(Publish({erased, Paper()}, "rr", attest_).revoked_attested, 1U);
}

TEST_F(AtTheBorder, AnInterruptionBeforeTheRevocationShowsNothingGreen) {
  Publish({Paper()});
  Sql("CREATE TRIGGER fault BEFORE UPDATE OF receipt ON batches BEGIN SELECT RAISE(ABORT, 'full'); END");
  EXPECT_FALSE(Try(PublishTable{Rows({birth_}, "r", attest_)}).ok());
  Sql("DROP TRIGGER fault");
  EXPECT_EQ(Answers(birth_), "not yet, not yet");
  EXPECT_TRUE(Publish({birth_}, "r").ok);
  EXPECT_EQ(Answers(birth_), "not_valid, nobody");
}

TEST_F(AtTheBorder, AnUndoneTableDecidesNothingAboutTheRightOne) {
  const Papers rows(3);
  Do(Undoing(Publish(rows, "rvv", attest_)));
  EXPECT_EQ(Answers(rows[0]), "not_valid, nobody");
  for (const char* const statuses : {"vrv", "-v"}) {
    EXPECT_TRUE(Publish(rows, statuses, {.tag_later = true}).ok);
    EXPECT_EQ(FoundBy(rows[0]) + " " + FoundBy(rows[1]) + " " + FoundBy(rows[2]), "one not_valid one");
  }
  EXPECT_EQ(Publish(rows, "-r").revoked_attested, 0U);
}

TEST_F(AtTheBorder, MissingTagsMakeNoGoodPaperRed) {
  const Paper moved = Paper().Passport(), duplicate = Paper().Passport(), renamed, revoked;
  const office::GivenAttributes place = {{"birth_place", "Elsewhere"}};
  Publish({moved, duplicate});
  EXPECT_EQ(
      Publish({moved.With(place), duplicate.With(place)}, "", {.correct = true, .tag_later = true}).corrected,
      2U);
  EXPECT_EQ(Outcomes({moved}), "valid");

  Publish({renamed, revoked});
  Do(CorrectRecord{The(renamed), {"given_name=Dung"}});
  Do(ReissueRecord{The(revoked)});
  Do(RevokeRecords{The(revoked)});
  Publish(Papers(2), "", {.tag_later = true});
  EXPECT_EQ(LookUp(renamed).exit_code(), kNotChecked);
  EXPECT_EQ(LookUp(revoked).exit_code(), kNotVerified);
  const TableReport untagged = Publish({Paper().Passport(), Paper().Passport()}, "", {.tag_later = true});
  Do(SetStatuses{{AttestationOf(duplicate)}, "revoked", untagged.batches.at(0).first_attestation});
  EXPECT_EQ(Outcomes({duplicate}), "not_asked");
  Do(TagRecords());
  EXPECT_EQ(FoundBy(renamed), "not_valid");
  EXPECT_EQ(Outcomes({duplicate}), "revoked");
}

TEST_F(AtTheBorder, NoRecordReturnsWithoutItsTags) {
  // A second vault would miss the other cases' tags.
  static SharedVault own(SharedVault::kWithoutStaff);
  vault_ = &own;
  OfferLookUps();
  own.UseProfile(own.AddOutpost());
  Publish({birth_});
  Do(RevokeRecords{The(birth_)});
  SetKeys("--budget THA-DOPA:birth:certificate:tagging:1");
  const PublishTable again{Rows({birth_}, "", {.again = true})};
  EXPECT_THAT(Complaint(again), HasSubstr("cannot return without tags"));
  SetKeys("--budget THA-DOPA:birth:certificate:tagging:100");
  EXPECT_EQ(Do(again).attested, 1U);
  EXPECT_EQ(Answers(birth_), "one, one");
}

TEST_F(AtTheBorder, LookUpsSayWhatTheyCannotKnow) {
  const Paper marriage = Add(Born("Vo, Nam").Marriage("Do"));
  Do(CorrectRecord{The(marriage), {"dissolution_date=2025-05-05", "dissolution_kind=divorce"}});
  const Paper lines = marriage.Without(
      {"registration_date", "party_1_birth_date", "party_1_family_name_after", "party_1_sex", "party_2_sex"});
  EXPECT_TRUE(Says(LookUp(lines), {{"validity", "end_not_disclosed"}}));
  const std::string headings =
      absl::StrJoin(lines.values, ",", [](std::string* out, const auto& line) { *out += line.first; });
  const LookUpTable table{{{kAgency}, "marriage", {"certificate"}, "border"},
                          vault_->Write("papers.csv", headings + "\n" + Row(lines) + "\n"),
                          vault_->PathOf("answers.csv")};
  EXPECT_TRUE(Says(AsVerifier(table), {{"one", 1}, {"validity", "end_not_disclosed"}}));

  const Paper number{"travel_document",
                     {{"issuing_state", "THA"}, {"document_number", Add(birth_.Passport()).number()}}};
  for (const bool has_expired : {false, true}) {
    const auto said =
        LookUp(number.With({{"expiry_date", has_expired ? "2020-01-01" : "2099-01-01"}}), "document");
    EXPECT_EQ(said.exit_code(), has_expired ? kStatusUnknown : kOk);
    EXPECT_TRUE(Says(said, {{"validity", has_expired ? "expired" : "expiry_not_disclosed"}}));
  }
}

TEST_F(AtTheBorder, ANumberAnswersOnlyForItsOwnKindOfDocument) {
  const Papers issued = {Document("P", "K1"), Document("I", "K2"), Document("V", "K3"), Document("V", "K4")};
  Issue(issued);
  for (const int row : {0, 1, 2}) Do(RevokeRecords{The(issued[row])});
  EXPECT_EQ(Outcomes({Document("I", "K1"), Document("P", "K2"), Document("P", "K3")}),
            "not_registered not_registered not_registered");
  EXPECT_EQ(Outcomes({Document("I", "K2", "2061-01-01"), issued[2], issued[3]}), "revoked revoked valid");

  const auto check_crew = [&](const std::string& heading) {
    CheckTravellers crew;
    crew.words = {vault_->Write(
        "crew.csv", "Name," + heading + ",Issuing state\nDoe,K1,THA\nDoe,K2,THA\nDoe,K3,THA\nDoe,K4,THA\n")};
    crew.yes = true;
    return AsVerifier(crew).json();
  };
  EXPECT_TRUE(Says(check_crew("Passport number"), {{"answers/not_valid", 1}, {"answers/not_found", 3}}));
  const Json any_document = check_crew("Document number");
  std::string answers;
  for (const Json& one : any_document["people"])
    answers += fmt::format("{}({}) ", one["answer"].get<std::string>(),
                           one["documents"][0]["doubt"].get<std::string>());
  EXPECT_EQ(answers, "not_valid() not_valid(card) not_valid(visa) number_matches(visa) ");
  EXPECT_EQ(Encode(Do(RunCheckup())).dump().find("cards_answer_as_passports"), std::string::npos);
}

TEST_F(AtTheBorder, ALookUpByNumberFindsAVisa) {
  Issue({Document("V", "K5")});
  LookUpPerson question{{{kAgency}, "travel_document", {"document"}, "border"}};
  question.words = {"issuing_state=THA", "document_number=K5"};
  EXPECT_EQ(AsVerifier(question).json()["found"], "one");
}

TEST_F(AtTheBorder, AListsPastExpiryCountsAlsoWithSixDigitsOrIfItMayBeAnotherDocuments) {
  Issue({Document("P", "K6")});
  const auto check_crew = [&](const std::string& headings, const std::string& cells) {
    CheckTravellers crew;
    crew.words = {vault_->Write(
        "crew.csv", fmt::format("Passport number,Issuing state,{}\nK6,THA,{}\n", headings, cells))};
    crew.yes = true;
    return AsVerifier(crew).json();
  };
  EXPECT_TRUE(Says(check_crew("Expiry date (YYMMDD)", "200214"), {{"people/0/answer", "expired"}}));
  EXPECT_TRUE(Says(check_crew("Seaman's book number,Expiry date", "S77,2021-02-14"),
                   {{"people/0/answer", "expired"}, {"people/0/documents/0/doubt", "expiry"}}));
}

TEST_F(AtTheBorder, AZoneIsReadInTheCenturyThatTheOfficeMeant) {
  const Papers issued = {Document("I", "L1", "2099-12-31"), Document("I", "L2", ""),
                         Document("P", "L4", "1999-12-31"), Document("I", "L5", "1999-12-31")};
  Issue(issued);
  EXPECT_EQ(Outcomes(issued), "valid valid expired expired");
}

TEST_F(AtTheBorder, AZoneWithoutAnEndGetsTheDateThatAnEarlierReleaseHasPublished) {
  const Paper card = Document("I", "L6", "");
  Issue({card});
  EXPECT_EQ(identity::ExpiryOfZone(Value(card, "mrz"), 2027, "2070-02-14"), "2070-02-14");
}

TEST_F(AtTheBorder, BothZonesOfAVisaThatIsCorrectedAndCancelledAtOnceAreRed) {
  const Papers versions = {Document("V", "M2", "2060-01-01", "M90"),
                           Document("V", "M2", "2060-01-01", "S30")};
  Issue(versions, "v");
  Issue(versions, "-r", attest_);
  EXPECT_EQ(Outcomes(versions), "revoked revoked");
}

TEST_F(AtTheBorder, TheCertificateOfAVisaSaysThatItIsOne) {
  const Paper visa = Document("V", "M1");
  Issue({visa});
  Do(PrintCertificates{.words = {visa.number()}, .out = vault_->PathOf("visa.pdf")});
  EXPECT_THAT(vault_->Shell("pdftotext visa.pdf -"), HasSubstr("Visa"));
  EXPECT_TRUE(Says(AsVerifier(VerifyPaper{{}, {}, CodeOf(visa)}), {{"attributes/document_code", "V"}}));
}

}  // namespace
}  // namespace symbolon::app::walk
