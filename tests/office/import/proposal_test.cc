// What a registry's columns are called, and what is in them: a clerk should not have to explain it.

#include "tables/proposal/proposal.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

using ::testing::ElementsAre;

std::map<std::string, std::string> NoProvinces(const std::vector<std::string>&, const std::string&) {
  return {};
}

Proposal ProposalFor(const std::string& table, const std::string& record_type = "") {
  const ProposalOptions options{.record_type = record_type, .country = "", .find_provinces = NoProvinces};
  return ProposeMapping(ReadTableSample(FileOfBytes(table)).value(), options).value();
}

// The attribute that a column of this name has in a register of births (or of `record_type`), if `cell` is in it.
std::string AttributeOf(const std::string& name, const std::string& cell,
                        const std::string& record_type = "birth") {
  const Proposal proposal =
      ProposalFor("\"" + name + "\";Remarks of the clerk\n" + cell + ";none\n", record_type);
  const ProposedField* field = proposal.FieldOf(proposal.table.columns.front().name);
  return field == nullptr ? "" : std::string(field->slot->name);
}

TEST(Proposal, NamesOfColumnsAreUnderstoodInManyLanguages) {
  const struct {
    const char* cell;
    const char* attribute;
    std::vector<const char*> names;
  } expected[] = {
      {"12/2023",
       "registration_number",
       {"Entry No.",
        "ENTRY_NO",
        "Reg. No",
        "Birth Registration Number",
        "Certificate Number",
        "Nº de acta",
        "N.º de acta",
        "No. Acta",
        "Número de partida",
        "Acta de nacimiento",
        "N° d'acte",
        "N° acte naissance",
        "Numéro de l’acte",
        "Nº do assento",
        "Número de registo",
        "رقم القيد",
        "رقم شهادة الميلاد",
        "เลขทะเบียนเกิด",
        "জন্ম নিবন্ধন নম্বর",
        "Số đăng ký",
        "Numero ng rehistro",
        "Namba ya usajili",
        "Nambari ya cheti",
        "Nomor Akta Kelahiran",
        "No. Akta"}},
      {"2023-05-17",
       "registration_date",
       {"Date of Registration", "Registered on", "reg_date", "RegistrationDate", "Fecha de inscripción",
        "Fecha registro", "Date d'enregistrement", "Date de l'acte", "Data do registo", "تاريخ التسجيل",
        "วันที่จดทะเบียน", "নিবন্ধনের তারিখ", "Ngày đăng ký", "ngay_dang_ky", "Petsa ng pagrehistro",
        "Tarehe ya usajili", "Tanggal pencatatan"}},
      {"2023-05-17",
       "birth_date",
       {"DOB",
        "D.O.B.",
        "Date of Birth (YYYY-MM-DD)",
        "Born",
        "birthDate",
        "Fecha de nacimiento",
        "FECHA NAC.",
        "F. nacimiento",
        "Date naiss.",
        "Né(e) le",
        "Nascido(a) em",
        "Nacido/a el",
        "Fec. Nac.",
        "Data de nascimento",
        "Data nasc.",
        "تاريخ الميلاد",
        "تاريخ الولادة",
        "วันเกิด",
        "วันเดือนปีเกิด",
        "জন্ম তারিখ",
        "Ngày sinh",
        "Petsa ng kapanganakan",
        "Tarehe ya kuzaliwa",
        "Tanggal lahir",
        "Tgl. Lahir"}},
      {"F",
       "sex",
       {"Sex", "Sexo (M/F)", "Gender", "Sex of child", "Sexo", "Sexo del recién nacido", "Sexe de l'enfant",
        "Género", "الجنس", "เพศ", "লিঙ্গ", "Giới tính", "Kasarian", "Jinsia", "Jinsi ya mtoto",
        "Jenis kelamin"}},
      // A whole name is a family name.
      {"Abc",
       "family_name",
       {"Surname",
        "Last name",
        "FAMILY NAME",
        "Apellidos",
        "Apellidos del niño",
        "Ap. paterno",
        "Nom de famille",
        "Apelidos",
        "Sobrenome",
        "اسم العائلة",
        "اللقب",
        "นามสกุล",
        "ชื่อสกุล",
        "পদবি",
        "Họ",
        "Apelyido",
        "Jina la ukoo",
        "Nama keluarga",
        "Nombre",
        "Nome completo",
        "Nom(s) et prénom(s)",
        "ชื่อ",
        "নাম",
        "Pangalan",
        "Nama"}},
      {"Abc",
       "given_name",
       {"First name", "Given names", "Forename(s)", "Prénom(s)", "PRENOMS", "Nome próprio", "Nomes próprios",
        "الاسم الأول", "ชื่อตัว", "Tên", "Chữ đệm và tên", "Jina la kwanza"}},
      {"Abc",
       "mother_family_name",
       {"Mother's surname",
        "Surname of mother",
        "MOTHER_LAST_NAME",
        "Apellidos de la madre",
        "Apellido paterno de la madre",
        "Nom de famille de la mère",
        "Apelido da mãe",
        "اسم عائلة الأم",
        "ชื่อสกุลมารดา",
        "Họ của mẹ",
        "Apelyido ng ina",
        "Name of Mother",
        "Nombres de la madre",
        "Nome da mãe",
        "اسم الأم",
        "ชื่อมารดา",
        "মাতার নাম",
        "Họ tên mẹ",
        "Pangalan ng ina",
        "Jina la mama",
        "Nama ibu"}},
      {"Abc", "mother_given_name", {"Mother's first name", "Prénoms de la mère"}},
      {"Abc",
       "father_family_name",
       {"Father", "Father's name", "Padre", "Nombre del padre", "Nom du père", "Nome do pai", "اسم الأب",
        "اسم الوالد", "ชื่อบิดา", "পিতার নাম", "Họ tên cha", "Pangalan ng ama", "Jina la baba", "Nama ayah"}},
      {"Abc",
       "birth_place",
       {"Place of birth", "Town of birth", "Lugar de nacimiento", "Lieu de naissance", "Lieu naiss.",
        "Naturalidade", "Local de nascimento", "محل الميلاد", "สถานที่เกิด", "জন্মস্থান", "Nơi sinh",
        "Lugar ng kapanganakan", "Mahali pa kuzaliwa", "Tempat lahir"}},
      {"KEN",
       "nationality",
       {"Nationality", "Citizenship", "Nacionalidad", "Nationalité", "Nacionalidade", "الجنسية", "สัญชาติ",
        "জাতীয়তা", "Quốc tịch", "Nasyonalidad", "Uraia", "Kewarganegaraan"}},
      {"KEN",
       "mother_nationality",
       {"Nationality of the mother", "Nacionalidad madre", "Nationalité de la mère", "جنسية الأم"}},
      {"KE-30",
       "birth_subdivision",
       {"County", "Province of birth", "Departamento", "Departamento de nacimiento", "Région", "Distrito",
        "المحافظة", "จังหวัด", "জেলা", "Tỉnh", "Lalawigan", "Kaunti", "Mkoa", "Provinsi"}},
      {"99014915",
       "personal_number",
       {"C.I.", "N° C.I.", "BI", "Nº do BI", "CNI", "DNI", "National ID No.", "Documento de identidad"}},
      // Other people, and what no record has.
      {"Abc",
       "",
       {"Remarks", "Observaciones", "Informant", "Name of informant", "Nombre del declarante",
        "Mother's occupation", "Profession du père", "Religion", "Hospital", "Nombre del médico",
        "Grandfather's name", "คำนำหน้า"}},
      {"2023-05-17", "", {"Mother's date of birth", "Fecha de nacimiento del padre", "Date of vaccination"}},
  };
  for (const auto& [cell, attribute, names] : expected) {
    for (const char* const name : names) EXPECT_EQ(AttributeOf(name, cell), attribute) << name;
  }
}

// For those who add words.
TEST(Vocabulary, NoWordOfAColumnHasTwoMeanings) {
  std::map<std::string, std::string> meanings;
  for (const Words& row : ColumnWords()) {
    for (const std::string& word : row.words) {
      const auto [found, is_new] = meanings.emplace(word, row.meaning);
      EXPECT_TRUE(is_new || found->second == row.meaning)
          << word << ": " << found->second << " and " << row.meaning;
    }
  }
}

TEST(Proposal, NamesEachAttributeOnce) {
  const std::string third = "Apellidos de la : nacimientos, 2022 y 2023";
  const Proposal proposal =
      ProposalFor("Apellido paterno;Apellido materno;Prenombres;" + third + "\nSoto;Vega;Ana;Rojas\n");
  EXPECT_EQ(proposal.FieldOf("Apellido materno")->slot->name, "family_name");
  EXPECT_EQ(proposal.FieldOf(third), nullptr);
}

// "M" is a man in some countries, and "mujer" in others.
TEST(Proposal, SexesAreTranslated) {
  const auto sexes = [](const std::string& cells) {
    return ProposalFor("Sex;Name\n" + cells).FieldOf("Sex")->values;
  };
  EXPECT_EQ(sexes("M;A\nF;B\n"), Translations());  // codes already
  EXPECT_EQ(sexes("H;A\nM;B\n"), (Translations{{"H", "M"}, {"M", "F"}}));
  EXPECT_EQ(sexes("L;A\nP;B\n"), (Translations{{"L", "M"}, {"P", "F"}}));
  EXPECT_EQ(sexes("Varón;A\nMujer;B\nDesconocido;C\n"),
            (Translations{{"Varón", "M"}, {"Mujer", "F"}, {"Desconocido", "X"}}));
  EXPECT_EQ(sexes("F;A\nqq;B\n"), (Translations{{"F", "F"}, {"qq", std::nullopt}}));
}

// Whatever the column is called. But 1 and 2 may count something.
TEST(Proposal, SexesAreFoundByTheirWords) {
  EXPECT_EQ(ProposalFor("Entry;Tipo\n1;Varón\n2;Mujer\n", "birth").FieldOf("Tipo")->slot->name, "sex");
  EXPECT_EQ(ProposalFor("Entry;Remarks\n1;1\n2;2\n", "birth").FieldOf("Remarks"), nullptr);
}

TEST(Proposal, CountriesAreKnownByNameAndNationality) {
  const auto country = [](const std::string& text) {
    const Translations all = ProposalFor("Nationality;Name\n" + text + ";A\n").FieldOf("Nationality")->values;
    return all.at(text).value_or("");
  };
  const std::pair<const char*, const char*> expected[] = {
      {"Kenya", "KEN"},       {"Kenyan", "KEN"},     {"Perú", "PER"},        {"PERUANA", "PER"},
      {"Sénégalaise", "SEN"}, {"ไทย", "THA"},        {"Thai", "THA"},        {"Viet Nam", "VNM"},
      {"Filipino", "PHL"},    {"বাংলাদেশ", "BGD"},   {"مصر", "EGY"},         {"Indonesia", "IDN"},
      {"Tanzania", "TZA"},    {"Apátrida", "XXA"},   {"Nigérienne", "NER"},  {"Nigerian", "NGA"},
      {"Dominicana", "DOM"},  {"Brasileira", "BRA"}, {"Burkina Faso", "BFA"}};
  for (const auto& [text, code] : expected) EXPECT_EQ(country(text), code) << text;
  // Two countries begin like these, or none.
  for (const char* const text : {"Congolese", "Korean", "Martian"}) EXPECT_EQ(country(text), "") << text;
}

TEST(Proposal, NamesHaveTheirUsualOrder) {
  const Proposal proposal = ProposalFor(
      "Apellido materno;Apellido paterno;Segundo nombre;Primer nombre;Sexo\nB;A;D;C;F\n", "birth");
  EXPECT_THAT(proposal.FieldOf("Apellido paterno")->columns,
              ElementsAre("Apellido paterno", "Apellido materno"));
  EXPECT_THAT(proposal.FieldOf("Primer nombre")->columns, ElementsAre("Primer nombre", "Segundo nombre"));
}

// The format of each date column, with "?" if a person has to look at it.
std::string Formats(const std::string& born, const std::string& registered) {
  const Proposal proposal = ProposalFor("Born;Registered\n" + born + ";" + registered + "\n");
  std::string out;
  for (const char* const column : {"Born", "Registered"}) {
    const ProposedField* field = proposal.FieldOf(column);
    if (field == nullptr) return column + std::string(" is not used");
    out += (out.empty() ? "" : " ") + field->format +
           (field->calendar == identity::Calendar::kBuddhist ? " buddhist" : "") + (field->sure ? "" : "?");
  }
  return out;
}

TEST(Proposal, DatesShowTheirOrder) {
  EXPECT_EQ(Formats("17/05/2023", "19/05/2023"), "DD/MM/YYYY DD/MM/YYYY");
  EXPECT_EQ(Formats("05/17/2023", "05/19/2023"), "MM/DD/YYYY MM/DD/YYYY");
  EXPECT_EQ(Formats("17.05.2023", "2023-05-19"), "DD.MM.YYYY YYYY-MM-DD");
  EXPECT_EQ(Formats("๑๗/๐๕/๒๕๖๖", "19 พ.ค. 2566"), "DD/MM/YYYY buddhist YYYY-MM-DD buddhist");
  // The other column tells which is the month, unless there is none that does.
  EXPECT_EQ(Formats("03/04/2023", "04/19/2023"), "MM/DD/YYYY MM/DD/YYYY");
  EXPECT_EQ(Formats("03/04/2023", "05/04/2023"), "DD/MM/YYYY? DD/MM/YYYY?");
}

TEST(Proposal, ColumnsThatDisagreeLeaveTheOthersInDoubt) {
  const Proposal proposal =
      ProposalFor("Born;Registered;Date of death;Name\n17/05/1950;05/19/2023;03/04/2023;Ana\n", "death");
  EXPECT_EQ(proposal.FieldOf("Born")->format, "DD/MM/YYYY");
  EXPECT_EQ(proposal.FieldOf("Registered")->format, "MM/DD/YYYY");
  EXPECT_FALSE(proposal.FieldOf("Date of death")->sure);
}

TEST(Proposal, NumbersThatBeginAgainAreTakenWithTheirYear) {
  std::string table = "Year;Book;Entry No.;Name\n";
  for (const char* const year : {"2021", "2022"}) {
    for (int i = 1; i <= 5; ++i) table += year + std::string(";7;") + std::to_string(i) + ";Ana\n";
  }
  EXPECT_THAT(ProposalFor(table).FieldOf("Entry No.")->columns, ElementsAre("Year", "Book", "Entry No."));
  // The next table may have another year.
  EXPECT_THAT(ProposalFor("Year;Entry No.\n2021;1\n2021;2\n").FieldOf("Entry No.")->columns,
              ElementsAre("Year", "Entry No."));
  EXPECT_THAT(ProposalFor("Year;Entry No.\n2021;1/2021\n2021;2/2021\n").FieldOf("Entry No.")->columns,
              ElementsAre("Entry No."));
}

TEST(Proposal, TheColumnsTellTheTypeOfRecord) {
  const std::pair<const char*, const char*> expected[] = {
      {"No;Nombres;Apellidos;Fecha de nacimiento;Nombre de la madre", "birth"},
      {"N° d'acte;Date;Nom;Prénom;Date de naissance;Date de décès;Lieu du décès", "death"},
      {"Entry No;Date of marriage;Husband's name;Wife's name;Place of marriage", "marriage"},
      {"Passport No;Surname;Given names;Date of issue;Date of expiry;MRZ", "travel_document"},
      {"Individual No;Family name;Status;Country of asylum;Granted on", "protection_status"}};
  for (const auto& [columns, type] : expected)
    EXPECT_EQ(ProposalFor(columns + std::string("\n")).type->name, type) << columns;
}

TEST(Proposal, WhatIsMissingIsSaid) {
  const Proposal proposal = ProposalFor("Surname;DOB\nDiop;2023-05-17\n", "birth");
  std::vector<std::string> missing;
  for (const identity::Slot* slot : proposal.missing) missing.emplace_back(slot->name);
  EXPECT_THAT(missing, ElementsAre("sex", "registration_number", "registration_date"));
  EXPECT_THAT(MappingText(proposal), ::testing::HasSubstr("# registration_date = { column = \"\" }"));
}

// Whatever a table has in it, the proposal is a mapping file that can be read, and it means the same columns.
TEST(Proposal, OddNamesAndCellsSurviveInTheMappingFile) {
  const std::string number = "N\" \\ ] # o.";
  Proposal proposal = ProposalFor(
      "\"N\"\" \\ ] # o.\";Date;Name;\"Sex\n= { }\"\n1;2023-05-17;Ana;\"he \"\"\\\"\n2;2023-05-17;Bo;F\n",
      "birth");
  proposal.source = "Register";
  const absl::StatusOr<Mapping> mapping = ParseMapping(MappingText(proposal), "m.toml");
  ASSERT_TRUE(mapping.ok()) << mapping.status() << MappingText(proposal);
  EXPECT_THAT(mapping->Find(*identity::FindSlot(*mapping->type, "registration_number"))->columns,
              ElementsAre(number));
  EXPECT_THAT(mapping->Find(*identity::FindSlot(*mapping->type, "sex"))->columns, ElementsAre("Sex = { }"));
}

TEST(TableSample, ATitleMayStandAboveTheHeader) {
  const TableSample table =
      ReadTableSample(FileOfBytes("Births, 2023;;\n\nNo.;Name;Sex\n1;Ana;F\n2;Bo;M\n;;\n")).value();
  EXPECT_EQ(table.header_line, 3u);
  EXPECT_EQ(table.settings.delimiter, ';');
  EXPECT_EQ(table.columns.at(1).name, "Name");
  EXPECT_EQ(table.columns.at(1).filled, 2u);
}

TEST(TableSample, WhatIsNoTableWithNamesIsRefused) {
  for (const char* const bytes : {"", "Dear Sir or Madam\n", "1;2023-05-17;4\n2;2023-05-18;5\n", "\0\0\0"}) {
    EXPECT_EQ(ReadTableSample(FileOfBytes(bytes)).status().code(), absl::StatusCode::kInvalidArgument)
        << bytes;
  }
}

// A page offers all attributes, and a person chooses one for a column.
TEST(Proposal, EveryAttributeCanBeChosen) {
  for (const identity::RecordType* const type : identity::AllRecordTypes()) {
    for (const identity::Slot& slot : type->slots) {
      if (slot.presence == identity::Presence::kDerived || slot.presence == identity::Presence::kReserved)
        continue;
      ProposalOptions options{
          .record_type = std::string(type->name), .country = "", .find_provinces = NoProvinces};
      options.chosen = {{"Remarks", std::string(slot.name)}, {"Sex", ""}};
      const Proposal proposal =
          ProposeMapping(ReadTableSample(FileOfBytes("Remarks;Sex\nabc;F\n")).value(), options).value();
      const ProposedField* field = proposal.FieldOf("Remarks");
      ASSERT_NE(field, nullptr) << type->name << " " << slot.name;
      EXPECT_EQ(field->slot->name, slot.name) << type->name;
      EXPECT_EQ(proposal.FieldOf("Sex"), nullptr);
    }
  }
}

TEST(Proposal, WhatWasSaidBeforeCountsMoreThanAGuess) {
  const Mapping before = ParseMapping(R"(
version = 1
record_type = "birth"
keep_years = 70
[fields]
registration_number = { column = "No" }
registration_date = { column = "Day", format = "MM/DD/YYYY" }
family_name = { column = "Name", lang = "uk" }
sex = { column = "Code", values = { "a" = "F", "b" = "M" } }
)",
                                      "births.toml")
                             .value();
  ProposalOptions options{.record_type = "birth", .country = "", .find_provinces = NoProvinces};
  options.before = &before;
  const std::string table = "No;Day;Name;Code\n1;02/03/2024;Bondar;a\n2;14/03/2024;Bondar;c\n";
  Proposal proposal = ProposeMapping(ReadTableSample(FileOfBytes(table)).value(), options).value();
  EXPECT_EQ(proposal.keep_years, 70u);
  EXPECT_EQ(proposal.FieldOf("Day")->format, "MM/DD/YYYY");
  EXPECT_TRUE(proposal.missing.empty());

  options.chosen_values = {{{"sex", "c"}, "X"}};
  proposal = ProposeMapping(ReadTableSample(FileOfBytes(table)).value(), options).value();
  proposal.source = "Register";
  const Mapping after = ParseMapping(MappingText(proposal), "").value();
  EXPECT_EQ(after.Find(*identity::FindSlot(*after.type, "family_name"))->lang, "uk");
  const std::map<std::string, std::string> codes = {{"a", "F"}, {"b", "M"}, {"c", "X"}};
  EXPECT_EQ(after.Find(*identity::FindSlot(*after.type, "sex"))->values, codes);
}

}  // namespace
}  // namespace symbolon::office
