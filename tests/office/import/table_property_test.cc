// Random records are written in random supported ways. Every reader of tables reads the same records back.

#include <absl/strings/str_split.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <chrono>
#include <random>

#include "identity/canonical/sex.h"
#include "tables/importer.h"
#include "tables/proposal/column_changes.h"
#include "tables/proposal/encoding_question.h"
#include "tables/proposal/people_table.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/staff_tables.h"
#include "tables/travellers/read_list.h"
#include "tests/identity/encoded.h"
#include "tests/office/import/xlsx.h"

namespace symbolon::office {
namespace {

namespace chrono = std::chrono;
using Strings = std::vector<std::string>;

struct NamesOfRegion {
  const char* encoding;
  Strings names;
};

const NamesOfRegion kRegions[] = {
    {"windows-1252", {"Muñoz", "José", "O'Hara", "de la Peña", "Zoë", "'t Hart", "Li, \"Jo\""}},
    {"windows-1250", {"Dvořák", "Jiří", "Černá", "Růžena", "Wałęsa"}},
    {"windows-1251", {"Коваленко", "Ганна", "Петров", "Юлия"}},
    {"windows-1256", {"حداد", "ليلى", "منصور", "كريم"}},
    {"windows-874", {"ใจดี", "กานต์", "มาลี", "บุญมา"}},
    {"ibm850", {"Müller", "François", "Inês", "Núñez"}}};

// One way to write a register, and what its clerk would answer.
class RandomRegister {
 public:
  // `headings` replace the usual ones, by position.
  explicit RandomRegister(uint64_t seed, const std::map<size_t, std::string>& headings = {})
      : random_(seed), region_(kRegions[Below(std::size(kRegions))]) {
    const bool is_workbook = Below(3) == 0;
    date_style_ = Below(is_workbook ? 12 : 10);
    const Strings sexes = Strings{"M F", "M V", "H M", "1 0", "1 2", "Male Female", "L P", "ชาย หญิง"};
    const std::string& codes = sexes[Below(is_workbook ? 8 : 7)];
    male_ = codes.substr(0, codes.find(' '));
    female_ = codes.substr(codes.find(' ') + 1);
    none_ = Strings{"", "-", "\\N", "NULL", "NA", "unknown"}[Below(6)];
    Strings header = {"Entry No.", "Date of registration", "Surname",         "First names",
                      "Sex",       "Date of birth",        "Mother's surname"};
    for (const auto& [position, heading] : headings) header[position] = heading;
    if (Below(2) == 0) std::ranges::transform(header, header.begin(), ColumnKey);
    for (size_t i = Below(3); i > 0; --i)
      rows_.push_back(Below(2) == 0 ? Strings{"Register of births"} : Strings(7));
    rows_.push_back(header);
    for (size_t i = 1 + Below(12); i > 0; --i) AddRecord();
    if (Below(3) == 0) rows_.emplace_back(7);
    answers = {{"encoding", region_.encoding},
               {"sex:" + male_, "M"},
               {"sex:" + female_, "F"},
               {"none:" + header[6] + ":" + none_, "yes"}};
    for (const size_t column : {1, 5}) answers["date:" + header[column]] = reading_;
    file = is_workbook ? AsWorkbook() : AsText();
  }

  // Exports the same records again, perhaps in another form, with a further column. The last record has the text `last` in it.
  std::string WithColumn(const std::string& name, const std::string& usual, const std::string& last) {
    const std::vector<Strings> before = rows_;
    size_t place = 0;
    for (Strings& row : rows_) {
      if (row.size() == 1 || row[0].empty()) continue;
      row.push_back(place == 0 ? name : place == records.size() ? last : usual);
      ++place;
    }
    std::string again = IsBinaryFile(file) ? AsWorkbook() : AsText();
    rows_ = before;
    return again;
  }

  std::string file;
  Answers answers;
  Strings records;

 private:
  size_t Below(size_t end) { return random_() % end; }

  std::string Written(chrono::sys_days days) {
    constexpr const char* kMonths[] = {"Jan", "Feb", "Mar", "Apr", "May", "Jun",
                                       "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    constexpr std::pair<const char*, const char*> kStyles[] = {
        {"{0}-{1:02}-{2:02}", "YYYY-MM-DD"},
        {"{2:02}/{1:02}/{0}", "DD/MM/YYYY"},
        {"{1}/{2}/{0}", "MM/DD/YYYY"},
        {"{2}.{1}.{0} 23:59", "DD.MM.YYYY"},
        {"{0}{1:02}{2:02}", "YYYYMMDD"},
        {"{2:02}{1:02}{0}", "DDMMYYYY"},
        {"{2} {3} {0}", "YYYY-MM-DD"},
        {"{0}-{1:02}-{2:02}T00:00:00Z", "YYYY-MM-DD"},
        {"{2}/{1}/{5}", "DD/MM/YYYY buddhist"},
        {"{4}", "DAYS1900"},
        {"{4}", "YYYY-MM-DD"},
        {"{6}", "YYYY-MM-DD"}};  // the last two are date cells
    const chrono::year_month_day day(days);
    const auto month = static_cast<unsigned>(day.month());
    const auto year = static_cast<int>(day.year());
    const auto number = days.time_since_epoch().count() + 25569;
    reading_ = kStyles[date_style_].second;
    return fmt::format(fmt::runtime(kStyles[date_style_].first), year, month,
                       static_cast<unsigned>(day.day()), kMonths[month - 1], number, year + 543,
                       number - 1462);
  }

  void AddRecord() {
    const auto name = [&] { return region_.names[Below(region_.names.size())]; };
    const auto iso = [](chrono::year_month_day day) {
      return fmt::format("{}-{:02}-{:02}", static_cast<int>(day.year()), static_cast<unsigned>(day.month()),
                         static_cast<unsigned>(day.day()));
    };
    const chrono::sys_days born(chrono::days(400 + Below(19000))),
        registered = born + chrono::days(Below(40));
    // M alone, under an English header, is evidently a man.
    const bool is_girl = Below(2) == 0 && !(records.empty() && female_ == "M");
    const std::string number = fmt::format("{:05}", records.size() + 1), family = name(), given = name(),
                      mother = Below(3) == 0 ? "" : name();
    records.push_back(fmt::format("{}|{}|{}|{}|{}|{}|{}", number, iso(registered), family, given,
                                  is_girl ? "F" : "M", iso(born), mother));
    rows_.push_back({number, Written(registered), family, given, is_girl ? female_ : male_, Written(born),
                     mother.empty() ? none_ : mother});
  }

  std::string AsText() {
    const char delimiter = kDelimiters[Below(std::size(kDelimiters))];
    const char* const end = std::array{"\n", "\r\n", "\r"}[Below(3)];
    const bool quotes_all = Below(3) == 0;
    std::string text = Below(5) == 0 ? fmt::format("sep={}{}", delimiter, end) : "";
    for (Strings row : rows_) {
      for (std::string& cell : row) {
        if (quotes_all || cell.find_first_of(std::string{delimiter, '"'}) != std::string::npos)
          cell = "\"" + absl::StrReplaceAll(cell, {{"\"", "\"\""}}) + "\"";
      }
      text += fmt::format("{}{}", fmt::join(row, std::string(1, delimiter)), end);
    }
    const char* const encoding =
        std::array{"utf-8", "utf-16le", "utf-16be", region_.encoding, region_.encoding}[Below(5)];
    const bool has_mark = encoding != region_.encoding && Below(2) == 0;
    answers["encoding"] = encoding;
    return identity::Encoded((has_mark ? "\uFEFF" : "") + text, encoding);
  }

  std::string AsWorkbook() {
    Xlsx book;
    if (Below(2) == 0) book.AddSheet("Notes", book.Texts({"Exported by the night shift"}));
    std::string xml;
    for (const Strings& row : rows_) {
      Strings cells;
      for (size_t i = 0; i < row.size(); ++i) {
        const bool is_number = !row[i].empty() && row[i].find_first_not_of("0123456789") == std::string::npos;
        const bool is_date = is_number && date_style_ >= 10 && (i == 1 || i == 5);
        if (is_date || (is_number && Below(2) == 0)) {
          cells.push_back(book.Number(std::to_string(std::stoll(row[i])),
                                      is_date ? "14" : std::string(row[i].size(), '0')));
        } else {
          cells.push_back(Below(2) == 0 ? book.Shared(row[i]) : Xlsx::Inline(row[i]));
        }
      }
      xml += Xlsx::Row(cells);
    }
    book.AddSheet("Births", xml);
    return book.File(date_style_ == 11 ? R"(<workbookPr date1904="true"/>)" : "");
  }

  std::mt19937_64 random_;
  const NamesOfRegion& region_;
  size_t date_style_ = 0;
  std::string male_, female_, none_, reading_;
  std::vector<Strings> rows_;
};

constexpr uint64_t kSeedsOfOtherReaders = 120;

// Each record's values at these positions.
Strings PartsOfRecords(const RandomRegister& written, const std::vector<size_t>& positions) {
  Strings parts;
  for (const std::string& record : written.records) {
    const Strings values = absl::StrSplit(record, '|');
    std::string& part = parts.emplace_back();
    for (const size_t position : positions) part += values[position] + "|";
  }
  return parts;
}

TEST(TableProperty, PeopleToLookUpComeBack) {
  const Strings needed = {"registration_number", "family_name", "given_name", "sex", "birth_date"};
  for (uint64_t seed = 1; seed <= kSeedsOfOtherReaders; ++seed) {
    SCOPED_TRACE(seed);
    const RandomRegister written(seed);
    Answers answers;
    absl::StatusOr<PeopleTable> table;
    do {
      table =
          PeopleTable::Open(FileOfBytes(written.file), *identity::FindRecordType("birth"), needed, answers);
      ASSERT_TRUE(table.ok()) << table.status();
      for (const Question& question : table->open_questions())
        ASSERT_TRUE(answers.emplace(question.id, written.answers.at(question.id)).second) << question.id;
    } while (!table->open_questions().empty());
    Strings people, attributes;
    for (uint64_t line = 0; table->Next(line, attributes).value(); attributes.clear()) {
      std::map<std::string, std::string> values;
      for (const std::string& one : attributes)
        values[one.substr(0, one.find('='))] = one.substr(one.find('=') + 1);
      // A look-up knows the usual words for the sexes by itself.
      if (const auto sex = identity::CanonicalSex(values["sex"]); sex.ok()) values["sex"] = *sex;
      std::string& person = people.emplace_back(table->fault());
      for (const std::string& name : needed) person += values[name] + "|";
    }
    EXPECT_EQ(people, PartsOfRecords(written, {0, 2, 3, 4, 5}));
    EXPECT_EQ(ColumnKey(table->Account().unused.at(0)), "DATE OF REGISTRATION");
  }
}

void ExpectStaffComesBack(decltype(ReadClerks)& read, const RandomRegister& written,
                          const std::vector<size_t>& positions) {
  Answers answers = {{"unused", "none"}};
  absl::StatusOr<StaffTable> table = read(written.file, answers, 100);
  if (table.status().message().find("--answer 'encoding=") != std::string::npos) {
    answers["encoding"] = written.answers.at("encoding");
    table = read(written.file, answers, 100);
  }
  ASSERT_TRUE(table.ok()) << table.status();
  Strings rows;
  for (const ListRow& row : table->rows) rows.push_back(fmt::format("{}|", fmt::join(row.cells, "|")));
  EXPECT_EQ(rows, PartsOfRecords(written, positions));
  EXPECT_EQ(ColumnKey(table->account.unused.at(0)), "DATE OF REGISTRATION");
}

TEST(TableProperty, OfficesAndClerksComeBack) {
  for (uint64_t seed = 1; seed <= kSeedsOfOtherReaders; ++seed) {
    SCOPED_TRACE(seed);
    ExpectStaffComesBack(ReadOffices, RandomRegister(seed, {{0, "Code"}, {2, "Office name"}, {3, "Parent"}}),
                         {0, 2, 3});
    ExpectStaffComesBack(ReadClerks, RandomRegister(seed, {{0, "Office"}, {2, "User name"}, {3, "Role"}}),
                         {2, 0, 3});
  }
}

TEST(TableProperty, ANumberThatBecameADateIsNoPassportNumber) {
  const auto list =
      ReadTravellerList({{"crew", "Surname,Passport number,Issuing state\nMoyo,Mar-24,KEN\n"}}, {});
  EXPECT_EQ(list.value().travellers.at(0).documents.at(0).number, "");
}

TEST(TableProperty, PassportNumbersOfTravellersComeBack) {
  for (uint64_t seed = 1; seed <= kSeedsOfOtherReaders; ++seed) {
    SCOPED_TRACE(seed);
    const RandomRegister written(seed, {{0, "Passport No."}, {6, "Remarks"}});
    Answers answers = {{"column:state", "KEN"}};
    // In a code page, the passports are read without its name.
    if (written.answers.at("encoding").starts_with("utf-16"))
      answers["encoding"] = written.answers.at("encoding");
    const auto list = ReadTravellerList({{"crew", written.file}}, {.answers = answers});
    ASSERT_TRUE(list.ok()) << list.status();
    Strings numbers;
    for (const Traveller& one : list->travellers) numbers.push_back(one.documents.at(0).number + "|");
    EXPECT_EQ(numbers, PartsOfRecords(written, {0}));
  }
}

absl::StatusOr<TableSample> SampleWithEncoding(const std::string& file, const Answers& known) {
  absl::StatusOr<TableSample> sample = ReadTableSample(FileOfBytes(file));
  if (!sample.ok() || UnansweredEncoding(sample->questions) == nullptr) return sample;
  return ReadTableSample(FileOfBytes(file), {{"encoding", known.at("encoding")}});
}

// The clerk answers only what is asked. So a wrong guess that is silent gives other records.
TEST(TableProperty, RecordsComeBackHoweverTheyAreWritten) {
  for (uint64_t seed = 1; seed <= 400; ++seed) {
    const RandomRegister written(seed);
    ProposalOptions options{.record_type = "", .country = "", .find_provinces = {}, .current_year = 2026};
    std::string text;
    for (bool asks = true; std::exchange(asks, false);) {
      auto sample = SampleWithEncoding(written.file, written.answers);
      ASSERT_TRUE(sample.ok()) << "seed " << seed << ": " << sample.status();
      Proposal proposal = ProposeMapping(*std::move(sample), options).value();
      proposal.source = "Register";
      text = MappingText(proposal);
      for (const Question& question : proposal.questions) {
        const auto answer = written.answers.find(question.id);
        if (answer != written.answers.end()) asks |= options.answers.insert(*answer).second;
      }
    }
    auto mapping = ParseMapping(text, "m.toml");
    ASSERT_TRUE(mapping.ok()) << "seed " << seed << ": " << mapping.status() << text;
    const auto reader = RecordReader::Create(*std::move(mapping), {}, FileOfBytes(written.file)).value();
    Strings records;
    for (ImportedRow row; reader->Next(row).value();) {
      Strings values;
      for (const char* const name : {"registration_number", "registration_date", "family_name", "given_name",
                                     "sex", "birth_date", "mother_family_name"})
        values.emplace_back(row.record ? row.record->Get(name) : row.refusals.front().reason_code());
      records.push_back(fmt::format("{}", fmt::join(values, "|")));
    }
    ASSERT_EQ(records, written.records) << "seed " << seed << "\n" << text;
    ASSERT_TRUE(reader->MisreadColumns().empty()) << "seed " << seed;
  }
}

// Answers what is asked, but nothing about statuses unless `options` does.
Proposal ProposeForExport(const std::string& file, const Answers& answers, ProposalOptions options) {
  while (true) {
    Proposal proposal = ProposeMapping(SampleWithEncoding(file, answers).value(), options).value();
    proposal.source = "Register";
    const size_t answered = options.answers.size();
    for (const Question& question : proposal.questions) {
      if (answers.contains(question.id)) options.answers.insert(*answers.find(question.id));
    }
    if (options.answers.size() == answered) return proposal;
  }
}

std::vector<ColumnChange> ChangesInExport(const std::string& file, const Mapping& mapping) {
  const auto reader = RecordReader::Create(mapping, {}, FileOfBytes(file)).value();
  std::optional<ColumnWatch> watch;
  for (RowInWork row; reader->Cut(row).value();) {
    reader->Convert(row);
    EXPECT_TRUE(row.ok());
    if (!watch) watch.emplace(mapping, reader->table().header().fields, reader->positions());
    watch->See(row.cells, row.place, /*is_new=*/true);
  }
  return watch.value().Finish();
}

TEST(TableProperty, AStatusInTheSecondExportIsAQuestion) {
  for (uint64_t seed = 1; seed <= 120; ++seed) {
    SCOPED_TRACE(seed);
    RandomRegister written(seed);
    const std::string name = Strings{"Status", "Tila", "Remarks", "Qz", "Flag"}[seed % 5],
                      usual = Strings{"", "kelpaa", "0"}[seed % 3],
                      last = Strings{
                          "Cancelled", "poistettu", "1", "x", "*", "weg seit 3.4.2024", "R"}[seed % 7];
    const std::string first = seed % 2 == 0 ? written.file : written.WithColumn(name, usual, usual);
    ProposalOptions options{.record_type = "birth",
                            .country = "",
                            .find_provinces = {},
                            .answers = {{"unused", "none"}},
                            .current_year = 2026};
    Mapping mapping =
        ParseMapping(MappingText(ProposeForExport(first, written.answers, options)), "m.toml").value();
    EXPECT_TRUE(ChangesInExport(first, mapping).empty());

    const std::string second = written.WithColumn(name, usual, last);
    mapping.table.encoding = written.answers.at("encoding");
    const std::vector<ColumnChange> changes = ChangesInExport(second, mapping);
    ASSERT_EQ(changes.size(), 1U);
    EXPECT_EQ(changes[0].column, name);
    EXPECT_EQ(changes[0].new_rows.size(), seed % 2 == 0 && !usual.empty() ? written.records.size() : 1);
    options.before = &mapping;
    options.answers.clear();
    const auto is_asked = [&](const Question& one) {
      return one.open && one.is_required && one.column == name;
    };
    EXPECT_TRUE(std::ranges::any_of(ProposeForExport(second, written.answers, options).questions, is_asked));
  }
}

}  // namespace
}  // namespace symbolon::office
