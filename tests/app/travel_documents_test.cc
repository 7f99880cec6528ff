// Checks that passports, cards and visas with one number are different records, and how a mapping's constants give way.

#include "tests/app/life.h"
#include "tests/identity/made_zone.h"

namespace symbolon::app::walk {
namespace {

class TravelDocuments : public Life {
 protected:
  // All of these have the passport's number and holder.
  Paper As(const std::string& code, const std::string& year = "34",
           const std::string& visa_number = "") const {
    const identity::MadeZone zone{
        fmt::format("{:<<2}THA", code),
        passport_.number(),
        year + "0810",
        "THA",
        absl::AsciiStrToUpper(birth_.values.at("family_name") + "<<" + birth_.values.at("given_name")),
        "240802",
        visa_number};
    return passport_.With({{"document_code", code},
                           {"expiry_date", "20" + year + "-08-10"},
                           {"mrz", zone.Text("")},
                           {"mrz_format", std::string(identity::MrzFormatName(zone.Text()))}});
  }
  // Releases before 0.5.0 proposed such a mapping if all rows had one code.
  PublishTable::Reply WithConstantCode(const std::string& code, const std::vector<Paper>& papers,
                                       const std::string& status = "valid") {
    const TableRequest table = Table(papers, status);
    Edit(table.mapping, "column = 'document_code'", "const = '" + code + "'");
    return Do(PublishTable{table});
  }
  Paper Visa(const std::string& optional_data, const std::string& year = "31") const {
    return As("V", year, optional_data);
  }
  Paper LaterVisa(const std::string& optional_data) const {
    return Visa(optional_data, "32").With({{"issue_date", "2024-08-12"}});
  }
  Paper CardWithoutEndInZone(const std::string& expiry) const {
    const Paper card = As("ID");
    const identity::MadeZone zone{
        "IDTHA", card.number(), "<<<<<<", "THA", card.values.at("mrz").substr(5, 31), "240802"};
    return card.With({{"mrz", zone.Text("")}, {"expiry_date", expiry}});
  }
  std::string StatusOf(AttestationNumber number) {
    return Do(ShowRecord{{.attestation = {number}}}).status.value();
  }
  static Json Said(const PublishTable::Reply& reply, const char* what) { return Encode(reply).at(what); }

  const Paper passport_ = birth_.Passport();
};

TEST_F(TravelDocuments, EachKindAndEachVisaIsItsOwnRecord) {
  const std::vector<Paper> others = {As("ID", "33"), As("V", "31", "EV101"), As("V", "32", "EV102")};
  Add(passport_);
  EXPECT_EQ(Said(Do(PublishTable{Table(others)}), "attested"), 3);
  Export(passport_, "revoked");
  EXPECT_EQ(Said(Do(PublishTable{Table(others)}), "unchanged"), 3);
  EXPECT_EQ(Do(Form(As("V", "35", "EV103"))).warnings.at(0).reason, "other_visa_valid");
  EXPECT_EQ(Said(Export(As("V", "36", "EV103")), "corrected"), 1);
  Add(As("V", "37", "EV104").With({{"document_number", "EV104"}}));
}

TEST_F(TravelDocuments, RepeatingARevocationDoesNotReachTheVisa) {
  Do(RevokeRecords{The(Add(passport_))}, "lost");
  Add(As("V", "31", "EV101"));
  EXPECT_EQ(ReasonOf(Try(RevokeRecords{The(passport_)}, "lost").status()), "ambiguous_number");
}

TEST_F(TravelDocuments, ARevokedRowEndsOnlyItsOwnNumber) {
  for (const Paper& paper : {As("V", "31", "EV101"), passport_, As("ID", "33")}) {
    AddRecord preview = Form(paper);
    preview.check = true;
    EXPECT_TRUE(Do(preview).ok);
    Export(paper, "revoked");
    EXPECT_FALSE(Do(Form(paper)).ok);
  }
}

TEST_F(TravelDocuments, AStolenPassportOfAnEarlierReleaseLeavesItsNumberFreeForACard) {
  TableRequest table = Table({passport_}, "revoked");
  table.attest_revoked = true;
  Do(PublishTable{table});
  // Release 0.4.0 stored no key that tells the kind.
  const identity::Record record =
      office::CheckGiven(nullptr, {passport_.type, passport_.values})->record.value();
  const uint64_t key = vault_->Open()->search().EndedKey(record, passport_.number(), {}, "passport");
  Sql(fmt::format("DELETE FROM ended_numbers WHERE number = {}", static_cast<int64_t>(key)));
  const identity::MadeZone zone{"IDTHA", passport_.number(), "340810", "THA", "STRANGER<<IDA", "900305"};
  const Paper card = As("ID").With({{"family_name", "Stranger"},
                                    {"given_name", "Ida"},
                                    {"birth_date", "1990-03-05"},
                                    {"mrz", zone.Text("")}});
  const auto added = Do(Form(card));
  EXPECT_TRUE(added.ok) << Encode(added.refusals);
  EXPECT_NE(Encode(added.warnings).dump().find("number_of_passport"), std::string::npos);
  EXPECT_FALSE(Do(Form(passport_)).ok);
}

TEST_F(TravelDocuments, AnErasedCardStaysBlocked) {
  Do(EraseRecords{The(Add(As("ID")))});
  EXPECT_FALSE(Do(Form(As("ID"))).ok);
}

TEST_F(TravelDocuments, OtherOptionalDataCancelTheVisaAndAnOldExportDoesNotReviveIt) {
  const AttestationNumber first = Export(Visa("M90")).batches.at(0).first_attestation;
  EXPECT_EQ(Export(Visa("S30", "30"), "revoked").statuses.revoked, 1U);
  EXPECT_EQ(Export(Visa("M90")).attested, 0U);
  EXPECT_EQ(StatusOf(first), "revoked");
}

TEST_F(TravelDocuments, AFurtherVisaReplacesNoneThatHasOtherDatesOrItsOwnRow) {
  Export(Visa("EV101"));
  for (const std::vector<Paper>& rows : {std::vector{Visa("EV102"), Visa("EV101")}, {LaterVisa("EV103")}}) {
    const auto reply = Do(PublishTable{Table(rows)});
    EXPECT_EQ(reply.attested, 1U);
    EXPECT_EQ(reply.corrected, 0U);
  }
}

TEST_F(TravelDocuments, ARowWithoutOptionalDataEndsTheOneVisaThatFits) {
  const AttestationNumber first = Export(Visa("EV101")).batches.at(0).first_attestation;
  const AttestationNumber later = Export(LaterVisa("EV102")).batches.at(0).first_attestation;
  for (const char* const status : {"suspended", "valid", "revoked", "revoked"}) {
    EXPECT_EQ(Export(Visa(""), status).revoked_unconfirmed, 0U);
    EXPECT_EQ(StatusOf(first), status);
    EXPECT_EQ(StatusOf(later), "valid");
  }
}

TEST_F(TravelDocuments, ACancellationWithOtherDatesRevokesNoVisa) {
  Export(LaterVisa("EV102"));
  EXPECT_EQ(Export(Visa(""), "revoked").statuses.revoked, 0U);
  OnlyCase("visa_may_have_ended");
}

TEST_F(TravelDocuments, ASuspensionThatOmitsOptionalDataKeepsThemInItsCorrection) {
  Export(Visa("EV101"));
  EXPECT_EQ(Export(Visa("").With({{"birth_place", "Trat"}}), "suspended").corrected, 1U);
  EXPECT_NE(Value(passport_, "mrz").find("EV101"), std::string::npos);
}

TEST_F(TravelDocuments, ASecondVisaOfTheSameDayWaitsAndReplacesNone) {
  const AttestationNumber first = Export(Visa("EV101")).batches.at(0).first_attestation;
  TableRequest table = Table({Visa("EV102")});
  for (const bool corrects : {false, true}) {
    table.correct = corrects;
    EXPECT_EQ(Do(PublishTable{table}).refused, 1U);
  }
  Do(DecideCase{OnlyCase("uncertain_number").id, "publish"});
  EXPECT_EQ(StatusOf(first), "valid");
}

TEST_F(TravelDocuments, AVisaWithTheDayOfIssueOfACancelledOneWaits) {
  Export(Visa("M90"));
  Export(Visa(""), "revoked");
  const auto reply = Export(Visa("S30", "30"));
  EXPECT_EQ(ReasonsOf(reply.sums), "needs_decision");
  EXPECT_EQ(reply.attested, 0U);
}

TEST_F(TravelDocuments, ACancellationThatFitsSeveralVisasOpensACaseForEach) {
  Do(PublishTable{Table({Visa("EV101"), Visa("EV102")})});
  const auto reply = Export(Visa(""), "revoked");
  EXPECT_EQ(reply.statuses.revoked, 0U);
  EXPECT_EQ(std::ranges::count(reply.warnings, "visa_may_have_ended", &office::ReasonSum::reason), 1);
  EXPECT_EQ(std::ranges::count(Do(ListCases()).cases, "visa_may_have_ended", &ShownCase::reason), 2);
}

TEST_F(TravelDocuments, TheCheckOfTheVaultFindsAVisaThatMayHaveBeenPublishedTwice) {
  vault_->Do(CheckRecords());
  SetUp();  // This dismisses the cases about other tests' records.
  Do(PublishTable{Table({Visa("M90"), Visa("S30"), LaterVisa("EV103")})});
  vault_->Do(CheckRecords());
  Do(DecideCase{OnlyCase("visa_may_have_ended").id, "dismiss"});
  EXPECT_EQ(vault_->Do(CheckRecords()).opened, 0U);
}

TEST_F(TravelDocuments, ARowThatCompletesAYearOfBirthMayCorrectANameToo) {
  Add(birth_.With({{"birth_date", "2024-XX-XX"}}));
  EXPECT_EQ(Export(birth_.With({{"given_name", "Chipona"}})).corrected, 1U);
}

TEST_F(TravelDocuments, AClerkCanAcceptAHeldCorrectionOfOptionalData) {
  Export(Visa("M90").With({{"birth_place", "Nan"}}));
  Do(CorrectRecord{The(passport_), {"birth_place=Loei"}});
  Export(Visa("S30").With({{"birth_place", "Trat"}}), "suspended");
  Do(DecideCase{OnlyCase("conflict").id, "accept"});
  EXPECT_NE(Value(passport_, "mrz").find("S30"), std::string::npos);
}

TEST_F(TravelDocuments, ACardWhoseZoneHasNoEndHasNoExpiryDate) {
  for (const char* const expiry : {"2024-08-15", "2070-02-14"})
    EXPECT_EQ(ReasonsOf(Export(CardWithoutEndInZone(expiry)).refusals), "mrz_contradicts_row");
}

TEST_F(TravelDocuments, OnlyTheRowThatContradictsAConstantWaits) {
  EXPECT_EQ(WithConstantCode("P", {As("PP"), Visa("EV101")}).attested, 1U);
  EXPECT_EQ(Value(passport_, "document_code"), "P");
  Do(DecideCase{OnlyCase("not_foreseen").id, "accept"});
  EXPECT_EQ(WithConstantCode("P", {As("PP"), Visa("EV101")}).unchanged, 2U);
}

TEST_F(TravelDocuments, AConstantLeavesAWholeCodeThatIsPublished) {
  Add(As("PP"));
  EXPECT_EQ(WithConstantCode("P", {As("PP")}).unchanged, 1U);
  EXPECT_TRUE(Do(ListCases()).cases.empty());
}

TEST_F(TravelDocuments, ANewReadingOpensACaseAndStillEndsItsRecord) {
  const auto published = Show(Add(As("PD").With({{"document_code", "PP"}}))).attestation_number;
  EXPECT_EQ(Said(WithConstantCode("PP", {As("PD")}), "ok"), true);
  EXPECT_EQ(Show(passport_).attestation_number, published);
  WithConstantCode("PP", {As("PD")}, "suspended");
  EXPECT_EQ(Status(passport_), "suspended");
  Do(DecideCase{OnlyCase("new_reading").id, "accept"});
  EXPECT_EQ(Value(passport_, "document_code"), "PD");
  EXPECT_EQ(Status(passport_), "suspended");
  WithConstantCode("PP", {As("PT")}, "revoked");
  EXPECT_EQ(Status(passport_), "revoked");
}

}  // namespace
}  // namespace symbolon::app::walk
