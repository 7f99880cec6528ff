// From the offices' findings to the report on a list of travellers.

#include "office/travellers/list_report.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace symbolon::office {
namespace {

using passports::Outcome;

TravellerList ListWithRows(const std::string& rows) {
  const std::string text = "Name,Document type,Document number,Issuing state\n" + rows;
  return ReadTravellerList({{"list.csv", text}}, {}).value();
}

std::vector<std::string> ReportLines(const TravellerList& list,
                                     const std::vector<passports::Finding>& findings) {
  std::vector<std::string> lines;
  const Json report = ListReportJson(list, SortFindings(list, findings));
  for (const Json& one : report["people"]) {
    lines.push_back(one.value("name", "") + (one["problem"] == true ? "! " : " ") + one.value("answer", "") +
                    " " + one["documents"][0].value("reason", ""));
  }
  return lines;
}

TEST(ListReport, ProblemsComeFirstAndNotCheckedIsNeverNotFound) {
  const TravellerList list = ListWithRows(
      "A,P,X1,VNM\nB,P,X2,FRA\nC,P,X3,VNM\nD,ID "
      "card,X4,VNM\nE,P,X5,VNM\nF,P,X6,\nG,P,X7,VNM\nH,P,X8,FRA\nI,,,\nJ,P,X9,VNM\n");
  ASSERT_EQ(PassportsToAsk(list).size(), 7U);
  EXPECT_THAT(
      ReportLines(list, {{.outcome = Outcome::kNumberOnly},
                         {.outcome = Outcome::kNoMember},
                         {.outcome = Outcome::kNotAsked, .why = passports::Why::kBudgetUsedUp},
                         {.outcome = Outcome::kNotRegistered},
                         {.outcome = Outcome::kSuspended},
                         {.outcome = Outcome::kNoMember, .expired = true},
                         {.outcome = Outcome::kExpired, .expired = true}}),
      testing::ElementsAre("G! not_valid suspended", "E! not_found not_registered", "J! expired expired",
                           "H! not_checked no_member", "C not_checked budget_used_up",
                           "D not_checked no_passport", "F not_checked no_state", "I not_checked no_document",
                           "B not_checked no_member", "A number_matches number_only"));
}

TEST(ListReport, OneNumberUnderTwoNamesIsAProblem) {
  const TravellerList list = ListWithRows("Le An,P,X1,VNM\nLÊ AN,P,x 1,VN\nB,P,X2,VNM\nC,P,X2,VNM\n");
  EXPECT_THAT(ReportLines(list, {4, {.outcome = Outcome::kNumberOnly}}),
              testing::ElementsAre("B! number_matches number_only", "C! number_matches number_only",
                                   "Le An number_matches number_only", "LÊ AN number_matches number_only"));
}

TEST(ListReport, TheWorstOfTwoPassportsCounts) {
  const std::string text =
      "UNH+1+PAXLST:D:05B:UN'NAD+FL+++A'DOC+P+X1'LOC+91+VNM'DOC+V+7'DOC+P+X2'LOC+91+THA'UNT+8+1'";
  const TravellerList list = ReadTravellerList({{"list.edi", text}}, {}).value();
  EXPECT_THAT(ReportLines(list, {{.outcome = Outcome::kNumberOnly}, {.outcome = Outcome::kRevoked}}),
              testing::ElementsAre("A! not_valid revoked"));
}

TEST(ListReport, TheWorseOfPassportAndVisaCountsOnceAndComesFirst) {
  const TravellerList list = ListWithRows(
      "A,P,X9,VNM\nB,P,X1,FRA\nC,P,X2,VNM\nD,P,X3,VNM\nE,P,X4,VNM\nF,P,X5,VNM\nG,P,X6,VNM\nH,P,X7,FRA\n"
      "I,P,X8,VNM\nJ,P,X8,VNM\n");
  std::vector<passports::Finding> findings(10, {.outcome = Outcome::kNumberOnly});
  findings[1].outcome = findings[7].outcome = Outcome::kNoMember;
  findings[5].outcome = Outcome::kNotRegistered;
  findings[6].outcome = Outcome::kRevoked;
  const visas::VisaAnswer valid{visas::kValid};
  const auto objection = [](const char* reason) { return visas::VisaAnswer{visas::kAskTheState, reason}; };
  std::vector<CheckedTraveller> checked = SortFindings(list, findings);
  AddVisas(list,
           {valid, valid, objection(""), objection("not_yet_valid"), objection("expired"),
            objection("expired"), valid, objection("revoked"), std::nullopt, objection("suspended")},
           {10, "2031-05-15"}, checked);

  const Json report = ListReportJson(list, checked);
  std::vector<std::string> lines;
  for (const Json& one : report["people"]) {
    lines.push_back(one.value("name", "") + (one["problem"] == true ? "! " : " ") + one.value("result", "") +
                    " " + one.value("decided_by", ""));
  }
  EXPECT_THAT(lines,
              testing::ElementsAre("G! not_valid passport", "H! not_valid visa", "J! not_valid visa",
                                   "F! not_found passport", "E! expired visa", "D! visa_not_confirmed visa",
                                   "I! conflict passport", "C no_evisa visa", "B not_checked passport",
                                   "A number_matches passport"));
  EXPECT_EQ(report["results"], Json({{"not_valid", 3},
                                     {"not_found", 1},
                                     {"expired", 1},
                                     {"visa_not_confirmed", 1},
                                     {"conflict", 1},
                                     {"no_evisa", 1},
                                     {"not_checked", 1},
                                     {"number_matches", 1}}));
  EXPECT_EQ(report["answers"]["not_valid"], 1) << "These count the passports alone.";
  EXPECT_EQ(report["outcome"], "stop");
  EXPECT_THAT(ListReportCsv(list, checked), testing::ContainsRegex(",H,[^\n]*,not_valid\r\n"));
}

TEST(ListReport, OnlyAWholeListWithoutAnOpenVisaMatches) {
  TravellerList list = ListWithRows("A,P,X1,VNM\n");
  const auto outcome_with = [&](const char* visa) {
    std::vector<CheckedTraveller> checked = SortFindings(list, {{.outcome = Outcome::kNumberOnly}});
    AddVisas(list, {visas::VisaAnswer{visa}}, {"2031-05-15"}, checked);
    return ListReportJson(list, checked).value("outcome", "");
  };
  EXPECT_EQ(outcome_with(visas::kValid), "numbers_match");
  EXPECT_EQ(outcome_with(visas::kAskTheState), "incomplete");
  EXPECT_EQ(outcome_with(visas::kNotChecked), "incomplete");
  list.remarks.push_back({"incomplete", "", {}});
  EXPECT_EQ(outcome_with(visas::kValid), "incomplete");
}

TEST(ListReport, NoCellIsAFormula) {
  const TravellerList list = ListWithRows("=1+1,P,@X1,VNM\n");
  const std::string csv =
      ListReportCsv(list, SortFindings(list, {{.outcome = Outcome::kNumberOnly, .office = "VNM-XNC"}}));
  EXPECT_THAT(
      csv,
      testing::EndsWith(
          "\r\n\"number_matches\",number_only,\"A valid record has this number. The name, the expiry and the "
          "holder were not checked.\",'=1+1,,,no,VNM,'@X1,,VNM-XNC,list.csv,2,number_matches\r\n"));
}

}  // namespace
}  // namespace symbolon::office
