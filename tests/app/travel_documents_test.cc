// Checks that passports, cards and visas with one number are different records, and how a mapping's constants give way.

#include <absl/strings/str_replace.h>

#include "files/atomic_file.h"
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
  // Releases before 0.5.0 proposed such a mapping if all rows had the code P.
  PublishTable::Reply WithConstantCode(const std::vector<Paper>& papers,
                                       const std::string& status = "valid") {
    TableRequest table = Table(papers, status);
    table.mapping =
        vault_->Write("map.toml", absl::StrReplaceAll(files::ReadWholeFile(table.mapping, 9999).value(),
                                                      {{"column = 'document_code'", "const = 'P'"}}));
    return Do(PublishTable{table});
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

TEST_F(TravelDocuments, OnlyTheRowThatContradictsAConstantWaits) {
  EXPECT_EQ(Said(WithConstantCode({As("PD"), Paper().Passport()}), "attested"), 1);
  Do(DecideCase{OnlyCase("not_foreseen").id, "accept"});
  EXPECT_EQ(Value(passport_, "document_code"), "PD");
  EXPECT_EQ(Said(WithConstantCode({As("PD")}), "unchanged"), 1);
}

TEST_F(TravelDocuments, ANewReadingOpensACaseAndStillEndsItsRecord) {
  const auto published = Show(Add(As("PD").With({{"document_code", "P"}}))).attestation_number;
  EXPECT_EQ(Said(WithConstantCode({As("PD")}), "ok"), true);
  EXPECT_EQ(Show(passport_).attestation_number, published);
  WithConstantCode({As("PD")}, "suspended");
  EXPECT_EQ(Status(passport_), "suspended");
  Do(DecideCase{OnlyCase("new_reading").id, "accept"});
  EXPECT_EQ(Value(passport_, "document_code"), "PD");
  EXPECT_EQ(Status(passport_), "suspended");
  WithConstantCode({As("PT")}, "revoked");
  EXPECT_EQ(Status(passport_), "revoked");
}

}  // namespace
}  // namespace symbolon::app::walk
