#include "office/rules/merge.h"

#include <algorithm>

#include "identity/derive.h"
#include "identity/validate.h"
#include "office/model/by_hand.h"
#include "office/rules/guarantees.h"
#include "tables/zone_check.h"

namespace symbolon::office {
namespace {

enum class Changed : uint8_t { kByOthers, kBySource, kByBoth };

// A source without a last row starts from what the others have come to say.
Digest LastValueOfOthers(const HeldRecord& held, uint8_t slot) {
  const Digest& first = held.by_hand->before.at(slot);
  Digest last = first;
  for (const auto& [name, row] : held.by_hand->last_rows) {
    const auto behind = held.behind.find(IdOfSource(name));
    if (behind != held.behind.end() && behind->second.contains(slot)) continue;
    if (row.contains(slot) && row.at(slot) != first) last = row.at(slot);
  }
  return last;
}

// Explains why a row's value differs from one that a clerk has corrected.
Changed WhoHasChanged(const HeldRecord& held, const Source& source, uint8_t slot, const Digest& value) {
  Digest last = held.by_hand->before.at(slot);
  const ValueHashes* const own = LastRowOf(*held.by_hand, source);
  if (own != nullptr && own->contains(slot)) last = own->at(slot);
  if (own == nullptr && source.IsJob() && (value != last || IsUnnamed(source.name)))
    last = LastValueOfOthers(held, slot);
  if (value == last) return Changed::kByOthers;
  return last == HashOfValue(held.record, slot) ? Changed::kBySource : Changed::kByBoth;
}

// Gathers under the source's present name what it has missed under any of its names. It has not missed its own changes.
ValuesBySource GatherBehind(const HeldRecord& held, const Source& source, SourceId id) {
  ValuesBySource entries = {{id, held.behind.contains(id) ? held.behind.at(id) : ValueHashes()}};
  const auto is_by_alias = [&](const auto& value) {
    const ValueChange* const change = LastChangeOf(held, value.first);
    return change != nullptr && change->by != id && source.HasId(change->by);
  };
  std::erase_if(entries[id], is_by_alias);
  for (const std::string& alias : source.aliases) {
    const auto missed = held.behind.find(IdOfSource(alias));
    if (missed == held.behind.end()) continue;
    ValueHashes& left = entries[missed->first];
    for (const auto& value : missed->second)
      (IsValueOf(source, held, value.first) ? left : entries[id]).insert(value);
  }
  return entries;
}

// A name and its Latin form must come from the same side, and so must a machine-readable zone and what it repeats.
bool GoesWith(const identity::Slot& slot, const identity::Slot& taken) {
  return taken.type == identity::ValueType::kMrz ||
         (slot.type == identity::ValueType::kLatinName && slot.number == taken.number + 2);
}

// Sorts the slots that others have changed, and in which the row differs, by whose value the merged row gets.
void CompareChangedValues(const HeldRecord& held, const Source& source, const identity::Record& row,
                          RowMerge& merge) {
  merge.behind = GatherBehind(held, source, merge.source);
  ValueHashes& behind = merge.behind[merge.source];
  for (const identity::Slot& slot : row.type->slots) {
    const uint8_t at = slot.number;
    const bool is_corrected = held.by_hand && held.by_hand->before.contains(at),
               is_behind = behind.contains(at);
    if (slot.presence == identity::Presence::kDerived || merge.silent[at] || (!is_corrected && !is_behind))
      continue;
    const Digest value = HashOfValue(row, at);
    if (is_corrected) merge.row[at] = value;
    if (row.values[at] == held.record.values[at]) {
      behind.erase(at);
      continue;
    }
    Changed changed = is_corrected ? WhoHasChanged(held, source, at, value) : Changed::kByBoth;
    if (is_behind && behind[at] == value) changed = Changed::kByOthers;
    // A source that has missed a change has never had the present value, so its empty cell does not withdraw that.
    if (is_behind && !row.values[at] && changed == Changed::kBySource) changed = Changed::kByBoth;
    merge.kept[at] = changed == Changed::kByOthers;
    if (!merge.kept[at]) merge.taken.push_back(at);
    if (changed == Changed::kByBoth) merge.conflicts.insert(at);
  }
}

void KeepChangesOfOthers(const HeldRecord& held, identity::Record& row, RowMerge& merge) {
  const auto& slots = row.type->slots;
  for (const identity::Slot& slot : slots) {
    const uint8_t at = slot.number;
    if (!merge.kept[at]) continue;
    const auto other =
        std::ranges::find_if(merge.taken, [&](uint8_t one) { return GoesWith(slot, slots[one]); });
    if (other != merge.taken.end()) {
      merge.conflicts.insert({at, *other});
      merge.kept[at] = false;
      merge.taken.push_back(at);
    } else {
      row.values[at] = held.record.values[at];
      (merge.row.contains(at) ? merge.keeps_correction : merge.keeps_others) = true;
    }
  }
}

// Spreadsheets remove them. A connector's numbers have passed through none.
bool KeepLeadingZeros(const HeldRecord& held, const Source& source, identity::Record& row) {
  if (!source.IsJob() || source.name == kOpenCrvsSource) return false;
  bool keeps_any = false;
  for (const identity::Slot& slot : row.type->slots) {
    const std::optional<Bytes>& before = held.record.values[slot.number];
    std::optional<Bytes>& value = row.values[slot.number];
    if (slot.type != identity::ValueType::kNumber || !before || !value || before->size() <= value->size() ||
        !before->ends_with(*value) || before->find_first_not_of('0') < before->size() - value->size())
      continue;
    value = before;
    keeps_any = true;
  }
  return keeps_any;
}

Breaches BreachesOfRow(const HeldRecord& held, const Source& source, const identity::Record& row) {
  return CheckGuarantees({&held.record}, {&row}, {source}, {&held});
}

void KeepGuarantees(const HeldRecord& held, const Source& source, identity::Record& row, RowMerge& merge) {
  const Breaches breaches = BreachesOfRow(held, source, row);
  merge.silent = breaches.silent;
  merge.perhaps_withdrawn = merge.silent & held.tables.perhaps_listed & ~source.unmapped;
  for (const identity::Slot& slot : row.type->slots) {
    const uint8_t at = slot.number;
    if (breaches.replaced[at]) merge.conflicts.insert(at);
    if (!breaches.silent[at]) continue;
    row.values[at] = held.record.values[at];
    merge.conflicts.erase(at);
    std::erase(merge.taken, at);
  }
}

// A stale list can pass for the register under a new name. The register is not left behind by such a reversal, so that
// it has the last word if it runs again.
void NoteReversalsOfAliases(const HeldRecord& held, const Source& source, const identity::Record& row,
                            RowMerge& merge) {
  for (const std::string& alias : source.aliases) {
    const SourceId id = IdOfSource(alias);
    for (const ValueChange& change : held.tables.changes) {
      const Digest value = HashOfValue(row, change.slot);
      if (change.by == id && change.before == MarkOfValue(value) && !merge.conflicts.contains(change.slot) &&
          row.values[change.slot] != held.record.values[change.slot])
        merge.behind[id][change.slot] = value;
    }
  }
}

size_t CountContradictions(const identity::Record& record) {
  return identity::Validate(record).errors.size() + CompareWithZone(record).contradicted.size();
}

// A list without zones may have another date of birth than the record's zone.
void CheckConsistency(const HeldRecord& held, const identity::Record& row, RowMerge& merge) {
  merge.is_inconsistent = merge.silent.any() && row.values != held.record.values &&
                          CountContradictions(row) > CountContradictions(held.record);
  if (!merge.is_inconsistent) return;
  for (const identity::Slot& slot : row.type->slots) {
    if (slot.presence != identity::Presence::kDerived &&
        row.values[slot.number] != held.record.values[slot.number])
      merge.conflicts.insert(slot.number);
  }
}

void UpdateNotes(const HeldRecord& held, const Source& source, RowMerge& merge) {
  if (const ValueHashes* const last = LastRowOf(*held.by_hand, source))
    merge.row.insert(last->begin(), last->end());
  if (source.IsJob()) merge.notes->last_rows[LineageOf(source.name)] = merge.row;
  // A row with the names from before an adoption must find its record for ever.
  if (held.former.is_confidential) return;
  for (const uint8_t slot : merge.taken) {
    merge.notes->before.erase(slot);
    ForgetLastValues(*merge.notes, slot);
  }
  const auto is_derived = [&](const auto& one) {
    return held.record.type->slots[one.first].presence == identity::Presence::kDerived;
  };
  if (std::ranges::all_of(merge.notes->before, is_derived)) merge.notes.reset();
}

}  // namespace

RowMerge MergeRow(const HeldRecord& held, const Source& source, identity::Record& row) {
  RowMerge merge{.keeps_zeros = KeepLeadingZeros(held, source, row), .notes = held.by_hand};
  if (held.by_hand || !held.behind.empty()) {
    merge.source = IdOfSource(source.name);
    merge.silent = BreachesOfRow(held, source, row).silent;
    CompareChangedValues(held, source, row, merge);
    KeepChangesOfOthers(held, row, merge);
  }
  KeepGuarantees(held, source, row, merge);
  NoteReversalsOfAliases(held, source, row, merge);
  if (merge.ChangesRow()) identity::Derive(row);
  CheckConsistency(held, row, merge);
  if (merge.notes) UpdateNotes(held, source, merge);
  return merge;
}

void KeepNotesByHand(const HeldRecord& held, const RowMerge& merge, HeldRecord& next) {
  next.by_hand = merge.notes;
  next.behind = held.behind;
  ValuesBySource entries = merge.behind;
  ValueHashes& former = entries[BeforeConflict(merge.source)];
  for (const uint8_t slot : merge.conflicts) former.insert(entries[merge.source].extract(slot));
  SetBehind(next, entries);
  const uint8_t key = held.record.type->key_slot;
  const bool has_lost_zeros = merge.keeps_zeros && next.record.values[key] == held.record.values[key] &&
                              next.number.size() < held.number.size();
  if (!has_lost_zeros && (!merge.notes || !merge.notes->before.contains(key))) return;
  next.number = held.number;
  next.written = held.written;
}

}  // namespace symbolon::office
