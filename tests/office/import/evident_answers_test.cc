// A person at a terminal is asked only what the table leaves in doubt, and always about a possible status.

#include "tables/proposal/evident_answers.h"

#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "tables/proposal/proposal.h"
#include "tables/proposal/question.h"
#include "tables/proposal/table_sample.h"
#include "tables/table/table_row.h"

namespace symbolon::office {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

// Returns the open questions that have no evident answer. "unused" is followed by the choices besides "none".
std::vector<std::string> AskedOfPerson(const std::string& table, const Answers& answers = {}) {
  ProposalOptions options{.record_type = "", .country = "", .find_provinces = {}, .answers = answers};
  for (;;) {
    const Proposal proposal = ProposeMapping(ReadTableSample(FileOfBytes(table)).value(), options).value();
    const size_t answered = options.answers.size();
    std::vector<std::string> asked;
    for (const Question& question : proposal.questions) {
      if (!question.open) continue;
      if (const std::optional<std::string> answer = EvidentAnswer(proposal, question)) {
        options.answers[question.id] = *answer;
        break;
      }
      asked.push_back(question.id);
      for (const Question::Choice& choice : WithPlausibleChoices(proposal, question).choices) {
        if (question.id == "unused" && choice.answer != "none") asked.push_back(choice.answer);
      }
    }
    if (options.answers.size() == answered) return asked;
  }
}

// `column` has a heading and three cells.
std::string BirthsWithColumn(const std::vector<std::string>& column) {
  std::vector<std::string> rows = {
      "Entry No.;Registered on;Name;Sex;Date of birth;Place of birth", "11;22/06/2025;Amina;F;13/06/2025;Voi",
      "12;23/06/2025;Brian Wafula;M;14/06/2025;Voi", "13;24/06/2025;Cecilia Njeri;F;15/06/2025;Voi"};
  for (size_t i = 0; i < rows.size(); ++i) rows[i] += ";" + column[i];
  return absl::StrJoin(rows, "\n") + "\n";
}

TEST(EvidentAnswers, AColumnThatHoldsSomethingElseIsNoStatus) {
  for (const char* const heading : {"Sub-County", "Agama", "Profissão", "Livro", "UF", "Funeral director"})
    EXPECT_THAT(AskedOfPerson(BirthsWithColumn({heading, "Qa", "Qb", "Qa"})), IsEmpty()) << heading;
  EXPECT_THAT(AskedOfPerson(BirthsWithColumn({"Status", "Married", "Widowed", "Never married"})), IsEmpty());
}

TEST(EvidentAnswers, NoPossibleStatusIsPassedOver) {
  const std::vector<std::vector<std::string>> columns = {{"Tila", "A", "B", "A"},
                                                         {"Status", "A", "A", "A"},
                                                         {"Status", "Married", "Struck off", "Married"},
                                                         {"Stand", "A", "B", "A"},
                                                         {"Remarks", "", "not valid", ""},
                                                         {"Estado", "1", "0", "1"},
                                                         {"State", "A", "B", "A"},
                                                         {"Type", "A", "B", "A"},
                                                         {"Remarks", "", "see file 12", ""},
                                                         {"Time of withdrawal", "", "10:15", ""},
                                                         {"Place of annulment", "", "Voi", ""},
                                                         {"登记状态", "有效", "注销", "有效"},
                                                         {"Sub-County", "Voi", "Voi (cancelled)", "Voi"}};
  for (const std::vector<std::string>& column : columns) {
    EXPECT_THAT(AskedOfPerson(BirthsWithColumn(column)), ::testing::Contains("status:" + column[0]))
        << column[0] << " " << column[2];
  }
}

TEST(EvidentAnswers, AColumnWithAWordOfStatusIsTheGuess) {
  const ProposalOptions options{.record_type = "birth", .country = "", .find_provinces = {}};
  for (const std::vector<std::string>& column :
       std::vector<std::vector<std::string>>{{"Standing", "In force", "Gone", "In force"},
                                             {"Standing", "", "Entry cancelled by order 14", ""}}) {
    const Proposal proposal =
        ProposeMapping(ReadTableSample(FileOfBytes(BirthsWithColumn(column))).value(), options).value();
    const auto unused = std::ranges::find(proposal.questions, "unused", &Question::id);
    ASSERT_NE(unused, proposal.questions.end());
    EXPECT_EQ(WithPlausibleChoices(proposal, *unused).answer, "status:Standing") << column[2];
  }
}

TEST(EvidentAnswers, OnlyUnknownWordsOfAStatusAreAsked) {
  EXPECT_THAT(AskedOfPerson(BirthsWithColumn({"Status", "Valid", "Cancelled", "Sealed"}),
                            {{"unused", "status:Status"}}),
              ElementsAre("status:Status:Sealed"));
}

TEST(EvidentAnswers, AFurtherDateLeavesTheTypeInDoubt) {
  EXPECT_THAT(AskedOfPerson(BirthsWithColumn({"Zgon", "20/06/2025", "21/06/2025", "22/06/2025"})),
              ElementsAre("type"));
}

TEST(EvidentAnswers, AGestationalAgeIsNoSignOfDeaths) {
  const ProposalOptions options{.record_type = "", .country = "", .find_provinces = {}};
  const std::string table = BirthsWithColumn({"Gest. age", "39", "40", "37"});
  EXPECT_EQ(ProposeMapping(ReadTableSample(FileOfBytes(table)).value(), options).value().type->name, "birth");
}

TEST(EvidentAnswers, CountiesWithoutCodesAreNoProvinces) {
  const auto columns = [](const std::string& table) {
    const ProposalOptions options{.record_type = "", .country = "", .find_provinces = {}};
    return ColumnsWithoutProvinces(
        ProposeMapping(ReadTableSample(FileOfBytes(table)).value(), options).value());
  };
  EXPECT_THAT(columns(BirthsWithColumn({"County of birth", "Cook", "Lake", "Cook"})),
              ElementsAre("County of birth"));
  EXPECT_THAT(columns(BirthsWithColumn({"County of birth", "KE-30", "KE-28", "Cook"})), IsEmpty());
}

TEST(EvidentAnswers, OneAnswerTellsAllDatesAndBothSexes) {
  const std::string table =
      "Birth registration number;Registered on;Surname;Given names;Sex;Date of birth\n"
      "11;03/06/2025;Okoth;Amina;2;01/06/2025\n12;04/06/2025;Wafula;Brian;1;02/06/2025\n";
  EXPECT_THAT(AskedOfPerson(table), ::testing::SizeIs(4));
  EXPECT_THAT(AskedOfPerson(table, {{"date:Date of birth", "DD/MM/YYYY"}, {"sex:1", "M"}}), IsEmpty());
  EXPECT_THAT(AskedOfPerson(absl::StrReplaceAll(table, {{";2;", ";9;"}}),
                            {{"date:Date of birth", "DD/MM/YYYY"}, {"sex:1", "M"}}),
              ElementsAre("sex:9"));
}

TEST(EvidentAnswers, OrdinaryRegistersNeedNoQuestion) {
  for (const char* const table :
       {"Matrícula;Data do registro;Nome do registrado;Sexo;Data de nascimento;Nome da mãe\n"
        "1/24;15/03/2024;MARIA DOS SANTOS;F;13/03/2024;ANA DOS SANTOS\n2/24;16/03/2024;JOÃO "
        "LIMA;M;14/03/2024;EVA LIMA\n",
        "Registernummer;Beurkundungsdatum;Familienname;Vornamen;Geschlecht;Geburtsdatum;Standesamt\n"
        "1/24;15.03.2024;Koch;Mia;w;13.03.2024;Köln\n2/24;16.03.2024;Weiß;Ben;m;14.03.2024;Köln\n",
        "Numero atto;Data di registrazione;Cognome;Nome;Sesso;Data di nascita;Data del decesso\n"
        "1/24;15/03/2024;Rossi;Ada;F;13/03/1940;13/03/2024\n2/24;16/03/2024;Conti;Ugo;M;14/03/1950;14/03/"
        "2024\n",
        "Номер записи;Дата регистрации;ФИО;Пол;Дата рождения\n"
        "1/24;15.03.2024;Ким Анна;Ж;13.03.2024\n2/24;16.03.2024;Юдин Ян;М;14.03.2024\n",
        "Kayıt No;Kayıt Tarihi;Adı;Soyadı;Cinsiyeti;Doğum Tarihi\n"
        "1/24;15.03.2024;Elif;Kaya;K;13.03.2024\n2/24;16.03.2024;Can;Demir;E;14.03.2024\n",
        "登记编号;登记日期;姓名;性别;出生日期;母亲姓名\n"
        "1/24;2024-03-15;张丽;女;2024-03-13;刘芳\n2/24;2024-03-16;杨洋;男;2024-03-14;周梅\n"})
    EXPECT_THAT(AskedOfPerson(table), IsEmpty()) << table;
}

}  // namespace
}  // namespace symbolon::office
