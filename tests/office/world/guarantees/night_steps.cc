// Sources with a limit send whole exports, sound and spoilt, and people answer the question about them.

#include <algorithm>
#include <span>

#include "app/admin/approvals.h"
#include "app/admin/staff.h"
#include "app/publishing/publications.h"
#include "tests/office/world/guarantees/spoiling.h"

namespace symbolon::world::guarantees {
namespace {

// Null if no source of the neighbours' records has a limit.
Source* DrawLimitedSource(Town& town) {
  std::vector<Source*> urn;
  for (Source& source : town.sources) {
    if (source.layout.Limit() && Covers(source, town.entries.back()))
      urn.insert(urn.end(), source.is_register ? 3 : 1, &source);
  }
  return urn.empty() ? nullptr : town.OneOf(urn);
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

// Most nights come after the limit's 24 hours, and some within them. No sum of these hours is 24.
void AwaitNight(Town& town) {
  if (!town.OneIn(3))
    town.LetHoursPass(town.OneOf(std::array{7, 7, 13, 13, 23, 23, 26, 26, 26, 26, 26, 26, 35 * 24}));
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
  for (const char* const act : {"correct", "revoke", "reinstate"})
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

// A run may come between the reading of the question and its confirmation.
void Answer(Town& town, Source& source) {
  const std::optional<uint64_t> id = QuestionOf(town, source);
  if (!id) return;
  const std::string office = town.judge->view().scopes.at(*id).office;
  LimitJudge& judge = town.judge->limits();
  if (town.OneIn(4)) {
    town.stage.Do(office, app::DecideCase{*id, "discard"});
    town.reached.Note(Reached::kDiscard);
    judge.NoteDiscard(source.title);
    return town.judge->SeeAfterAnswer(town.Look());
  }
  const LimitJudge::Question read = judge.QuestionOf(source.title);
  const bool is_late = town.OneIn(4);
  const auto meanwhile = [&] {
    if (is_late) SendSpoilt(town, source, SpoiltExport(town, source), kNightly);
  };
  const bool needs_approval = town.OneIn(4);
  if (!needs_approval) meanwhile();
  const bool is_done = needs_approval ? ConfirmWithApproval(town, office, *id, meanwhile)
                                      : town.stage.Try(office, app::DecideCase{*id, "apply"}).ok();
  Demand(is_done || is_late, "limit: the question cannot be confirmed; " + source.title);
  town.reached.Note(Reached::kChangedSinceRead, read != judge.QuestionOf(source.title));
  if (is_done) judge.NoteConfirmation(source.title, read, is_late);
  town.judge->SeeAfterAnswer(town.Look());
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
  const size_t part = town.OneIn(4) ? std::max(*source.layout.Limit() - town.Below(2), 1) : lines.size();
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
void WithLimitedSource(Town& town) {
  if (Source* const source = DrawLimitedSource(town)) Take(town, *source);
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
  return {{12, WithLimitedSource<SpoiltNight>},
          {9, WithLimitedSource<SoundNight>},
          {5, WithLimitedSource<AnswerAndRepeat>},
          {2, WithLimitedSource<SpoilAndUndo>}};
}

}  // namespace symbolon::world::guarantees
