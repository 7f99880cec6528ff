// What a reader finds on a certificate. pdftotext reads the pages.

#include <gmock/gmock.h>

#include <regex>

#include "identity/visa.h"
#include "office/certificate/fill.h"
#include "office/certificate/in_words.h"
#include "office/certificate/placeholder.h"
#include "office/certificate/subdivision.h"
#include "office/certificate/words.h"
#include "tests/office/certificates.h"

namespace symbolon::office {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

TEST(CertificateText, AThaiBirthIsReadInThaiAndInEnglish) {
  const auto births = SampleRecords("births_tha");
  EXPECT_THAT(
      PrintedText(PageOf(births[1], "th")),
      AllOf(HasSubstr("ใจดี JAIDEE"), HasSubstr("12 มกราคม พ.ศ. 2567 12 January 2024"), HasSubstr("ชาย Male"),
            HasSubstr("มหานคร, ไทย"), HasSubstr("Krung Thep Maha Nakhon, Thailand"), HasSubstr("Mother"),
            HasSubstr("7KQ2-M4XD-9RTB-51HC")));
}

TEST(CertificateText, OnlyADeadPersonsSheetSaysWhatACheckShowsAndWhatHeirsNeed) {
  constexpr char kNote[] =
      "A check shows “Not valid” (suspended), because this person has died. For heirs, the death certificate "
      "is the proof.";
  const identity::Record birth = SampleRecords("births_tha")[1];
  for (const Language& language : kLanguages) {
    CertificatePage page = PageOf(birth, std::string(language.code));
    page.code = "A";
    page.is_suspended = true;
    Templates templates;
    const SvgNode& svg = *templates.Find(*birth.type, page.language).value();
    EXPECT_THAT(FillTemplate(svg, page).value(), Not(HasSubstr("heirs")));
    page.is_deceased = true;
    // A note that had to be wrapped would leave its box.
    EXPECT_THAT(FillTemplate(svg, page).value(),
                AllOf(HasSubstr(kNote), HasSubstr(std::string(WordFor("deceased_note", language)))))
        << language.code;
  }
}

TEST(CertificateText, AnArabicSheetWritesANumberAlikeInItsHeadAndItsBody) {
  const auto births = SampleRecords("births_tha");
  CertificatePage page = PageOf(births[1], "ar");
  page.number = "42/K/2019";
  const std::string text = PrintedText(page);
  EXPECT_THAT(text, AllOf(HasSubstr("42/K/2019"), Not(HasSubstr("K/2019/42"))));
}

TEST(CertificateText, ANameWithoutGivenNamesIsNoFamilyName) {
  identity::Record birth = SampleRecords("births_tha")[1];
  const auto set = [&](const char* name, std::optional<Bytes> value) {
    birth.values[identity::FindSlot(*birth.type, name)->number] = std::move(value);
  };
  set("mother_family_name", "Amina Achieng");
  for (const char* const name : {"mother_family_name_latin", "mother_given_name", "mother_given_name_latin"})
    set(name, std::nullopt);
  EXPECT_THAT(PrintedText(PageOf(birth, "en")),
              AllOf(HasSubstr("Mother Name Amina Achieng"), HasSubstr("Child Family name")));
}

TEST(CertificateText, WhatIsNotKnownIsNotMentioned) {
  const auto births = SampleRecords("births_tha");
  // samples/README.md: 4 has a month of birth and one name, 10 has no parents.
  EXPECT_THAT(PrintedText(PageOf(births[3], "en")), AllOf(HasSubstr("May 1987"), HasSubstr("Stateless")));
  CertificatePage page = PageOf(births[9], "en");
  page.check_at.clear();
  page.status_date.clear();
  EXPECT_THAT(PrintedText(page), AllOf(Not(HasSubstr("Mother")), Not(HasSubstr("Father")),
                                       Not(HasSubstr("Status")), HasSubstr("Entry in the register")));
}

TEST(CertificateText, OnlyASheetWithAnAddressPromisesThatAnybodyCanCheckIt) {
  const auto record = SampleMarriage();
  Templates templates;
  for (const Language& language : kLanguages) {
    CertificatePage page = PageOf(record, std::string(language.code));
    const SvgNode& svg = *templates.Find(*record.type, page.language).value();
    const std::string promise(WordFor("check_at", language).substr(0, 15));  // the rest may wrap
    EXPECT_THAT(FillTemplate(svg, page).value(), AllOf(HasSubstr(promise), HasSubstr("Anybody")));
    page.check_at.clear();
    EXPECT_THAT(FillTemplate(svg, page).value(),
                AllOf(Not(HasSubstr(promise)), Not(HasSubstr("Anybody")), HasSubstr("An office that uses")));
  }
}

std::string Filled(const identity::Record& record, const std::string& language,
                   const Letterhead& letterhead = {}) {
  Templates templates;
  CertificatePage page = PageOf(record, language);
  page.code = "A";
  page.letterhead = &letterhead;
  return FillTemplate(*templates.Find(*record.type, language).value(), page).value();
}

TEST(CertificateText, EveryRecordTypeNamesTheAgencysStateByDefault) {
  Templates templates;
  for (const identity::RecordType* const type : identity::AllRecordTypes()) {
    const Letterhead letterhead = WithDefaultState({}, *templates.Find(*type, "th").value(), "THA", "th");
    EXPECT_THAT(Filled(identity::Record(*type), "th", letterhead),
                AllOf(HasSubstr(">ไทย<"), HasSubstr(">Thailand<")))
        << type->name;
  }
}

TEST(CertificateText, TheDefaultStateIsNotRepeatedGuessedOrImposed) {
  Templates templates;
  const SvgNode& built_in = *templates.Find(*identity::FindRecordType("birth"), "en").value();
  const auto lines = [](const Letterhead& own, const SvgNode& svg, std::string_view state) {
    const Letterhead printed = WithDefaultState(own, svg, state, "en");
    return printed.state + "|" + printed.state_english;
  };
  EXPECT_EQ(lines({.officer = "Registrar"}, built_in, "KEN"), "Kenya|");
  EXPECT_EQ(lines({}, built_in, identity::StateOfAgency("UNHCR-REG")), "|");
  EXPECT_EQ(lines({.state = "Jamhuri ya Kenya"}, built_in, "KEN"), "Jamhuri ya Kenya|");
  EXPECT_EQ(lines({.state_english = "Republic of Kenya"}, built_in, "KEN"), "|Republic of Kenya");
  EXPECT_EQ(lines({}, ParseSvg("<svg><text>{state}</text></svg>").value(), "KEN"), "|");
}

TEST(CertificateText, ANameIsPrintedOnceUnlessItsLatinFormDiffers) {
  const auto record = identity::RecordWith("birth", {{"family_name", "Müller"},
                                                     {"family_name_latin", "MUELLER"},
                                                     {"given_name", "Zoé"},
                                                     {"given_name_latin", "ZOE"},
                                                     {"mother_family_name_latin", "KAMAU"}});
  for (const std::string language : {"en", "ar"}) {
    EXPECT_THAT(Filled(record, language), AllOf(HasSubstr("Müller"), HasSubstr("MUELLER"), HasSubstr("Zoé"),
                                                Not(HasSubstr("ZOE")), HasSubstr("KAMAU")));
  }
}

TEST(CertificateText, CapitalsAccentsAndPunctuationMakeNoOtherName) {
  EXPECT_TRUE(OnlyRepeats("DANG THI HUONG", "Đặng Thị Hương"));
  EXPECT_TRUE(OnlyRepeats("OBRIEN SMITH JR", "O’Brien-Smith, Jr."));
  EXPECT_TRUE(OnlyRepeats("MINJUN", "Min-jun"));
  EXPECT_TRUE(OnlyRepeats("KAAHUMANU", "Kaʻahumanu"));
  EXPECT_FALSE(OnlyRepeats("ANNA", "An Na"));
  EXPECT_FALSE(OnlyRepeats("ANNA", "Anna Maria"));
  EXPECT_FALSE(OnlyRepeats("ANNA MARIA", "Anna"));
  EXPECT_FALSE(OnlyRepeats("SOEREN", "Søren"));
  EXPECT_FALSE(OnlyRepeats("TOMA", "Тома"));  // Cyrillic
}

TEST(CertificateText, AnEnglishSheetNamesAProvinceOnceBetweenPlaceAndCountry) {
  for (const char* const place : {"Hospital", "Hospital, Ranong"}) {
    const auto record = identity::RecordWith(
        "birth", {{"birth_place", place}, {"birth_subdivision", "TH-85"}, {"birth_country", "THA"}});
    EXPECT_THAT(Filled(record, "en"),
                AllOf(HasSubstr(">Hospital, Ranong, Thailand<"), Not(HasSubstr(">Ranong<"))));
  }
}

TEST(CertificateText, AnEvisaNamesItsOfficerButHasNoPlaceToSignOrStamp) {
  const Letterhead letterhead{.officer_title = "Consul"};
  EXPECT_THAT(Filled(identity::Record(*identity::FindRecordType("visa")), "en", letterhead),
              AllOf(HasSubstr("Consul"), Not(HasSubstr("Signature")), Not(HasSubstr("<circle"))));
  EXPECT_THAT(Filled(SampleMarriage(), "en", letterhead),
              AllOf(HasSubstr("Signature"), HasSubstr("<circle")));
}

TEST(CertificateText, APdfFileIsAlsoMadeInMemory) {
  const auto record = SampleMarriage();
  const TemporaryFolder folder;
  Templates templates;
  const auto print_one = [&](const PrintPage& print) { return print(PageOf(record, "en")); };
  WriteFile(folder / "page.pdf", RenderEachPdf(templates, print_one).value().at(0));
  EXPECT_THAT(OutputOf("pdftotext " + folder / "page.pdf" + " -"), HasSubstr("Whitfield"));
}

TEST(CertificateText, CodesAreWords) {
  EXPECT_THAT(
      PrintedText(PageOf(SampleMarriage(), "fr")),
      AllOf(HasSubstr("Certificat de mariage"), HasSubstr("juin 2024"), HasSubstr("1992, Union soviétique"),
            HasSubstr("Apatride Stateless"), HasSubstr("Royaume-Uni"), HasSubstr("Féminin")));
}

TEST(CertificateText, EveryTokenHasAWord) {
  for (const identity::RecordType* const type : identity::AllRecordTypes()) {
    EXPECT_FALSE(WordFor(type->name, kLanguages[0]).empty()) << type->name;
    for (const identity::Slot& slot : type->slots) {
      // Names of algorithms and of MRZ formats are the same in all languages. Nobody prints what is derived.
      if (slot.presence == identity::Presence::kDerived || slot.name == "hash_algorithm" ||
          slot.name == "mrz_format")
        continue;
      const std::string_view name = slot.type == identity::ValueType::kSex ? "sex" : slot.name;
      for (const std::string_view token : slot.enum_values) {
        const std::string key = std::string(name) + ":" + std::string(token);
        EXPECT_FALSE(WordFor(key, kLanguages[0]).empty()) << key;
      }
    }
  }
}

struct Word {
  double left, top, right, bottom;
  std::string text;
};
// Of one page in what pdftotext -bbox prints.
std::vector<Word> WordsOf(const std::string& page) {
  static const std::regex word(
      R"re(<word xMin="(.*?)" yMin="(.*?)" xMax="(.*?)" yMax="(.*?)">(.*?)</word>)re");
  std::vector<Word> words;
  for (std::sregex_iterator match(page.begin(), page.end(), word), end; match != end; ++match) {
    const auto number = [&](int group) { return std::stod((*match)[group]); };
    // The letters are in the middle of the height that the font reserves.
    const double air = (number(4) - number(2)) * 0.3;
    words.push_back({number(1), number(2) + air, number(3), number(4) - air, (*match)[5]});
  }
  return words;
}

void ExpectOrder(const std::vector<Word>& words) {
  ASSERT_GT(words.size(), 50u);
  for (size_t i = 0; i < words.size(); ++i) {
    const Word& a = words[i];
    ASSERT_TRUE(a.left > 50 && a.right < 545 && a.top > 40 && a.bottom < 805) << a.text;
    for (size_t j = 0; j < i; ++j) {
      const Word& b = words[j];
      const bool apart = a.right < b.left + 1 || b.right < a.left + 1 || a.bottom < b.top || b.bottom < a.top;
      ASSERT_TRUE(apart) << a.text << " and " << b.text;
    }
  }
}

// The odd cases of all samples (samples/README.md), such as very long names, and records whose values are all as
// long as they may be.
TEST(CertificateText, NothingOverlapsOrLeavesThePage) {
  std::vector<std::pair<identity::Record, std::string>> pages;
  for (const auto& [sample, language] : {std::pair("births_tha", "th"),
                                         {"births_bgd", "bn"},
                                         {"identity_documents_phl", "fil"},
                                         {"travel_documents_vnm", "vi"},
                                         {"protection_status_unhcr", "ar"}}) {
    const auto records = SampleRecords(sample);
    for (size_t i = 0; i < 12 && i < records.size(); ++i) pages.emplace_back(records[i], language);
  }
  for (const Language& language : kLanguages) pages.emplace_back(SampleMarriage(), language.code);
  std::string endless = "Wolfeschlegelsteinhausenbergerdorff";
  while (endless.size() < 220) endless += " Wolfeschlegelsteinhausenbergerdorff";
  for (identity::Record record : {SampleRecords("births_tha")[0], SampleMarriage()}) {
    for (const identity::Slot& slot : record.type->slots) {
      if (slot.type == identity::ValueType::kName || slot.type == identity::ValueType::kText)
        record.values[slot.number] = endless;
    }
    pages.emplace_back(record, "es");
  }
  const Letterhead letterhead{endless, endless, endless, endless};

  const TemporaryFolder folder;
  Templates templates;
  const auto print_all = [&](const PrintPage& print) {
    for (const auto& [record, language] : pages) {
      CertificatePage page = PageOf(record, language);
      page.code = "A";  // a large one takes half of the time
      if (language == "es" || language == "ar") page.check_at.resize(256, 'w');
      if (record.type->name == "marriage") page.letterhead = &letterhead;
      EXPECT_EQ(print(page), absl::OkStatus());
    }
    return absl::OkStatus();
  };
  ASSERT_EQ(RenderPdf(templates, folder / "pages.pdf", print_all), absl::OkStatus());
  const std::string found = OutputOf("pdftotext -bbox " + folder / "pages.pdf" + " -");
  size_t at = 0;
  for (size_t i = 0; i < pages.size(); ++i) {
    SCOPED_TRACE(std::to_string(i) + ": a " + std::string(pages[i].first.type->name) + " in " +
                 pages[i].second);
    at = found.find("<page", at + 1);
    ASSERT_NE(at, std::string::npos);
    ExpectOrder(WordsOf(found.substr(at, found.find("</page>", at) - at)));
  }
}

TEST(CertificateText, AProvinceHasItsName) {
  EXPECT_EQ(SubdivisionInWords("KE-29", "en"), "Murang'a");
  EXPECT_EQ(SubdivisionInWords("TH-85", "th"), "ระนอง");
  EXPECT_EQ(SubdivisionInWords("TH-85", "vi"), "Ranong");
  EXPECT_EQ(SubdivisionInWords("TH-00", "th"), "");
}

TEST(CertificateText, AProvinceWithoutAKnownNameIsExplained) {
  const auto record =
      identity::RecordWith("birth", {{"birth_subdivision", "TH-00"}, {"birth_country", "THA"}});
  EXPECT_EQ(InWords(record, "en")[0].rows[0].value, "Province code 00, Thailand");
}

TEST(CertificateText, TheLabelNamesOnlyWhatTheRecordHasOfKindAndOrder) {
  const auto expect = [](std::optional<Bytes> kind, std::optional<Bytes> order, const std::string& line) {
    identity::Record birth = SampleRecords("births_tha")[1];
    birth.values[identity::FindSlot(*birth.type, "birth_type")->number] = std::move(kind);
    birth.values[identity::FindSlot(*birth.type, "birth_order")->number] = std::move(order);
    EXPECT_THAT(PrintedText(PageOf(birth, "en")), HasSubstr(line + " Mother"));
    const WordedRow row = InWords(birth, "en")[0].rows.back();
    EXPECT_EQ(row.label + " " + row.value, line);
  };
  expect(std::nullopt, "2", "Order of birth 2");
  expect("twin", std::nullopt, "Kind of birth Twin");
  expect("twin", "2", "Kind and order of birth Twin, 2");
}

TEST(CertificateText, EachColumnHasTheCommaOfItsLanguage) {
  const auto record = identity::RecordWith("birth", {{"birth_type", "twin"}, {"birth_order", "1"}});
  const WordedRow row = InWords(record, "ar")[0].rows[0];
  EXPECT_EQ(row.value, "توأم، 1");
  EXPECT_EQ(row.in_english, "Twin, 1");
}

}  // namespace
}  // namespace symbolon::office
