#include "tests/office/world/guarantees/spoiling.h"

#include <absl/strings/ascii.h>

namespace symbolon::world::guarantees {
namespace {

using Lines = std::vector<Line>;

// Returns a column with words that identify nobody, or the family name if the table has none.
std::string DrawColumn(Town& town, const Lines& lines) {
  std::vector<std::string> columns;
  for (const char* const name : {"birth_place", "father_family_name"}) {
    if (lines[0].values.contains(name)) columns.emplace_back(name);
  }
  return columns.empty() ? "family_name" : town.OneOf(columns);
}

void ChangeCells(Lines& lines, const std::string& column,
                 const std::function<std::string(const std::string&)>& change) {
  for (Line& line : lines) {
    if (line.values.contains(column)) line.values[column] = change(line.values[column]);
  }
}

void ExchangeColumns(Town& town, Lines& lines) {
  std::string one = DrawColumn(town, lines), other = DrawColumn(town, lines);
  if (one == other) std::tie(one, other) = std::pair{"family_name", "given_name"};
  for (Line& line : lines) std::swap(line.values.at(one), line.values.at(other));
}

void WriteCapitals(Town& town, Lines& lines) {
  for (const std::string& column :
       {DrawColumn(town, lines), std::string("family_name"), std::string("given_name")})
    ChangeCells(lines, column, [](const std::string& cell) { return absl::AsciiStrToUpper(cell); });
}

void EmptyColumn(Town& town, Lines& lines) {
  const std::string column = DrawColumn(town, lines);
  // Without a family name, the given name would be the whole name.
  ChangeCells(lines, column == "family_name" || town.OneIn(4) ? "personal_number" : column,
              [](const std::string&) { return ""; });
}

void CutCells(Town& town, Lines& lines) {
  ChangeCells(lines, DrawColumn(town, lines), [](const std::string& cell) { return cell.substr(0, 2); });
}

void FillColumnDown(Town& town, Lines& lines) {
  const std::string first = town.NewName();
  ChangeCells(lines, DrawColumn(town, lines), [&](const std::string&) { return std::string(first); });
}

// Somebody has sorted one column by itself.
void ShiftColumn(Town& town, Lines& lines) {
  const std::string column = DrawColumn(town, lines);
  for (size_t i = 1; i < lines.size(); ++i)
    std::swap(lines[i - 1].values.at(column), lines[i].values.at(column));
}

// The exporter has the wrong time zone.
void ShiftDays(Town& /*town*/, Lines& lines) {
  for (const char* const column : {"registration_date", "issue_date"})
    ChangeCells(lines, column, [](std::string day) {
      return day.replace(8, 2, std::to_string(std::stoi(day.substr(8)) + 8));
    });
}

void DropLeadingZeros(Town& /*town*/, Lines& lines) {
  ChangeCells(lines, "personal_number",
              [](const std::string& cell) { return cell.substr(cell.starts_with('0') ? 1 : 0); });
}

}  // namespace

void SpoilValues(Town& town, Lines& lines) {
  constexpr struct {
    const char* title;
    void (*spoil)(Town&, Lines&);
  } kWays[] = {{"two columns are exchanged", ExchangeColumns},
               {"words come in capitals", WriteCapitals},
               {"a column is empty", EmptyColumn},
               {"a column is cut", CutCells},
               {"a column is filled down", FillColumnDown},
               {"a column is shifted by a row", ShiftColumn},
               {"days are shifted", ShiftDays},
               {"leading zeros are lost", DropLeadingZeros}};
  const auto way = town.OneOf(kWays);
  town.stage.Trace(way.title);
  way.spoil(town, lines);
}

void SpoilStatuses(Town& town, Lines& lines) {
  const int way = town.Below(8);
  town.stage.Trace("the column of statuses is wrong");
  if (way == 0) {
    for (size_t i = 1; i < lines.size(); ++i) std::swap(lines[i - 1].status, lines[i].status);
  } else if (way == 1) {
    for (Line& line : lines) line.status = line.status == Status::kValid ? Status::kRevoked : Status::kValid;
  } else {
    for (Line& line : lines)
      line.status = way < 5 ? Status::kRevoked : way < 7 ? Status::kValid : Status::kSuspended;
  }
}

}  // namespace symbolon::world::guarantees
