#include "client/documents/vds_nc.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

#include "base/text_encoding.h"
#include "tests/client/documents/document_office.h"

namespace symbolon::documents {
namespace {

using ::testing::HasSubstr;

class VdsNcTest : public ::testing::Test {
 protected:
  std::string RefusalOf(const std::string& seal, int64_t now_s = kOfficeNow) const {
    return VerifyVdsNc(seal, office_.registry(), now_s).status().ToString();
  }
  // What a verifier reads in it.
  std::string AttributesIn(const std::string& text) const {
    const VerifiedSeal seal = Must(VerifyVdsNc(text, office_.registry(), kOfficeNow));
    identity::PresentationFacts facts;
    facts.record_type = seal.type;
    ReadMessage(seal.message, facts);
    std::string all;
    for (const auto& a : facts.attributes)
      all += fmt::format("{}={} ", a.slot->name, a.value.value_or("none"));
    for (const auto& [name, value] : facts.other_claims) all += fmt::format("{}={} ", name, value);
    return all;
  }
  // The seal with another part `data`, signed by the passport office.
  std::string SignedAs(const Json& data) const {
    const DocumentSigner signer = office_.SignerOf(1);
    Json seal = Json::parse(passport_);
    seal["data"] = data;
    seal["sig"]["cer"] = ToBase64Url(signer.certificate());
    seal["sig"]["sigvl"] = ToBase64Url(Must(signer.Sign(Must(CanonicalJson(data)))));
    return seal.dump();
  }

  const DocumentOffice office_;
  const StatusReference status_{DocumentOffice::kListUri, 5};
  const std::string passport_ = Must(IssueVdsNc(DocumentOffice::Passport(), office_.SignerOf(1), status_));
};

TEST_F(VdsNcTest, SaysWhoseThePaperIs) {
  const VerifiedSeal seal = Must(VerifyVdsNc(passport_, office_.registry(), kOfficeNow));
  EXPECT_EQ(seal.agency, "VNM-XNC");
  EXPECT_EQ(seal.country, "VNM");
  EXPECT_EQ(seal.type->name, "travel_document");
  EXPECT_EQ(seal.status.index, 5u);
  EXPECT_EQ(seal.message["pid"], Json({{"n", "NGUYEN<<THI<MAI<LINH"},
                                       {"dob", "1990-02-03"},
                                       {"sex", "F"},
                                       {"dt", "P"},
                                       {"i", "C1234567"}}));
  EXPECT_LT(passport_.size(), 1400u);  // a QR code that a phone reads from paper

  const std::string birth = Must(IssueVdsNc(DocumentOffice::Birth(), office_.SignerOf(0), status_));
  EXPECT_EQ(Must(VerifyVdsNc(birth, office_.registry(), kOfficeNow)).message["pid"],
            Json({{"n", "JAIDEE<<KAN<ANAN"}, {"sex", "F"}, {"dn", "910256700002"}}));
}

TEST_F(VdsNcTest, AMarriageHasTwoPeople) {
  const identity::Record marriage = identity::RecordWith("marriage", {{"party_1_family_name_latin", "JAIDEE"},
                                                                      {"party_1_sex", "M"},
                                                                      {"party_2_given_name_latin", "MALI"},
                                                                      {"party_2_sex", "F"},
                                                                      {"registration_number", "M77"}});
  const std::string seal = Must(IssueVdsNc(marriage, office_.SignerOf(0), status_));
  const Json message = Must(VerifyVdsNc(seal, office_.registry(), kOfficeNow)).message;
  EXPECT_EQ(message["pid"], Json({{"n", "JAIDEE"}, {"sex", "M"}, {"dn", "M77"}}));
  EXPECT_EQ(message["pid2"], Json({{"n", "MALI"}, {"sex", "F"}}));
  EXPECT_EQ(AttributesIn(seal),
            "party_1_family_name_latin=JAIDEE party_1_sex=M party_2_family_name_latin=MALI "
            "party_2_sex=F registration_number=M77 dissolution_date=none dissolution_kind=none ");
}

TEST_F(VdsNcTest, ANameThatWasCutIsNotTheRecords) {
  identity::Record passport = DocumentOffice::Passport();
  passport.values[identity::FindSlot(*passport.type, "given_name_latin")->number] = Bytes(40, 'A');
  EXPECT_EQ(AttributesIn(Must(IssueVdsNc(passport, office_.SignerOf(1), status_))),
            "birth_date=1990-02-03 sex=F document_code=P document_number=C1234567 "
            "pid.n=NGUYEN<<AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA ");
}

// The canonical form is signed, not the text: another order and other spaces change nothing.
TEST_F(VdsNcTest, AnotherSpellingOfTheSameJsonIsTheSameSeal) {
  EXPECT_EQ(RefusalOf(Json::parse(passport_).dump(2)), "OK");
}

TEST_F(VdsNcTest, Base64UrlMayBePadded) {
  Json seal = Json::parse(passport_);
  const std::string certificate = seal["sig"]["cer"], signature = seal["sig"]["sigvl"];
  seal["sig"]["cer"] = certificate + std::string((4 - certificate.size() % 4) % 4, '=');
  for (const std::string padding : {"", "=", "==", "===", "======"}) {
    seal["sig"]["sigvl"] = signature + padding;
    EXPECT_EQ(RefusalOf(seal.dump()) == "OK", padding.empty() || padding == "==") << padding;
  }
}

TEST_F(VdsNcTest, EveryAlteredCharacterIsFound) {
  for (size_t i = 0; i < passport_.size(); ++i) {
    std::string altered = passport_;
    altered[i] = passport_[i] == 'A' ? 'B' : 'A';
    EXPECT_NE(RefusalOf(altered), "OK") << "character " << i;
  }
}

TEST_F(VdsNcTest, RefusesWhatTheSignerMayNotSay) {
  const Json data = Json::parse(passport_)["data"];
  const auto with = [&](const char* path, const Json& value) {
    Json other = data;
    other[Json::json_pointer(path)] = value;
    return RefusalOf(SignedAs(other));
  };
  EXPECT_EQ(RefusalOf(SignedAs(data)), "OK");
  EXPECT_THAT(with("/hdr/t", "symbolon.birth"), HasSubstr("may not issue a birth"));
  EXPECT_THAT(with("/hdr/t", "icao.vacc"), HasSubstr("hdr.t"));
  EXPECT_THAT(with("/hdr/is", "THA"), HasSubstr("hdr.is"));
  EXPECT_THAT(with("/msg/exp", kOfficeNow), HasSubstr("FAILED_PRECONDITION"));
  EXPECT_THAT(with("/sig", "beside"), HasSubstr("and no others"));
}

// The example of RFC 8785 section 3.2.3, and of its numbers those that are integers.
TEST(CanonicalJsonTest, IsThatOfTheStandard) {
  const Json names = Must(
      ReadJson(R"({"\u20ac":"Euro Sign","\r":"Carriage Return","\ufb33":"Hebrew Letter Dalet With Dagesh",
      "1":"One","\ud83d\ude00":"Emoji: Grinning Face","\u0080":"Control","\u00f6":"Latin Small Letter O With Diaeresis"})",
               "example"));
  EXPECT_EQ(
      Must(CanonicalJson(names)),
      "{\"\\r\":\"Carriage Return\",\"1\":\"One\",\"\u0080\":\"Control\",\"ö\":\"Latin Small Letter O With "
      "Diaeresis\",\"€\":\"Euro Sign\",\"😀\":\"Emoji: Grinning Face\",\"\ufb33\":\"Hebrew Letter Dalet With "
      "Dagesh\"}");
  const Json text = Must(ReadJson(R"("\u20ac$\u000F\u000aA'\u0042\u0022\u005c\\\"\/")", "example"));
  EXPECT_EQ(Must(CanonicalJson(text)), R"("€$\u000f\nA'B\"\\\\\"/")");
  EXPECT_EQ(Must(CanonicalJson(Json::parse("[9007199254740991, -5, true, null]"))),
            "[9007199254740991,-5,true,null]");
  for (const char* number : {"1.5", "1e3", "9007199254740992", "-9007199254740992", "-9223372036854775808"}) {
    EXPECT_FALSE(CanonicalJson(Json::parse(number)).ok()) << number;
  }
}

TEST(ReadJsonTest, RefusesWhatTwoProgramsMayReadDifferently) {
  EXPECT_TRUE(ReadJson(R"({"a":{"a":1}})", "x").ok());
  for (const std::string_view text : std::initializer_list<std::string_view>{
           R"({"a":1,"a":2})", R"({"a":1,"\u0061":2})", R"({"a":1} x)", std::string_view("1\0x", 3),
           "{\"a\":\"\xff\"}", "", R"("\ud800")", "[[[[[[[[[[[[[[[[[1]]]]]]]]]]]]]]]]]"}) {
    EXPECT_FALSE(ReadJson(text, "x").ok()) << text;
  }
}

}  // namespace
}  // namespace symbolon::documents
