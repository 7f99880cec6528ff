// Sources send whole exports, sound and spoilt, and people answer the question about them.

#include <algorithm>
#include <span>

#include "app/admin/approvals.h"
#include "app/admin/staff.h"
#include "app/publishing/publications.h"
#include "tests/office/world/guarantees/spoiling.h"

namespace symbolon::world::guarantees {
namespace {

Source& DrawSourceOfNeighbours(Town& town) {
  std::vector<Source*> urn;
  for (Source& source : town.sources) {
    if (Covers(source, town.entries.back())) urn.insert(urn.end(), source.is_register ? 3 : 1, &source);
  }
  return *town.OneOf(urn);
}

// A list has only published records. A register gains its last two neighbours when it `grows`.
std::vector<Line> FullExport(Town& town, Source& source, bool grows = false) {
  std::vector<Line> lines;
  for (const Entry& entry : town.entries) {
    const bool is_published = town.SeenOf(entry).status != Status::kAbsent;
    const bool joins = entry.neighbour > 0 && (is_published || grows);
    if (Covers(source, entry) && (is_published || source.is_register) &&
        (joins || source.editions.contains(entry.id)))
      lines.push_back(PresentLine(source, entry));
  }
  return lines;
}

Flags DrawFlags(Town& town) {
  return {.corrects = !town.OneIn(12),
          .skips_bad = !town.OneIn(6),
          .again = town.OneIn(6),
          .decides_valid = town.OneIn(5)};
}

void KeepSome(Town& town, std::vector<Line>& lines) {
  std::erase_if(lines, [&](const Line&) { return town.OneIn(2); });
}

// Most nights come after the limit's 20 hours, and some within them. No sum of these hours is 20.
void AwaitNight(Town& town) {
  if (!town.OneIn(3))
    town.LetHoursPass(town.OneOf(std::array{7, 7, 12, 19, 21, 23, 26, 26, 26, 26, 26, 26, 35 * 24}));
}

void SendSound(Town& town, Source& source, const std::vector<Line>& lines, Flags flags) {
  if (lines.empty()) return;
  source.exports.push_back(lines);
  SendLines(town, source, lines, flags);
}

// The source has had real changes, of which there are sometimes more than the limit allows.
void SoundNight(Town& town, Source& source) {
  AwaitNight(town);
  const int one_in = town.OneOf(std::array{1, 2, 4, 8}), way = town.Below(4);
  std::vector<Line> lines, differences;
  for (const Line& line : FullExport(town, source, /*grows=*/town.OneIn(8))) {
    const Entry& entry = *line.entry;
    const bool changes = way > 0 && town.SeenOf(entry).status != Status::kAbsent && town.OneIn(one_in);
    if (changes && way == 1) {
      Values row = line.values;
      const auto [name, value] = town.DrawChange(entry);
      if (row.contains(name)) row[name] = value;
      EditionsOf(source, entry).push_back(row);
    } else if (changes) {
      source.statuses[entry.id] = line.status != Status::kValid ? Status::kValid
                                  : town.OneIn(8)               ? Status::kRevoked
                                                                : Status::kSuspended;
    }
    lines.push_back(PresentLine(source, entry));
    if (changes) differences.push_back(lines.back());
  }
  SendSound(town, source, town.OneIn(4) ? differences : lines, town.OneIn(2) ? kNightly : DrawFlags(town));
}

std::optional<uint64_t> QuestionOf(const Town& town, const Source& source) {
  for (const auto& [id, name] : town.judge->view().questions) {
    if (name == source.title) return id;
  }
  return std::nullopt;
}

void SetApprovalRules(Town& town, bool off) {
  for (const char* const act : {"correct", "revoke", "reinstate", "suspend"})
    Must(town.stage.home.Ask(app::SetApprovalRule{.act = act, .off = off}));
}

// One clerk asks to confirm the question, and another approves. Returns whether the confirmation has succeeded.
// The rules are lifted in between, because the other steps have no clerks.
bool ConfirmWithApproval(Town& town, const std::string& office, uint64_t id,
                         const std::function<void()>& meanwhile) {
  const app::Principal asker = town.stage.home.Clerk("asker", office),
                       approver = town.stage.home.Clerk("approver", office);
  SetApprovalRules(town, /*off=*/false);
  const absl::Status asked = town.stage.TryAs(asker, app::DecideCase{id, "apply"}).status();
  Demand(ReasonOf(asked) == "approval_needed",
         "limit: one clerk confirms what needs an approval; " + asked.ToString());
  town.reached.Note(Reached::kApproval);
  const app::RequestView request = Must(town.stage.TryAs(approver, app::ListRequests())).requests.back();
  SetApprovalRules(town, /*off=*/true);
  town.judge->SeeAfterClerk(town.Look());
  meanwhile();
  SetApprovalRules(town, /*off=*/false);
  const bool is_done =
      town.stage.TryAs(approver, app::ApproveRequest{request.request, true}).ok() &&
      (request.carries_out || town.stage.TryAs(asker, app::FinishRequest{request.request}).ok());
  SetApprovalRules(town, /*off=*/true);
  return is_done;
}

void SendSpoilt(Town& town, Source& source, std::vector<Line> lines, Flags flags) {
  // Only neighbours arrive with another status than valid, because their rows wait for no other record.
  std::erase_if(lines, [&](const Line& line) {
    return town.SeenOf(*line.entry).status == Status::kAbsent && line.entry->neighbour == 0;
  });
  if (lines.empty()) return;
  town.reached.Note(Reached::kSpoiltRun);
  flags.is_spoilt = true;
  SendLines(town, source, lines, flags);
}

std::vector<Line> SpoiltExport(Town& town, Source& source) {
  std::vector<Line> lines = FullExport(town, source, /*grows=*/town.OneIn(2));
  const int way = town.Below(8);
  if (way < 2 && !source.exports.empty()) {
    town.stage.Trace("the job finds an old file");
    return town.OneOf(source.exports);
  }
  if (town.OneIn(4)) KeepSome(town, lines);
  if (lines.empty()) return lines;
  if (way <= 4) SpoilValues(town, lines);
  if (way >= 4) SpoilStatuses(town, lines);
  return lines;
}

void Discard(Town& town, const Source& source, uint64_t id) {
  town.stage.Do(town.judge->view().scopes.at(id).office, app::DecideCase{id, "discard"});
  town.judge->SeeAfterDiscard(source.title, town.Look());
}

// A passport's names must fit its zone, so only an attribute without such ties is kept.
bool KeepPublished(Town& town, const Source& source, const std::string& office, const app::ShownCase& shown) {
  for (const auto& attribute : shown.changes.value().attributes) {
    if (attribute.name != "birth_place" && attribute.name != "father_family_name") continue;
    town.stage.Trace("a clerk keeps the published " + attribute.name);
    town.stage.Do(office,
                  app::DecideCase{.id = shown.id, .answer = "keep-published", .attribute = attribute.name});
    town.judge->limits().NoteKeeping(source.title, attribute.name, town.judge->view());
    town.judge->SeeAfterAnswer(town.Look());
    return true;
  }
  return false;
}

// A run may come between the reading of the question and its confirmation, which then covers nothing that the run has changed.
void Answer(Town& town, Source& source) {
  const std::optional<uint64_t> id = QuestionOf(town, source);
  if (!id) return;
  const std::string office = town.judge->view().scopes.at(*id).office;
  const app::ShownCase shown = town.stage.Do(office, app::ShowCase{*id});
  const office::WaitingChanges& waiting = shown.changes.value();
  if (town.OneIn(4) || waiting.is_answered) return Discard(town, source, *id);
  if (town.OneIn(3) && KeepPublished(town, source, office, shown)) return;
  const auto meanwhile = [&] {
    if (town.OneIn(4)) SendSpoilt(town, source, SpoiltExport(town, source), kNightly);
  };
  const bool needs_approval =
      waiting.corrections + waiting.revocations + waiting.reinstatements + waiting.suspensions > 0 &&
      town.OneIn(4);
  if (!needs_approval) meanwhile();
  const bool is_done = needs_approval ? ConfirmWithApproval(town, office, *id, meanwhile)
                                      : town.stage.Try(office, app::DecideCase{*id, "apply"}).ok();
  const bool has_changed = QuestionOf(town, source) != id;
  Demand(is_done || has_changed, "limit: the question cannot be confirmed; " + source.title);
  Demand(!is_done || !has_changed, "limit: a confirmation covers what nobody has read; " + source.title);
  town.reached.Note(Reached::kChangedSinceRead, has_changed);
  if (is_done) return town.judge->SeeAfterConfirmation(source.title, town.Look());
  town.judge->SeeAfterAnswer(town.Look());
}

// The births of more neighbours than the limit allows come under new numbers, or under each other's. The rows are about no
// entry, so a clerk discards them at once.
void SendMisfits(Town& town, Source& source) {
  std::vector<TableRow> rows;
  for (const Entry& entry : town.entries) {
    const Seen& seen = town.SeenOf(entry);
    Values row = entry.Row(false);
    const auto is_as_registered = [&](const char* name) { return seen.ValueOf(name) == row[name]; };
    if (entry.neighbour > 0 && seen.is_birth && seen.status == Status::kValid &&
        std::ranges::all_of(std::array{"given_name", "family_name", "birth_date", "personal_number"},
                            is_as_registered))
      rows.push_back({row});
  }
  if (!source.is_register ||
      std::ssize(rows) <= std::max(source.layout.change_limit.value_or(kDefaultLimit), 1))
    return;
  const bool is_renumbered = town.OneIn(2);
  town.stage.Trace(is_renumbered ? "the register is renumbered" : "the numbers are shifted by a row");
  const std::string key = town.entries.back().Key();
  for (size_t i = 0; i < rows.size(); ++i) {
    if (is_renumbered) rows[i].values[key].insert(0, "9");
    if (!is_renumbered && i > 0) std::swap(rows[i - 1].values[key], rows[i].values[key]);
  }
  app::PublishTable table = town.stage.Table(source.type, rows, source.layout);
  table.correct = !town.OneIn(3);
  table.skip_bad = true;
  Job job{.source = source.title, .is_table = true, .other_rows = static_cast<int>(rows.size())};
  RunTable(town, source, town.north, table, job);
  // If the table shows a new way of numbering, it is refused before anything is counted.
  Demand(!job.is_applied && !job.has_succeeded, "limit: a table of misfits is applied; " + source.title);
  town.reached.Note(Reached::kMisfitsHeld, job.is_held);
  town.judge->limits().NoteUnknownRows(source.title);
  town.judge->SeeAfterJob(job, town.Look());
  if (job.is_held) Discard(town, source, QuestionOf(town, source).value());
}

// The run is undone with the table that has the records' former values.
void SpoilAndUndo(Town& town, Source& source) {
  std::vector<Line> sound = FullExport(town, source);
  std::erase_if(sound, [&](const Line& line) {
    return line.entry->neighbour == 0 || !town.SeenOf(*line.entry).IsLive();
  });
  if (town.OneIn(2)) KeepSome(town, sound);
  if (sound.empty()) return;
  std::vector<Line> lines = sound;
  (town.OneIn(2) ? SpoilValues : SpoilStatuses)(town, lines);
  const Judge::Memory before = town.judge->Remember();
  const Job job = SendLines(town, source, lines, {.corrects = true, .skips_bad = true, .is_spoilt = true});
  if (job.publication == 0) return;
  std::vector<TableRow> earlier;
  for (Line& line : sound) {
    for (auto& [name, value] : line.values) value = before.view.records[line.entry->id].ValueOf(name);
    earlier.push_back({line.values});
  }
  const app::PublishTable table = town.stage.Table(source.type, earlier, source.layout);
  const app::UndoPublication request{
      .publication = job.publication, .earlier = table.file, .mapping = table.mapping, .yes = true};
  Demand(town.stage.Do(sound[0].entry->office, request).ok, "the earlier table does not suffice");
  town.reached.Note(Reached::kUndoing);
  town.judge->SeeAfterUndoing(job, before, town.Look());
  if (town.OneIn(2)) SendLines(town, source, lines, {.corrects = true, .skips_bad = true, .is_spoilt = true});
}

// The spoilt export comes whole, or in parts during one day. It may be answered and repeated before a sound one follows.
void SpoiltNight(Town& town, Source& source) {
  AwaitNight(town);
  std::vector<Line> lines = SpoiltExport(town, source);
  const Flags flags = town.OneIn(2) ? kNightly : DrawFlags(town);
  if (town.OneIn(8)) {
    for (Line& line : lines) {
      if (town.OneIn(2)) line.values["sex"] = "?!";
    }
  }
  const size_t part = town.OneIn(4)
                          ? std::max(source.layout.change_limit.value_or(kDefaultLimit) - town.Below(2), 1)
                          : lines.size();
  for (size_t first = 0; first < std::min(lines.size(), 3 * part); first += part) {
    if (first > 0 && town.OneIn(3)) town.LetHoursPass(7);
    const auto some = std::span(lines).subspan(first, std::min(part, lines.size() - first));
    SendSpoilt(town, source, {some.begin(), some.end()}, flags);
  }
  if (town.OneIn(3)) {
    Answer(town, source);
    AwaitNight(town);
    if (town.OneIn(3)) KeepSome(town, lines);
    if (town.OneIn(4) && !lines.empty()) SpoilValues(town, lines);
    SendSpoilt(town, source, lines, flags);
  }
  if (town.OneIn(3)) return;
  AwaitNight(town);
  lines = FullExport(town, source);
  if (town.OneIn(4)) KeepSome(town, lines);
  SendSound(town, source, lines, kNightly);
}

// The register's real changes are confirmed, and its next run brings them.
void AnswerAndRepeat(Town& town, Source& source) {
  if (!QuestionOf(town, source)) return;
  Answer(town, source);
  if (town.OneIn(2)) SendSound(town, source, FullExport(town, source), kNightly);
}

template <void (*Take)(Town&, Source&)>
void WithSource(Town& town) {
  Take(town, DrawSourceOfNeighbours(town));
}

}  // namespace

void ExportNeighbours(Town& town) {
  Source& source = RegisterOf(town, town.entries.back());
  // The last two are registered later.
  for (const Entry& entry : std::span(town.entries).first(town.entries.size() - 2)) {
    if (entry.neighbour > 0) EditionsOf(source, entry);
  }
  SendSound(town, source, FullExport(town, source), kNightly);
}

std::vector<Step> NightSteps() {
  return {{12, WithSource<SpoiltNight>},
          {9, WithSource<SoundNight>},
          {5, WithSource<AnswerAndRepeat>},
          {2, WithSource<SendMisfits>},
          {2, WithSource<SpoilAndUndo>}};
}

}  // namespace symbolon::world::guarantees
