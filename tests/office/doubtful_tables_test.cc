// Tables on which a guess would go wrong: the proposal asks, and its answers give the right records.

#include <gmock/gmock.h>

#include "tables/proposal/status_shape.h"
#include "tables/spoilt_cell.h"
#include "tests/office/import/xlsx.h"
#include "tests/office/real_export.h"

namespace symbolon::office {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class DoubtfulTable : public RealExport {
 protected:
  // Three births with further columns, each with its name and cells, and with some texts replaced.
  static std::string Births(const std::vector<Lines>& more,
                            const std::map<std::string, std::string>& replaced = {}) {
    Lines rows = {"Entry No.,Registered on,Surname,Given names,Sex,Date of birth",
                  "31,22/06/2025,Köhler,Aisha,F,13/06/2025", "32,23/06/2025,Jäger,Mohamed,M,14/06/2025",
                  "33,24/06/2025,Weiß,Yasmin,F,15/06/2025"};
    for (const Lines& column : more) {
      for (size_t i = 0; i < rows.size(); ++i) rows[i] += "," + column[i];
    }
    return absl::StrReplaceAll(fmt::format("{}\n", fmt::join(rows, "\n")), replaced);
  }
  static Answers Said(const Lines& all) {
    Answers answers;
    for (const std::string& one : all) EXPECT_TRUE(AddAnswer(one, answers).ok()) << one;
    return answers;
  }
  static absl::StatusOr<Proposal> Proposed(const std::string& table, const Lines& said) {
    return ProposeMapping(ReadTableSample(FileOfBytes(table)).value(),
                          {.record_type = "", .country = "", .find_provinces = {}, .answers = Said(said)});
  }
  static Lines Needs(const std::string& table, const Lines& said) {
    const Proposal proposal = Proposed(table, said).value();
    Lines needs;
    for (const Question& question : proposal.questions) {
      if (question.open && question.kind == Question::Kind::kAttribute) needs.push_back(question.text);
    }
    return needs;
  }
  // A row for each digit: 0 is plain, 1 grey, 2 red, 3 has a red font, and 4 is black on white.
  static std::map<std::string, std::string> Coloured(const std::string& styles) {
    Xlsx book;
    std::string rows =
        book.Texts({"Entry No.", "Registered on", "Surname", "Given names", "Sex", "Date of birth"});
    for (size_t i = 0; i < styles.size(); ++i) {
      rows += absl::StrReplaceAll(book.Texts({std::to_string(i + 1), "22/06/2025", "Roth", "Ida", "F",
                                              fmt::format("{}/05/2025", i + 13)}),
                                  {{"<c ", fmt::format("<c s='{}' ", styles[i])}});
    }
    book.AddSheet("Births", rows);
    auto parts = book.Parts();
    parts["xl/styles.xml"] = R"(<s><fonts><font><color theme="1"/></font><font><color rgb="FFC00000"/></font>
      <font><color rgb="FF000000"/></font></fonts><fills><fill/><fill><fgColor theme="0" tint="-0.15"/></fill>
      <fill><fgColor indexed="10"/></fill><fill><fgColor rgb="FFFFFFFF"/></fill></fills>
      <cellXfs><xf/><xf fillId="1"/><xf fillId="2"/><xf fontId="1"/><xf fontId="2" fillId="3"/></cellXfs></s>)";
    return parts;
  }
};

TEST_F(DoubtfulTable, OneUnknownCodeForASexPutsAllInDoubt) {
  const std::string table = Births({}, {{",F,", ",N,"}, {",M,", ",F,"}});
  EXPECT_THAT(Propose(table), ElementsAre("sex:F=F", "sex:N="));
  Propose(table, Said({"sex:N=F", "sex:F=F"}));
  EXPECT_THAT(Warnings(), ElementsAre("1 Sex other_sex_codes"));
  EXPECT_FALSE(survey_.unreadable);
  Remember();
  EXPECT_THAT(Propose(table), ElementsAre("sex:F=F", "sex:N=F"));
  EXPECT_THAT(Propose(table, Said({"sex:N=F", "sex:F=M"})), IsEmpty());
  EXPECT_THAT(Values("sex"), ElementsAre("F", "M", "F"));
  EXPECT_THAT(Warnings(), IsEmpty());
}

TEST_F(DoubtfulTable, AnOfficialsColumnMayBeAStatus) {
  lists_all_ = true;
  EXPECT_THAT(Propose(Births({{"Registrar's ruling", "upheld", "quashed", "upheld"}})),
              ElementsAre("unused=none"));
  EXPECT_THAT(Propose(Births({{"Registrar", "Otieno", "Void", "Otieno"}})),
              Contains("unused=status:Registrar"));
  EXPECT_THAT(Propose(Births({{"Mother's occupation", "nurse", "farmer", "nurse"}})), IsEmpty());
}

TEST_F(DoubtfulTable, EveryColumnThatIsNamedAsAStatusCounts) {
  const std::string table = Births({{"stage", "open", "shut", "open"}, {"purged", "0", "0", "1"}});
  Propose(table, Said({"unused=status:stage", "unused=status:purged", "status:stage:open=valid",
                       "status:stage:shut=leave_out"}));
  EXPECT_THAT(Values("given_name"), ElementsAre("Aisha"));
  EXPECT_FALSE(Proposed(table, {"unused=status:stag", "unused=status:purged"}).ok());
}

TEST_F(DoubtfulTable, TheUsualDateHasAnAnswerOfItsOwn) {
  for (const std::string usual : {"9999-12-31", "31/12/2999", "4712-12-31 00:00:00", "2050-06-30"}) {
    EXPECT_TRUE(MayBeStatus({.name = "ends", .values = {{usual, 80}, {"2025-07-19", 1}}, .filled = 81}, 81));
    EXPECT_THAT(Propose(Births({{"ends", usual, "2025-07-19", usual}}), Said({"unused=status:ends"})),
                ElementsAre("status:ends:" + usual + "=valid", "status:ends:*="));
    EXPECT_THAT(Values("given_name"), ElementsAre("Aisha", "Yasmin"));
  }
  EXPECT_FALSE(MayBeStatus(
      {.name = "typed", .values = {{"2025-07-18 10:15", 9}, {"2025-07-19 11:20", 9}}, .filled = 18}, 18));
}

TEST_F(DoubtfulTable, DatesOfDeletionMayFillMostRows) {
  SampleColumn column{.name = "deleted_at", .filled = 25};
  for (int day = 1; day <= 25; ++day) column.values.emplace_back(fmt::format("2025-07-{:02}", day), 1);
  EXPECT_TRUE(MayBeStatus(column, 30));
  column.name = "typed_at";
  EXPECT_FALSE(MayBeStatus(column, 30));
}

TEST_F(DoubtfulTable, CellsAreSpoiltInOtherLanguagesToo) {
  const auto why = [](const char* text) { return WhySpoilt(text, CellKind::kText, CellContent::kNumber); };
  for (const char* const text : {"#NV", "#N/D", "#¡REF!", "#¿NOMBRE?", "#DIV/0!", "Err:502"})
    EXPECT_EQ(why(text), identity::RejectCode::kSpreadsheetError) << text;
  for (const char* const text : {"103,0", "1.2345678E7", "1.2E+8"})
    EXPECT_EQ(why(text), identity::RejectCode::kChangedNumber) << text;
  for (const char* const text : {"#103", "103.00", "12E7", "1.2E2024", "A.12E7"})
    EXPECT_FALSE(why(text)) << text;
}

TEST_F(DoubtfulTable, ColoursAndNotesMarkARowButStripesDoNot) {
  for (const char* const styles : {"010101", "1010", "00110011", "1111", "0040"}) {
    Read(Zipped(Coloured(styles)));
    EXPECT_THAT(Warnings(), IsEmpty()) << styles;
  }
  for (const char* const styles : {"002000", "003", "012101", "11211"}) {
    Read(Zipped(Coloured(styles)));
    EXPECT_THAT(Warnings(), ElementsAre("4  marked_row")) << styles;
  }
  Read(Zipped(Coloured("020200")));
  EXPECT_THAT(Warnings(), ElementsAre("3  marked_row", "5  marked_row"));
  auto parts = Coloured("000");
  parts["xl/worksheets/_rels/sheet1.xml.rels"] =
      R"(<r><Relationship Id="n" Type="x/comments" Target="../notes.xml"/></r>)";
  parts["xl/notes.xml"] = R"(<comments><comment ref="A1"/><comment ref="C3"/></comments>)";
  Read(Zipped(parts));
  EXPECT_THAT(Warnings(), ElementsAre("3  marked_row"));
}

TEST_F(DoubtfulTable, BothNamesAreAskedFor) {
  const std::string table = Births({}, {{"Surname", "Sukunimi"}, {"Given names", "Nome"}});
  EXPECT_THAT(Propose(table), ElementsAre("attribute:given_name="));
  EXPECT_THAT(mapping_, HasSubstr("# please check: most tables have it"));
  EXPECT_THAT(Needs(table, {"attribute:given_name=Nome"}), ElementsAre("family_name"));
  EXPECT_THAT(Needs(table, {"attribute:given_name=none"}), IsEmpty());
  EXPECT_THAT(Propose(table, Said({"attribute:given_name=Nome", "attribute:family_name=Sukunimi"})),
              IsEmpty());
  EXPECT_THAT(Values("family_name"), ElementsAre("Köhler", "Jäger", "Weiß"));
  EXPECT_THAT(Values("given_name"), ElementsAre("Aisha", "Mohamed", "Yasmin"));
  EXPECT_FALSE(Proposed(table, {"attribute:given_name=Nomi"}).ok());
}

TEST_F(DoubtfulTable, NamesAreNoPartOfANumber) {
  EXPECT_THAT(Propose(Births({{"Anne Adı", "Sema", "Derya", "Sema"}, {"Officer", "Kaya", "Kaya", "Demir"}})),
              IsEmpty());
  EXPECT_THAT(Values("registration_number"), ElementsAre("31", "32", "33"));
  EXPECT_THAT(Needs(Births({{"Nume", "Popa", "Radu", "Stan"}}, {{"Entry No.", "Poziția"}}), {}),
              ElementsAre("registration_number"));
}

TEST_F(DoubtfulTable, TwoSpellingsAreNeverJoined) {
  EXPECT_THAT(Propose(Births({{"Last name", "KOEHLER", "JAEGER", "WEISS"}})), IsEmpty());
  EXPECT_THAT(Values("family_name"), ElementsAre("Köhler", "Jäger", "Weiß"));
  EXPECT_THAT(Values("given_name_latin"), ElementsAre("AISHA", "MOHAMED", "YASMIN"));
  const std::string table = Births({{"Prénom", "Aïcha", "Muhammad", "Jasmine"}});
  EXPECT_THAT(Propose(table), ElementsAre("join:given_name=Given names"));
  Propose(table, Said({"join:given_name=Prénom"}));
  EXPECT_THAT(Values("given_name"), ElementsAre("Aïcha", "Muhammad", "Jasmine"));
  EXPECT_FALSE(Proposed(table, {"join:given_name=all"}).ok());
  Propose(Births({{"Apellido materno", "Köhler", "Jäger", "Soto"}}));
  EXPECT_THAT(Values("family_name"), ElementsAre("Köhler Köhler", "Jäger Jäger", "Weiß Soto"));
}

TEST_F(DoubtfulTable, WhatAMappingNeedsIsAskedUnlessTheCellsProveIt) {
  const std::string cards =
      Births({}, {{"Entry No.", "Document number"}, {"Registered on", "Date of issue"}});
  EXPECT_THAT(Needs(cards, {}), ElementsAre("issuing_country"));
  EXPECT_THAT(Propose(cards, Said({"attribute:issuing_country=all:AUT"})), IsEmpty());
  EXPECT_THAT(Values("issuing_country"), ElementsAre("AUT", "AUT", "AUT"));
  const std::string table = Births({{"Nationality", "Kenya", "Itävalta", "Kenya"}});
  EXPECT_THAT(Propose(table), ElementsAre("value:nationality:Itävalta="));
  EXPECT_THAT(Propose(table, Said({"value:nationality:Itävalta=AUT"})), IsEmpty());
  EXPECT_THAT(Values("nationality"), ElementsAre("KEN", "AUT", "KEN"));
  const std::string hash(96, 'a');
  EXPECT_THAT(MappingText(Proposed(Births({{"DG1", hash, hash, ""}}), {"type=travel_document"}).value()),
              HasSubstr("hash_algorithm = { const = \"sha384\" }\n"));
  EXPECT_THAT(Needs(Births({{"DG1", hash, hash.substr(32), ""}}), {"type=travel_document"}),
              Contains("hash_algorithm"));
}

}  // namespace
}  // namespace symbolon::office
