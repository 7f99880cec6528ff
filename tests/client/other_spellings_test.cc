#include "identity/canonical/other_spellings.h"

#include <gtest/gtest.h>

#include "client/holders/described_person.h"

namespace symbolon {
namespace {

// `name` is "FAMILY/GIVEN".
identity::Record BornAs(const char* by, const std::string& name, const std::string& ending = "") {
  const size_t slash = name.find('/');
  return DescribePerson(*identity::FindRecordType("birth"),
                        {"family_name" + ending + "=" + name.substr(0, slash),
                         "given_name" + ending + "=" + name.substr(slash + 1), "registration_number=12-0034",
                         "birth_date=2011-06-07", "sex=F", "birth_country=THA"},
                        identity::FindLookupProfile(by))
      .value();
}

bool IsGuessed(const char* by, const identity::Record& typed, const identity::Record& registered) {
  const identity::LookupProfile& profile = *identity::FindLookupProfile(by);
  const std::vector<Bytes> asked = FurtherQuestions(profile, typed);
  return std::ranges::find_first_of(asked, LookupInputs(profile, registered)) != asked.end();
}

bool IsGuessed(const char* by, const char* typed, const char* registered) {
  return IsGuessed(by, BornAs(by, typed), BornAs(by, registered));
}

using TypedAndRegistered = std::vector<std::pair<const char*, const char*>>;

TEST(OtherSpellings, LeaveOutATitle) {
  EXPECT_TRUE(IsGuessed("no_place", "Suk/Miss Mali", "Suk/Mali"));
  EXPECT_TRUE(IsGuessed("certificate", "สุข/เด็กหญิงมะลิ", "สุข/มะลิ"));
  EXPECT_TRUE(IsGuessed("certificate", "สุข/ด.ญ.มะลิ", "สุข/มะลิ"));
}

TEST(OtherSpellings, FindAccentsHyphensAndRomanisations) {
  for (const auto& [typed, registered] : TypedAndRegistered{{"Ozgur/Gulsum", "Özgür/Gülsüm"},
                                                            {"Ozdemir/Burcu", "Özdemir/Burcu"},
                                                            {"Astrom/Hakan", "Åström/Håkan"},
                                                            {"Ozdogan/Gul", "Özdoğan/Gül"},
                                                            {"Holmstrom/Eva", "Holmström/Eva"},
                                                            {"Kaya/Ulku", "Kaya/Ülkü"},
                                                            {"Jonsson/Asa", "Jönsson/Åsa"},
                                                            {"Sorensen/Bjorg", "Sørensen/Bjørg"},
                                                            {"Schafer/Anna", "Schäfer/Anna"},
                                                            {"Makela/Paivi", "Mäkelä/Päivi"},
                                                            {"Böhm/Dörte", "Bohm/Dorte"},
                                                            {"Park/Soyeon", "Park/So-yeon"},
                                                            {"Jung/Jieun", "Jung/Ji-eun"},
                                                            {"Wang/Xiaoling", "Wang/Xiao Ling"},
                                                            {"Yoon/Su-bin", "Yoon/Subin"},
                                                            {"Almasri/Huda", "Al-Masri/Huda"},
                                                            {"Roux/Annesophie", "Roux/Anne-Sophie"},
                                                            {"Гончар/Галина", "Honchar/Halyna"},
                                                            {"Яковлева/Юлия", "Yakovleva/Yuliya"},
                                                            {"Живковић/Гордана", "Živković/Gordana"},
                                                            {"/Галина", "Halyna/"}})
    EXPECT_TRUE(IsGuessed("no_place", typed, registered)) << typed;
  for (const char* const by : {"short_name", "name_set", "one_family_name", "birth_year_only"})
    EXPECT_TRUE(IsGuessed(by, "Ozgur/Gulsum", "Özgür/Gülsüm")) << by;
}

TEST(OtherSpellings, ConfirmAPaperThatIsTypedAsItLooks) {
  for (const auto& [typed, registered] : TypedAndRegistered{{"/Rina Begum Sarkar", "Sarkar/Rina Begum"},
                                                            {"Ana Sol de la Vega/", "de la Vega/Ana Sol"},
                                                            {"/\u0E40\u0E40พร \u0E40\u0E40สงดี", "แสงดี/แพร"},
                                                            {"Vega/Ana Ruiz", "Ruiz Vega/Ana"}})
    EXPECT_TRUE(IsGuessed("certificate", typed, registered)) << typed;
  for (const auto& [one, other] : TypedAndRegistered{{"มีสุข/น\u0E4D\u0E49\u0E32ใส", "มีสุข/น\u0E49\u0E33ใส"},
                                                     {"มีสุข/\u0E40\u0E40พร", "มีสุข/แพร"},
                                                     {"طه/خديجه", "طه/خديجة"},
                                                     {"খাতুন/মোসা: রিনা", "খাতুন/মোসাঃ রিনা"}}) {
    EXPECT_TRUE(IsGuessed("certificate", one, other)) << one;
    EXPECT_TRUE(IsGuessed("certificate", other, one)) << other;
  }
  const auto marriage = [](const std::string& first, const std::string& second) {
    return DescribePerson(*identity::FindRecordType("marriage"),
                          {"registration_number=5", "marriage_date=1999", "party_1_family_name=" + first,
                           "party_2_family_name=" + second},
                          identity::FindLookupProfile("certificate"))
        .value();
  };
  EXPECT_TRUE(IsGuessed("certificate", marriage("Luz Vega", "Juan Pablo Soto"),
                        marriage("Soto Juan Pablo", "Vega Luz")));
}

TEST(OtherSpellings, DoNotMatchAnotherName) {
  for (const char* const by : {"no_place", "short_name", "name_set", "one_family_name", "certificate"}) {
    for (const auto& [typed, registered] : TypedAndRegistered{{"Weiss/Michal", "Weiss/Michael"},
                                                              {"Lind/Sara", "Lind/Saara"},
                                                              {"Kim/Da-hee", "Kim/Dae-hee"},
                                                              {"Kim/Sumin", "Kim/Min-su"},
                                                              {"Kim/Sumin", "Kim/Su-jin"},
                                                              {"Abdulkarim/Huda", "Karim/Huda"},
                                                              {"Rose/Grace", "Grace/Rose"},
                                                              {"/Rina Sarkar", "Sarkar/Rina Begum"},
                                                              {"طه/جميل", "طه/جميلة"}})
      EXPECT_FALSE(IsGuessed(by, typed, registered)) << by << ": " << typed;
  }
  EXPECT_FALSE(IsGuessed("certificate", "มีสุข/นำใส", "มีสุข/น้ำใส"));
}

TEST(OtherSpellings, AreBounded) {
  const auto count = [](const char* by, const char* name) {
    return FurtherQuestions(*identity::FindLookupProfile(by), BornAs(by, name)).size();
  };
  EXPECT_EQ(count("no_place", "Olufunmilola Okonkwo Musa/Bola Tunde Osagu Kolawole"), 8U);
  EXPECT_EQ(count("certificate", "/هبه حمزه طه عبده جمعه عطيه"), 8U);
  EXPECT_EQ(count("no_place", "Sheikh/Irene"), 0U);
  EXPECT_EQ(count("certificate", "Soto/Luz"), 0U);
}

TEST(OtherSpellings, ATransliterationIsShown) {
  const identity::LookupProfile& by = *identity::FindLookupProfile("no_place");
  for (const char* const ending : {"", "_latin"}) {
    EXPECT_EQ(TransliteratedNames(by, BornAs("no_place", "سالم/نور", ending)), "SALM, NWR");
    EXPECT_EQ(TransliteratedNames(by, BornAs("no_place", "Böhm/Dörte", ending)), "");
  }
}

}  // namespace
}  // namespace symbolon
