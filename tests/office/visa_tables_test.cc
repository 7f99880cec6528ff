// No term of a visa rests on a guess, and a table of visas is not taken for one of cards.

#include <absl/strings/str_replace.h>
#include <gmock/gmock.h>

#include "tests/office/real_export.h"

namespace symbolon::office {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::IsEmpty;

// Returns a table with one visa, which has the further `headings` and `cells`.
std::string VisaWith(const std::string& headings, const std::string& cells) {
  return "Visa No,Surname,Given names,Sex,Date of birth,Passport No,Entries," + headings +
         "\nV771,Achebe,Nneka,F,1983-04-15,B7710001,single," + cells + "\n";
}

std::string VisaWithDays(const std::string& headings, const std::string& cells) {
  return VisaWith("Passport country,Days of stay," + headings, "GHA,21," + cells);
}

std::string VisaWithStay(const std::string& heading, const std::string& stay) {
  return VisaWith("Passport country,Valid from,Visa expiry," + heading, "GHA,2026-08-14,2026-11-13," + stay);
}

class VisaTables : public RealExport {
 protected:
  Proposal Proposed(const std::string& table, const Answers& answers = {}, std::set<uint16_t> types = {}) {
    EXPECT_TRUE(files::WriteFileAtomically(file_, table).ok());
    ProposalOptions options{.record_type = "", .country = "", .find_provinces = {}, .answers = answers};
    options.issued_types = std::move(types);
    return ProposeForFile(file_, options, remembered_).value();
  }

  static Question Asked(const Proposal& proposal, const std::string& id) {
    const auto found = std::ranges::find(proposal.questions, id, &Question::id);
    return found != proposal.questions.end() ? *found : Question{.id = "", .open = false};
  }

  static Lines Choices(const Proposal& proposal, const std::string& id) {
    Lines choices;
    for (const Question::Choice& choice : Asked(proposal, id).choices) choices.push_back(choice.answer);
    return choices;
  }

  // Returns the attribute's column, and "?" if it is asked for.
  static std::string Source(const Proposal& proposal, const std::string& attribute) {
    const ProposedField* const field = proposal.FieldFor(*identity::FindSlot(*proposal.type, attribute));
    return (field == nullptr ? "" : field->columns.at(0)) +
           (Asked(proposal, "attribute:" + attribute).open ? "?" : "");
  }

  // Leaves a mapping in `mapping_` as an earlier release would have it.
  void ReadAsReleased(const std::string& table) {
    Read(table, absl::StrReplaceAll(mapping_, {{"version = 4", "version = 2"}}));
  }
};

TEST_F(VisaTables, TheLastDayIsAskedForUnlessItsHeadingNamesTheVisa) {
  const struct {
    const char *headings, *cells, *last_day;
  } tables[] = {{"Expiry date,Valid from,Validity", "2033-02-17,2026-08-14,30", "?"},
                {"Valid from,Expiry date,Validity", "2026-08-14,2033-02-17,3 months", "?"},
                {"Valid from,Expiry date,Visa type", "2026-08-14,2033-02-17,Tourist 30 days", "?"},
                {"Valid from,Valid until,Validity", "2023-02-18,2033-02-17,30 days single", "?"},
                {"Expiry date,Valid from", "2033-02-17,2026-08-14", "?"},
                {"Valid from,Valid until,Good through", "2023-02-18,2033-02-17,2026-09-13", "?"},
                {"Valid from,PP expiry date", "2026-08-14,2033-02-17", "?"},
                {"Valid from,Previous visa expiry date", "2026-08-14,2025-02-17", "?"},
                {"Expiry date,Valid from,Date of expiry of the e-Visa", "2033-02-17,2026-08-14,2026-09-13",
                 "Date of expiry of the e-Visa"},
                {"Valid from,Vencimiento del visado", "2026-08-14,2026-09-13", "Vencimiento del visado"},
                // No other column can end this visa, so a job goes on while the question is open.
                {"Valid until,Valid from", "2026-09-13,2026-08-14", "Valid until?"},
                {"Valid from,Valid until,Validity", "2026-08-14,2031-08-14,5 years", "Valid until?"},
                {"Valid from,Validity,Valid until", "2026-08-14,90,2026-11-11", "Valid until?"},
                {"Valid from,Valid until,Fee", "2026-08-14,2026-09-13,25", "Valid until?"},
                {"Applied,Valid from,Valid until,Passport expiry",
                 "2026-08-01,2026-08-14,2026-09-13,2033-02-17", "Valid until?"}};
  for (const auto& [headings, cells, last_day] : tables)
    EXPECT_EQ(Source(Proposed(VisaWithDays(headings, cells)), "expiry_date"), last_day) << headings;
  Propose(VisaWithDays("Valid from,Valid until", "2026-08-14,2026-09-13"));
  EXPECT_THAT(ParseMapping(mapping_, "m.toml")->open_lines, IsEmpty());
}

TEST_F(VisaTables, ThePassportsFirstDayGoesWithItsExpiry) {
  const Proposal proposal = Proposed(VisaWithDays("Issue date,Expiry date,Valid from,Valid until",
                                                  "2023-02-18,2033-02-17,2026-08-14,2026-09-13"),
                                     {{"attribute:expiry_date", "Valid until"}});
  EXPECT_EQ(Source(proposal, "issue_date"), "");
  EXPECT_EQ(Source(proposal, "valid_from"), "Valid from");
  EXPECT_EQ(
      Source(Proposed(VisaWithDays("Valid from,Valid until,Visa expiry", "2023-02-18,2033-02-17,2026-09-13")),
             "valid_from"),
      "?");
}

TEST_F(VisaTables, AFirstDayBesideThePassportsExpiryIsAskedFor) {
  const std::string table = VisaWithDays("Valid from,Passport expiry,Effective date,Visa expiry",
                                         "2023-02-18,2033-02-17,2026-08-14,2026-09-13");
  EXPECT_EQ(Source(Proposed(table), "valid_from"), "?");
}

TEST_F(VisaTables, TheOrderOfDayAndMonthIsNotLeftToAGuess) {
  Propose(VisaWithDays("Valid from,Visa expiry", "01/02/2027,06/07/2027"));
  EXPECT_FALSE(ParseMapping(mapping_, "m.toml")->open_lines.empty());
}

TEST_F(VisaTables, AReleasedJobWithAFeeKeepsItsLastDay) {
  const std::string table = VisaWithDays("Valid until,Valid from,Fee", "2026-09-13,2026-08-14,25");
  Propose(table, {{"attribute:expiry_date", "Valid until"}, {"unused", "none"}});
  ReadAsReleased(table);
  Remember();
  EXPECT_EQ(Source(Proposed(table), "expiry_date"), "Valid until");
}

TEST_F(VisaTables, AnUnreadColumnStaysUnreadWhenTheTableGainsAnother) {
  const std::string table = VisaWithDays("Valid from,Visa expiry,Visa type", "2026-08-14,2026-09-13,Tourist");
  Propose(table, {{"unused", "none"}});
  Read(table, absl::StrReplaceAll(mapping_, {{"\ncategory =", "\n# category ="}}));
  Remember();
  const std::string wider =
      VisaWithDays("Valid from,Visa expiry,Visa type,Consulate", "2026-08-14,2026-09-13,Tourist,Accra");
  EXPECT_EQ(Source(Proposed(wider), "category"), "");
  EXPECT_EQ(Source(Proposed(wider, {{"attribute:category", "Visa type"}}), "category"), "Visa type");
}

TEST_F(VisaTables, AnAnswerAboutTheLastDayHoldsOnlyForItsTable) {
  const std::string table = VisaWithDays("Expiry date,Valid from,Validity", "2031-08-13,2026-08-14,90");
  Propose(table, {{"attribute:expiry_date", "Expiry date"}, {"unused", "none"}});
  Remember();
  EXPECT_EQ(Source(Proposed(table), "expiry_date"), "Expiry date");
  EXPECT_EQ(Source(Proposed(VisaWithDays("Expiry date,Valid from", "2033-02-17,2026-08-14")), "expiry_date"),
            "?");
  // An earlier release asked nobody.
  ReadAsReleased(table);
  Remember();
  EXPECT_EQ(Source(Proposed(table), "expiry_date"), "?");
}

TEST_F(VisaTables, QuestionsOfferTheColumnsThatMayHaveTheTerm) {
  const std::string table =
      VisaWith("Nationality,Days of stay,Date of issue,Passport Expiry Date,Good through",
               "Ghana,21,2026-08-14,2033-02-17,2026-09-13");
  const Proposal proposal = Proposed(table);
  EXPECT_THAT(Choices(proposal, "attribute:valid_from"), ElementsAre("Date of issue", "Good through"));
  EXPECT_THAT(Choices(proposal, "attribute:expiry_date"), ElementsAre("Good through"));
  EXPECT_THAT(Choices(proposal, "attribute:passport_state"), Contains("Nationality"));
  Propose(table, {{"attribute:valid_from", "Date of issue"},
                  {"attribute:expiry_date", "Good through"},
                  {"attribute:passport_state", "Nationality"}});
  EXPECT_THAT(Values("passport_state"), ElementsAre("GHA"));
  EXPECT_THAT(Values("nationality"), ElementsAre("GHA"));
}

TEST_F(VisaTables, TheUnitOfTheStayComesFromItsCellOrHeading) {
  const struct {
    const char *heading, *cell, *days;
    bool is_rounded = false;
  } stays[] = {{"Duration of stay (hours)", "72", "3"},
               {"Weeks of stay", "2", "14"},
               {"Stay in months", "3", "89", true},
               {"Durée du séjour (heures)", "48", "2"},
               {"Stay (hrs)", "30 days", "30"},
               {"Stay", "12 months", "365", true},
               {"Stay", "1 año", "365", true},
               {"Stay", "144h", "6"},
               {"Stay", "36 Stunden", "1", true},
               {"Stay", "siku 30", "30"},
               {"Stay", "๒ สัปดาห์", "14"},
               {"Số ngày tạm trú", "45.0", "45"}};
  for (const auto& [heading, cell, days, is_rounded] : stays) {
    SCOPED_TRACE(std::string(heading) + " " + cell);
    EXPECT_THAT(Propose(VisaWithStay(heading, cell), {{"attribute:stay_days", heading}}), IsEmpty());
    EXPECT_THAT(Values("stay_days"), ElementsAre(days));
    EXPECT_EQ(Warnings(), is_rounded ? Lines{fmt::format("2 {} bad_stay", heading)} : Lines{});
  }
  for (const char* const cell :
       {"1.5 months", "30/90", "<30", "12 hours", "XXX days", "1 godina 2", "99999"}) {
    Propose(VisaWithStay("Stay", cell), {{"attribute:stay_days", "Stay"}});
    EXPECT_THAT(Refusals(), ElementsAre("2 Stay bad_stay")) << cell;
  }
}

TEST_F(VisaTables, OtherColumnsMayHaveTheUnitOrTheStay) {
  Propose(VisaWithStay("Duration of stay,Unit", "96,hours"));
  EXPECT_THAT(Values("stay_days"), ElementsAre("4"));
  EXPECT_TRUE(Asked(Proposed(VisaWithStay("Duration of stay,Unit", "3,M")), "unit").is_required);
  EXPECT_EQ(Source(Proposed(VisaWithStay("Days,Max stay (weeks)", "182,2")), "stay_days"), "?");
}

TEST_F(VisaTables, AUnitThatTheHeadingLeavesOpenIsAskedFor) {
  for (const char* const heading :
       {"Aufenthalt in Stunden", "ระยะเวลาพำนักชั่วโมง", "Max stay per year", "Aufenthalt (Std.)", "Okres"}) {
    const Question question =
        Asked(Proposed(VisaWithStay(heading, "96"), {{"attribute:stay_days", heading}}), "unit");
    EXPECT_TRUE(question.open) << heading;
    EXPECT_EQ(question.is_required, heading != std::string("Okres")) << heading;
  }
  const std::string table = VisaWithStay("Okres", "96");
  Propose(table, {{"attribute:stay_days", "Okres"}, {"unit", "hours"}});
  Remember();
  EXPECT_THAT(Propose(table), IsEmpty());
  EXPECT_THAT(Values("stay_days"), ElementsAre("4"));
}

TEST_F(VisaTables, AMappingThatIgnoresTheHeadingsUnitIsRefused) {
  const std::string table = VisaWithStay("Stay (hours)", "96"), unit = ", unit = \"hours\"";
  Propose(table, {{"attribute:stay_days", "Stay (hours)"}});
  Read(table, absl::StrReplaceAll(mapping_, {{unit, ""}}));
  EXPECT_THAT(Refusals(), ElementsAre("2 Stay (hours) bad_stay"));
  ReadAsReleased(table);
  EXPECT_THAT(Refusals(), ElementsAre("2 Stay (hours) bad_stay"));
}

TEST_F(VisaTables, NamesOfCountriesAreReadOrAskedForAlsoAfterATableWithCodes) {
  const auto table = [](const std::string& state) {
    return VisaWith("Issuer,Days of stay,Valid from,Visa expiry",
                    "\"" + state + "\",21,2026-08-14,2026-09-13");
  };
  Propose(table("GHA"), {{"attribute:passport_state", "Issuer"}});
  Remember();
  for (const auto& [name, code] : {std::pair("China", "CHN"),
                                   {"Korea, Republic of", "KOR"},
                                   {"Korea (the Democratic People's Republic of)", "PRK"},
                                   {"Russian Federation", "RUS"},
                                   {"Türkiye", "TUR"},
                                   {"Turkey", "TUR"},
                                   {"United States of America", "USA"},
                                   {"Ivory Coast", "CIV"},
                                   {"Bolivia (Plurinational State of)", "BOL"},
                                   {"Democratic Republic of the Congo", "COD"},
                                   {"Niger", "NER"},
                                   {"Kenyan", "KEN"}}) {
    EXPECT_THAT(Propose(table(name)), IsEmpty()) << name;
    EXPECT_THAT(Values("passport_state"), ElementsAre(code)) << name;
  }
  for (const std::string name : {"Korea", "Congo", "Austrlia", "Republic of China"})
    EXPECT_THAT(Propose(table(name)), ElementsAre("value:passport_state:" + name + "="));
  EXPECT_TRUE(Asked(Proposed(VisaWithStay("Stay,Nationality", "21,Congo")), "value:nationality:Congo").open);
}

TEST_F(VisaTables, AStatusThatNobodyKnowsHasNoGuess) {
  std::string table = VisaWithStay("Stay,Status", "21,Used");
  const std::string row = table.substr(table.find('\n') + 1);
  table += absl::StrReplaceAll(row, {{"V771", "V772"}, {"Used", "Approved"}}) +
           absl::StrReplaceAll(row, {{"V771", "V773"}, {"Used", ""}});
  EXPECT_THAT(Propose(table),
              ElementsAre("status:Status:Used=", "status:Status:Approved=", "status:Status:="));
  EXPECT_THAT(Refusals(),
              ElementsAre("2 Status unknown_value", "3 Status unknown_value", "4 Status unknown_value"));
  EXPECT_THAT(
      Propose(absl::StrReplaceAll(table, {{"Status", "Cancelled"}}), {{"unused", "status:Cancelled"}}),
      Contains("status:Cancelled:=valid"));
}

TEST_F(VisaTables, APassportsNumberAndDatesProveNoCard) {
  const auto type = [&](const std::string& headings, const std::string& cells,
                        std::set<uint16_t> types = {}) {
    const Proposal proposal = Proposed("Surname,Given names,Sex,Date of birth,Issue date," + headings +
                                           "\nAchebe,Nneka,F,1983-04-15,2023-02-18," + cells + "\n",
                                       {}, std::move(types));
    const Question question = Asked(proposal, "type");
    return std::string(proposal.type->name) + (question.open ? "?" : "") + (question.is_required ? "!" : "");
  };
  EXPECT_EQ(type("passportNumber,visaType", "B7710001,T"), "visa?!");
  EXPECT_EQ(type("Passport No,No. of Entries", "B7710001,2"), "visa?!");
  EXPECT_EQ(type("Passport No", "B7710001"), "identity_document?!");
  EXPECT_EQ(type("Document number", "C7710001"), "identity_document?!");
  EXPECT_EQ(type("Document number,Personal number", "C7710001,8304151"), "identity_document");
  const std::set travel_documents = {identity::FindRecordType("visa")->type};
  EXPECT_EQ(type("Passport No,Visa type", "B7710001,T", travel_documents), "visa?!");
  EXPECT_EQ(type("Document number,Personal number", "C7710001,8304151", travel_documents),
            "travel_document?!");
  EXPECT_THAT(Choices(Proposed("Surname,Born\nAchebe,1983-04-15\n", {}, travel_documents), "type"),
              ElementsAre("travel_document", "visa"));
}

using SpoiltCells = VisaTables;

TEST_F(SpoiltCells, TheSignsOfANarrowColumnDoNotMeanNone) {
  const std::string table =
      "Entry No.,Registered on,Surname,Given names,Sex,Date of birth\n"
      "41,19/03/2024,Moyo,Tendai,F,17/02/2024\n42,19/03/2024,Dube,Farai,M,#######\n";
  Propose(table);
  EXPECT_THAT(Refusals(), ElementsAre("3 Date of birth spreadsheet_error"));
  Read(table, kEarlierMapping + "[placeholders]\nvalues = [\"#######\"]\n");
  EXPECT_THAT(Warnings(), Contains("3 Date of birth spreadsheet_error"));
}

TEST_F(SpoiltCells, JsonIsNoName) {
  for (const char* const name : {R"("[{""lang"":""en"",""value"":""Moyo""}]")", "['Moyo']", "{{surname}}"}) {
    const std::string table = fmt::format(
        "Entry No.,Registered on,Surname,Given names,Sex,Date of "
        "birth\n41,19/03/2024,{},Tendai,F,17/02/2024\n",
        name);
    Read(table);
    EXPECT_THAT(Refusals(), ElementsAre("2 Surname bad_character")) << name;
  }
}

}  // namespace
}  // namespace symbolon::office
