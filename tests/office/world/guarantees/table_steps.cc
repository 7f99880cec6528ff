// Registers and lists send tables.

#include <fmt/ranges.h>

#include "files/atomic_file.h"
#include "tests/office/world/guarantees/town.h"

namespace symbolon::world::guarantees {
namespace {

constexpr size_t kMostBytes = 1 << 20;

bool IsPublished(const Seen& seen) {
  return seen.status != Status::kAbsent;
}

// Takes over the record's present values.
Values Following(Town& town, const Entry& entry, Values row) {
  const app::Attributes stored = town.stage.Show(entry).value().attributes;
  for (auto& [name, value] : row) {
    if (name.ends_with("_name") || name == "birth_place")
      value = stored.count(name) > 0 ? stored.at(name) : "";
  }
  return row;
}

// The source corrects a value, empties a cell, follows the record, or falls back to an earlier export.
void EditRow(Town& town, Source& source, const Entry& entry) {
  std::vector<Values>& editions = EditionsOf(source, entry);
  Values row = editions.back();
  const auto [name, value] = town.DrawChange(entry);
  const int way = town.Below(8);
  if (way < 4) {
    if (row.contains(name)) row[name] = way == 0 && name != "family_name" ? "" : value;
  } else if (way < 6 && IsPublished(town.SeenOf(entry))) {
    row = Following(town, entry, row);
  } else {
    row = town.OneOf(editions);
  }
  editions.push_back(row);
}

// A row that nobody has published yet stays valid.
void EditStatus(Town& town, Source& source, const Entry& entry) {
  if (!town.has_statuses || !IsPublished(town.SeenOf(entry))) return;
  Status& status = source.statuses.try_emplace(entry.id, Status::kValid).first->second;
  if (status != Status::kValid && !town.OneIn(4)) {
    status = Status::kValid;
  } else {
    status = town.OneIn(4) ? Status::kRevoked : Status::kSuspended;
  }
}

void Send(Town& town, Source& source, const std::vector<const Entry*>& entries, Flags flags) {
  std::vector<Line> lines;
  lines.reserve(entries.size());
  for (const Entry* const entry : entries) lines.push_back(PresentLine(source, *entry));
  SendLines(town, source, lines, flags);
}

// The table has this entry's row, and perhaps others that the source has sent before.
void SendWithOthers(Town& town, Source& source, const Entry& entry) {
  Flags flags{.corrects = !town.OneIn(3), .skips_bad = !town.OneIn(3), .decides_valid = town.OneIn(6)};
  flags.again = town.OneIn(town.SeenOf(entry).status == Status::kRevoked ? 2 : 8);
  std::vector<const Entry*> entries;
  for (const Entry& other : town.entries) {
    if (other.id == entry.id || (source.editions.contains(other.id) && town.OneIn(2)))
      entries.push_back(&other);
  }
  Send(town, source, entries, flags);
}

void ExportRegister(Town& town) {
  const Entry& entry = town.DrawAny();
  Source& source = RegisterOf(town, entry);
  if (town.OneIn(2)) EditRow(town, source, entry);
  if (town.OneIn(3)) EditStatus(town, source, entry);
  SendWithOthers(town, source, entry);
}

void SendList(Town& town) {
  const Entry* const entry =
      town.Draw([](const Seen& seen) { return IsPublished(seen) && seen.office != "S"; });
  if (entry == nullptr) return;
  Source& source = DrawList(town, *entry);
  std::vector<Values>& editions = EditionsOf(source, *entry);
  if (!town.has_differing_lists || town.OneIn(2))
    editions.push_back(Following(town, *entry, editions.back()));
  if (town.has_differing_lists && town.OneIn(2)) EditRow(town, source, *entry);
  if (!town.OneIn(3)) EditStatus(town, source, *entry);
  SendWithOthers(town, source, *entry);
}

// A valid row has a record's number, but is about somebody else. So it names no record.
void ListAnotherPerson(Town& town) {
  const Entry* const entry = town.Draw([](const Seen& seen) { return seen.is_birth && seen.IsLive(); });
  if (entry == nullptr) return;
  Source& source = RegisterOf(town, *entry);
  Entry stranger = *entry;
  stranger.person = kStranger;
  stranger.neighbour = 0;
  Values row = stranger.Row(false);
  row[entry->Key()] = entry->Row(false).at(entry->Key());
  town.stage.Trace(fmt::format("{} has a stranger under the number of the {}", source.title, entry->Title()));
  app::PublishTable table = town.stage.Table(source.type, {{row}}, source.layout);
  table.correct = table.skip_bad = true;
  Job job{.source = source.title, .is_table = true, .other_rows = 1};
  RunTable(town, source, entry->office, table, job);
  town.judge->SeeAfterJob(job, town.Look());
}

// A mapping gains or loses a word, or a column. It first gets a name, and states its former one to keep all that it has decided.
void EditLayout(Town& town, Source& source) {
  if (source.layout.name.empty()) {
    town.reached.Note(Reached::kFormerSource, !source.unnamed_as.empty());
    source.layout.name = source.title;
    source.layout.former_source = source.unnamed_as;
  }
  const int way = town.Below(5);
  if (way < 3) source.layout.has_extra_word = !source.layout.has_extra_word;
  if (way == 3) source.layout.version = 4;
  if (way == 4 && town.has_silence && !source.omitted.contains("birth_place"))
    source.layout.dropped = "birth_place";
}

void EditMapping(Town& town) {
  const Entry& entry = town.DrawAny();
  Source* source = &RegisterOf(town, entry);
  for (Source& other : town.sources) {
    if (other.editions.contains(entry.id) && town.OneIn(3)) source = &other;
  }
  EditLayout(town, *source);
  Send(town, *source, {&entry}, kNightly);
}

// A list corrects a value, and the register goes on as before, perhaps with an edited mapping.
void OverruleRegister(Town& town) {
  const Entry* const entry = town.Draw([](const Seen& seen) { return seen.IsLive() && seen.office != "S"; });
  if (entry == nullptr) return;
  Source &list = DrawList(town, *entry), &source = RegisterOf(town, *entry);
  Values row = Following(town, *entry, EditionsOf(list, *entry).back());
  const auto [name, value] = town.DrawChange(*entry);
  if (row.contains(name)) row[name] = value;
  EditionsOf(list, *entry).push_back(row);
  Send(town, list, {entry}, kNightly);
  Send(town, source, {entry}, kNightly);
  if (town.OneIn(2)) EditLayout(town, source);
  Send(town, source, {entry}, kNightly);
}

// A sound table has one doubt: a second birth has the personal number of the first, whose names may have changed.
bool RepeatsPersonalNumber(const Job& job, int record) {
  const Values& own = job.rows.at(record).values;
  return own.contains("personal_number") &&
         std::any_of(job.rows.begin(), job.rows.find(record), [&](const auto& earlier) {
           const Values& other = earlier.second.values;
           return other.contains("personal_number") &&
                  other.at("personal_number") == own.at("personal_number");
         });
}

}  // namespace

bool Covers(const Source& source, const Entry& entry) {
  return source.type == entry.Type() && source.is_southern == (entry.office == "S");
}

Source& RegisterOf(Town& town, const Entry& entry) {
  return *std::ranges::find_if(town.sources,
                               [&](const Source& one) { return one.is_register && Covers(one, entry); });
}

Source& DrawList(Town& town, const Entry& entry) {
  std::vector<Source*> lists;
  for (Source& source : town.sources) {
    if (!source.is_register && Covers(source, entry)) lists.push_back(&source);
  }
  return *town.OneOf(lists);
}

std::vector<Values>& EditionsOf(Source& source, const Entry& entry) {
  std::vector<Values>& editions = source.editions[entry.id];
  if (!editions.empty()) return editions;
  editions.push_back(entry.Row(false));
  for (const std::string& name : source.omitted) editions[0].erase(name);
  return editions;
}

std::string CellsOf(const TableRow& row) {
  Values values = row.values;
  // A number without its leading zero is only written in another way.
  if (values.contains("personal_number") && values["personal_number"].starts_with('0'))
    values["personal_number"].erase(0, 1);
  return fmt::format("{} {}", row.status, values);
}

Line PresentLine(Source& source, const Entry& entry) {
  return {&entry, EditionsOf(source, entry).back(),
          source.statuses.try_emplace(entry.id, Status::kValid).first->second};
}

void RunTable(Town& town, Source& source, const std::string& office, const app::PublishTable& table,
              Job& job) {
  job.limit = source.layout.change_limit.value_or(kDefaultLimit);
  job.table = Must(files::ReadWholeFile(table.file, kMostBytes));
  const app::TableReport report = town.stage.Do(office, table, job.ground);
  for (const auto& refusal : report.refusals) {
    town.stage.Trace(fmt::format("    line {} is refused: {}", refusal.line, refusal.reason));
    // The rows are in the order of their entries, and begin in line 2.
    if (job.other_rows != 0 || refusal.line < 2) continue;
    const auto row = std::next(job.rows.begin(), static_cast<int>(refusal.line - 2));
    const bool is_in_doubt =
        refusal.reason == "shared_number" && !report.doubts.empty() && RepeatsPersonalNumber(job, row->first);
    row->second.is_refused |= job.is_spoilt || report.held || is_in_doubt;
  }
  for (auto& [record, row] : job.rows) {
    row.is_refused |= report.left_out > 0 && RepeatsPersonalNumber(job, record) &&
                      town.dismissed_numbers.contains(row.values.at("personal_number"));
  }
  job.is_held = report.held;
  job.is_applied = !job.is_held && (report.ok || report.applied);
  job.refusals = static_cast<int>(report.refusals.size());
  job.is_read = job.is_held ? table.skip_bad || job.refusals == 0 : job.is_applied;
  job.has_succeeded = report.exit_code() == kOk;
  job.publication = report.publication.value_or(0);
  if (source.layout.name.empty()) {
    town.titles[UnnamedSourceOf(table)] = source.title;
    // A table that was refused whole leaves no source behind.
    if (job.is_applied || job.is_held || job.publication != 0) source.unnamed_as = UnnamedSourceOf(table);
  }
  for (const office::ReasonSum& sum : report.sums) {
    if (sum.reason == "past_limit") town.stage.Trace("    " + sum.sentence);
  }
  town.stage.Trace(
      fmt::format("    applied={:d} held={:d} publication={}", job.is_applied, job.is_held, job.publication));
}

Job SendLines(Town& town, Source& source, const std::vector<Line>& lines, Flags flags) {
  // What OpenCRVS has revoked is mended there, so nobody expects a table to correct it or to bring it back.
  for (const Line& line : lines) {
    if (town.events.contains(line.entry->id) && town.events[line.entry->id].is_revoked)
      flags.corrects = flags.again = false;
  }
  Job job{.source = source.title,
          .is_table = true,
          .corrects = flags.corrects,
          .again = flags.again,
          .decides_valid = flags.decides_valid,
          .only_statuses = source.layout.only_statuses,
          .is_spoilt = flags.is_spoilt};
  town.stage.Trace(
      fmt::format("{} sends a table: version={} limit={} only_statuses={:d} name='{}' extra_word={:d} "
                  "dropped='{}' omitted={} correct={:d} "
                  "skip_bad={:d} again={:d} decide={:d}",
                  source.title, source.layout.version, source.layout.change_limit.value_or(kDefaultLimit),
                  job.only_statuses, source.layout.name, source.layout.has_extra_word, source.layout.dropped,
                  source.omitted, flags.corrects, flags.skips_bad, flags.again, flags.decides_valid));
  std::vector<TableRow> rows;
  for (const auto& [entry, values, status] : lines) {
    rows.push_back({values, NameOf(status)});
    Row& row = job.rows[entry->id] = {rows.back().values, status, CellsOf(rows.back())};
    row.values.erase(source.layout.dropped);
    // A number that has only lost its leading zero says what the record says.
    const std::string number = town.SeenOf(*entry).ValueOf("personal_number");
    if (row.values.contains("personal_number") && "0" + row.values["personal_number"] == number)
      row.values["personal_number"] = number;
    town.stage.Trace(fmt::format("  {}: {} {}", entry->Title(), NameOf(status), Summary(rows.back().values)));
  }
  const bool ends_some = std::ranges::any_of(rows, [](const TableRow& row) { return row.status != "valid"; });
  job.ground = ends_some ? source.ground : !source.is_register && town.OneIn(4) ? "lost" : "";

  app::PublishTable table = town.stage.Table(source.type, rows, source.layout);
  table.correct = flags.corrects;
  table.skip_bad = flags.skips_bad;
  table.again = flags.again;
  table.decide = flags.decides_valid ? "valid" : "";
  RunTable(town, source, lines[0].entry->office, table, job);
  town.judge->SeeAfterJob(job, town.Look());
  return job;
}

void SendNightly(Town& town, Source& source, const Entry& entry) {
  Send(town, source, {&entry}, kNightly);
}

void ExportPlainly(Town& town, const Entry& entry) {
  Send(town, RegisterOf(town, entry), {&entry}, {.skips_bad = true});
}

void ExportAgain(Town& town, const Entry& entry) {
  Send(town, RegisterOf(town, entry), {&entry},
       {.corrects = true, .skips_bad = true, .again = town.OneIn(2), .decides_valid = town.OneIn(2)});
}

void ExportChange(Town& town, const Entry& entry) {
  Source& source = RegisterOf(town, entry);
  std::vector<Values>& editions = EditionsOf(source, entry);
  const auto [name, value] = town.DrawChange(entry);
  editions.push_back(editions.back());
  editions.back()[name] = value;
  Send(town, source, {&entry}, kNightly);
}

void ExportStatus(Town& town, const Entry& entry, Status status) {
  Source& source = RegisterOf(town, entry);
  source.statuses[entry.id] = status;
  Send(town, source, {&entry}, kNightly);
}

std::vector<Step> TableSteps() {
  return {
      {12, ExportRegister}, {8, SendList}, {1, ListAnotherPerson}, {3, EditMapping}, {2, OverruleRegister}};
}

}  // namespace symbolon::world::guarantees
