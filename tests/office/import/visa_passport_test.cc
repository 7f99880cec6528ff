// A visa's row must fit the passport that a border post will compare it with.

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <map>

#include "identity/visa.h"
#include "tables/importer.h"
#include "tests/identity/made_zone.h"

namespace symbolon::office {
namespace {

using Cells = std::map<std::string, std::string>;

const Cells kTerms = {{"visa_number", "EV41"},
                      {"valid_from", "2027-02-01"},
                      {"expiry_date", "2027-05-01"},
                      {"entries", "single"},
                      {"stay_days", "30"}};
const Cells kTyped = {
    {"family_name", "Aydin"},     {"given_name", "Defne"},   {"sex", "F"},
    {"birth_date", "1980-02-15"}, {"passport_state", "TUR"}, {"passport_number", "U20417788"}};
const identity::MadeZone kZone{
    .start = "P<TUR", .number = "U20417788", .nationality = "TUR", .name = "AYDIN<<DEFNE"};

ImportedRow ReadVisaRow(Cells cells) {
  cells.insert(kTerms.begin(), kTerms.end());
  std::string mapping = "version = 2\nrecord_type = 'visa'\n[fields]\n";
  std::vector<std::string> header, row;
  for (const auto& [name, text] : cells) {
    mapping += fmt::format("{0} = {{ column = '{0}' }}\n", name);
    header.push_back(name);
    row.push_back('"' + text + '"');
  }
  const std::string csv = fmt::format("{}\n{}\n", fmt::join(header, ","), fmt::join(row, ","));
  const auto reader = RecordReader::Create(ParseMapping(mapping, "m.toml").value(),
                                           {.fingerprint_key = {}, .current_year = 2027}, FileOfBytes(csv))
                          .value();
  ImportedRow read;
  EXPECT_TRUE(reader->Next(read).value());
  return read;
}

Cells Typed(Cells changes) {
  changes.insert(kTyped.begin(), kTyped.end());
  return changes;
}

std::string ProblemsOf(const ImportedRow& row) {
  std::vector<std::string> all;
  all.reserve(row.refusals.size() + row.warnings.size());
  for (const Refusal& one : row.refusals)
    all.push_back(fmt::format("refused {} {}", one.column, one.reason_code()));
  for (const Refusal& one : row.warnings) all.push_back(fmt::format("{} {}", one.column, one.reason_code()));
  return fmt::to_string(fmt::join(all, "; "));
}

std::string PassportIn(const ImportedRow& row) {
  std::vector<Bytes> all;
  if (!ProblemsOf(row).empty()) return ProblemsOf(row);
  for (const char* const name : {"passport_state", "passport_number", "family_name_latin", "given_name_latin",
                                 "birth_date", "sex", "nationality"})
    all.emplace_back(row.record->Get(name));
  return fmt::to_string(fmt::join(all, " "));
}

TEST(VisaPassport, WhatNoPassportHasIsRefused) {
  const std::vector<std::pair<Cells, std::string>> cases = {
      {{{"passport_state", "HKG"}}, "passport_state not_in_passports"},
      {{{"passport_state", "MO"}}, "passport_state not_in_passports"},
      {{{"passport_state", "PRI"}}, "passport_state not_in_passports"},
      {{{"passport_state", "GBN"}}, "passport_state not_in_passports"},
      {{{"passport_state", "XXB"}}, "passport_state not_in_passports"},
      {{{"nationality", "HKG"}}, "nationality not_in_passports"},
      {{{"passport_number", "64 № 2041778"}}, "passport_number odd_passport_number"},
      {{{"passport_number", "N° 204177"}}, "passport_number odd_passport_number"},
      {{{"passport_number", "No. 204177"}}, "passport_number odd_passport_number"},
      {{{"passport_number", "ФЛ204177"}}, "passport_number odd_passport_number"}};
  for (const auto& [cells, problem] : cases)
    EXPECT_EQ(ProblemsOf(ReadVisaRow(Typed(cells))), "refused " + problem);
}

TEST(VisaPassport, ANumberThatIsOnlyTooLongStopsNoTable) {
  EXPECT_EQ(ProblemsOf(ReadVisaRow(Typed({{"passport_number", "20417788301"}}))),
            "passport_number odd_passport_number");
}

TEST(VisaPassport, WhatAPassportMayWriteInAnotherWayOnlyWarns) {
  const std::vector<std::pair<Cells, std::string>> cases = {
      {{{"passport_state", "USA"}, {"passport_number", "20417788"}}, "passport_number short_passport_number"},
      {{{"family_name", "Öztürk"}}, "family_name several_latin_forms"},
      {{{"family_name", "Đorđević"}, {"passport_state", "SRB"}}, "family_name several_latin_forms"},
      {{{"given_name_latin", "Юлия"}, {"family_name_latin", "Aydin"}},
       "given_name_latin several_latin_forms"},
      {{{"given_name", "FNU"}}, "given_name stand_in_name"},
      {{{"family_name", "LNU"}}, "family_name stand_in_name"},
      {{{"family_name", "Öztürk"}, {"family_name_latin", "Ozturk"}, {"given_name_latin", "Defne"}}, ""},
      {{{"family_name", "Müller"}, {"passport_state", "D"}}, ""},
      {{{"family_name", "Đặng"}, {"passport_state", "VNM"}}, ""},
      {{{"passport_state", "SWE"}, {"passport_number", "20417788"}}, ""},
      {{{"passport_state", "TWN"}, {"passport_number", "02 041-7788"}, {"nationality", "XXB"}}, ""}};
  for (const auto& [cells, problem] : cases) EXPECT_EQ(ProblemsOf(ReadVisaRow(Typed(cells))), problem);
}

TEST(VisaPassport, TheZoneAloneGivesTheHolderAndThePassport) {
  const ImportedRow row = ReadVisaRow({{"passport_mrz", kZone.Text()}});
  EXPECT_EQ(PassportIn(row), "TUR U20417788 AYDIN DEFNE 1980-02-15 F TUR");
  EXPECT_EQ(row.record->Get("given_name"), "DEFNE");
  const identity::MadeZone child{
      .start = "P<D<<", .nationality = "D<<", .name = "<<ANA<LU", .born = "270101"};
  EXPECT_EQ(PassportIn(ReadVisaRow({{"passport_mrz", child.Text(" ")}})),
            "DEU N1234567 ANA<LU  2027-01-01 F DEU");
}

TEST(VisaPassport, TheZonesSpellingCounts) {
  const identity::MadeZone zone{
      .start = "P<CHN", .number = "042041778", .nationality = "CHN", .name = "OZTURK"};
  for (const char* const number : {"04 № 2041778", "42041778"}) {
    const ImportedRow row = ReadVisaRow(Typed({{"passport_mrz", zone.Text()},
                                               {"passport_state", "HKG"},
                                               {"nationality", "HKG"},
                                               {"passport_number", number},
                                               {"family_name", "Öztürk"},
                                               {"given_name", "FNU"},
                                               {"birth_date", "1880"}}));
    EXPECT_EQ(PassportIn(row), "CHN 042041778 OZTURK  1880-02-15 F CHN");
  }
}

TEST(VisaPassport, ACellThatContradictsTheZoneIsNamed) {
  const Cells others = {
      {"family_name", "Kaplan"},    {"given_name", "Zehra"},   {"sex", "M"},
      {"birth_date", "1980-02-16"}, {"passport_state", "AZE"}, {"passport_number", "U20417789"},
      {"nationality", "AZE"}};
  for (const auto& [name, text] : others) {
    EXPECT_EQ(ProblemsOf(ReadVisaRow(Typed({{"passport_mrz", kZone.Text()}, {name, text}}))),
              "refused " + name + " mrz_contradicts_row");
  }
}

TEST(VisaPassport, AFaultyZoneIsTheOnlyRefusal) {
  const auto problem = [](size_t at, const std::string& text) {
    return ProblemsOf(ReadVisaRow({{"passport_mrz", kZone.Text().replace(at, text.size(), text)}}));
  };
  EXPECT_EQ(problem(46, "3"), "refused passport_mrz bad_check_digit");
  EXPECT_EQ(problem(0, "V"), "refused passport_mrz mrz_format_mismatch");
  EXPECT_EQ(problem(2, "QQQ"), "refused passport_mrz bad_country");
  EXPECT_EQ(problem(6, "1"), "refused passport_mrz digit_in_name");
  EXPECT_EQ(problem(5, std::string(12, '<')), "refused passport_mrz no_name");
}

TEST(VisaCategory, ItIsCommittedAndAVisaWithoutOneKeepsItsTerms) {
  const auto terms = [](const Cells& cells) {
    return Bytes(identity::AsTravelDocument(*ReadVisaRow(Typed(cells)).record, "VNM").Get("optional_data"));
  };
  EXPECT_EQ(terms({{"category", ""}}), "EVISA12027020110030TURU20417788");
  EXPECT_EQ(terms({{"category", "Du lịch"}}),
            "EVISA216A8FB3CF60F052C2F4F9C544050BD1EF096AF992FFD4A1CD0CB8D4E");
}

TEST(VisaCategory, ItsLimitsKeepTheSealSmall) {
  const auto problem = [](const std::string& text) {
    return ProblemsOf(ReadVisaRow(Typed({{"category", text}})));
  };
  std::string thai;
  for (int i = 0; i < 39; ++i) thai += "ท";
  EXPECT_EQ(problem(thai + "ท" + std::string(24, '1')), "");
  for (const std::string& text : {std::string(65, 'a'), thai + "ทท", thai + " 𠮷"})
    EXPECT_EQ(problem(text), "refused category long_category");
  EXPECT_EQ(problem("\x1B[2J"), "refused category bad_character");
}

}  // namespace
}  // namespace symbolon::office
