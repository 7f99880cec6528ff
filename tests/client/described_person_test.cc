#include "client/holders/described_person.h"

#include <gmock/gmock.h>

#include "tests/identity/records.h"

namespace symbolon {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

const identity::RecordType& Type(const char* name) {
  return *identity::FindRecordType(name);
}
const identity::LookupProfile& Profile(const char* name) {
  return *identity::FindLookupProfile(name);
}
std::vector<Bytes> InputsOf(const char* type, const char* profile, const std::vector<std::string>& said) {
  return LookupInputs(Profile(profile), *DescribePerson(Type(type), said));
}

// What an officer types must lead to the tag that the register has made.
TEST(DescribedPerson, IsTheSameForADeskAsForTheRegister) {
  const identity::Record alam = identity::RecordWith("birth", {{"family_name_latin", "MOHAMMED<ALAM"},
                                                               {"birth_date", "2018-02-09"},
                                                               {"sex", "M"},
                                                               {"birth_subdivision", "BD-11"}});
  const std::vector<Bytes> registered = LookupInputs(Profile("strict"), alam);
  const std::string rest[] = {"birth_date=2018-02-09", "sex=male", "birth_subdivision=bd-11"};
  for (const char* const name : {"family_name_latin=Mohammed Alam", "given_name_latin=mohammed-alam",
                                 "given_name=Mohammed Alam", "family_name=MOHAMMED ALAM"}) {
    EXPECT_EQ(InputsOf("birth", "strict", {name, rest[0], rest[1], rest[2]}), registered) << name;
  }
  EXPECT_NE(InputsOf("birth", "strict", {"family_name=Mohamed Alam", rest[0], rest[1], rest[2]}), registered);
}

bool Confirms(const identity::Record& record, const char* number, const std::vector<std::string>& typed) {
  const identity::LookupProfile& by = Profile("certificate");
  const std::vector<Bytes> published = LookupInputs(by, record, number),
                           asked = LookupQuestions(by, DescribePerson(*record.type, typed, &by).value());
  EXPECT_LE(published.size(), 4u);
  return std::ranges::find_first_of(asked, published) != asked.end();
}

TEST(DescribedPerson, ACertificateIsConfirmedHoweverItIsTyped) {
  const identity::Record kan = identity::RecordWith("birth", {{"family_name", "ใจดี"},
                                                              {"given_name", "กานต์"},
                                                              {"family_name_latin", "JAIDEE"},
                                                              {"given_name_latin", "KAN"},
                                                              {"birth_date", "2024-01-12"}});
  const auto confirms = [&](const std::string& number, const std::string& family, const std::string& given,
                            const std::string& born) {
    return Confirms(kan, "910-2567-00002",
                    {"registration_number=" + number, "family_name=" + family, "given_name=" + given,
                     "birth_date=" + born});
  };
  for (const char* const number :
       {"910-2567-00002", "910/2567/2", "0910 2567 002", "910256700002", "๙๑๐-๒๕๖๗-๐๐๐๐๒"})
    EXPECT_TRUE(confirms(number, "ใจดี", "กานต์", "2567-01-12")) << number;
  EXPECT_TRUE(confirms("910-2567-2", "jai-dee", "Kán", "2024-01-12"));
  EXPECT_FALSE(confirms("910-2567-00002", "ใจดี", "กันต์", "2024-01-12")) << "his twin differs by a vowel sign";
  EXPECT_FALSE(confirms("910-2567-00020", "ใจดี", "กานต์", "2024-01-12"));
  EXPECT_FALSE(confirms("910-2567-00002", "ใจดี", "กานต์", "2566-01-12"));

  const identity::Record marriage =
      identity::RecordWith("marriage", {{"party_1_family_name", "Müller"},
                                        {"party_1_family_name_latin", "MUELLER"},
                                        {"party_2_family_name", "Đặng"},
                                        {"party_2_family_name_latin", "DANG"},
                                        {"marriage_date", "1961-XX-XX"}});
  for (const std::string name : {"Müller", "MULLER", "Mueller"})
    EXPECT_TRUE(Confirms(marriage, "A-007",
                         {"registration_number=a7", "party_1_given_name=Dang", "party_2_family_name=" + name,
                          "marriage_date=1961"}))
        << name;
  EXPECT_FALSE(Confirms(marriage, "A-007",
                        {"registration_number=A7", "party_1_family_name=Müller", "marriage_date=1961"}))
      << "one party is not enough";
  EXPECT_EQ(identity::LookupInputs(Profile("certificate"), marriage, "A-007"),
            (std::vector{LookupInput(Profile("certificate"), {"A7", "DANG<MULLER", "1961-XX-XX"}),
                         LookupInput(Profile("certificate"), {"A7", "DANG<MUELLER", "1961-XX-XX"})}));
}

TEST(DescribedPerson, PersianAndArabicKeyboardsTypeTheSameName) {
  const identity::Record record = identity::RecordWith(
      "birth",
      {{"family_name", "\u0643ر\u064Aم"}, {"given_name", "موس\u0649"}, {"birth_date", "1990-01-02"}});
  const auto confirms = [&](const std::string& family, const std::string& given) {
    return Confirms(
        record, "7",
        {"registration_number=7", "family_name=" + family, "given_name=" + given, "birth_date=1990-01-02"});
  };
  EXPECT_TRUE(confirms("\u06A9ر\u06CCم", "موس\u06CC"));
  EXPECT_TRUE(confirms("\u0643ر\u064Aم", "موس\u064A"));
  EXPECT_FALSE(confirms("\u06AFر\u06CCم", "موس\u06CC")) << "gaf is another letter";
}

TEST(DescribedPerson, MayBeHalfKnown) {
  EXPECT_EQ(InputsOf("birth", "birth_year_only",
                     {"given_name=Mali", "birth_date=1987", "sex=F", "birth_country=TH"})
                .size(),
            1u);
  EXPECT_TRUE(
      InputsOf("birth", "strict", {"given_name=Mali", "birth_date=1987", "sex=F", "birth_subdivision=TH-57"})
          .empty());
}

TEST(DescribedPerson, EitherPartyOfAMarriageIsDescribedAsAPerson) {
  const identity::Record marriage = identity::RecordWith("marriage", {{"party_2_family_name_latin", "RAHMAN"},
                                                                      {"party_2_given_name_latin", "AYESHA"},
                                                                      {"party_2_birth_date", "1990-08-05"},
                                                                      {"party_2_sex", "F"}});
  EXPECT_EQ(InputsOf("marriage", "no_place",
                     {"family_name=Rahman", "given_name=Ayesha", "birth_date=1990-08-05", "sex=F"}),
            LookupInputs(Profile("no_place"), marriage));
  EXPECT_TRUE(CanBeFoundBy(Type("marriage"), Profile("no_place")));
  EXPECT_FALSE(CanBeFoundBy(Type("marriage"), Profile("strict"))) << "its records have no province of birth";
}

TEST(DescribedPerson, MistakesAreNamedWithoutTheValue) {
  const auto message = [](const char* said) {
    return std::string(DescribePerson(Type("birth"), {said}).status().message());
  };
  EXPECT_THAT(message("birth_date=30.2.2018"),
              testing::AllOf(HasSubstr("birth_date"), Not(HasSubstr("30.2"))));
  EXPECT_THAT(message("family_name_latin=สมชาย"),
              testing::AllOf(HasSubstr("the names"), Not(HasSubstr("สม"))));
  EXPECT_THAT(message("Jaidee=Kan"), Not(HasSubstr("Jaidee")));
}

TEST(DescribedPerson, ADeskAsksOnlyForWhatTheProfileNeeds) {
  EXPECT_THAT(AttributesAsked(Type("birth"), Profile("strict")),
              ElementsAre("family_name_latin", "given_name_latin", "birth_date", "sex", "birth_subdivision"));
  EXPECT_THAT(AttributesAsked(Type("travel_document"), Profile("document")),
              ElementsAre("issuing_state", "document_number"));
}

}  // namespace
}  // namespace symbolon
