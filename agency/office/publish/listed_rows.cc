#include "office/publish/listed_rows.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/secret.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "identity/travel_documents.h"
#include "office/model/by_hand.h"
#include "office/vault/sources/publications.h"

namespace symbolon::office {
namespace {

uint64_t MarkOfNumber(const ImportedRow& row) {
  return MarkOfValue(Sha256(row.key + "\n" + identity::SeriesOf(*row.record)));
}

// A mended mapping may give the same cells another status. A further empty column changes nothing.
uint32_t MarkOfRow(const ImportedRow& row, const TableRow& cells) {
  Writer out;
  out.U8(row.status == RowStatus::kRevoked ? 1 : 0);
  for (const std::string& cell : cells.fields) {
    if (!cell.empty()) out.Vec32(cell);
  }
  Bytes text = out.Take();
  const WipeOnExit wipe(text);
  return static_cast<uint32_t>(MarkOfValue(Sha256(text)));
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

absl::StatusOr<ListedRows> ListedRows::Read(Vault& vault, const Mapping& mapping, const Source& source) {
  ListedRows rows(vault, mapping, source);
  ASSIGN_OR_RETURN(Listing listing, rows.memory_.ListingOf(source));
  rows.source_.listing = std::make_shared<const Listing>(std::move(listing));
  ASSIGN_OR_RETURN(rows.marks_, mapping.statuses.empty() ? RowMarks() : rows.memory_.MarksOf(source));
  return rows;
}

// If an undo or the source itself has taken the status back, no clerk has decided against the row.
absl::StatusOr<bool> ListedRows::IsRepeated(const ImportedRow& row, const TableRow& cells, RecordId id) {
  const auto mark = marks_.find(MarkOfNumber(row));
  if (mark == marks_.end() || mark->second != MarkOfRow(row, cells)) return false;
  ASSIGN_OR_RETURN(const RecordHistory history, Publications(vault_).HistoryOf(id));
  const auto last = std::find_if(history.rbegin(), history.rend(), [&](const RecordEvent& event) {
    return event.kind != RecordEvent::kCorrected && source_.HasName(event.source_name);
  });
  if (last == history.rend()) return history.empty() || !history.front().is_undone;
  return !last->is_undone && last->kind != RecordEvent::kReinstated;
}

absl::StatusOr<bool> ListedRows::IsOnlyKnownFromHere(RecordId id) {
  Publications publications(vault_);
  ASSIGN_OR_RETURN(const RecordHistory history, publications.HistoryOf(id));
  if (history.empty() || history.front().kind != RecordEvent::kAdded) return false;
  ASSIGN_OR_RETURN(const std::string first, publications.SourceOf(history.front().publication));
  if (!source_.HasName(first)) return false;
  if (!listed_by_any_) {
    ASSIGN_OR_RETURN(listed_by_any_, memory_.ListingOf({}));
  }
  ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault_.records().AllVersions(id));
  return std::ranges::none_of(versions, [&](RecordId one) { return listed_by_any_->versions.Has(one); });
}

void ListedRows::NoteValues(const ImportedRow& row, const Comparison& found) {
  const bool is_valid = row.status <= RowStatus::kValid;
  const bool ends_mark = (is_valid && found.known != Known::kOtherPerson) || found.is_erased;
  if (!marks_.empty() && ends_mark && marks_.erase(MarkOfNumber(row)) > 0)
    changed_marks_[MarkOfNumber(row)].reset();
  const bool has_record = found.known == Known::kUnchanged || found.known == Known::kChanged;
  if (row.has_only_status || row.IsLeftOut() || !has_record) return;
  if (is_valid && !found.has_other_names) valid_.Add(*found.newest);
  if (found.known != Known::kUnchanged) return;
  unchanged_.Add(*found.newest);
  const SlotSet empty = found.merge.silent & ~source_.unmapped;
  for (uint8_t slot = 0; empty.any() && slot < identity::kSlotCount; ++slot) {
    if (empty[slot]) with_empty_cell_[slot].Add(*found.newest);
  }
}

void ListedRows::NoteEnding(const ImportedRow& row, const TableRow& cells,
                            std::optional<RecordId> waits_for) {
  const uint64_t number = MarkOfNumber(row);
  const uint32_t mark = MarkOfRow(row, cells);
  if (const auto known = marks_.find(number); known != marks_.end() && known->second == mark) return;
  if (waits_for) {
    waiting_marks_.push_back({*waits_for, number, mark});
  } else {
    changed_marks_[number] = mark;
  }
}

absl::Status ListedRows::Store(const std::function<bool(RecordId)>& has_changed) {
  for (const auto& [id, number, row] : waiting_marks_) {
    if (has_changed(id)) changed_marks_[number] = row;
  }
  RETURN_IF_ERROR(memory_.ChangeMarks(source_, changed_marks_));
  Listing listing{unchanged_.Ranges()};
  for (const auto& [slot, versions] : with_empty_cell_) listing.with_empty_cell[slot] = versions.Ranges();
  RETURN_IF_ERROR(memory_.AddToListing(source_, listing));
  return memory_.AddToListing({}, {valid_.Ranges()});
}

}  // namespace symbolon::office
