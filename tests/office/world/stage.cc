#include "tests/office/world/stage.h"

#include "app/admin/migration.h"
#include "app/admin/staff.h"
#include "files/atomic_file.h"
#include "office/vault/database/postgres.h"
#include "tables/mapping_meaning.h"
#include "tests/office/world/history.h"
#include "tests/office/world/machine.h"

namespace symbolon::world {
namespace {

constexpr uint64_t kKeepYears = 80;

std::string MappingOf(const std::string& type, const Values& example, const Layout& layout,
                      bool lifts_limit) {
  std::string text = fmt::format("version = {}\nrecord_type = '{}'\nrecord_version = 1\nkeep_years = {}\n",
                                 layout.version, type, kKeepYears);
  if (const auto limit = lifts_limit ? 1000 : layout.change_limit)
    text += fmt::format("change_limit = {}\n", *limit);
  if (!layout.former_source.empty()) text += fmt::format("former_source = '{}'\n", layout.former_source);
  if (layout.only_statuses) text += "only_statuses = true\n";
  if (!layout.name.empty()) text += fmt::format("source = '{}'\n", layout.name);
  text += fmt::format("[csv]\nencoding = 'utf-8'\ndelimiter = ','\n[status.{}]\n", layout.heading);
  for (const char* const status : {"valid", "suspended", "revoked"})
    text += fmt::format("{0}{1} = '{1}'\n", layout.prefix, status);
  if (layout.has_extra_word) text += fmt::format("{}pending = 'suspended'\n", layout.prefix);
  text += "[fields]\n";
  for (const auto& [name, value] : example) {
    if (name != layout.dropped) text += fmt::format("{0} = {{ column = '{0}' }}\n", name);
  }
  return text;
}

}  // namespace

Stage::Stage(const std::filesystem::path& place, const std::string& database, std::string& trace)
    : folder(place), home(place / "home", kHome, 1, false), border(place / "border"), trace_(trace) {
  TheMachine() = {ledger::fixtures::kStartTime * 1000};
  federation.emplace();
  border.post().Join(*federation);
  home.Join(*federation);
  Must(home.application().Unlock(Passphrase, /*create=*/true));
  if (database.empty()) return;
  Must(Must(office::OpenPostgres(database))->Execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public"));
  home.Restart();
  Do("", app::MoveVault{database, true});
  home.database = database;
  home.Restart();
}

void Stage::OpenOffices() {
  Do("", app::SetOffices{home.Write("offices.csv", "code,name,parent\nN,North,\nS,South,\nW,West,\n")});
}

void Stage::LetHoursPass(uint64_t hours) {
  Trace(fmt::format("{} hours pass", hours));
  federation->Wait(hours * 3'600'000);
  // Their caches expire by the machine's own clock, which has not jumped.
  border.post().Restart();
  home.Restart();
}

app::PublishTable Stage::Table(const std::string& type, const std::vector<TableRow>& rows,
                               const Layout& layout) const {
  std::string text = layout.heading;
  for (const auto& [name, value] : rows.at(0).values) text += "," + name;
  for (const TableRow& row : rows) {
    text += "\n" + layout.prefix + row.status;
    for (const auto& [name, value] : row.values) text += "," + value;
  }
  return {
      {.file = home.Write(layout.heading + ".csv", text + "\n"),
       .mapping = home.Write(layout.heading + ".toml", MappingOf(type, rows[0].values, layout, lifts_limit)),
       .yes = true}};
}

std::optional<app::ShowRecord::Reply> Stage::Show(const Entry& entry) {
  auto shown = home.Ask(app::ShowRecord{SelectorOf(entry)}, entry.office);
  if (absl::IsNotFound(shown.status())) return std::nullopt;
  return Must(std::move(shown));
}

std::vector<app::ShownCase> Stage::Cases(const std::string& office) {
  return Must(home.Ask(app::ListCases(), office)).cases;
}

std::string UnnamedSourceOf(const app::PublishTable& table) {
  const std::string mapping = Must(files::ReadWholeFile(table.mapping, 1 << 20));
  return office::NameOfUnnamedSource(Must(office::ParseMapping(mapping, "")));
}

app::RecordSelector SelectorOf(const Entry& entry) {
  return {.words = {entry.Row(false).at(entry.Key())}, .type = entry.Type()};
}

app::ChangeRequest The(const Entry& entry) {
  return {SelectorOf(entry), true};
}

app::AddRecord FormOf(const Entry& entry) {
  return {.type = entry.Type(),
          .keep_years = kKeepYears,
          .yes = true,
          .attributes = Json(FilledIn(entry.Row(false))).dump()};
}

std::string Play(uint64_t seed, const std::filesystem::path& folder, const std::string& database,
                 std::string& trace, const std::function<void(Stage&)>& play) {
  std::string violation;
  RunSeeded(seed, [&] {
    try {
      Stage stage(folder, database, trace);
      play(stage);
    } catch (const std::exception& broken) {
      violation = broken.what();
    }
  });
  std::filesystem::remove_all(folder);
  return violation;
}

}  // namespace symbolon::world
