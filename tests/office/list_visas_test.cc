// The day for which the eVisas of a passenger list are checked.

#include "office/travellers/list_visas.h"

#include <absl/strings/str_join.h>
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "office/travellers/list_report.h"

namespace symbolon::office {
namespace {

constexpr char kDayOfCheck[] = "2031-05-14";

TravellerList ListInText(const std::string& text) {
  return ReadTravellerList({{"list", text}}, {.today = kDayOfCheck}).value();
}

// Returns each traveller's day, and the codes of the remarks about them.
std::string ArrivalsIn(const std::string& text) {
  TravellerList list = ListInText(text);
  list.remarks.clear();
  std::vector<std::string> words = SettleArrivalDays(list, kDayOfCheck);
  for (const ListRemark& remark : list.remarks) words.push_back(remark.code);
  return absl::StrJoin(words, " ");
}

std::string FlightWith(const std::string& journey) {
  return "UNH+1+PAXLST:D:05B:UN'TDT+20+ZZ40'LOC+125+MNL'DTM+189:3105142340:201'" + journey +
         "NAD+FL+++CRUZ:ANA'DTM+329:880917'DOC+P+P7710001'LOC+91+PHL'UNT+6+1'";
}

TEST(ListVisas, AMessagesDayOfArrivalCounts) {
  for (const char* const journey : {"LOC+87+HAN'DTM+232:3105150210:201'", "LOC+87+HAN'DTM+232:310515'",
                                    "LOC+87+VNHPH'DTM+132:203105150210:203'",
                                    "LOC+92+CEB'DTM+232:3105142355:201'TDT+20+ZZ40'LOC+87+HAN'DTM+232:"
                                    "20310515:102'TDT+20+ZZ40'LOC+92+SGN'DTM+232:3105160010:201'"})
    EXPECT_EQ(ArrivalsIn(FlightWith(journey)), "2031-05-15") << journey;
  EXPECT_EQ(ArrivalsIn(FlightWith("")), "2031-05-14 arrival_missing");
  for (const char* const days : {"140531:2340:150531:0210", "140531:2340::0210:1"}) {
    EXPECT_EQ(ArrivalsIn(fmt::format("UNH+1+PNRGOV:11:1:IA'TVL+{}+MNL+HAN+ZZ+40'SRC'TIF+CRUZ+ANA'TVL+200531:"
                                     "0900:200531:1300+HAN+MNL+ZZ+41'UNT+6+1'",
                                     days)),
              "2031-05-15")
        << days;
  }
}

TEST(ListVisas, ATablesDayOfArrivalCounts) {
  const std::string header = "Name,Passport number,Issuing state";
  EXPECT_EQ(ArrivalsIn(header + ",Arrival date\nA,P1,PHL,15/05/2031\nB,P2,PHL,01/06/2031\nC,P3,PHL,\n"),
            "2031-05-15 2031-06-01 2031-05-14 arrival_missing");
  EXPECT_EQ(ArrivalsIn(header + ",Port of arrival,ETA\nA,P1,PHL,Haiphong,2031-05-16 06:00\n"), "2031-05-16");
  EXPECT_EQ(ArrivalsIn(header + ",Visa on arrival expiry\nA,P1,PHL,2031-08-16\n"),
            "2031-05-14 arrival_missing");
  const std::string twice = header + ",Scheduled arrival,ETA (local)\nA,P1,PHL,2031-05-16,";
  EXPECT_EQ(ArrivalsIn(twice + "2031-05-16 06:30\n"), "2031-05-16");
  EXPECT_EQ(ArrivalsIn(twice + "2031-05-17 00:30\n"), "2031-05-14 arrival_missing");
  EXPECT_EQ(ArrivalsIn(header + ",Arrival date\nA,P1,PHL,06/07/2031\n"), "2031-05-14 arrival_ignored");
  for (const char* const boxes :
       {"Port of arrival,Date of arrival/departure,Flag\nHaiphong,16 May 2031,PAN\n",
        "Printed,13/05/2031\nDate of arrival:,16/05/2031\n"})
    EXPECT_EQ(ArrivalsIn(boxes + header + "\nA,P1,PHL\n"), "2031-05-16") << boxes;
  EXPECT_EQ(
      ArrivalsIn("Date of departure,Date of arrival\n15/05/2031,19/05/2031\n" + header + "\nA,P1,PHL\n"),
      "2031-05-14 arrival_ignored");
}

TEST(ListVisas, AnOldOrAbsurdDayGetsARemark) {
  for (const auto& [stated, used] : {std::pair("3005150210", "2031-05-14 arrival_ignored"),
                                     {"3105120210", "2031-05-14 arrival_ignored"},
                                     {"3102300210", "2031-05-14 arrival_ignored"},
                                     {"0210", "2031-05-14 arrival_ignored"},
                                     {"3105132350", "2031-05-13 arrival_unusual"},
                                     {"6905150210", "2069-05-15 arrival_unusual"}})
    EXPECT_EQ(ArrivalsIn(FlightWith(fmt::format("LOC+87+HAN'DTM+232:{}'", stated))), used) << stated;
}

TEST(ListVisas, EachTravellerIsAskedForOnTheirOwnDayWhichTheReportsName) {
  const TravellerList list = ListInText(
      "Name,Date of birth,Passport number,Issuing "
      "state\nA,1988-09-17,P1,PHL\nB,1988-09-17,P2,PHL\nC,880917,P3,PHL\n");
  const std::vector<std::string> days = {"2031-05-15", "2031-05-16", "2031-05-15"};
  const auto ask = [](const std::vector<visas::VisaQuery>& queries, const std::string& day) {
    return std::vector(queries.size(),
                       visas::VisaAnswer{day == "2031-05-15" ? visas::kValid : visas::kAskTheState});
  };
  std::vector<CheckedTraveller> checked =
      SortFindings(list, {3, {.outcome = passports::Outcome::kNumberOnly}});
  AddVisas(list, CheckListedVisas(list, "VNM", days, ask).value(), days, checked);
  std::vector<std::string> said;
  const Json report = ListReportJson(list, checked);
  for (const Json& one : report["people"]) {
    const Json& visa = one["visa"];
    said.push_back(visa.value("answer", "") + " " + visa.value("on", "") + visa.value("unreadable", ""));
  }
  EXPECT_THAT(said, testing::ElementsAre("ask_the_state 2031-05-16", "not_checked 2031-05-15birth_date",
                                         "valid 2031-05-15"));
  EXPECT_THAT(ListReportCsv(list, checked),
              testing::AllOf(testing::HasSubstr("visa_day"), testing::HasSubstr(",2031-05-16,no_evisa\r\n")));
}

}  // namespace
}  // namespace symbolon::office
