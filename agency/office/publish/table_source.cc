#include "office/publish/table_source.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "office/model/by_hand.h"
#include "office/vault/sources/publications.h"
#include "office/vault/sources/row_sources.h"
#include "office/vault/staff/cases.h"

namespace symbolon::office {

Digest MeaningOf(const Mapping& mapping) {
  std::string text(mapping.type->name);
  for (const FieldMapping& field : mapping.fields)
    text +=
        fmt::format("\n{}\t{}\t{}", field.slot->name, field.ReportedColumn(), field.constant.value_or(""));
  for (const StatusMapping& status : mapping.statuses) {
    for (const auto& [value, meaning] : status.values)
      text +=
          fmt::format("\n{}\t{}\t{}", status.column, value, kRowStatusNames[static_cast<size_t>(meaning)]);
  }
  return Sha256(text);
}

// A register stays the same when it is renumbered.
std::string SourceOf(Mapping mapping) {
  if (!mapping.source.empty()) return mapping.source;
  std::erase_if(mapping.fields,
                [&](const FieldMapping& field) { return field.slot->number == mapping.type->key_slot; });
  return std::string(kUnnamedSource) + ToHex(MeaningOf(mapping)).substr(0, 8);
}

Case TableSource::QuestionAbout(const std::string& other) const {
  const std::string own = cause().source;
  return {.reason = kCaseOtherSource,
          .evidence = fmt::format("{}, {}", std::min(own, other), std::max(own, other))};
}

absl::StatusOr<Causes> TableSource::OwnAmong(const Causes& causes) {
  Causes own;
  for (const Cause& one : causes) {
    if (one.kind != Cause::kTable) continue;
    const bool is_own = one.source.empty() || one == cause();
    if (!is_own && !answers_.contains(one.source)) {
      ASSIGN_OR_RETURN(answers_[one.source], Cases(vault_).StateOf(QuestionAbout(one.source)));
    }
    if (is_own || answers_[one.source] == Case::kAccepted) own.insert(one);
  }
  return own;
}

absl::Status TableSource::NoteNotLifted(const Cause& other, RecordId id) {
  const bool are_named =
      !other.source.starts_with(kUnnamedSource) && !cause().source.starts_with(kUnnamedSource);
  if (are_named || answers_[other.source] > Case::kOpen ||
      !tables_.emplace(other.source, other.source).second)
    return absl::OkStatus();
  ASSIGN_OR_RETURN(const RecordHistory history, Publications(vault_).HistoryOf(id));
  const auto event = std::ranges::find(history, other.source, &RecordEvent::source_name);
  if (event == history.end()) return absl::OkStatus();
  // It may be another office's.
  if (const auto publication = Publications(vault_).Get(event->publication); publication.ok())
    tables_[other.source] = publication->name;
  return absl::OkStatus();
}

std::vector<Case> TableSource::Questions(const std::string& table) const {
  std::vector<Case> all;
  all.reserve(tables_.size());
  for (const auto& [source, name] : tables_)
    all.emplace_back(QuestionAbout(source)).origin = fmt::format("{}, {}", table, name);
  return all;
}

absl::Status NoteSourceOfRows(Vault& vault, const std::string& source, const Mapping& mapping) {
  std::string layout;
  uint32_t slots = 0;
  for (const FieldMapping& field : mapping.fields) {
    slots |= 1U << field.slot->number;
    if (field.slot->number == mapping.type->key_slot) layout = field.ReportedColumn();
  }
  for (const identity::Slot& slot : mapping.type->slots) {
    // A Latin name follows from its original.
    const bool follows = slot.type == identity::ValueType::kLatinName && slot.number >= 2 &&
                         (slots >> (slot.number - 2) & 1) != 0;
    if (follows) slots |= 1U << slot.number;
  }
  for (const StatusMapping& status : mapping.statuses) layout += "\n" + status.column;
  return RowSources(vault).Note(
      *mapping.type,
      {IdOfSource(source), IdOfSource(source.starts_with(kUnnamedSource) ? layout : source), slots});
}

}  // namespace symbolon::office
