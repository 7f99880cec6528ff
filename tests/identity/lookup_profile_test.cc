#include "identity/canonical/lookup_profile.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "base/text_encoding.h"
#include "tests/identity/records.h"

namespace symbolon::identity {
namespace {

using Attributes = std::map<std::string, std::string, std::less<>>;

std::optional<std::vector<Bytes>> Fields(const char* profile, const Attributes& attributes) {
  return LookupFields(*FindLookupProfile(profile), [&](std::string_view name) -> ByteView {
    const auto found = attributes.find(name);
    return found == attributes.end() ? ByteView() : found->second;
  });
}

const Attributes kAyesha = {{"family_name_latin", "RAHMAN"}, {"given_name_latin", "AYESHA<SIDDIKA"},
                            {"birth_date", "2023-08-05"},    {"sex", "F"},
                            {"birth_country", "BGD"},        {"birth_subdivision", "BD-13"}};

TEST(LookupProfile, IdsAreFixed) {
  const std::pair<const char*, int> ids[] = {{"strict", 1},   {"no_place", 2},        {"short_name", 3},
                                             {"name_set", 4}, {"birth_year_only", 5}, {"parents", 6},
                                             {"document", 7}, {"personal_number", 8}, {"heard", 9},
                                             {"zone", 10},    {"one_family_name", 11}};
  for (const auto& [name, id] : ids) {
    EXPECT_EQ(FindLookupProfile(name)->id, id);
    EXPECT_EQ(FindLookupProfile(static_cast<uint16_t>(id))->name, name);
  }
  EXPECT_EQ(FindLookupProfile("nationality"), nullptr);
  EXPECT_EQ(FindLookupProfile(uint16_t{0}), nullptr);
}

TEST(LookupProfile, FieldsOfAPerson) {
  EXPECT_EQ(*Fields("short_name", kAyesha),
            (std::vector<Bytes>{"RAHMAN", "AYESHA", "2023-08-05", "F", "BGD"}));
  EXPECT_EQ(*Fields("name_set", kAyesha), (std::vector<Bytes>{"AYESHA<RAHMAN<SIDDIKA", "2023-08-05"}));
  EXPECT_EQ(*Fields("birth_year_only", kAyesha),
            (std::vector<Bytes>{"RAHMAN", "AYESHA<SIDDIKA", "2023", "F", "BGD"}));
}

TEST(LookupProfile, TheWholeInputOfOnePerson) {
  const LookupProfile& profile = *FindLookupProfile("no_place");
  EXPECT_EQ(ToHex(LookupInput(profile, *Fields("no_place", kAyesha))),
            "001273796d626f6c6f6e2f6c6f6f6b75702f763100086e6f5f706c61636500065241484d414e000e4159455348413c53"
            "494444494b41"
            "000a323032332d30382d3035000146");
}

TEST(LookupProfile, OrderAndSplitOfNamesDoNotMatterInANameSet) {
  Attributes other = kAyesha;
  other["family_name_latin"] = "SIDDIKA<RAHMAN";
  other["given_name_latin"] = "AYESHA";
  EXPECT_EQ(Fields("name_set", kAyesha), Fields("name_set", other));
}

TEST(LookupProfile, AHeardNameIsTheSameInOtherSpellings) {
  Attributes other = kAyesha;
  other["family_name_latin"] = "SIDDIQA<REHMAN";
  other["given_name_latin"] = "AICHA";
  EXPECT_EQ(Fields("heard", kAyesha), Fields("heard", other));
  other["birth_subdivision"] = "BD-14";
  EXPECT_NE(Fields("heard", kAyesha), Fields("heard", other));
}

TEST(LookupProfile, APartialDateGivesOnlyTheYear) {
  Attributes partial = kAyesha;
  partial["birth_date"] = "2023-08-XX";
  for (const char* exact : {"strict", "no_place", "short_name", "name_set", "heard"})
    EXPECT_FALSE(Fields(exact, partial)) << exact;
  EXPECT_EQ(Fields("birth_year_only", partial)->at(2), "2023");
  partial["birth_date"] = "XXXX-XX-XX";
  EXPECT_FALSE(Fields("birth_year_only", partial));
}

TEST(LookupProfile, AMononymHasNoGivenNameAndAFatherMayBeUnknown) {
  Attributes mononym = kAyesha;
  mononym.erase("given_name_latin");
  EXPECT_EQ(Fields("no_place", mononym)->at(1), "");
  EXPECT_EQ(Fields("name_set", mononym)->at(0), "RAHMAN");
  Attributes child = kAyesha;
  EXPECT_FALSE(Fields("parents", child));
  child["mother_family_name_latin"] = "AKTER";
  EXPECT_TRUE(Fields("parents", child));
  child.erase("family_name_latin");
  EXPECT_FALSE(Fields("no_place", child));
}

TEST(LookupProfile, ATravelDocumentIsFoundByItsIssuingState) {
  Record passport(*FindRecordType("travel_document"));
  passport.values[13] = "VNM";
  passport.values[14] = "X9007001";
  const auto inputs = LookupInputs(*FindLookupProfile("document"), passport);
  ASSERT_EQ(inputs.size(), 1u);
  EXPECT_EQ(inputs[0], LookupInput(*FindLookupProfile("document"), {"VNM", "X9007001"}));
}

TEST(LookupProfile, EachPartyOfAMarriageCanBeFound) {
  Record marriage(*FindRecordType("marriage"));
  const std::pair<int, const char*> values[] = {{2, "JAIDEE"}, {3, "SOMCHAI"}, {4, "1990-01-02"},
                                                {5, "M"},      {11, "MALI"},   {13, "1991-03-04"},
                                                {14, "F"}};
  for (const auto& [slot, value] : values) marriage.values[slot] = value;
  const LookupProfile& profile = *FindLookupProfile("no_place");
  EXPECT_EQ(LookupInputs(profile, marriage),
            (std::vector<Bytes>{LookupInput(profile, {"JAIDEE", "SOMCHAI", "1990-01-02", "M"}),
                                LookupInput(profile, {"MALI", "", "1991-03-04", "F"})}));
  EXPECT_TRUE(LookupInputs(*FindLookupProfile("strict"), marriage).empty());
}

Record Called(const char* family, const char* given = "LUCIA") {
  Record person =
      RecordWith("birth", {{"family_name_latin", family}, {"birth_date", "2019-03-04"}, {"sex", "F"}});
  if (*given != '\0') person.values[3] = given;
  return person;
}

bool FindsByOneName(const Record& said, const std::vector<Bytes>& published) {
  const std::vector<Bytes> asked = LookupQuestions(*FindLookupProfile("one_family_name"), said);
  EXPECT_LE(asked.size(), 3u);
  return std::ranges::find_first_of(asked, published) != asked.end();
}

TEST(LookupProfile, OneOfTwoFamilyNamesIsEnoughInBothDirections) {
  const struct {
    const char *one, *other;
    bool is_found;
  } cases[] = {{"PENA<GARCIA", "PENA<GARCIA", true},
               {"PENA<GARCIA", "PENA", true},
               {"PENA<GARCIA", "GARCIA", true},
               {"PENA", "PENA", true},
               {"SILVA<COSTA<JUNIOR", "COSTA", true},
               {"PENA<DE<LA<CRUZ", "DELA<CRUZ", true},
               {"DE<LEON<Y<PENA", "DE<LEON", true},
               {"ROY<DAS", "DAS", true},
               {"LE<NGUYEN", "LE", true},
               {"PENA<GARCIA", "PENA<LOPEZ", false},
               {"PENA<GARCIA", "GARCIA<PENA", false},
               {"PENA<DE<LA<CRUZ", "DE", false},
               {"PENA", "GARCIA", false}};
  const LookupProfile& by = *FindLookupProfile("one_family_name");
  for (const auto& c : cases) {
    EXPECT_EQ(FindsByOneName(Called(c.one), LookupInputs(by, Called(c.other))), c.is_found)
        << c.one << " " << c.other;
    EXPECT_EQ(FindsByOneName(Called(c.other), LookupInputs(by, Called(c.one))), c.is_found)
        << c.other << " " << c.one;
  }
  EXPECT_FALSE(FindsByOneName(Called("PENA", "MARIA"), LookupInputs(by, Called("PENA<GARCIA"))));
  EXPECT_FALSE(FindsByOneName(Called("AUNG", ""), LookupInputs(by, Called("AUNG<MIN", ""))))
      << "a mononym is one name";
  const auto input = [&](const char* family) {
    return LookupInput(by, {family, "LUCIA", "2019-03-04", "F"});
  };
  EXPECT_EQ(LookupInputs(by, Called("PENA<DE<LA<CRUZ")),
            (std::vector{input("PENA<*"), input("CRUZ<*"), input("PENA<CRUZ")}));
}

TEST(LookupProfile, TheFourTagsOfAMarriageHaveAllFamilyNames) {
  const Record marriage = RecordWith("marriage", {{"party_1_family_name_latin", "PENA<CRUZ"},
                                                  {"party_1_given_name_latin", "LUCIA"},
                                                  {"party_1_birth_date", "2019-03-04"},
                                                  {"party_1_sex", "F"},
                                                  {"party_2_family_name_latin", "RUIZ<SOTO"},
                                                  {"party_2_given_name_latin", "ANA"},
                                                  {"party_2_birth_date", "2019-03-04"},
                                                  {"party_2_sex", "F"}});
  std::vector<Bytes> published = LookupInputs(*FindLookupProfile("one_family_name"), marriage);
  published.resize(4);
  for (const Record& said : {Called("PENA"), Called("CRUZ"), Called("RUIZ", "ANA"), Called("SOTO", "ANA")})
    EXPECT_TRUE(FindsByOneName(said, published)) << said.Get("family_name_latin");
}

// They would let an asker test what somebody is.
TEST(LookupProfile, NoneAsksForNationalityOrStatus) {
  for (const LookupProfile& profile : AllLookupProfiles()) {
    for (const std::string_view field : profile.fields) {
      for (const char* never : {"nationality", "status_kind", "former_habitual_residence", "case_number"})
        EXPECT_NE(field, never);
    }
  }
}

// The first question is for what the register most likely has.
TEST(LookupProfile, ADeskAlsoAsksForOtherSpellingsOfANameThatItHears) {
  const auto person = [](const char* given) {
    return RecordWith("birth", {{"family_name_latin", "HASSAN"},
                                {"given_name_latin", given},
                                {"birth_date", "1990-01-02"},
                                {"sex", "M"},
                                {"birth_subdivision", "SY-DI"}});
  };
  const LookupProfile& heard = *FindLookupProfile("heard");
  const std::vector<Bytes> asked = LookupQuestions(heard, person("MOHAMED"));
  EXPECT_EQ(asked.size(), 3u);
  EXPECT_EQ(LookupInputs(heard, person("MUHAMMAD")), std::vector<Bytes>{asked[0]});
  EXPECT_EQ(LookupQuestions(*FindLookupProfile("strict"), person("MOHAMED")).size(), 1u);
}

}  // namespace
}  // namespace symbolon::identity
