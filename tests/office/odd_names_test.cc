// Nothing odd is attested in silence: a proposal asks about it, and a finished mapping doubts it.

#include "tables/text/odd_names.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <string>

#include "real_export.h"
#include "tables/mapping.h"
#include "tables/proposal/proposal.h"

namespace symbolon::office {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

class OddTable : public RealExport {
 protected:
  static std::string WithFather(const std::string& family_name, const std::string& given_name = "") {
    return "Entry No.,Registered on,Surname,Given names,Sex,Date of birth,Father's surname,Father's first "
           "name\n"
           "71,23/03/2024,Orlan,Ada,F,13/02/2024,Orlan,Pim\n"
           "72,23/03/2024,Mesk,Bea,F,14/02/2024," +
           family_name + "," + given_name + "\n";
  }
  static std::string WithSurname(const std::string& surname) {
    return "Entry No.,Registered on,Surname,Given names,Sex,Date of birth\n81,23/03/2024," + surname +
           ",Ada,F,13/02/2024\n";
  }
  static std::string MarriagesWithDate(const std::string& heading) {
    return "Marriage number,Date of marriage,Groom's surname,Groom's first name,Bride's surname,Bride's "
           "first name," +
           heading +
           "\n61,13/01/2021,Orlan,Pim,Mesk,Bea,28/03/2021\n62,14/02/2021,Torvik,Olav,Valdrin,Ella,29/04/"
           "2021\n";
  }
};

TEST(OddNames, SignsOfNoNameAreFound) {
  for (const char* const odd :
       {"VALDRIN*ODILE MARIE/", "P*", "[illegible]", "Torvik/Torvig", "Torvik / Torvig", "John /Smith/",
        "Ada+Bea", "Orlan;Ada", "Orlan|Ada", "Smith & Jones", "Orlan!", "ada@example.org", "<b>Ada</b>",
        "name: Ada", "Müller/Mueller", "*", "Ada\\"})
    EXPECT_TRUE(HasSignOfNoName(odd)) << odd;
}

TEST(OddNames, RealNamesPass) {
  for (const char* const name :
       {"O'Hara",      "D’Artagnan",   "Marie-Élise",    "Ma. Teresa",  "King, Jr.",   "Kaʻahumanu",
        "Ka`iulani",   "Gal·la",       "ジョン・スミス", "买买提·艾力", "ǃGaoseb",     "!Gaoseb",
        "N!xau",       "//Garoëb",     "Hoa-/Uirab",     "|Gôagoseb",   "#Eixab",      "Tjeka//ao",
        "Ju/'hoan",    "Siva A/L Ram", "Devi d/o Ram",   "Ali @ Abu",   "Karonhia:ke", "William \"Bill\"",
        "Pere Ferrer", "Ama Nan",      "Baba Na",        "Anne Unkel",  "Cha Min-ho",  "Mari Parent",
        "แม่นมาศ",      "أم كلثوم",     "Madre de Dios"}) {
    EXPECT_FALSE(HasSignOfNoName(name)) << name;
    EXPECT_FALSE(SaysUnknownRelative(name)) << name;
    EXPECT_FALSE(IsHalfUnknown(name)) << name;
  }
}

TEST(OddNames, AnUnknownRelativeIsFoundInEachLanguage) {
  for (const char* const text : {"Father unknown",
                                 "Unknown (mother)",
                                 "Father's name not stated",
                                 "Père inconnu",
                                 "MERE INCONNUE",
                                 "de père non dénommé",
                                 "Padre desconocido",
                                 "Pai não declarado",
                                 "مجهول الأب",
                                 "الأم غير معروفة",
                                 "ไม่ปรากฏบิดา",
                                 "পিতা অজ্ঞাত",
                                 "মায়ের নাম অজানা",
                                 "Không rõ cha",
                                 "Hindi alam ang ama",
                                 "Baba hajulikani",
                                 "Ayah tidak diketahui",
                                 "Vater unbekannt",
                                 "Madre ignota",
                                 "Отец неизвестен",
                                 "Babası bilinmiyor",
                                 "पिता अज्ञात",
                                 "父亲不详"})
    EXPECT_TRUE(SaysUnknownRelative(text)) << text;
}

TEST_F(OddTable, SignsGiveAMappingAWarningAndAProposalAQuestion) {
  const std::string table = WithSurname("VALDRIN*ODILE MARIE/");
  Read(table);
  EXPECT_THAT(Values("family_name"), ElementsAre("VALDRIN*ODILE MARIE/"));
  EXPECT_THAT(Warnings(), ElementsAre("2 Surname sign_in_name"));

  EXPECT_THAT(Propose(table), ElementsAre("titles:signs=refuse"));
  EXPECT_THAT(Refusals(), ElementsAre("2 Surname sign_in_name"));
  EXPECT_THAT(Propose(table, {{"titles:signs", "keep"}}), IsEmpty());
  EXPECT_THAT(Warnings(), IsEmpty());
  Remember();
  EXPECT_THAT(Propose(table), IsEmpty());
}

TEST_F(OddTable, AnUnknownFatherGivesAMappingAWarningAndAProposalAQuestion) {
  const std::string table = WithFather("Père inconnu");
  Propose(WithFather("Père", "inconnu"));
  EXPECT_THAT(Warnings(), ElementsAre("3 Father's surname looks_like_none"));

  // The words first occur in a later export.
  Propose(WithFather("Mesk", "Olav"));
  Remember();
  Read(table, mapping_);
  EXPECT_THAT(Values("father_family_name"), ElementsAre("Orlan", "Père inconnu"));
  EXPECT_THAT(Warnings(), ElementsAre("3 Father's surname looks_like_none"));

  EXPECT_THAT(Propose(table), ElementsAre("none:Father's surname:Père inconnu=yes"));
  EXPECT_THAT(Values("father_family_name"), ElementsAre("Orlan", ""));
  EXPECT_THAT(Warnings(), IsEmpty());
}

TEST_F(OddTable, BothHalvesOfAnUnknownFatherAreInDoubt) {
  Propose(WithFather("Mesk", "Olav"));
  Read(WithFather("Père", "inconnu"), mapping_);
  EXPECT_THAT(Warnings(),
              ElementsAre("3 Father's first name looks_like_none", "3 Father's surname looks_like_none"));
}

TEST_F(OddTable, AMarkOfCancellationIsNoTitleToRemove) {
  EXPECT_THAT(Propose(WithSurname("Orlan (cancelled)")), IsEmpty());
  EXPECT_THAT(Warnings(), ElementsAre("2 Surname marked_row"));
}

TEST_F(OddTable, ASpareDateIsNoDateOfRegistrationInSilence) {
  for (const std::string heading : {"Licence expiry date", "Export date", "Certificate printed on",
                                    "Date certificate printed", "Registration expiry date", "Date"}) {
    EXPECT_THAT(Propose(MarriagesWithDate(heading)), ElementsAre("attribute:registration_date=" + heading));
    EXPECT_THAT(Values("registration_date"), ElementsAre("2021-03-28", "2021-04-29"));
    EXPECT_TRUE(IsHeldBack()) << heading;
  }
  EXPECT_THAT(Propose(MarriagesWithDate("Registered on")), IsEmpty());
  EXPECT_FALSE(IsHeldBack());
}

TEST_F(OddTable, TheWarningOfASpareDateLastsUntilSomebodyAnswers) {
  const std::string table = MarriagesWithDate("Licence expiry date");
  Propose(table);
  const size_t start = mapping_.find(kRequiredQuestion);
  const std::string before = mapping_.substr(0, start), after = mapping_.substr(mapping_.find('\n', start));
  Read(table, before + after);
  EXPECT_THAT(Warnings(), IsEmpty());
  // Earlier releases wrote these comments, and published without an answer.
  for (const char* const comment :
       {"# please check", "# please check the column: only its cells suggest it"}) {
    Read(table, absl::StrCat(before, comment, after));
    EXPECT_THAT(Warnings(), ElementsAre("1 Licence expiry date guessed_date"));
    Remember();
    EXPECT_THAT(Propose(table), ElementsAre("attribute:registration_date=Licence expiry date"));
    EXPECT_TRUE(IsHeldBack());
  }

  EXPECT_THAT(Propose(table, {{"attribute:registration_date", "Licence expiry date"}}), IsEmpty());
  EXPECT_THAT(Warnings(), IsEmpty());
  EXPECT_THAT(Propose(table, {{"attribute:registration_date", "same:marriage_date"}}), IsEmpty());
  EXPECT_THAT(Values("registration_date"), ElementsAre("2021-01-13", "2021-02-14"));
  EXPECT_THAT(Warnings(), IsEmpty());
}

TEST_F(OddTable, AProposalKeepsALegalSurnameUnlessItContinuesAMappingThatCutsIt) {
  const std::string table =
      WithSurname("Orlan (deceased)") + "83,23/03/2024,Valdrin dit Lacombe,Cai,M,15/02/2024\n";
  EXPECT_THAT(Propose(table), ElementsAre("titles=remove"));
  EXPECT_THAT(Values("family_name"), ElementsAre("Orlan", "Valdrin dit Lacombe"));
  EXPECT_THAT(Warnings(), IsEmpty());
  EXPECT_THAT(Propose(WithSurname("Valdrin dite Lacombe")), IsEmpty());
  EXPECT_THAT(Warnings(), IsEmpty());

  Read(table, absl::StrReplaceAll(kEarlierMapping, {{R"("Surname")", R"("Surname", remove_titles = true)"}}));
  EXPECT_THAT(Values("family_name"), ElementsAre("Orlan", "Valdrin"));
  EXPECT_THAT(Warnings(), ElementsAre("3 Surname surname_cut"));
  Remember();
  Propose(table);
  EXPECT_THAT(Values("family_name"), ElementsAre("Orlan", "Valdrin"));
}

TEST_F(OddTable, ABirthdayOf1905ThatNoSpreadsheetHasWrittenGetsNoWarning) {
  Propose(
      "Registration number,Date of registration,Surname,First names,Sex,Date of birth,Date of death\n"
      "91,19850315,Orlan,Ada,F,19050613,19850314\n92,19850316,Mesk,Bea,F,19110214,19850315\n");
  EXPECT_THAT(Values("birth_date"), ElementsAre("1905-06-13", "1911-02-14"));
  EXPECT_THAT(Warnings(), IsEmpty());
  Read(
      "Entry No.,Registered on,Surname,Given names,Sex,Day,Month,Year\n91,15/06/1905,Orlan,Ada,F,13,6,1905\n",
      absl::StrReplaceAll(kEarlierMapping,
                          {{R"(column = "Date of birth")", R"(columns = ["Day", "Month", "Year"])"}}));
  EXPECT_THAT(Warnings(), ElementsAre("2 Registered on year_as_day"));
}

}  // namespace
}  // namespace symbolon::office
