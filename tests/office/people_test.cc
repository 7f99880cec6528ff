#include "office/rules/people.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>

namespace symbolon::office {
namespace {

using PersonValues = std::map<std::string, std::string>;

NamedPerson Somebody(const std::string& name, PersonValues values = {}, const char* type = "birth") {
  values.insert({{"family_name", name.substr(0, name.find(','))},
                 {"given_name", name.substr(name.find(',') + 1)},
                 {"birth_date", "1961-05-07"},
                 {"sex", "F"}});
  identity::Record record(*identity::FindRecordType(type));
  for (const auto& [slot, value] : values)
    record.values[identity::FindSlot(*record.type, slot)->number] = value;
  return SubjectsOf(record)[0];
}

bool KeysMeet(const std::vector<Bytes>& a, const std::vector<Bytes>& b) {
  return std::ranges::find_first_of(a, b) != a.end();
}

TEST(People, SpellingsAreGradedAlikeInBothDirectionsAndShareAKey) {
  using enum Likeness;
  const std::tuple<const char*, const char*, Likeness> cases[] = {
      {"Condori,Elsa", "Condori Apaza,Elsa", kSame},
      {"Marchal,Irène", "Marchal,Irene Anne Lise", kSame},
      {"Lattre,Aude", "de Lattre,Aude", kSame},
      {"Ilagan,Luz", "Ilagan-Cruz,Luz", kSame},
      {"Gunduz,Oznur", "Gündüz,Öznur", kSame},
      {"Gunduz,Oznur", "GUENDUEZ,OEZNUR", kSame},
      {"Lê,Thu Hà", "Thuha,Le", kSame},
      {"Lê Thị,Hà", "Lê,Thị Hà", kSame},
      {"Siti Aminah,", "Aminah,Siti", kSame},
      {"ใจดี,มาลี", "ใจดี,มาลี", kSame},
      {"Haddad,Yousef", "Haddad,Yusuf", kSimilar},
      {"Amin,Amin", "al Amin,Amin", kSame},
      {"Peres,Ana", "Perez,Ana", kSimilar},
      {"Karimi,Hassan", "Karimi,Hussein", kSimilar},
      {"Wang,Xue", "Wang,Xu", kSimilar},
      {"Rojas,Ana Paula", "Rojas,Ana Lucia", kNone},
      {"Lê,Thị Hà", "Lê,Thị Lan", kNone},
      {"ใจดี,มาลี", "ใจดี,มาลา", kNone},
      {"Rojas,", "Rojas,Ana", kNone}};
  for (const auto& [one, other, likeness] : cases) {
    SCOPED_TRACE(other);
    const NamedPerson a = Somebody(one), b = Somebody(other);
    EXPECT_EQ(ComparePeople(a, b), likeness);
    EXPECT_EQ(ComparePeople(b, a), likeness);
    EXPECT_TRUE(likeness == kNone || KeysMeet(NameKeys(a, {""}), NameKeys(b, {""})));
    const NamedPerson estimated = Somebody(other, {{"birth_date", "1962-XX-XX"}});
    EXPECT_TRUE(!MayBeProtectedPerson(a, estimated) || KeysMeet(WideKeys(a), WideKeys(estimated)));
  }
}

TEST(People, DatesAndDetailsTellNamesakesApart) {
  using enum Likeness;
  const NamedPerson known = Somebody(
      "Rojas,Ana", {{"mother_given_name_latin", "INES"}, {"personal_number", "71"}, {"birth_order", "1"}});
  const std::pair<PersonValues, Likeness> cases[] = {
      {{{"birth_date", "1961-XX-XX"}}, kSame},
      {{{"birth_date", ""}}, kPossible},
      {{{"birth_date", "1961-07-05"}}, kSimilar},
      {{{"birth_date", "1961-05-08"}}, kNone},
      {{{"birth_date", "1961-05-08"}, {"personal_number", "71"}}, kSame},
      {{{"sex", "M"}}, kPossible},
      {{{"birth_order", "2"}}, kPossible},
      {{{"mother_given_name_latin", "CARMEN"}}, kPossible},
      {{{"personal_number", "72"}}, kPossible},
      {{{"personal_number", "72"}, {"mother_given_name_latin", "INES"}, {"given_name", "Ana Lucia"}},
       kPossible},
      {{{"personal_number", "72"}, {"mother_given_name_latin", "INEZ"}}, kSame}};
  for (const auto& [values, likeness] : cases)
    EXPECT_EQ(ComparePeople(known, Somebody("Rojas,Ana", values)), likeness)
        << testing::PrintToString(values);
}

TEST(People, AShortNameDoesNotLinkTwinsButAStatedNumberLinksNames) {
  const NamedPerson deceased = Somebody("Rojas,Ana Paula", {}, "death"),
                    card = Somebody("Rojas,Ana", {{"birth_registration_number", "9"}}, "identity_document");
  EXPECT_EQ(CompareThrough(deceased, card, Somebody("Rojas,Ana Lucia")), Likeness::kNone);
  EXPECT_EQ(CompareThrough(deceased, card, Somebody("Vidal,Ana Paula", {{"registration_number", "9"}})),
            Likeness::kSame);
}

}  // namespace
}  // namespace symbolon::office
