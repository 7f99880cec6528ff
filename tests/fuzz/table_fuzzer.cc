// libFuzzer target for tables: the input is read with a fixed mapping, and with one that is proposed for it. An input with "<row"
// is put into a workbook as a sheet, because a mutation of packed bytes would only ever fail their checksum.

#include <cstdlib>

#include "tables/importer.h"
#include "tables/proposal/column_changes.h"
#include "tables/proposal/encoding_question.h"
#include "tables/proposal/people_table.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/staff_tables.h"
#include "tests/office/import/xlsx.h"

namespace {

namespace office = symbolon::office;

constexpr char kMapping[] = R"(
version = 1
record_type = "birth"
keep_years = 9
[csv]
encoding = "windows-1252"
[fields]
registration_number = { column = "No" }
registration_date = { column = "Registered", format = "DAYS1900" }
family_name = { column = "Surname" }
sex = { column = "Sex" }
birth_date = { column = "Born", format = "DD/MM/YYYY" }
)";

// The first line is the format of style 1, and the second the shared string 0.
std::string WorkbookWith(const std::string& input) {
  const size_t first = input.find('\n'), second = input.find('\n', first + 1);
  office::Xlsx book;
  book.Number("0", "[x]" + input.substr(0, first));
  book.Number("0", "14");
  book.SharedXml(input.substr(first + 1, second - first));
  book.AddSheet("One", input.substr(second + 1));
  auto parts = book.Parts();
  // Each reader passes over the elements of the others, so the sheet can bring its own colours and notes.
  const std::string sheet = parts["xl/worksheets/sheet1.xml"];
  if (sheet.contains("<cellXfs")) parts["xl/styles.xml"] = sheet;
  if (sheet.contains("<Relationship")) parts["xl/worksheets/_rels/sheet1.xml.rels"] = sheet;
  return office::Zipped(parts);
}

void ReadAllRows(const office::Mapping& mapping, const std::string& file) {
  const auto reader = office::RecordReader::Create(mapping, {}, office::FileOfBytes(file)).value();
  std::optional<office::ColumnWatch> watch;
  for (office::RowInWork row; reader->Cut(row).value();) {
    reader->Convert(row);
    reader->FindRepeated(row).IgnoreError();
    if (row.ok() != row.record.has_value()) std::abort();
    if (!row.ok()) continue;
    if (!watch) watch.emplace(mapping, reader->table().header().fields, reader->positions());
    watch->See(row.cells, row.place, true);
  }
  if (watch) watch->Finish();
  reader->MisreadColumns();
  reader->Warnings().IgnoreError();
}

void ReadWithoutMapping(const std::string& file) {
  office::ReadOffices(file, {}, 100).IgnoreError();
  office::ReadClerks(file, {{"status:active:*", "valid"}}, 100).IgnoreError();
  auto people =
      office::PeopleTable::Open(office::FileOfBytes(file), *symbolon::identity::FindRecordType("birth"),
                                {"family_name", "birth_date"}, {});
  std::vector<std::string> attributes;
  for (uint64_t line = 0; people.ok() && people->Next(line, attributes).value_or(false);) attributes.clear();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  static const office::Mapping fixed = office::ParseMapping(kMapping, "m.toml").value();
  std::string input(reinterpret_cast<const char*>(data), size);
  if (!office::IsBinaryFile(input) && input.contains("<row")) input = WorkbookWith(input);
  ReadAllRows(fixed, input);
  if (size % 16 == 1) ReadWithoutMapping(input);
  if (size % 16 != 0) return 0;  // a proposal takes twenty times as long
  auto sample = office::ReadTableSample(office::FileOfBytes(input));
  if (const office::Question* asked = sample.ok() ? office::UnansweredEncoding(sample->questions) : nullptr)
    sample =
        office::ReadTableSample(office::FileOfBytes(input), {{"encoding", asked->choices.front().answer}});
  if (!sample.ok()) return 0;
  auto proposal = office::ProposeMapping(
      *std::move(sample), {.record_type = "", .country = "KEN", .find_provinces = {}, .current_year = 2026});
  if (!proposal.ok()) std::abort();
  proposal->source = "Register";
  auto mapping = office::ParseMapping(office::MappingText(*proposal), "m.toml");
  if (!mapping.ok() && proposal->missing.empty()) std::abort();
  if (mapping.ok()) ReadAllRows(*mapping, input);
  return 0;
}
