// Passenger and crew lists, as airlines and ships write them.

#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/error_reason.h"
#include "files/atomic_file.h"
#include "tables/travellers/read_list.h"
#include "tests/identity/encoded.h"
#include "tests/office/import/xlsx.h"

namespace symbolon::office {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

absl::StatusOr<TravellerList> ListOf(const std::vector<std::string>& texts, const Answers& answers = {},
                                     bool accept_incomplete = false) {
  std::vector<ListFile> files;
  files.reserve(texts.size());
  for (const std::string& text : texts) files.push_back({fmt::format("file{}", files.size() + 1), text});
  return ReadTravellerList(files, {answers, accept_incomplete, "2026-06-15"});
}

// "NAME: STATE NUMBER; ..." for each traveller. '-' is not known, and '~' assumed.
std::vector<std::string> Aboard(const std::string& text, const Answers& answers = {}) {
  const absl::StatusOr<TravellerList> list = ListOf({text}, answers);
  if (!list.ok()) return {std::string(list.status().message())};
  std::vector<std::string> all;
  for (const Question& question : list->questions) {
    std::vector<std::string> choices;
    choices.reserve(question.choices.size());
    for (const Question::Choice& choice : question.choices) choices.push_back(choice.answer);
    if (question.open) all.push_back(question.id + "? " + absl::StrJoin(choices, "|"));
  }
  if (!all.empty()) return all;
  for (const Traveller& one : list->travellers) {
    std::vector<std::string> documents;
    documents.reserve(one.documents.size());
    for (const ListedDocument& d : one.documents) {
      documents.push_back(d.kind == ListedDocument::Kind::kPassport
                              ? fmt::format("{}{} {}", d.state_assumed ? "~" : "",
                                            d.state.empty() ? "-" : d.state,
                                            d.number.empty() ? "-" : d.number)
                          : d.kind == ListedDocument::Kind::kVisa ? "visa"
                                                                  : "other");
    }
    all.push_back(fmt::format("{}{}{}: {}", one.name, one.crew ? " (crew)" : "",
                              one.row_damaged ? " (damaged)" : "", absl::StrJoin(documents, "; ")));
  }
  return all;
}

std::string RefusalOf(const std::vector<std::string>& texts) {
  return ReasonOf(ListOf(texts).status());
}

// An interchange with one message, whose segments are counted rightly. `part` is "01:C".
std::string Paxlst(const std::string& people, const std::string& part = "", const std::string& kind = "745") {
  const std::string message = fmt::format(
      "UNH+1+PAXLST:D:05B:UN:IATA+ZZ10+{}'BGM+{}'NAD+MS+++HELP DESK'\nTDT+20+ZZ10'LOC+92+HAN'LOC+92+SGN'"
      "TDT+20+ZZ10'LOC+125+SGN'DTM+189:2603011000:201'LOC+87+BKK'\n{}",
      part, kind, people);
  const std::string plain = absl::StrReplaceAll(message, {{"??", ""}, {"?'", ""}});
  return fmt::format(
      "UNA:+.? 'UNB+UNOA:4+AIR*X+GOV+260301:0900+7'UNG+PAXLST+AIR+GOV+260301:0900+7+UN+D:05B'\n"
      "{}UNT+{}+1'UNE+1+7'UNZ+1+7'",
      message, std::ranges::count(plain, '\'') + 1);
}

constexpr char kLinh[] =
    "NAD+FL+++TRAN:MAI:LINH'ATT+2++F'DTM+329:680223'LOC+174+FRA'NAT+2+FRA'\n"
    "DOC+P:110:111+X9007001'DTM+36:290520'LOC+91+VNM'\n";
constexpr char kAn[] =
    "NAD+DDU+++LE:AN:'DTM+329:20190102:102'DOC+39+b 123-456'LOC+91+TH:162'LOC+91+BC:163'\n";

TEST(Paxlst, TheStateIsThatOfTheDocumentAndTheSenderIsNoTraveller) {
  const std::string text = Paxlst(std::string(kLinh) + kAn + "CNT+42:2'");
  EXPECT_THAT(Aboard(text), ElementsAre("TRAN MAI LINH: VNM X9007001", "LE AN: THA B123456"));
  const TravellerList list = *ListOf({text});
  EXPECT_THAT(list.journeys, ElementsAre("ZZ10 HAN-SGN-BKK"));
  EXPECT_EQ(list.travellers[0].birth_date, "1968-02-23");
  EXPECT_EQ(list.travellers[0].documents[0].expiry, "2029-05-20");
  EXPECT_EQ(list.travellers[1].birth_date, "2019-01-02");
  EXPECT_EQ(list.travellers[1].line, 6U);
  EXPECT_TRUE(list.remarks.empty());
}

TEST(Paxlst, PeopleHaveSeveralDocumentsOrNone) {
  EXPECT_THAT(Aboard(Paxlst("NAD+FL+++A'DOC+V+55'LOC+91+USA'DOC++X1'LOC+91+D'LOC+91+:::BONN'DOC++'LOC+91+FRA'"
                            "DOC+PD+X2'LOC+91+PHL'NAD+FL+++B'RFF+AVF:TY1'NAD+FM+++C'DOC+IP+9'NAD+ZZZ++D E'")),
              ElementsAre("A: visa; DEU X1; PHL X2", "B: ", "C (crew): other", "D E: "));
}

TEST(Paxlst, NationalityStandsInOnlyIfSomebodySaysSo) {
  const std::string text = Paxlst("NAD+FL+++A'NAT+2+VNM'DOC+P+X1'LOC+91+'");
  EXPECT_THAT(Aboard(text), ElementsAre("A: - X1"));
  EXPECT_THAT(Aboard(text, {{"nationality", "yes"}}), ElementsAre("A: ~VNM X1"));
}

TEST(Paxlst, TheReleaseCharacterKeepsSeparatorsInNames) {
  EXPECT_THAT(Aboard(Paxlst("NAD+FL+++O?'NEILL?+?:??:ANN'")), ElementsAre("O'NEILL+:? ANN: "));
  EXPECT_THAT(Aboard(Paxlst("NAD+FL+++O'NEILL:ANN'")),
              ElementsAre(HasSubstr("line 4: a segment has no tag")));
}

TEST(Paxlst, SeparatorsLineEndsAndSurroundingsDoNotMatter) {
  const std::string text = Paxlst(kLinh), flat = absl::StrReplaceAll(text, {{"\n", ""}});
  std::string wrapped, wide = "\xFF\xFE";
  for (size_t i = 0; i < flat.size(); i += 23) wrapped += flat.substr(i, 23) + "\r\n";
  for (const char c : text) wide += {c, '\0'};
  const size_t message = text.find("UNH");
  for (const std::string& variant :
       {wrapped, wide, "\xEF\xBB\xBF" + text, text.substr(9), text.substr(0, text.size() - 1),
        "QK BKKXXXX\r\n.HANXXXX 010900\r\n" + text + "\n01Mar26 PAXLST",
        " " + absl::StrReplaceAll(text, {{"'", "' "}}), absl::StrReplaceAll(text, {{"? '", "?*'"}}),
        absl::StrReplaceAll(text, {{"? '", "?'\n"}}), absl::StrReplaceAll(flat, {{"'", "\n"}}),
        absl::StrReplaceAll(text, {{"*", ""}, {"+", "*"}, {"'", "$"}, {"UNG", "UNG "}, {"05B", "02B"}}),
        absl::StrReplaceAll(text.substr(9), {{"+", "\x1D"}, {":", "\x1F"}, {"'", "\x1C"}}),
        text.substr(message, text.find("UNE") - message)}) {
    EXPECT_THAT(Aboard(variant), ElementsAre("TRAN MAI LINH: VNM X9007001")) << variant;
    EXPECT_TRUE(IsTravellerList(variant)) << variant;
  }
}

std::string PaxlstOfSyntax(const char* identifier, const std::string& people) {
  return absl::StrReplaceAll(Paxlst(people), {{"UNOA", identifier}});
}

TEST(Paxlst, TheHeaderOfEachInterchangeNamesItsEncoding) {
  const std::string person = "NAD+FL+++\xD1\xD2'";
  EXPECT_THAT(Aboard(PaxlstOfSyntax("UNOC", person) + PaxlstOfSyntax("UNOD", person) +
                     PaxlstOfSyntax("UNOE", person) + PaxlstOfSyntax("UNOW", "NAD+FL+++ใจดี'")),
              ElementsAre("ÑÒ: ", "ŃŇ: ", "бв: ", "ใจดี: "));
  EXPECT_THAT(Aboard(Paxlst(person), {{"encoding", "windows-1251"}}), ElementsAre("СТ: "));
}

TEST(Paxlst, EachLevelOfIso9735HasItsLetters) {
  for (const auto& [identifier, encoding, name] : {std::tuple("UNOF", "iso-8859-7", "ΝΙΚΟΣ"),
                                                   {"UNOG", "iso-8859-3", "ĦABIB"},
                                                   {"UNOH", "iso-8859-4", "ĶĒNIŅA"},
                                                   {"UNOI", "iso-8859-6", "سلمى"},
                                                   {"UNOJ", "iso-8859-8", "כהן"},
                                                   {"UNOK", "iso-8859-9", "DOĞAN"},
                                                   {"UNOL", "iso-8859-15", "ŠIMEK"},
                                                   {"UNOY", "utf-8", "山田"}}) {
    const std::string text = PaxlstOfSyntax(identifier, fmt::format("NAD+FL+++{}'", name));
    EXPECT_THAT(Aboard(identity::Encoded(text, encoding)), ElementsAre(fmt::format("{}: ", name)))
        << identifier;
  }
}

TEST(Paxlst, ALetterOfWindowsDoesNotVanishUnderIso8859) {
  const std::string text = identity::Encoded(PaxlstOfSyntax("UNOC", "NAD+FL+++ŠIMEK'"), "windows-1252");
  EXPECT_THAT(Aboard(text), ElementsAre("\uFFFDIMEK: "));
  EXPECT_THAT(ListOf({text})->remarks.at(0).sentence, HasSubstr("bytes that are not iso-8859-1"));
}

TEST(Paxlst, ABadByteCostsOnlyItsField) {
  const std::string text = Paxlst(
      "NAD+FL+++MU\xD1OZ'DOC+P+X1'LOC+91+ESP'NAD+FL+++ZOË'DOC+P+X\xD1Y2'LOC+91+ESP'"
      "NAD+FL+++LI'DOC+P+X3'LOC+91+ESP'");
  EXPECT_THAT(Aboard(text), ElementsAre("MU\uFFFDOZ: ESP X1", "ZOË: ESP -", "LI: ESP X3"));
  EXPECT_THAT(ListOf({text})->remarks.at(0).sentence, HasSubstr("bytes that are not utf-8"));
}

TEST(Paxlst, Utf8UnderACodePageGivesNoWrongLetters) {
  const std::string text = PaxlstOfSyntax("UNOC", "NAD+FL+++PEÑA'DOC+P+X1'LOC+91+ESP'");
  EXPECT_THAT(Aboard(text), ElementsAre("PE\uFFFD\uFFFDA: ESP X1"));
  EXPECT_THAT(ListOf({text})->remarks.at(0).sentence, HasSubstr("is UTF-8, and not iso-8859-1"));
}

TEST(Paxlst, AListThatIsCutAnywhereIsRefused) {
  const std::string first = Paxlst(kLinh), text = first + Paxlst(kAn);
  for (size_t size = 13; size < text.size() - 1; ++size) {
    if (size + 1 >= first.size() && size <= first.size()) continue;  // a whole list
    EXPECT_EQ(ReasonOf(ListOf({text.substr(0, size)}, {}, true).status()), kListCutOff) << size;
  }
  EXPECT_EQ(RefusalOf({absl::StrReplaceAll(first, {{"UNT", "FTX"}})}), kListCutOff);
}

TEST(Paxlst, PartsComeInAnyOrderAndNoneMayBeMissing) {
  const std::string one = Paxlst(std::string(kLinh) + "CNT+42:3'", "01:C"),
                    two = Paxlst(std::string(kAn) + "CNT+42:3'", "02"),
                    three = Paxlst("NAD+FL+++C'CNT+42:3'", "03:F");
  EXPECT_EQ(ListOf({three, one + two, two})->travellers.size(), 3U);
  EXPECT_THAT(Aboard(one + three), ElementsAre("the list is incomplete: part 2 is missing"));
  EXPECT_EQ(RefusalOf({one, two, two}), kListIncomplete);
  const TravellerList last = *ListOf({three}, {}, true);
  ASSERT_EQ(last.remarks.size(), 2U);
  EXPECT_EQ(last.remarks[0].sentence, "The list is incomplete: part 1 is missing.");
  EXPECT_EQ(last.remarks[1].sentence, "The list states 3 travellers, but names 1.");
  EXPECT_THAT(Aboard(Paxlst("NAD+FL+++C'CNT+42:1'", "01:C")), ElementsAre("C: "))
      << "its total shows that it is whole";
}

TEST(Paxlst, LostSegmentsCountUnlessTheTotalFits) {
  const auto without_an = [](const std::string& total) {
    return absl::StrReplaceAll(Paxlst(std::string(kLinh) + kAn + total), {{kAn, ""}});
  };
  EXPECT_EQ(RefusalOf({without_an("CNT+42:2'")}), kListIncomplete);
  EXPECT_EQ(ListOf({without_an("CNT+42+1'")})->remarks.at(0).code, "miscounted");
  EXPECT_EQ(RefusalOf({absl::StrReplaceAll(Paxlst(kLinh), {{"UNE+1", "UNE+2"}})}), kListIncomplete);
}

TEST(Paxlst, OtherMessagesAreNamed) {
  EXPECT_THAT(Aboard(absl::StrReplaceAll(Paxlst(kLinh), {{"PAXLST", "CUSRES"}})),
              ElementsAre(HasSubstr("is CUSRES")));
  EXPECT_THAT(Aboard(absl::StrReplaceAll(Paxlst(kLinh), {{":D:05B", ":001:000"}})),
              ElementsAre(HasSubstr("US/EDIFACT")));
  EXPECT_EQ(ListOf({Paxlst(kLinh, "", "266+CLNB")})->remarks.at(0).code, "not_travelling");
  EXPECT_EQ(RefusalOf({Paxlst("")}), kListEmpty);
}

TEST(TravellerList, HasLimits) {
  std::string people, documents;
  for (size_t i = 0; i < kMaxTravellers; ++i) people += "NAD+FL'";
  for (size_t i = 0; i <= kMaxDocumentsOfTraveller; ++i) documents += "DOC+P+1'";
  EXPECT_EQ(RefusalOf({Paxlst(people), "Name,Passport,Issuing state\nA,X1,VNM\n"}), kListTooLarge);
  EXPECT_EQ(RefusalOf({Paxlst("NAD+FL'" + documents)}), kListTooLarge);
  EXPECT_EQ(RefusalOf({Paxlst(kLinh) + std::string(kMaxListBytes, ' ')}), kListTooLarge);
  EXPECT_EQ(RefusalOf({Paxlst("NAD+FL+++" + std::string(5000, 'A') + "'")}), kListDamaged);
}

constexpr char kCrewList[] =
    "CREW LIST\n(IMO FAL Form 5)\nArrival,X,Departure,,Page Number,1\n1.1 Name of ship,ARGO\n1.2 IMO "
    "number,9000001\n"
    "1.3 Call sign,XV1\n1.4 Voyage number,12\n2. Port of arrival/departure,Laem Chabang\n"
    "3. Date of arrival/departure,01/03/2026\n4. Flag State of ship,Panama\n5. Last port of call,Hai "
    "Phong\n\n"
    "6. No.,7. Family name,8. Given names,9. Rank or rating,10. Nationality,11. Date of birth,12. Place of "
    "birth,"
    "13. Gender,14. Nature of identity document,15. Number of identity document,"
    "16. Issuing State of identity document,17. Expiry date of identity document\n"
    "(1),(2),(3),(4),(5),(6),(7),(8),(9),(10),(11),(12)\n"
    "1,TRẦN,Linh,Master,French,02/01/1980,Hue,F,Passport,X9007001,Viet Nam,03/04/2029\n"
    "2,PENA<DE<LA<CRUZ,Jo,AB,Filipino,05/06/1990,Cebu,M,P,P1234567A,PH,12 Mar 2020\n"
    "3,Page,Al,Oiler,GBR,,,M,Seaman's book,C123,GBR,\n"
    "4,Noor,,Cook,BGD,,,M,,N/A,,\n"
    "5,,,,,,,,,,,\n\n"
    "18. Date and signature by master, authorized agent or officer\n,Capt. Tran";

TEST(Pnrgov, OnlyPeopleAndTheirPresentDocumentsAreKept) {
  const std::string text =
      files::ReadWholeFile(SYMBOLON_SOURCE_DIR "/tests/fuzz/travellers/bookings.edi", 4096).value();
  EXPECT_THAT(Aboard(text), ElementsAre("TRAN MAI LINH: VNM X9007001", "LE ANMR: ", "LE BINH: THA B123",
                                        "TRAN BAO: VNM X9007002", "NOOR SAMI: "));
  const TravellerList list = *ListOf({text});
  EXPECT_THAT(list.journeys, ElementsAre("ZZ10 HAN-BKK"));
  EXPECT_EQ(list.travellers[0].birth_date, "1968-02-23");
  EXPECT_EQ(list.travellers[3].documents[0].expiry, "2025-05-20");
  EXPECT_EQ(RefusalOf({absl::StrReplaceAll(text, {{"EQN+2", "EQN+3"}})}), kListIncomplete);
  EXPECT_EQ(RefusalOf({text.substr(0, text.find("ABI"))}), kListCutOff);
  std::string crowd;
  for (int i = 0; i < 1000; ++i) crowd += "TIF+A+B'";
  EXPECT_EQ(RefusalOf({absl::StrReplaceAll(text, {{"TIF+NOOR", crowd + "TIF+NOOR"}})}), kListTooLarge);
}

TEST(Pnrgov, NobodyIsLost) {
  const auto booking = [](const std::string& segments, int count = 1) {
    return fmt::format("UNH+1+PNRGOV:11:1:IA'EQN+1'SRC'{}UNT+{}+1'", segments, count);
  };
  const auto docs = [](const std::string& text) { return "SSR+DOCS:HK:1:ZZ:::::/" + text + "'"; };
  const std::string an = "TIF+LE+AN:A:1'", rest = "/VNM/02JAN90/M/20MAY29/LE/AN";
  EXPECT_THAT(Aboard(booking("")), ElementsAre(": "));
  EXPECT_THAT(Aboard(booking("TIF+TOUR:G'EQN+2'" + an)), ElementsAre("LE AN: ", ": "));
  EXPECT_THAT(Aboard(booking(an + "SSR+INFT:HK:1:ZZ:::::LE/BE 01JAN26'TVL+010326'TIF+VU+MY'")),
              ElementsAre("LE AN: ", "LE BE: ", "VU MY: "));
  EXPECT_THAT(Aboard(booking(an + "SSR+INFT:HK:1:ZZ:::::LE/BE 01JAN26'" +
                             docs("P/VNM/X2/VNM/01JAN26/FI/20MAY29/LE/BE") + "TIF+LE+BE:IN:2'")),
              ElementsAre("LE AN: ", "LE BE: VNM X2"));
  EXPECT_THAT(Aboard(booking("TIF+ROE+JO:A:1'" + docs("P/VNM/X1" + rest + "/TEL 555"))),
              ElementsAre("ROE JO: ", "LE AN: VNM X1"));
  EXPECT_THAT(Aboard(booking(an + docs("P/VNM/X1/02JAN90/M/20MAY29/LE/AN/H"))), ElementsAre("LE AN: VNM X1"));
  EXPECT_EQ(ListOf({booking(an + docs("I/VNM/X1" + rest) + docs("P/VNM/X1" + rest))})
                ->travellers[0]
                .documents.size(),
            2U);
  EXPECT_THAT(Aboard(booking(an + docs("P/VNM/X1" + rest + "+::1") + "TIF+LE+ANH:A:2'" +
                             docs("P/VNM/X2" + rest + "H+::2"))),
              ElementsAre("LE AN: VNM X1", "LE ANH: VNM X2"));
  EXPECT_EQ(ListOf({booking(an, 9)})->remarks.at(0).code, "incomplete");
}

TEST(TravellerTable, NoPassportIsMisreadOrPassedOver) {
  const std::string header = "Surname,Passport No.,Issuing state,Expiry\n";
  EXPECT_EQ(ListOf({header + "A,X1,VNM,03FEB21\n"})->travellers[0].documents[0].expiry, "2021-02-03");
  EXPECT_EQ(ListOf({header + "A,X1,VNM,03 FÉV/FEB 21\n"})->travellers[0].documents[0].expiry, "2021-02-03");
  EXPECT_EQ(
      ListOf({"Surname,Passport No.,Issuing state,Voimassa\nA,X1,VNM,03.02.2021\n"})->remarks.at(0).code,
      "no_expiry");
  EXPECT_THAT(Aboard("Surname,Passport,Issuing state,,Họ,Số HC\nA,X1,VNM,,B,X2\n"),
              ElementsAre(HasSubstr("second table")));
  EXPECT_THAT(
      Aboard(header + "A,1234567.0,VNM,\nB,N° X1234567,VNM,\nC,Nro. X1234567,VNM,\nD,NR 1234567,VNM,\n"),
      ElementsAre("A: VNM -", "B: VNM X1234567", "C: VNM X1234567", "D: VNM NR1234567"));
  EXPECT_THAT(Aboard("Name,Passport,Issuing state,Name,Passport,Issuing state\nA,X1,VNM,B,X2,VNM\n"),
              ElementsAre(HasSubstr("second table")));
  EXPECT_THAT(Aboard("Surname,Passport No.,Maa\nA,X1,VNM\n", {{"column:state", "Maa"}}),
              ElementsAre("A: ~VNM X1"));
  EXPECT_THAT(Aboard("Surname,RD_TYPE,RD_NUMBER,Issuing state\nA,P,X1,VNM\nB,I,X2,VNM\n",
                     {{"column:number", "RD_NUMBER"}}),
              ElementsAre("A: VNM X1", "B: other"));
}

TEST(TravellerTable, ReadsFullStopsAndFullWidthForms) {
  EXPECT_THAT(Aboard("Surname,Passport number,Issuing state\nA,123456789.,VNM\nB,X2,VNM.\nC,X3,ＶＮＭ\n"
                     "D,Ｎｏ．Ｘ１２３４５６７,VNM\nE,1.2345678E7,VNM\n"),
              ElementsAre("A: VNM 123456789", "B: VNM X2", "C: VNM X3", "D: VNM X1234567", "E: VNM -"));
}

TEST(TravellerTable, ReadsFalForm5) {
  EXPECT_THAT(Aboard(kCrewList),
              ElementsAre("TRẦN Linh (crew): VNM X9007001", "PENA DE LA CRUZ Jo (crew): PHL P1234567A",
                          "Page Al (crew): other", "Noor (crew): "));
  const TravellerList list = *ListOf({kCrewList});
  EXPECT_EQ(list.travellers[0].documents[0].expiry, "2029-04-03") << "the later of its two readings";
  EXPECT_EQ(list.travellers[1].documents[0].expiry, "2020-03-12");
  EXPECT_THAT(list.remarks.at(0).numbers, ElementsAre(14)) << "the row that numbers the columns";
  EXPECT_THAT(list.remarks.at(1).numbers, ElementsAre(21, 22));
}

TEST(TravellerTable, ReadsEverySheetOfAWorkbook) {
  Xlsx book;
  book.AddSheet("Notes", book.Texts({"Fill in", "both sheets"}));
  book.AddSheet(
      "FAL 6",
      book.Texts({"PASSENGER LIST"}) +
          book.Texts({"5. Family name", "11. Type of identity or travel document",
                      "12. Serial number of identity or travel document",
                      "13. Issuing State of identity or travel document", "16. Visa number if applicable"}) +
          Xlsx::Row({book.Shared("Lim"), book.Shared("passport"), book.Number("1234567", "000000000"),
                     book.Shared("USA"), book.Shared("V1")}));
  book.AddSheet("Crew", book.Texts({"Name", "Rank", "Passport", "", "", "Seaman's book", ""}) +
                            book.Texts({"", "", "No.", "Country", "Expiry", "No.", "Expiry"}) +
                            book.Texts({"Bo", "AB", "X1", "TH", "2030-01-02", "S7", "2020-01-02"}));
  const std::string file = book.File();
  EXPECT_THAT(Aboard(file), ElementsAre("Lim: USA 001234567; visa", "Bo (crew): THA X1; other"));
  EXPECT_EQ(ListOf({file})->travellers[1].documents[0].expiry, "2030-01-02");
  EXPECT_THAT(ListOf({file})->sources, ElementsAre("file1, FAL 6", "file1, Crew"));
  EXPECT_TRUE(IsTravellerList(file));
  EXPECT_EQ(RefusalOf({file.substr(0, file.size() / 2)}), kListCutOff);
}

TEST(TravellerTable, KnowsUsualHeadings) {
  for (const std::string header :
       {"Surname;Passport No.;Issuing country", "last_name;passport_number;issuing_state",
        "Passenger;Passport #;Passport country", "Name;Number of ID*;Issuing state of ID*",
        "FullName;DocNo;CountryOfIssue", "Nom;Numéro de passeport;Pays de délivrance",
        "Apellidos;Pasaporte;País emisor", "Họ và tên;Số hộ chiếu;Nước cấp",
        "นามสกุล;เลขที่หนังสือเดินทาง;ประเทศที่ออกเอกสาร", "اسم العائلة;رقم الجواز;بلد الإصدار",
        "পদবি;পাসপোর্ট নম্বর;প্রদানকারী দেশ"})
    EXPECT_THAT(Aboard(header + "\nUna;X1;VNM\n"), ElementsAre("Una: VNM X1")) << header;
  EXPECT_THAT(Aboard("\"Family name, given names\",Nature and number of identity document,Issuing state\n"
                     "A,Passport No. AB 123456,VNM\nB,Seaman's book 77,VNM\nC,X12,VNM\n"),
              ElementsAre("A: VNM AB123456", "B: other", "C: VNM X12"));
}

TEST(TravellerTable, AsksBeforeItTakesTheNationality) {
  const std::string text = "Name,Nationality,Passport no,Place of issue\nA,Vietnamese,X1,Hanoi\n";
  EXPECT_THAT(Aboard(text), ElementsAre("column:state? Place of issue|Nationality"));
  EXPECT_THAT(Aboard(text, {{"column:state", "Nationality"}}), ElementsAre("A: ~VNM X1"));
  EXPECT_THAT(Aboard("Name,Passport\nA,X1\n"), ElementsAre("column:state? "));
  EXPECT_THAT(Aboard("Name,Passport\nA,X1\n", {{"column:state", "TH"}}), ElementsAre("A: ~THA X1"));
}

TEST(TravellerTable, AsksWhichColumnHasTheNumber) {
  const std::string text = "Name,ID no,ID no,Issuing state\nA,X1,X2,VNM\n";
  EXPECT_THAT(Aboard(text), ElementsAre("column:number? ID no (2)|ID no (3)"));
  EXPECT_THAT(Aboard(text, {{"column:number", "ID no (3)"}}), ElementsAre("A: VNM X2; other"));
  EXPECT_THAT(Aboard("ID,Name,Issuing state\n1,A,VNM\n"), ElementsAre("column:number? ID"));
}

TEST(TravellerTable, ReadsStatesAndAsksAboutDoubtfulOnes) {
  const auto state = [](const std::string& text, const Answers& answers = {}) {
    return Aboard("Name;Passport;Issuing state\nA;X1;" + text + "\n", answers).at(0);
  };
  for (const auto& [text, code] :
       std::map<std::string, std::string>{{"vn", "VNM"},
                                          {"Vietnam", "VNM"},
                                          {"VNM - Viet Nam", "VNM"},
                                          {"Thaïlande", "THA"},
                                          {"Philippines (the)", "PHL"},
                                          {"People's Republic of Bangladesh", "BGD"},
                                          {"Niger", "NER"},
                                          {"Nigeria", "NGA"},
                                          {"Guinea", "GIN"},
                                          {"UK", "GBR"},
                                          {"Korea, Republic of", "KOR"},
                                          {"Dominican Republic", "DOM"},
                                          {"Dominica", "DMA"},
                                          {"Indian", "IND"},
                                          {"Ukrainian", "UKR"},
                                          {"Hanoi", "-"},
                                          {"N/A", "-"}})
    EXPECT_EQ(state(text), "A: " + code + " X1") << text;
  EXPECT_EQ(state("Korea"), "state:Korea? KOR|PRK|unknown");
  EXPECT_EQ(state("Austrlia"), "state:Austrlia? AUT|unknown");
  EXPECT_EQ(state("Austrlia", {{"state:Austrlia", "AUS"}}), "A: AUS X1");
}

TEST(TravellerTable, ASpoiltNumberIsNotAskedFor) {
  EXPECT_THAT(
      Aboard("Name;Passport;Issuing state\nA;1.23457E+08;VN\nB;X12 / Y34;VN\nC;#REF!;VN\nD;123456789.0;VN\n"
             "E;123,456,789;VN\nF;G;X1;VN\nH;TBA;VN\n"),
      ElementsAre("A: VNM -", "B: VNM -", "C: VNM -", "D: VNM 123456789", "E: VNM 123456789",
                  "F (damaged): ", "H: "));
}

TEST(TravellerTable, AnExpiryDateWithTwoReadingsIsInDoubt) {
  const TravellerList list =
      *ListOf({"Name,Passport,Issuing state,Expiry\nA,X1,VN,12-Mar-24\nB,X2,VN,30/01/24\n"
               "C,X3,VN,43831\nD,X4,VN,soon\n"});
  std::vector<std::string> days;
  days.reserve(list.travellers.size());
  for (const Traveller& one : list.travellers) days.push_back(one.documents.at(0).expiry);
  EXPECT_THAT(days, ElementsAre("2024-03-12", "2030-01-24", "2020-01-01", ""));
  EXPECT_TRUE(list.travellers[1].documents[0].is_expiry_unclear);
  EXPECT_EQ(list.remarks.at(0).sentence, "Expiry dates that cannot be read, and are not checked: 1.");
}

TEST(TravellerTable, WordsOfTheFormHideNoTraveller) {
  EXPECT_THAT(Aboard("Name,Born in,Passport,Issuing state\nFirma,,X1,VN\nA,Port of Spain,,\nSum,,X2,KH\n"
                     "Name of ship,IMO number,9000001,\n```\nTotal: 3,,,\n"),
              ElementsAre("Firma: VNM X1", "A: ", "Sum: KHM X2"));
}

TEST(TravellerTable, KnowsShortFormsOfPassport) {
  EXPECT_THAT(Aboard("Name,Type of document,Document number,Issuing "
                     "state\nA,P/P,X1,VNM\nB,Ordinary,X2,VNM\nC,ID card,X3,VNM\n"),
              ElementsAre("A: VNM X1", "B: VNM X2", "C: other"));
}

TEST(TravellerList, AFileThatIsGivenTwiceGetsARemark) {
  const std::string text = "Name,Passport,Issuing state\nA,X1,VNM\nB,X2,VNM\n";
  const absl::StatusOr<TravellerList> list = ListOf({text, text});
  ASSERT_TRUE(list.ok());
  ASSERT_EQ(list->remarks.size(), 1U);
  EXPECT_EQ(list->remarks[0].sentence, "Travellers who repeat an earlier one: 2.");
}

TEST(TravellerTable, ACutTableIsRefused) {
  const std::string text = "No,Name,Passport,Issuing state\n1,A,X1,VNM\n";
  for (const char* rest : {"2", "2,B", "2,B,X90"}) EXPECT_EQ(RefusalOf({text + rest}), kListCutOff) << rest;
  EXPECT_EQ(RefusalOf({text + "2,\"B,X2,VNM\n3,C,X3,VNM\n"}), kListDamaged);
  EXPECT_THAT(Aboard(text + "2,B,X2,VNM"), ElementsAre("A: VNM X1", "B: VNM X2"));
  EXPECT_THAT(Aboard(text + "Page 2,,,\n" + text), ElementsAre("A: VNM X1", "A: VNM X1"));
}

TEST(TravellerTable, ABadByteCostsOnlyItsCell) {
  const std::string text =
      "N\xB0,Surname,Passport number,Issuing state\n1,Mu\xF1oz,X1,ESP\n2,Obi,X2,Niger\xED\xE1\n3,Li,X3,CHN\n";
  EXPECT_THAT(Aboard(text), ElementsAre("Mu\uFFFDoz: ESP X1", "Obi: - X2", "Li: CHN X3"));
  EXPECT_EQ(Aboard(text, {{"encoding", "windows-1252"}}).at(0), "Muñoz: ESP X1");
  EXPECT_THAT(Aboard(std::string("Surname,Passport number,Issuing state\nRoa") + '\0' + ",X1,ESP\n"),
              ElementsAre("Roa\uFFFD: ESP X1"));
}

TEST(TravellerTable, HeadingsThatCannotBeReadWaitForTheEncoding) {
  const std::string spanish = "Apellidos,N\xFAmero de pasaporte,Pa\xEDs emisor\nRoa,X1,ESP\n";
  std::string wide;
  for (const char c : std::string("Surname,Passport number,Issuing state\nRoa,X1,ESP\n")) wide += {c, '\0'};
  const std::string russian =
      identity::Encoded("Фамилия,Номер паспорта,Страна выдачи\nRoa,X1,ESP\n", "windows-1251");
  for (const auto& [text, encoding] :
       {std::pair(spanish, "windows-1252"), {russian, "windows-1251"}, {wide, "utf-16le"}}) {
    EXPECT_TRUE(IsTravellerList(text)) << encoding;
    EXPECT_THAT(Aboard(text), ElementsAre(::testing::ContainsRegex(std::string("^encoding. .*") + encoding)));
    EXPECT_THAT(Aboard(text, {{"encoding", encoding}}), ElementsAre("Roa: ESP X1"));
  }
}

TEST(TravellerTable, OtherFilesAreNoLists) {
  for (const char* text : {"SYMBOLON:-QEC$D*3E\n", "Surname,Date of birth\nUNA,2020-01-02\n", "%PDF-1.7",
                           "Surname,Given name\nMu\xF1oz,Jos\xE9\n",
                           "\xDC\x03\xD9\xC5,\xD9\xCA\xC8;\xA7:\x99\n\xFF@\x87,\xB1\xE4",
                           "\xEF\xBB\xBF\x30\x82\x01", "P<VNMNGUYEN<<THI<MAI<LINH<<<<<<<<<<<<<<<<<<<\n"}) {
    EXPECT_FALSE(IsTravellerList(text)) << text;
    EXPECT_EQ(RefusalOf({text}), kNoTravellerList) << text;
  }
}

}  // namespace
}  // namespace symbolon::office
