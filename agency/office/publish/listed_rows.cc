#include "office/publish/listed_rows.h"

#include <algorithm>
#include <filesystem>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "identity/travel_documents.h"
#include "office/model/by_hand.h"
#include "office/publish/file_source.h"
#include "office/publish/kept_values.h"
#include "office/rules/holder.h"
#include "office/vault/records/number_shape.h"
#include "office/vault/sources/publications.h"

namespace symbolon::office {
namespace {

// A valid row lifts its source's suspension also from a revoked record, but that takes no revocation back.
bool LiftsCauseOfRevoked(const RecordEvent& event, const RecordHistory& history) {
  return event.kind == RecordEvent::kReinstated &&
         std::any_of(history.data(), &event, [&](const RecordEvent& earlier) {
           return earlier.kind == RecordEvent::kRevoked && !earlier.is_undone &&
                  earlier.version == event.version;
         });
}

// A pipe can be read only once, and the survey says what is wrong with a file that cannot be read.
std::vector<std::string> HeadingsOfTable(const std::string& file, const Mapping& mapping) {
  if (std::error_code ignored; std::filesystem::is_other(file, ignored)) return mapping.Columns();
  const auto source = FileSource::Open(file);
  if (!source.ok()) return {};
  const auto table = OpenTableFor(mapping, (*source)->AsTable());
  return table.ok() ? (*table)->header().fields : std::vector<std::string>();
}

}  // namespace

void ListedRows::Versions::Add(RecordId id) {
  if (bits_.size() <= id.value()) bits_.resize(id.value() + 1);
  bits_[id.value()] = true;
}

IdRanges ListedRows::Versions::Ranges() const {
  IdRanges ranges;
  for (auto first = std::ranges::find(bits_, true); first != bits_.end();) {
    const auto end = std::find(first, bits_.end(), false);
    ranges.Add(IdRanges::Span(RecordId(static_cast<uint64_t>(first - bits_.begin())),
                              static_cast<uint64_t>(end - first)));
    first = std::find(end, bits_.end(), true);
  }
  return ranges;
}

absl::StatusOr<ListedRows> ListedRows::Read(Vault& vault, const std::string& file, const Mapping& mapping,
                                            const RunMemory& runs) {
  const Source& source = vault.log().author().source;
  ListedRows rows(vault, mapping, source, HeadingsOfTable(file, mapping), runs);
  ASSIGN_OR_RETURN(rows.unconfirmed_, rows.memory_.MarksOf({}));
  if (mapping.statuses.empty()) return rows;
  ASSIGN_OR_RETURN(rows.marks_, rows.memory_.MarksOf(source));
  // The marks under a former name count until the source has its own for that number.
  RowMarks former;
  for (const std::string& name : source.joined) {
    ASSIGN_OR_RETURN(const RowMarks some, rows.memory_.MarksOf({name}));
    for (const auto& [number, marks] : some)
      former[number].insert(former[number].end(), marks.begin(), marks.end());
  }
  rows.marks_.merge(former);
  return rows;
}

// Half a day is added, because the parts need not come in the same order each night.
bool ListedRows::WasAbsent(uint64_t number) const {
  if (std::ranges::count(marks_.at(number), kWasAbsent) == 0) return false;
  const auto last = runs_.last_listed_ms.find(number);
  return runs_.parts_days == 0 || last == runs_.last_listed_ms.end() ||
         runs_.last_table_ms > last->second + (24 * runs_.parts_days + 12) * kMsOfHour;
}

std::optional<uint32_t> ListedRows::FindStored(const ImportedRow& row, const MarksOfRow& marks) const {
  const auto stored = marks_.find(MarkOfNumber(row.key, *row.record));
  return stored == marks_.end() ? std::nullopt : marks.FindIn(stored->second);
}

uint32_t ListedRows::MarkOfRow(const ImportedRow& row, const TableRow& cells) const {
  const MarksOfRow marks = marker_.Of(row, cells);
  return FindStored(row, marks).value_or(marks.of_cells);
}

// If an undo or the source itself has taken the status back, no clerk has decided against the row.
// A paper can be lost twice, with the same row. But a row that revokes again would end what a clerk has restored, for ever.
absl::StatusOr<ListedRows::Repetition> ListedRows::RepetitionOf(const ImportedRow& row, const TableRow& cells,
                                                                RecordId id) {
  const uint64_t number = MarkOfNumber(row.key, *row.record);
  if (!marks_.contains(number) || !FindStored(row, marker_.Of(row, cells))) return Repetition::kNewAct;
  const bool has_been_absent = row.status == RowStatus::kSuspended && WasAbsent(number);
  const Repetition against_clerk = has_been_absent ? Repetition::kReturned : Repetition::kOverruled;
  if (!has_been_absent) NoteEnding(row, cells, std::nullopt);
  ASSIGN_OR_RETURN(const RecordHistory history, Publications(vault_).HistoryOf(id));
  const auto last = std::find_if(history.rbegin(), history.rend(), [&](const RecordEvent& event) {
    if (row.status == RowStatus::kRevoked && LiftsCauseOfRevoked(event, history)) return false;
    // Undoing a revocation leaves the suspension that the source had made before, and has asked for since.
    if (event.kind == RecordEvent::kRevoked && event.is_undone && row.status == RowStatus::kSuspended)
      return false;
    return event.kind != RecordEvent::kCorrected && source_.HasName(event.source_name);
  });
  if (last == history.rend())
    return history.empty() || !history.front().is_undone ? against_clerk : Repetition::kNewAct;
  // A clerk's run of the table may have another office, and so has not cleared these marks.
  const bool has_returned =
      last->kind == RecordEvent::kReturned && last->publication != 0 && last->office != vault_.log().office();
  return last->is_undone || last->kind == RecordEvent::kReinstated || has_returned ? Repetition::kNewAct
                                                                                   : against_clerk;
}

bool ListedRows::IsUnconfirmed(const ImportedRow& row) const {
  return unconfirmed_.contains(MarkOfNumber(row.key, *row.record));
}

void ListedRows::NoteValid(const ImportedRow& row) {
  if (!marks_.empty() && marks_.contains(MarkOfNumber(row.key, *row.record)))
    present_marks_.try_emplace(MarkOfNumber(row.key, *row.record));
}

void ListedRows::NoteValues(const ImportedRow& row, const Comparison& found, bool is_attested) {
  has_read_row_ = true;
  const bool is_valid = row.status <= RowStatus::kValid;
  if ((is_valid && found.known != Known::kOtherPerson) || found.is_erased) NoteValid(row);
  if (row.has_only_status && row.status == RowStatus::kSuspended &&
      (found.known == Known::kNew || found.known == Known::kUndecided))
    newly_unconfirmed_[MarkOfNumber(row.key, *row.record)] = {0};
  if (row.has_only_status || row.status == RowStatus::kLeaveOut) return;
  if (is_valid && !unconfirmed_.empty() && IsUnconfirmed(row) &&
      (is_attested || found.known == Known::kUnchanged ||
       (found.before && !found.has_other_names && NamesHolder(*row.record, found.before->record))))
    confirmed_.try_emplace(MarkOfNumber(row.key, *row.record));
  const std::optional<HeldRecord>& held = found.returning ? found.returning->held : found.before;
  if (found.known == Known::kUnchanged && !found.before) listed_.Add(*found.newest);
  if (!held || !found.newest || found.has_other_names || found.is_other_twin) return;
  // The doubt must last until a clerk has answered its case.
  if (found.merge.perhaps_withdrawn.any()) return;
  listed_.Add(*found.newest);
  // Unless the row takes effect, it has not stated the values that differ from its own.
  SlotSet unstated = found.merge.silent;
  const identity::Record& stated = found.unmerged ? *found.unmerged : *row.record;
  // The values of a row that revokes, or whose record is revoked, are not applied. So no empty cell is silent yet.
  const bool is_ending = found.returning || row.status == RowStatus::kRevoked;
  for (uint8_t slot = 0; !is_attested && slot < identity::kSlotCount; ++slot) {
    const bool differs = found.known != Known::kUnchanged && stated.values[slot] != held->record.values[slot];
    // A row that waits for its confirmation does not take back what the source has stated before.
    if (differs && found.merge.conflicts.empty() && !held->tables.never_listed[slot]) continue;
    // An empty cell is not silent either while it waits as a conflict with a clerk's correction.
    if (stated.values[slot] ? differs : is_ending || (differs && held->tables.never_listed[slot]))
      unstated.set(slot);
  }
  // The record's history shows what a row has changed, and forgets it if the run is undone.
  for (uint8_t slot = 0; is_attested && slot < identity::kSlotCount; ++slot) {
    if (held->tables.never_listed[slot] && stated.values[slot] != held->record.values[slot])
      unstated.set(slot);
  }
  unstated &= ~source_.unmapped;
  for (const auto& [slot, versions] : source_.listings->present.with_empty_cell) {
    if (slot < Listing::kStatedLater && stated.values[slot] && !unstated[slot])
      with_empty_cell_[slot + Listing::kStatedLater].Add(*found.newest);
  }
  for (uint8_t slot = 0; unstated.any() && slot < identity::kSlotCount; ++slot) {
    if (unstated[slot]) with_empty_cell_[slot].Add(*found.newest);
  }
}

void ListedRows::NoteEnding(const ImportedRow& row, const TableRow& cells,
                            std::optional<RecordId> waits_for) {
  has_read_row_ = true;
  const MarksOfRow marks = marker_.Of(row, cells);
  const std::optional<uint32_t> known = FindStored(row, marks);
  const uint64_t number = MarkOfNumber(row.key, *row.record);
  const bool is_new_act = !known || (row.status == RowStatus::kSuspended && WasAbsent(number));
  if (waits_for && is_new_act) {
    waiting_marks_.push_back({*waits_for, number, marks.ToStore(known)});
  } else {
    AddPresent(number, marks.ToStore(known));
  }
}

void ListedRows::AddPresent(uint64_t number, const std::vector<uint32_t>& row) {
  auto& marks = present_marks_[number];
  if (std::ranges::search(marks, row).empty()) marks.insert(marks.end(), row.begin(), row.end());
}

// The marks stay, because they do not show whether their row has suspended or revoked.
void ListedRows::NoteAbsentRows() {
  for (const auto& [number, marks] : marks_) {
    if (present_marks_.contains(number) || std::ranges::count(marks, kWasAbsent) > 0) continue;
    (present_marks_[number] = marks).push_back(kWasAbsent);
    newly_absent_.push_back(number);
  }
}

void ListedRows::NoteLastListed(RunMemory& runs) const {
  std::erase_if(runs.last_listed_ms, [&](const auto& one) { return present_marks_.contains(one.first); });
  for (const uint64_t number : newly_absent_) runs.last_listed_ms[number] = runs.last_table_ms;
}

absl::Status ListedRows::StoreUnconfirmed() {
  return memory_.ChangeMarks({}, newly_unconfirmed_);
}

absl::Status ListedRows::Store(const std::function<bool(RecordId)>& has_changed, bool is_refused) {
  for (const auto& [id, number, row] : waiting_marks_) {
    if (has_changed(id)) AddPresent(number, row);
  }
  if (has_read_row_ || !is_refused) NoteAbsentRows();
  for (auto& [number, marks] : present_marks_) {
    // Without any mark, those under a former name would count again.
    if (marks.empty() && !source_.joined.empty()) marks.push_back(kWasAbsent);
  }
  absl::erase_if(present_marks_, [&](const auto& one) {
    return marks_.contains(one.first) && marks_.at(one.first) == one.second;
  });
  RETURN_IF_ERROR(memory_.ChangeMarks(source_, present_marks_));
  if (!is_refused) RETURN_IF_ERROR(memory_.ChangeMarks({}, confirmed_));
  Listing listing{listed_.Ranges()};
  for (const auto& [slot, versions] : with_empty_cell_) listing.with_empty_cell[slot] = versions.Ranges();
  return memory_.AddToListing(source_, listing);
}

}  // namespace symbolon::office
