// Checks that a table is read as its rows state it, and not as its first rows suggest.

#include <gmock/gmock.h>

#include "identity/canonical/name_titles.h"
#include "tests/identity/made_zone.h"
#include "tests/office/import/xlsx.h"
#include "tests/office/real_export.h"

namespace symbolon::office {
namespace {

using identity::MadeZone;
using testing::ElementsAre;
using testing::IsEmpty;

class StatedValues : public RealExport {
 protected:
  static std::string Births(const std::string& rows, const std::string& more = "") {
    return fmt::format("Entry No.,Registered on,Surname,Given names,Sex,Date of birth{}\n{}", more, rows);
  }
  static std::string Documents(const std::vector<std::pair<MadeZone, const char*>>& rows) {
    std::string table = "Surname,Given names,Sex,Date of birth,Expiry date,MRZ\n";
    for (const auto& [zone, expiry] : rows)
      table += fmt::format("Suk,Mali,F,1980-02-15,{},{}\n", expiry, zone.Text(""));
    return table;
  }
};

TEST_F(StatedValues, ARowThatDescribesTheColumnsBelongsToTheHeader) {
  const std::string row = "7,20/03/2024,Moyo,Tendai,F,14/02/2024\n";
  for (const char* const hints :
       {"1,2,3,4,5,6\n", "#id,#date+entry,#name+last,#name+first,#sex,#date+birth\n",
        ",dd/mm/yyyy,,,M or F,dd/mm/yyyy\n",
        "Numéro,Date d'enregistrement,Nom,Prénoms,Sexe,Date de naissance\n"}) {
    Read(Births(hints + row));
    EXPECT_THAT(Warnings(), ElementsAre("2  describing_row")) << hints;
    EXPECT_THAT(Propose(Births(hints + row)), IsEmpty()) << hints;
    EXPECT_THAT(Refusals(), IsEmpty()) << hints;
    EXPECT_THAT(Values("given_name"), ElementsAre("Tendai")) << hints;
  }
  Read(Births(",,Date,Max,F,unknown\n" + row));
  EXPECT_EQ(survey_.bad, 1U);
}

TEST_F(StatedValues, ACardMayHaveNoEnd) {
  const auto cards = [](const char* expiry) {
    return fmt::format(
        "Document number,Surname,Given names,Sex,Date of birth,Date of issue,Expiry date,Issuing country\n"
        "K1,Suk,Mali,F,15/02/1950,16/03/2022,{},THA\nK2,Suk,Dao,F,15/02/1990,16/03/2022,15/03/2031,THA\n",
        expiry);
  };
  for (const char* const text :
       {"99999999", "ตลอดชีพ", "31/12/2999", "9999-12-31 00:00:00", "Không thời hạn"}) {
    EXPECT_THAT(Propose(cards(text)), IsEmpty()) << text;
    EXPECT_THAT(Values("expiry_date"), ElementsAre("", "2031-03-15")) << text;
  }
  EXPECT_THAT(Propose(cards("toistaiseksi")), ElementsAre("none:Expiry date:toistaiseksi=no"));
}

TEST_F(StatedValues, ATravelDocumentWithoutAnEndGetsADateThatEveryReleaseReads) {
  Propose(Documents({{{"IDMDA", "K1", "<<<<<<"}, ""},
                     {{"IDVNM", "K2", "991231"}, "lifelong"},
                     {{"P<THA", "K3", "991231"}, "1999-12-31"},
                     {{"P<THA", "K4"}, "lifelong"},
                     {{"IDMDA", "K5", "<<<<<<"}, "2020-01-15"}}));
  EXPECT_THAT(Values("expiry_date"), ElementsAre("2099-12-31", "2099-12-31", "1999-12-31"));
  EXPECT_THAT(Refusals(),
              ElementsAre("5 Expiry date mrz_contradicts_row", "6 Expiry date mrz_contradicts_row"));
  Read(Documents({{{"P<THA", "K3", "981231"}, "981231"}, {{"IDTHA", "K4", "471231"}, "471231"}}),
       absl::StrReplaceAll(
           mapping_, {{R"("Expiry date", format = "YYYY-MM-DD")", R"("Expiry date", format = "MRZ")"}}));
  EXPECT_THAT(Values("expiry_date"), ElementsAre("1998-12-31", "2047-12-31"));
}

TEST_F(StatedValues, EachZoneGivesItsOwnCodeAndNationality) {
  Propose(Documents({{{}, "2034-08-10"}}));
  Read(Documents({{{"PDTHA", "K1"}, "2034-08-10"},
                  {{"PTTHA", "K2", "340810", "XXX"}, "2034-08-10"},
                  {{"PSTHA", "K3", "340810", "XXA"}, "2034-08-10"}}),
       mapping_);
  EXPECT_THAT(Values("document_code"), ElementsAre("PD", "PT", "PS"));
  EXPECT_THAT(Values("nationality"), ElementsAre("THA", "XXX", "XXA"));
  EXPECT_THAT(Warnings(), IsEmpty());
}

TEST_F(StatedValues, AnUnforeseenMarkOfAnEstimateNeverMeansNo) {
  const auto births = [](const char* first, const char* second) {
    return Births(
        fmt::format("1,2024-03-20,Moyo,Rudo,F,2007-01-01,{}\n2,2024-03-20,Dube,Farai,M,2011-01-01,{}\n",
                    first, second),
        ",DOB estimated");
  };
  EXPECT_THAT(Propose(births("No", "N")), IsEmpty());
  Read(births("TRUE", "Y"), mapping_);
  EXPECT_THAT(Values("birth_date"), ElementsAre("2007-XX-XX", "2011-XX-XX"));
  Read(births("circa", "0"), mapping_);
  EXPECT_THAT(Warnings(), ElementsAre("2 DOB estimated not_foreseen"));
  Read(births("circa", "Yes"),
       absl::StrReplaceAll(mapping_, {{"drop_below", "keep_day_if = ['*'], drop_below"}}));
  EXPECT_THAT(Values("birth_date"), ElementsAre("2007-01-01", "2011-XX-XX"));
  EXPECT_THAT(Propose(births("circa", "card")), ElementsAre("estimated:circa=", "estimated:card="));
  Propose(births("circa", "card"), {{"estimated:circa", "yes"}, {"estimated:card", "no"}});
  EXPECT_THAT(Values("birth_date"), ElementsAre("2007-XX-XX", "2011-01-01"));
  EXPECT_THAT(Warnings(), IsEmpty());
}

TEST_F(StatedValues, TitlesAreAskedAboutOrWarnedOf) {
  const std::string table =
      Births("1,20/03/2024,Moyo,Miss Rudo,F,14/02/2024\n2,20/03/2024,Dube,Baby of Chipo,M,15/02/2024\n");
  EXPECT_THAT(Propose(table), ElementsAre("titles=remove"));
  EXPECT_THAT(Values("given_name_latin"), ElementsAre("RUDO", ""));
  Propose(table, {{"titles", "keep"}});
  EXPECT_THAT(Values("given_name"), ElementsAre("Miss Rudo", "Baby of Chipo"));
  EXPECT_THAT(Warnings(), IsEmpty());
  Read(table);
  EXPECT_THAT(Warnings(), ElementsAre("2 Given names title_in_name", "3 Given names title_in_name"));
  for (const auto& [written, name] : std::map<std::string, std::string>{{"Late Mr. Tendai", "Tendai"},
                                                                        {"Rudo alias Ruth", "Rudo"},
                                                                        {"Not yet named", ""},
                                                                        {"Farai (deceased)", "Farai"},
                                                                        {"ด.ญ.มะลิ", "มะลิ"},
                                                                        {"นางสาวดาว", "ดาว"},
                                                                        {"นายิกา", "นายิกา"},
                                                                        {"Master", "Master"},
                                                                        {"Missy Late", "Missy Late"}})
    EXPECT_EQ(identity::WithoutTitles(written), name);
}

TEST_F(StatedValues, AFormerNameIsAnAlternativeAndNoPart) {
  for (const std::string names : {"Maiden name,Surname,Given names", "Nom de naissance,Nom,Prénoms"}) {
    EXPECT_THAT(Propose("Entry No.,Registered on," + names +
                        ",Sex,Date of birth,Date of "
                        "death\n1,20/03/2024,Dube,Moyo,Rudo,F,14/02/1944,18/03/2024\n2,20/03/"
                        "2024,,Ncube,Farai,M,15/02/1941,19/03/2024\n"),
                ElementsAre(testing::StartsWith("join:family_name=")));
    EXPECT_THAT(Values("family_name"), ElementsAre("Moyo", "Ncube")) << names;
  }
}

TEST_F(StatedValues, AFontFromBeforeUnicodeGetsAWarning) {
  for (const std::string font : {"VNI-Helve", "SutonnyMJ", ".VnTime", "Calibri", "SutonnyOMJ"}) {
    Xlsx book;
    book.AddSheet("Births", book.Texts({"Entry No.", "Registered on", "Surname", "Given names", "Sex",
                                        "Date of birth"}) +
                                book.Texts({"1", "20/03/2024", "Ali", "Kwig", "M", "14/02/2024"}));
    auto parts = book.Parts();
    absl::StrReplaceAll(
        {{"<numFmts>", fmt::format("<fonts><font><name val='{}'/></font></fonts><numFmts>", font)}},
        &parts["xl/styles.xml"]);
    Read(Zipped(parts));
    EXPECT_EQ(std::ranges::count(Warnings(), "2 Given names legacy_font"),
              font == "Calibri" || font == "SutonnyOMJ" ? 0 : 1)
        << font;
  }
}

}  // namespace
}  // namespace symbolon::office
