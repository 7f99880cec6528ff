// Sources send tables that have something wrong with them, and clerks overrule sources.

#include <absl/strings/match.h>

#include "tests/office/world/guarantees/town.h"

namespace symbolon::world::guarantees {
namespace {

// A table about one record, and the flags of its job.
struct DoubtfulTable {
  std::vector<TableRow> rows;  // The last one is the record's.
  bool skips_bad = true;
};

// Each of these spoils the table, and returns false if it does not fit the row.

// Only the personal number still shows whose row it is.
bool ChangeNamesAndBirthday(Town& town, const Entry& entry, DoubtfulTable& table) {
  Values& row = table.rows[0].values;
  if (entry.IsDocument() || !row.contains("personal_number") ||
      town.SeenOf(entry).ValueOf("personal_number").empty())
    return false;
  row["given_name"] = town.NewName();
  row["family_name"] = town.NewName();
  row["birth_date"].replace(0, 4, "1951");
  return table.rows[0].status != "valid";
}

bool RepeatRow(Town& /*town*/, const Entry& /*entry*/, DoubtfulTable& table) {
  table.rows.insert(table.rows.begin(), {table.rows[0].values, "valid"});
  return table.rows[1].status != "valid";
}

bool SpoilOwnCell(Town& town, const Entry& /*entry*/, DoubtfulTable& table) {
  table.rows[0].values["sex"] = "?!";
  table.skips_bad = town.OneIn(2);
  return true;
}

bool SpoilOtherRow(Town& /*town*/, const Entry& entry, DoubtfulTable& table) {
  table.rows.insert(table.rows.begin(), {table.rows[0].values, "valid"});
  table.rows[0].values[entry.Key()] = "N/A";
  table.skips_bad = false;
  return true;
}

bool RenumberOtherRow(Town& town, const Entry& entry, DoubtfulTable& table) {
  const Entry& mother = town.entries[Town::kMothersBirth];
  if (entry.id != Town::kBirth || town.SeenOf(mother).status != Status::kValid) return false;
  Values row = table.rows[0].values;
  const app::Attributes stored = town.stage.Show(mother).value().attributes;
  for (auto& [name, value] : row) value = stored.count(name) > 0 ? stored.at(name) : "";
  row[mother.Key()] = mother.Row(false).at(mother.Key()) + "/A";
  table.rows.insert(table.rows.begin(), {row, "valid"});
  return true;
}

bool LoseLetters(Town& town, const Entry& entry, DoubtfulTable& table) {
  table.rows[0].values["family_name"] = "Ib??ez";
  return !entry.IsDocument() && !town.SeenOf(entry).ValueOf("family_name").empty() &&
         table.rows[0].status != "valid";
}

void SendDoubtfulTable(Town& town) {
  const Entry* const entry = town.Draw([](const Seen& seen) { return seen.IsLive() && seen.office != "S"; });
  // After a spoilt export has exchanged its names, a row in doubt is not clearly about a record.
  if (entry == nullptr ||
      !absl::EqualsIgnoreCase(town.SeenOf(*entry).ValueOf("given_name"), entry->Row(false).at("given_name")))
    return;
  Source& source = town.OneIn(2) ? RegisterOf(town, *entry) : DrawList(town, *entry);
  const Status status =
      town.OneOf(std::array{Status::kValid, Status::kSuspended, Status::kSuspended, Status::kRevoked});
  DoubtfulTable doubtful{{{EditionsOf(source, *entry).back(), NameOf(status)}}};
  const auto spoil = town.OneOf(std::array{ChangeNamesAndBirthday, RepeatRow, SpoilOwnCell, SpoilOtherRow,
                                           RenumberOtherRow, LoseLetters});
  if (!spoil(town, *entry, doubtful)) return;
  source.statuses[entry->id] = status;
  town.stage.Trace(fmt::format("{} sends a doubtful table about the {}: skip_bad={:d}", source.title,
                               entry->Title(), doubtful.skips_bad));
  for (const auto& [values, word] : doubtful.rows)
    town.stage.Trace(fmt::format("  {} {} {} {} {}", word, values.at(entry->Key()), values.at("given_name"),
                                 values.at("sex"), Summary(values)));
  app::PublishTable table = town.stage.Table(source.type, doubtful.rows, source.layout);
  table.correct = true;
  table.skip_bad = doubtful.skips_bad;
  const std::string cells = (spoil == RepeatRow ? "found, and then " : "") + CellsOf(doubtful.rows.back());
  Job job{.source = source.title,
          .rows = {{entry->id, {doubtful.rows.back().values, status, cells}}},
          .ground = status == Status::kValid ? "" : source.ground,
          .is_table = true,
          .corrects = true,
          .only_statuses = source.layout.only_statuses,
          .is_doubtful = true,
          .other_rows = static_cast<int>(doubtful.rows.size()) - 1};
  RunTable(town, source, entry->office, table, job);
  job.is_applied = job.is_read = false;
  town.judge->SeeAfterDoubtfulTable(job, town.Look());
}

// A paper is found although a list still calls it lost, or a register has cancelled a record by mistake.
void OverruleSources(Town& town) {
  const Entry* const entry = town.Draw([](const Seen& seen) { return seen.status >= Status::kSuspended; });
  if (entry == nullptr || town.events.contains(entry->id)) return;
  const Decisions& decided = town.judge->About(entry->id);
  std::string source;
  if (town.SeenOf(*entry).status == Status::kRevoked) {
    if (decided.revokers.contains(kClerk) || decided.revokers.contains(kClerkInError)) return;
    source = *decided.revokers.begin();
    app::ReissueRecord request{The(*entry)};
    request.decide = "valid";
    town.stage.Trace("a clerk brings back the " + entry->Title());
    if (!town.stage.Try(entry->office, request, "court_order").ok()) return;
    town.judge->NoteReturn(entry->id);
  } else {
    source = decided.suspensions.begin()->first;
    if (decided.suspensions.size() != 1 || source.starts_with(kClerk)) return;
    app::ReinstateRecord request{The(*entry)};
    request.cause = "table";
    town.stage.Trace("a clerk lifts the table's suspension of the " + entry->Title());
    // One source may have suspended a record and its duplicate, or have run for two offices. This clerk then leaves it.
    const absl::Status lifted = town.stage.Try(entry->office, request).status();
    if (ReasonOf(lifted) == "several_causes") return;
    Must(lifted);
    town.judge->NoteLifting(entry->id, source);
  }
  town.judge->SeeAfterClerk(town.Look());
  Source& overruled = *std::ranges::find(town.sources, SourceOfCause(source), &Source::title);
  if (overruled.editions.contains(entry->id) && !town.OneIn(4)) SendNightly(town, overruled, *entry);
}

// A list that carries only statuses calls a paper found that the office does not know.
void FindUnknownPaper(Town& town) {
  const Entry* const entry =
      town.Draw([](const Seen& seen) { return seen.status == Status::kAbsent && seen.office != "S"; });
  if (entry == nullptr) return;
  Source& list = DrawList(town, *entry);
  if (list.layout.only_statuses) SendNightly(town, list, *entry);
}

}  // namespace

std::vector<Step> DoubtSteps() {
  return {{5, SendDoubtfulTable}, {4, OverruleSources}, {1, FindUnknownPaper}};
}

}  // namespace symbolon::world::guarantees
