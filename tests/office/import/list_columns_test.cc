// Checks that each document on a list is read from its own columns.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <random>

#include "office/travellers/list_report.h"
#include "tests/office/import/xlsx.h"

namespace symbolon::office {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

absl::StatusOr<TravellerList> OneList(const std::string& text, const Answers& answers = {}) {
  return ReadTravellerList({{"list", text}}, {.answers = answers, .today = "2026-06-15"});
}

// Returns "STATE NUMBER EXPIRY" of each passport that is asked for, and then the ids of the unanswered questions.
std::vector<std::string> AskedFor(const std::string& text, const Answers& answers = {}) {
  const absl::StatusOr<TravellerList> list = OneList(text, answers);
  if (!list.ok()) return {std::string(list.status().message())};
  std::vector<std::string> all;
  for (const passports::Passport& one : PassportsToAsk(*list))
    all.push_back(fmt::format("{} {} {}", one.issuing_state, one.number, one.expiry_date));
  for (const Question& question : list->questions) {
    if (question.answer.empty()) all.push_back(question.id);
  }
  return all;
}

// The offices answer every number in the same way.
Json ReportOn(const std::string& text, passports::Outcome outcome = passports::Outcome::kNumberOnly) {
  const TravellerList list = OneList(text).value();
  EXPECT_FALSE(list.HasOpenQuestions());
  Json report = ListJson(list, nullptr);
  report.update(
      ListReportJson(list, SortFindings(list, {PassportsToAsk(list).size(), {.outcome = outcome}})));
  return report;
}

TEST(ListColumns, TheStateOfASeamansBookIsNotThePassports) {
  const std::string text =
      "Name,Nationality,Passport no,Valid until,Seaman's book no,Issuing state,Valid "
      "until\nCruz,PHL,P5500101,2031-02-14,S77,LBR,2029-01-15\n";
  EXPECT_THAT(AskedFor(text), ElementsAre("LBR P5500101 2031-02-14", "column:state"));
  EXPECT_THAT(AskedFor(text, {{"column:state", "Nationality"}}),
              ElementsAre("PHL P5500101 2031-02-14", "LBR P5500101 2031-02-14"));
  const Json report = ReportOn(text);
  EXPECT_EQ(report["people"][0]["documents"][0]["reason"], "unclear_state");
  EXPECT_EQ(report["unchecked"], Json({{"passports", 1}, {"visas", 0}, {"others", 1}}));
  EXPECT_EQ(report["columns"][0]["expiry"], "Valid until (4)");
}

TEST(ListColumns, OtherNumbersAndDatesAreNotThePassports) {
  // The only plain number is merely a second reading.
  EXPECT_THAT(AskedFor("Name,Issuing state,Employee ID no,Passport number and "
                       "expiry\nCruz,PHL,9917,\"P5500101\n14-Feb-2031\"\n"),
              ElementsAre("PHL P5500101 2031-02-14", "PHL 9917 "));
  for (const char* const columns :
       {"Passport no,Medical expiry,Passport expiry\nCruz,PHL,P5500101,2020-01-15,2031-02-14",
        "Passport no,Tanker course expiry,Expiry\nCruz,PHL,P5500101,2020-01-15,2031-02-14",
        "Passport no,Valid from,Valid to\nCruz,PHL,P5500101,2021-02-15,2031-02-14"})
    EXPECT_THAT(AskedFor(fmt::format("Name,Issuing state,{}\n", columns)),
                ElementsAre("PHL P5500101 2031-02-14"))
        << columns;
}

TEST(ListColumns, ASecondPassportIsCheckedOrCounted) {
  const std::string text = "Name,Passport no,Issuing state,2nd passport\nCruz,P5500101,PHL,X4400202\n";
  EXPECT_THAT(AskedFor(text), ElementsAre("PHL P5500101 ", "column:state:2nd passport"));
  EXPECT_EQ(ReportOn(text)["people"][0]["answer"], "not_checked");
  EXPECT_THAT(AskedFor(text, {{"column:state:2nd passport", "THA"}}),
              ElementsAre("PHL P5500101 ", "THA X4400202 "));
}

TEST(ListColumns, TheCellsShowWhetherAColumnHasAFurtherPassport) {
  for (const std::string name : {"Dual nationality passport", "Other travel document", "Passport with visa",
                                 "Passport no (other country)"})
    EXPECT_THAT(AskedFor("Name,Passport no,Issuing state," + name + "\nCruz,P5500101,PHL,X4400202\n"),
                ElementsAre("PHL P5500101 ", "column:state:" + name));
  EXPECT_THAT(
      AskedFor("Name,PP no,Issuing state,PP DOI,PP DOE\nCruz,P5500101,PH-菲律宾,2021-02-15,2031-02-14\n"),
      ElementsAre("PHL P5500101 2031-02-14"));
}

TEST(ListColumns, AnExpiryThatMayHavePassedIsNotPassedOver) {
  const auto answer_to = [](const char* heading, const char* cell) {
    return ReportOn(fmt::format("Name,Passport no,Issuing state,{}\nCruz,P1,PHL,{}\n", heading,
                                cell))["people"][0]["answer"];
  };
  for (const char* const cell : {"03/2023", "expired", "2023-03-15 (renewing)"})
    EXPECT_EQ(answer_to("Expiry", cell), "not_checked") << cell;
  EXPECT_EQ(answer_to("Expiry", "03/2033"), "number_matches");
  for (const char* const heading : {"DOE", "Good until"})
    EXPECT_EQ(answer_to(heading, "2023-03-15"), "not_checked") << heading;
}

TEST(ListColumns, EveryAnswerIsObeyedOrRemarkedOn) {
  EXPECT_THAT(AskedFor("Name,Passport no,Nationality\nCruz,P1,PHL\n", {{"nationality", "yes"}}),
              ElementsAre("PHL P1 "));
  const std::string text =
      "Name,Passport no,Issuing state,Expiry,Ref,Land,Ends\nCruz,P1,PHL,2031-02-14,X2,THA,2020-02-14\n";
  EXPECT_THAT(AskedFor(text, {{"column:number", "Ref"}, {"column:state", "Land"}, {"column:expiry", "Ends"}}),
              ElementsAre("PHL P1 2031-02-14", "THA X2 2020-02-14"));
  EXPECT_THAT(AskedFor(text, {{"state:PHL", "VNM"}}), ElementsAre("VNM P1 2031-02-14"));
  for (const char* const id :
       {"column:state", "column:number", "column:expiry", "column:rank", "state:Korea"}) {
    EXPECT_THAT(AskedFor(text, {{id, "Flag"}}), ElementsAre("PHL P1 2031-02-14")) << id;
    EXPECT_EQ(OneList(text, {{id, "Flag"}})->remarks.at(0).code, "unused_answer") << id;
  }
  EXPECT_THAT(AskedFor("Name,Passport no,Nationality\nCruz,P1,PHL\n", {{"column:state", "Flag"}}),
              ElementsAre(HasSubstr("must be the code of a state")));
}

TEST(ListColumns, ARedAnswerUnderADoubtfulReadingIsAProblem) {
  const Json report = ReportOn("Name,Passport number,Seaman's book number,Issuing state\nCruz,P1,S77,PHL\n",
                               passports::Outcome::kRevoked);
  EXPECT_EQ(report["problems"], 1);
  EXPECT_EQ(report["unchecked"]["passports"], 0);
  EXPECT_EQ(report["people"][0]["documents"][0]["doubt"], "state");
  EXPECT_EQ(
      ReportOn("Name,ID card number,Issuing state\nCruz,K1,PHL\n", passports::Outcome::kRevoked)["problems"],
      1);
}

TEST(ListColumns, AnEmptyColumnOrADateOfSixDigitsCastsNoDoubt) {
  for (const char* const columns :
       {"ID card number,Issuing state,Expiry\nCruz,P1,,PHL,2031-02-14",
        "Issuing state,Expiry,Visa no,Issuing state,Expiry\nCruz,P1,PHL,2031-02-14,,,",
        "Issuing state,Expiry date (YYMMDD)\nCruz,P1,PHL,310214"}) {
    const std::string text = fmt::format("Name,Passport number,{}\n", columns);
    EXPECT_THAT(AskedFor(text), ElementsAre("PHL P1 2031-02-14")) << columns;
    EXPECT_EQ(ReportOn(text)["people"][0]["answer"], "number_matches") << columns;
  }
  const std::string unstated = "Name,Passport number,Issuing state,Expiry\nCruz,P1,PHL,250330\n";
  EXPECT_EQ(ReportOn(unstated)["people"][0]["answer"], "not_checked");
  EXPECT_THAT(AskedFor(unstated, {{"date:Expiry", "YYYY/MM/DD"}}), ElementsAre("PHL P1 2025-03-30"));
}

TEST(ListColumns, AStandingAnswerDoesNotHideTheIssuingState) {
  using passports::Finding, passports::Outcome;
  const std::string text =
      "Name,Nationality,Passport number,Issuing state\nCruz,FRA,P1,PHL\nSuk,THA,P2,THA\n";
  const Answers answers = {{"column:state", "Nationality"}};
  ASSERT_THAT(AskedFor(text, answers), ElementsAre("PHL P1 ", "THA P2 ", "FRA P1 "));
  EXPECT_FALSE(OneList(text + "Kim,Korea,M1,KOR\nPak,Korea,M2,\n", answers)->HasOpenQuestions());
  const Finding valid{.outcome = Outcome::kNumberOnly, .record = identity::PresentationResult()};
  const Finding revoked{.outcome = Outcome::kRevoked, .record = valid.record};
  const Finding missing{.why = passports::Why::kBudgetUsedUp};
  const auto answer = [&](const Finding& of_issuer, const Finding& of_nationality) {
    return SortFindings(OneList(text, answers).value(), {of_issuer, valid, of_nationality})[0].answer;
  };
  EXPECT_EQ(answer(valid, {Outcome::kNoMember}), ListAnswer::kNumberMatches);
  EXPECT_EQ(answer(valid, {Outcome::kNotRegistered}), ListAnswer::kNumberMatches);
  EXPECT_EQ(answer({Outcome::kNotRegistered}, valid), ListAnswer::kNotFound);
  for (const auto& [worse, expected] :
       {std::pair(revoked, ListAnswer::kNotValid), {missing, ListAnswer::kNotChecked}}) {
    EXPECT_EQ(answer(worse, valid), expected);
    EXPECT_EQ(answer(valid, worse), expected);
  }
}

TEST(ListColumns, VisasAreCountedInEveryFormat) {
  for (const char* const text :
       {"Name,Passport no,Issuing state,Visa no\nCruz,P1,PHL,V77\n",
        "UNH+1+PAXLST:D:05B:UN'NAD+FL+++A'DOC+P+X1'LOC+91+VNM'DOC+V+7'UNT+6+1'",
        "UNH+1+PNRGOV:11:1:IA'EQN+1'SRC'TIF+LE+AN'SSR+DOCO:HK:1:ZZ::::://V/77/HANOI'UNT+6+1'"}) {
    const Json report = ReportOn(text);
    EXPECT_EQ(report["unchecked"]["visas"], 1) << text;
    EXPECT_EQ(report["remarks"][0]["code"], "visas") << text;
  }
}

TEST(ListColumns, EachTableOfASheetHasItsOwnColumnsAndHints) {
  const std::string text =
      "Crew\nTD_TYPE,TD_ISSUING COUNTRY,TD_NUMBER,RANK,SURNAME\n"
      "Enter P or I,Enter the issuing country,Enter the number of the document,Enter the rank,Enter the "
      "family name\n"
      "P,PHL,P5500101,Cook,Cruz\nPassengers\nSurname,Passport no,Issuing "
      "state\n(1),(2),(3)\nMax,EX4400202,THA\n";
  EXPECT_THAT(AskedFor(text), ElementsAre("PHL P5500101 ", "THA EX4400202 "));
  EXPECT_EQ(ReportOn(text)["travellers"], 2);
}

TEST(ListColumns, TheFileAndTheColumnShowHowADateIsMeant) {
  Xlsx book;
  book.AddSheet("Crew", book.Texts({"Name", "Passport no", "Issuing state", "Expiry"}) +
                            Xlsx::Row({book.Shared("Cruz"), book.Shared("P1"), book.Shared("PHL"),
                                       book.Number("45000")}));
  EXPECT_THAT(AskedFor(book.File()), ElementsAre("PHL P1 2023-03-15"));
  EXPECT_THAT(AskedFor(book.File("<workbookPr date1904=\"1\"/>")), ElementsAre("PHL P1 2027-03-16"));
  const std::string header = "Name,Passport no,Issuing state,Expiry\n", text = header + "A,P1,PHL,29/08/23\n";
  EXPECT_THAT(AskedFor(text + "B,P2,PHL,15/01/33\n"), ElementsAre("PHL P1 2023-08-29", "PHL P2 2033-01-15"));
  EXPECT_THAT(AskedFor(text + "B,P2,PHL,33/01/15\n"), ElementsAre("PHL P1 2029-08-23", "PHL P2 2033-01-15"));
  EXPECT_EQ(ReportOn(text)["people"][0]["documents"][0]["reason"], "unclear_expiry");
  EXPECT_THAT(AskedFor(text, {{"date:Expiry", "DD/MM/YYYY"}}), ElementsAre("PHL P1 2023-08-29"));
  EXPECT_THAT(AskedFor(header + "A,P1,PHL,15/03/29\n"), ElementsAre("PHL P1 2029-03-15"));
}

TEST(ListColumns, ANumberThatIsNotFoundGetsItsLikelyCause) {
  const Json people =
      ReportOn("Name,Passport no,Issuing state\nA,5500101,PHL\nB,P55OO1O1,PHL\nC,PO5500101,PHL\n",
               passports::Outcome::kNotRegistered)["people"];
  EXPECT_THAT(people[0]["documents"][0].value("sentence", ""), HasSubstr("005500101, if a spreadsheet"));
  EXPECT_EQ(people[1]["documents"][0]["likely_number"], "P5500101");
  EXPECT_EQ(people[2]["documents"][0]["likely_number"], "");
}

// Has one traveller with two passports and up to three other documents. Either passport may be the revoked one.
class RandomList {
 public:
  // Each heading names its document, or each document's columns stand together, or all numbers come first.
  enum Layout : uint8_t { kNamed, kGrouped, kAmbiguous };

  RandomList(unsigned seed, Layout layout) : random_(seed) {
    std::vector<Columns> groups = {
        {{"Family name", "Cruz"}}, {{"Nationality", "FRA"}}, {{"Date of birth", "1990-01-15"}}};
    const auto add = [&](const std::string& paper, const char* number, const char* state,
                         const char* expiry) {
      const std::string named = layout == kNamed ? paper + " " : "";
      groups.push_back({{paper + OneOf({" number", " no.", ""}), number},
                        {named + OneOf({"issuing state", "country of issue"}), state},
                        {named + OneOf({"expiry", "valid until"}), expiry}});
      std::shuffle(groups.back().begin() + 1, groups.back().end(), random_);
    };
    add("Passport", "P5500101", "PHL", "2031-02-14");
    add(OneOf({"Second passport", "Passport 2"}), "X4400202", "THA", "2032-03-15");
    for (const char* const paper : {"Seaman's book", "Visa", "ID card"}) {
      if (random_() % 2 == 0) add(paper, "S3300303", "PAN", "2020-04-16");
    }
    std::ranges::shuffle(groups, random_);
    for (const Columns& group : groups) columns_.insert(columns_.end(), group.begin(), group.end());
    if (layout != kGrouped) std::ranges::shuffle(columns_, random_);
    if (layout == kAmbiguous)
      std::ranges::stable_partition(columns_, [](const Column& one) { return one.second.size() == 8; });
    for (const Column& column : columns_) text += column.first + ",";
    for (auto rows = random_() % 3; rows > 0; --rows) {
      const std::string hint = OneOf({"({})", "#item+n{}", "Enter the document number or name", "required"});
      text += "\n";
      for (size_t i = 1; i <= columns_.size(); ++i) text += fmt::format(fmt::runtime(hint), i) + ",";
    }
    text += "\n";
    for (const Column& column : columns_) text += column.second + ",";
    text += "\n";
  }

  // Answers as an officer who knows the list.
  std::string AnswerTo(const std::string& id) const {
    const bool is_second = std::ranges::count(id, ':') > 1;
    const std::string state = is_second ? "THA" : "PHL", expiry = is_second ? "2032-03-15" : "2031-02-14";
    const auto column =
        std::ranges::find(columns_, id.starts_with("column:state") ? state : expiry, &Column::second);
    return std::ranges::count(columns_, column->first, &Column::first) == 1
               ? column->first
               : fmt::format("{} ({})", column->first, column - columns_.begin() + 1);
  }

  std::string text;

 private:
  using Column = std::pair<std::string, std::string>;  // heading and cell
  using Columns = std::vector<Column>;
  std::string OneOf(const std::vector<std::string>& texts) { return texts[random_() % texts.size()]; }

  std::mt19937 random_;
  Columns columns_;
};

TEST(ListColumns, EveryPassportIsAskedForAtItsOwnStateInAnyOrderOfColumns) {
  for (unsigned seed = 0; seed < 150; ++seed) {
    const auto layout = static_cast<RandomList::Layout>(seed % 3);
    const RandomList made(seed, layout);
    SCOPED_TRACE(made.text);
    const TravellerList list = OneList(made.text).value();
    ASSERT_EQ(list.travellers.size(), 1U);
    Answers answers;
    for (const Question& question : list.questions) {
      if (question.answer.empty()) answers[question.id] = made.AnswerTo(question.id);
    }
    ASSERT_EQ(answers.empty(), layout != RandomList::kAmbiguous);
    ASSERT_THAT(AskedFor(made.text, answers),
                ElementsAre("PHL P5500101 2031-02-14", "THA X4400202 2032-03-15"));
  }
}

}  // namespace
}  // namespace symbolon::office
