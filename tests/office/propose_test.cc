// Unknown tables of registries get a mapping file with which they can be published.

#include "office/publish/propose.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <set>

#include "files/atomic_file.h"
#include "office/certificate/provinces.h"
#include "office/certificate/words.h"
#include "office/publish/remembered.h"
#include "office/publish/survey.h"
#include "tests/identity/made_zone.h"

namespace symbolon::office {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::Pair;

const std::string kSampleFolder = SYMBOLON_SOURCE_DIR "/samples/";

Proposal Propose(const std::string& file) {
  return ProposeForFile(file, {.record_type = "", .country = "", .find_provinces = {}}).value();
}

// The records of all rows. Every row must be good.
std::vector<identity::Record> RecordsOf(const std::string& file, const std::string& mapping_text) {
  const absl::StatusOr<Mapping> mapping = ParseMapping(mapping_text, "m.toml");
  EXPECT_TRUE(mapping.ok()) << mapping.status();
  if (!mapping.ok()) return {};
  std::vector<identity::Record> records;
  const Survey survey = SurveyFile(file, *mapping, [&](const ImportedRow& row) {
                          records.push_back(*row.record);
                          return "";
                        }).value();
  EXPECT_EQ(survey.bad, 0u) << file;
  EXPECT_THAT(survey.questions, IsEmpty()) << file;
  for (const ReasonSum& sum : survey.sums) ADD_FAILURE() << file << " " << sum.column << " " << sum.reason;
  return records;
}

// Which attributes differ from the mapping file that a person has written.
std::set<std::string> DifferencesIn(const std::string& sample) {
  const std::string file = kSampleFolder + sample + ".csv";
  const std::vector<identity::Record> proposed = RecordsOf(file, MappingText(Propose(file)));
  const std::vector<identity::Record> by_hand =
      RecordsOf(file, files::ReadWholeFile(kSampleFolder + sample + ".mapping.toml", 1 << 20).value());
  EXPECT_EQ(proposed.size(), by_hand.size());
  std::set<std::string> different;
  for (size_t i = 0; i < std::min(proposed.size(), by_hand.size()); ++i) {
    EXPECT_EQ(proposed[i].type, by_hand[i].type);
    for (const identity::Slot& slot : by_hand[i].type->slots) {
      if (proposed[i].values[slot.number] != by_hand[i].values[slot.number]) different.emplace(slot.name);
    }
  }
  return different;
}

TEST(Propose, SamplesGiveTheSameRecordsAsWithAMappingFileByHand) {
  EXPECT_THAT(DifferencesIn("births_tha"), IsEmpty());
  EXPECT_THAT(DifferencesIn("births_bgd"), IsEmpty());
  EXPECT_THAT(DifferencesIn("travel_documents_vnm"), IsEmpty());
  EXPECT_THAT(DifferencesIn("visas_vnm"), IsEmpty());
  // It follows from the province of residence, and the person has left it out.
  EXPECT_THAT(DifferencesIn("identity_documents_phl"), ElementsAre("resident_country"));
  // Nothing in the table says that its Cyrillic name is Ukrainian. And the person has joined names in two scripts.
  EXPECT_THAT(DifferencesIn("protection_status_unhcr"),
              ElementsAre("family_name", "given_name", "given_name_latin"));
}

// What a person sees of a record. The Latin forms of the names follow from it.
std::string Show(const identity::Record& record) {
  std::string out;
  for (const identity::Slot& slot : record.type->slots) {
    const std::optional<Bytes>& value = record.values[slot.number];
    const bool follows =
        slot.presence == identity::Presence::kDerived || slot.type == identity::ValueType::kLatinName;
    if (value && !follows) out += std::string(slot.name) + " " + *value + "\n";
  }
  return out;
}

std::string FirstRecordOf(const std::string& file) {
  const std::vector<identity::Record> records = RecordsOf(file, MappingText(Propose(file)));
  return records.empty() ? "" : Show(records.front());
}

// It has semicolons and a title, two surnames, numbers that begin again each year, H and M for men and women.
TEST(Propose, ATableFromPeru) {
  EXPECT_EQ(FirstRecordOf(kSampleFolder + "exports/births_per.csv"), R"(family_name Rojas Quispe
given_name Belén
birth_date 2022-09-03
sex F
birth_country PER
birth_subdivision PE-LAL
nationality PER
registration_number 202200001
registration_date 2022-10-19
mother_family_name Quispe Ñahui
mother_given_name María Inés
mother_personal_number 99004915
father_family_name Rojas Flores
father_given_name Óscar
)");
}

// Names of counties and nationalities, and parents whose names are in one column.
TEST(Propose, ATableFromKenya) {
  EXPECT_EQ(FirstRecordOf(kSampleFolder + "exports/births_ken.csv"), R"(family_name Hassan
given_name Faith Wanjiru
birth_date 2024-08-24
sex F
birth_country KEN
birth_subdivision KE-39
birth_place Voi
nationality KEN
registration_number 9000124
registration_date 2024-09-03
mother_family_name Amina Achieng
mother_personal_number 99062734
father_family_name Kevin Hassan
father_personal_number 99067677
)");
}

// Dates with dots, and "nom", which is a surname where there are "prénoms".
TEST(Propose, ATableFromSenegal) {
  EXPECT_EQ(FirstRecordOf(kSampleFolder + "exports/births_sen.csv"), R"(family_name Sarr
given_name Ousmane
birth_date 2023-02-11
sex M
birth_country SEN
birth_subdivision SN-ZG
birth_place Bignona
nationality SEN
registration_number 12023
registration_date 2023-03-28
mother_family_name Fall
mother_given_name Khadidiatou
father_family_name Sarr
father_given_name Ousmane
)");
}

std::string TemporaryTable(const std::string& text) {
  const std::string file = fmt::format("{}symbolon-propose-{}.csv", ::testing::TempDir(), getpid());
  EXPECT_TRUE(files::WriteFileAtomically(file, text).ok());
  return file;
}

// The next book has an entry 1, too. Its person is another one.
TEST(Propose, NumbersOfABookAreTakenWithTheirBook) {
  const std::string file = TemporaryTable(
      "Acta;Libro;Año;Apellidos;Nombres;Sexo;Fecha nac.;Fecha defunción;C.I.;Inscripción\n"
      "1;14;2024;Vera Sosa;Rosa;Mujer;05.03.1946;13.05.2024;9.434.058;15.05.2024\n"
      "2;14;2024;Lugo;Blas;Varón;06.02.1972;10.10.2024;9.299.789;11.10.2024\n"
      "3;14;2024;Lugo;Ana;Mujer;26.02.1971;11.10.2024;9.299.788;12.10.2024\n");
  EXPECT_EQ(FirstRecordOf(file), R"(family_name Vera Sosa
given_name Rosa
birth_date 1946-03-05
sex F
personal_number 9434058
registration_number 1142024
registration_date 2024-05-15
death_date 2024-05-13
)");
  // A person may have to say it.
  ProposalOptions options{.record_type = "", .country = "", .find_provinces = {}};
  options.chosen = {{"Año", ""}, {"Libro", "registration_number"}};
  EXPECT_THAT(ProposeForFile(file, options)->FieldOf("Acta")->columns, ElementsAre("Acta", "Libro"));
  std::filesystem::remove(file);
}

// A name that is not divided is a family name in both of its forms. "?" is no sex, and nobody can say which one it is.
TEST(Propose, ATableFromMozambique) {
  const std::string rows =
      "Nº assento;Nome completo;Sexo;Nascido(a) em;Mãe;Data do registo\n"
      "MPT-1;Rosa da Graça Tembe;Feminino;27.03.2021;Inês Tembe;28.03.2021\n";
  const std::string file = TemporaryTable(rows);
  EXPECT_EQ(FirstRecordOf(file), R"(family_name Rosa da Graça Tembe
birth_date 2021-03-27
sex F
registration_number MPT1
registration_date 2021-03-28
mother_family_name Inês Tembe
)");
  TemporaryTable(rows + "MPT-2;Zito Tembe;?;27.03.2021;-;28.03.2021\n");
  EXPECT_THAT(Propose(file).FieldOf("Sexo")->values, ElementsAre(Pair("Feminino", "F")));
  EXPECT_THAT(Propose(file).placeholders, ::testing::Contains("?"));
  // A doubt about one letter is no reason to drop a name, nor to decide about a sex.
  TemporaryTable(rows + "MPT-3;Zito?;X?;27.03.2021;-;28.03.2021\n");
  EXPECT_THAT(Propose(file).FieldOf("Sexo")->values, ElementsAre(Pair("Feminino", "F")));
  EXPECT_THAT(Propose(file).placeholders, ::testing::Not(::testing::Contains("Zito?")));
  std::filesystem::remove(file);
}

TEST(Propose, ADateOfBirthIsFoundOrAskedFor) {
  const auto propose = [](const std::string& name, std::map<std::string, std::string> chosen,
                          const char* lacking = "") {
    const std::string file =
        TemporaryTable("Entry No.;Name;Sex;Registered;" + name + "\n1/24;Ana;F;2024-05-17;2024-05-13\n");
    ProposalOptions options{.record_type = "birth", .country = "", .find_provinces = {}};
    options.chosen = std::move(chosen);
    options.lacking = {lacking};
    Json said = ToJson(ProposeForFile(file, options).value());
    std::filesystem::remove(file);
    return said["columns"][4]["attribute"].dump() + said["missing"].dump();
  };
  EXPECT_EQ(propose("Came on", {}), R"("birth_date"[])");
  EXPECT_EQ(propose("Came on", {{"Came on", ""}}), R"(null["birth_date"])");
  EXPECT_EQ(propose("Came on", {{"Came on", ""}}, "birth_date"), "null[]");
}

TEST(Propose, ADateBeforeTheDeathIsNotTakenForItsRegistration) {
  const auto attribute_of = [](const std::string& date) {
    const std::string file =
        TemporaryTable("Entry No.;Name;Sex;Date of death;Qzx\n1/24;Ana;F;2024-05-17;" + date + "\n");
    Json said =
        ToJson(ProposeForFile(file, {.record_type = "death", .country = "", .find_provinces = {}}).value());
    std::filesystem::remove(file);
    return said["columns"][4]["attribute"].dump();
  };
  EXPECT_EQ(attribute_of("2024-05-20"), R"("registration_date")");
  EXPECT_EQ(attribute_of("1943-08-20"), "null");
}

TEST(Propose, OneColumnMayHaveBothDatesOfAMarriage) {
  const std::string file =
      TemporaryTable("Entry No.;Registered;Groom's name;Bride's name\n1/24;17/05/2024;Ben Tembe;Ana Sitoe\n");
  ProposalOptions options{.record_type = "marriage", .country = "", .find_provinces = {}};
  options.answers = {{"attribute:marriage_date", "same:registration_date"}};
  const Mapping mapping = ParseMapping(MappingText(ProposeForFile(file, options).value()), "m.toml").value();
  const identity::Record record = FirstRecords(file, mapping).value().at(0).record;
  std::filesystem::remove(file);
  EXPECT_EQ(record.Get("marriage_date"), "2024-05-17");
  EXPECT_EQ(record.Get("registration_date"), "2024-05-17");
}

// Somebody has changed the table in a spreadsheet after it was published.
TEST(Propose, WhatWasSaidAboutAColumnIsKnownInOtherTables) {
  const std::string folder = fmt::format("{}symbolon-remembered-{}/", ::testing::TempDir(), getpid());
  const std::string mapping = folder + "m.toml";
  std::filesystem::create_directories(folder);
  std::string file = TemporaryTable(
      "Entry No.;Full name;Code;Registered;X;Y\n1/24;Ana Tembe;qq;2024-05-17;2024-05-13;2024-05-18\n");
  ProposalOptions options{.record_type = "birth", .country = "", .find_provinces = {}};
  options.chosen = {{"Code", "sex"}, {"X", "birth_date"}};
  options.chosen_values = {{{"sex", "qq"}, "F"}};
  options.answers = {{"unused", "none"}};
  const std::string text = MappingText(ProposeForFile(file, options).value());
  EXPECT_TRUE(files::WriteFileAtomically(mapping, text).ok());
  StoredMappings remembered;
  RememberingOf(file, mapping, 0).value()(remembered);

  file = TemporaryTable(
      "Entry No.;Surname;First "
      "name;Code;Registered;X;Y\n2/24;Tembe;Ana;qq;2024-05-17;13/05/2024;2024-05-18\n");
  const Proposal proposal =
      ProposeForFile(file, {.record_type = "birth", .country = "", .find_provinces = {}}, remembered).value();
  EXPECT_THAT(proposal.missing, IsEmpty());
  EXPECT_EQ(proposal.FieldOf("X")->format, "DD/MM/YYYY");
  EXPECT_EQ(proposal.FieldOf("Surname")->slot->name, "family_name");
  EXPECT_THAT(proposal.FieldOf("Code")->values, ElementsAre(Pair("qq", "F")));
  std::filesystem::remove_all(folder);
  std::filesystem::remove(file);
}

// A clerk may well call a column as our own certificates do.
TEST(Propose, TheWordsOfCertificatesAreUnderstood) {
  const std::pair<const char*, const char*> cells[] = {{"registration_number", "12/2023"},
                                                       {"registration_date", "2023-05-19"},
                                                       {"registration_office", "North"},
                                                       {"family_name", "Diop"},
                                                       {"given_name", "Awa"},
                                                       {"birth_date", "2023-05-17"},
                                                       {"sex", "F"},
                                                       {"birth_place", "Podor"},
                                                       {"nationality", "SEN"},
                                                       {"personal_number", "99"},
                                                       {"death_date", "2023-05-18"},
                                                       {"death_place", "Podor"},
                                                       {"marital_status", "single"}};
  for (const Language& language : kLanguages) {
    std::string names, values;
    for (const auto& [attribute, cell] : cells) {
      names += std::string(WordFor(attribute, language)) + ";";
      values += cell + std::string(";");
    }
    const std::string file = TemporaryTable(names + "\n" + values + "\n");
    const Proposal proposal = Propose(file);
    EXPECT_EQ(proposal.type->name, "death") << language.code;
    for (const auto& [attribute, cell] : cells) {
      const ProposedField* field = proposal.FieldOf(std::string(WordFor(attribute, language)));
      EXPECT_EQ(field == nullptr ? "" : field->slot->name, attribute) << language.code;
    }
    std::filesystem::remove(file);
  }
}

// A long register is sorted by year and place. Its start does not show that the numbers begin again, nor the other counties.
TEST(Propose, TheWholeOfALongTableIsLookedAt) {
  const char* const counties[] = {"Nairobi", "Mombasa", "Kisumu", "Nakuru"};
  std::string text = "Year;Entry No.;Registered;Surname;First name;Sex;DOB;County\n";
  for (int year = 2000; year < 2020; ++year) {
    for (int i = 1; i <= 2000; ++i) {
      text += std::to_string(year) + ";" + std::to_string(i) + ";" + std::to_string(year) +
              "-12-31;Otieno;Grace;F;" + std::to_string(year) + "-06-17;" + counties[(year - 2000) / 5] +
              "\n";
    }
  }
  const std::string file = TemporaryTable(text);
  const Proposal proposal = Propose(file);
  EXPECT_THAT(proposal.FieldOf("Entry No.")->columns, ElementsAre("Year", "Entry No."));
  EXPECT_EQ(proposal.FieldOf("County")->values.size(), 4u);
  std::filesystem::remove(file);
}

TEST(Propose, ProvincesThatAreNotKnownAreLeftToTheClerk) {
  EXPECT_THAT(
      ProvinceCodes({"NAIROBI", "Nairobi County", "Muranga", "Atlantis"}, "KEN"),
      ElementsAre(Pair("Muranga", "KE-29"), Pair("NAIROBI", "KE-30"), Pair("Nairobi County", "KE-30")));
  EXPECT_THAT(ProvinceCodes({"Dhaka", "Jawa Barat"}, "BGD"),
              ElementsAre(Pair("Dhaka", "BD-13")));  // not the division
  EXPECT_THAT(ProvinceCodes({"เชียงราย"}, "THA"), ElementsAre(Pair("เชียงราย", "TH-57")));
  const std::string file = TemporaryTable("Province;Entry;Name\nLima;1;Ana\nCusco;2;Bo\nAtlantis;3;Cy\n");
  Json province = ToJson(Propose(file))["columns"][0];
  EXPECT_EQ(province["provinces"]["PE-CUS"], "Cusco");  // a page offers all of the country
  province.erase("provinces");
  EXPECT_EQ(
      province.dump(),
      R"({"name":"Province","attribute":"birth_subdivision","sure":false,"samples":["Lima","Cusco","Atlantis"],)"
      R"("format":null,"values":{"Atlantis":null,"Cusco":"PE-CUS","Lima":"PE-LIM"},"is_status":false})");
  std::filesystem::remove(file);
}

TEST(Propose, AVisasCategoryAndItsPassportsZoneAreRead) {
  const std::string file = TemporaryTable(
      "Visa No,Visa Type,Valid from,Visa valid until,Entries,Days of stay,Passport MRZ\n"
      "X1,Transit,2026-12-25,2027-03-25,single,3," +
      identity::MadeZone().Text("") + "\n");
  const Proposal proposal = Propose(file);
  EXPECT_THAT(proposal.missing, IsEmpty());
  const identity::Record visa = RecordsOf(file, MappingText(proposal)).at(0);
  EXPECT_EQ(visa.Get("category"), "Transit");
  EXPECT_EQ(visa.Get("passport_number"), "N1234567");
}

}  // namespace
}  // namespace symbolon::office
