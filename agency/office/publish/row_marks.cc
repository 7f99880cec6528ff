#include "office/publish/row_marks.h"

#include <algorithm>

#include "base/secret.h"
#include "base/sha256.h"
#include "office/model/by_hand.h"

namespace symbolon::office {
namespace {

uint64_t MarkOfSlots(const identity::Record& record, std::span<const identity::Slot* const> slots) {
  Bytes text;
  const WipeOnExit wipe(text);
  text.reserve(1024);
  for (const identity::Slot* const slot : slots) {
    if (!record.values[slot->number]) continue;
    ByteView value = *record.values[slot->number];
    if (slot->type == identity::ValueType::kNumber)
      value.remove_prefix(std::min(value.find_first_not_of('0'), value.size()));
    text.append(slot->name).append(1, '\0').append(value).append(1, '\0');
  }
  return MarkOfValue(Sha256(text));
}

}  // namespace

std::optional<uint32_t> MarksOfRow::FindIn(std::span<const uint32_t> stored) const {
  const auto same = as_read ? std::ranges::find(stored, *as_read) : stored.end();
  if (same != stored.end() && same != stored.begin()) return *(same - 1);
  return std::ranges::count(stored, of_cells) > 0 ? std::optional(of_cells) : std::nullopt;
}

// The first mark stays, because cases quote it, and a clerk must not be asked again when the export changes its layout.
std::vector<uint32_t> MarksOfRow::ToStore(std::optional<uint32_t> first) const {
  std::vector<uint32_t> marks = {first.value_or(of_cells)};
  if (as_read) marks.push_back(*as_read);
  if (marks[0] != of_cells) marks.push_back(of_cells);
  return marks;
}

RowMarker::RowMarker(const Mapping& mapping, std::vector<std::string> headings)
    : headings_(std::move(headings)) {
  const std::vector<std::string> read = mapping.Columns();
  for (const std::string& heading : headings_) {
    const std::string key = ColumnKey(heading);
    const auto is_its_column = [&](const StatusMapping& status) { return ColumnKey(status.column) == key; };
    if (std::ranges::any_of(mapping.statuses, is_its_column)) {
      uses_.push_back(Use::kStatus);
    } else {
      uses_.push_back(std::ranges::count(read, key, ColumnKey) > 0 ? Use::kValue : Use::kUnread);
    }
  }
  for (const FieldMapping& field : mapping.fields) {
    if (field.slot->number != mapping.type->key_slot) slots_.push_back(field.slot);
  }
}

// A mended mapping may give the same cells another status. Empty columns, and the order of columns, change nothing.
MarksOfRow RowMarker::Of(const ImportedRow& row, const TableRow& cells) const {
  // Behind a new row with its number, the same cells may report a second loss.
  const bool follows_another =
      std::ranges::count(row.refusals, identity::RejectCode::kDuplicateKey, &Refusal::reason) > 0;
  uint64_t of_cells = (row.status == RowStatus::kRevoked ? 1 : 0) + (follows_another ? 2 : 0),
           as_read = of_cells;
  for (size_t i = 0; i < cells.fields.size(); ++i) {
    if (cells.fields[i].empty()) continue;
    Bytes text = (i < headings_.size() ? headings_[i] : std::to_string(i)) + '\0' + cells.fields[i];
    const WipeOnExit wipe(text);
    const uint64_t mark = MarkOfValue(Sha256(text));
    of_cells += mark;
    const Use use = i < uses_.size() ? uses_[i] : Use::kUnread;
    if (use == Use::kUnread) as_read += mark;
    // "Stolen" after "Lost" is a new report, but "LOST" is not.
    if (use == Use::kStatus) as_read += MarkOfValue(Sha256(ColumnKey(cells.fields[i])));
  }
  if (!row.ok()) return {static_cast<uint32_t>(of_cells)};
  as_read += MarkOfSlots(row.unmerged ? *row.unmerged : *row.record, slots_);
  return {static_cast<uint32_t>(of_cells), static_cast<uint32_t>(as_read)};
}

}  // namespace symbolon::office
