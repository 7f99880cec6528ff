#include <absl/strings/match.h>

#include <random>

#include "tests/office/world/fixed/histories.h"
#include "tests/office/world/stage.h"

namespace symbolon::world {
namespace {

constexpr int kWeeks = 53, kWeekOfNaming = 9;
constexpr const char* kFamilies[] = {"Bui",  "Chau",  "Dang",   "Giang", "Hoang", "Kieu",
                                     "Lam",  "Mac",   "Nghiem", "Ong",   "Phan",  "Quan",
                                     "Tieu", "Vuong", "Trinh",  "Doan",  "Luu",   "Thach"};
constexpr const char* kPlaces[] = {"Hue", "Vinh", "Dalat", ""};

struct Line {
  TableRow row;
  std::vector<Values> earlier{};  // The register can go back to these values.
};

// No two of these people are alike.
Line NewBirth(int index) {
  Values values = Entry{.person = kStranger}.Row(false);
  values["registration_number"] = std::to_string(1000 + index);
  values["family_name"] = kFamilies[index];
  values["given_name"] = kFamilies[(index + 5) % std::size(kFamilies)];
  values["birth_date"] = fmt::format("{}-05-{}", 1960 + 3 * index, 10 + index);
  values["birth_place"] = kPlaces[0];
  return {{values}};
}

// Returns whether the register takes a revocation back.
bool Edit(Line& line, std::mt19937_64& random) {
  auto& [values, status] = line.row;
  if (status == "revoked") {
    if (random() % 4 == 0) status = "valid";
    return status == "valid";
  }
  const uint64_t way = random() % 16;
  if (way < 2) line.earlier.push_back(values);
  if (way == 0) values["birth_place"] = kPlaces[random() % std::size(kPlaces)];
  if (way == 1) values["family_name"] += "h";
  if (way == 2 && !line.earlier.empty()) {
    values = line.earlier.back();
    line.earlier.pop_back();
  }
  if (way == 3 || way == 4) status = status == "valid" ? "suspended" : "valid";
  if (way == 5) status = "revoked";
  return false;
}

void ExpectRecord(Stage& stage, const TableRow& row) {
  const std::string& number = row.values.at("registration_number");
  const auto shown = Must(stage.home.Ask(app::ShowRecord{{.words = {number}}}));
  Demand(shown.status == row.status,
         fmt::format("birth {} is {}, and not {}", number, shown.status.value(), row.status));
  for (const auto& [name, value] : row.values) {
    const std::string stored = shown.attributes.count(name) > 0 ? shown.attributes.at(name) : "";
    Demand(absl::EqualsIgnoreCase(stored, value),
           fmt::format("birth {} has the {} '{}', and not '{}'", number, name, stored, value));
  }
}

}  // namespace

void ASingleRegisterHasAQuietYear(Stage& stage) {
  std::mt19937_64 random(1);
  std::vector<Line> lines;
  Layout layout;
  std::string unnamed_as;
  for (int week = 0; week < kWeeks; ++week) {
    bool returns_some = false;
    for (Line& line : lines) returns_some |= Edit(line, random);
    if (week % 3 == 0) lines.push_back(NewBirth(week / 3));
    if (week == kWeekOfNaming) {
      layout.name = "Town";
      layout.former_source = unnamed_as;
    }
    if (week >= kWeekOfNaming && week % 5 == 4) layout.has_extra_word = !layout.has_extra_word;
    stage.Trace(fmt::format("week {}: name='{}' extra_word={:d} again={:d}", week, layout.name,
                            layout.has_extra_word, returns_some));

    std::vector<TableRow> rows;
    rows.reserve(lines.size());
    for (const Line& line : lines) rows.push_back(line.row);
    app::PublishTable table = stage.Table("birth", rows, layout);
    table.correct = true;
    table.again = returns_some;
    if (week == 0) unnamed_as = UnnamedSourceOf(table);
    const app::TableReport report = stage.Do("", table);
    for (const app::ShownCase& one : stage.Cases(""))
      Demand(false, fmt::format("week {} opens the case {}", week, one.reason));
    Demand(report.ok, fmt::format("the export of week {} is refused", week));
    for (const TableRow& row : rows) ExpectRecord(stage, row);
    stage.LetDaysPass(7);
  }
}

}  // namespace symbolon::world
