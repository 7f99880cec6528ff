#include "office/model/by_hand.h"

#include <algorithm>

#include "base/sha256.h"
#include "identity/derive.h"

namespace symbolon::office {

// Every type begins with four names, the date of birth and the sex.
constexpr uint8_t kBirthDateSlot = 4, kSexSlot = 5;

enum class Changed : uint8_t { kByClerk, kBySource, kByBoth };

// Explains why a row's value differs from the record's.
Changed WhoHasChanged(const HeldRecord& held, const std::string& source, uint8_t slot, const Digest& value) {
  const Digest& first = held.by_hand->before.at(slot);
  const auto& rows = held.by_hand->last_rows;
  Digest last = first;
  // A source without a last row may be a known one under a new mapping, so it starts from what the others have come to say.
  const bool is_new = !source.empty() && !rows.contains(source);
  for (const auto& [name, row] : rows) {
    if ((is_new || name == source) && row.contains(slot) && row.at(slot) != first) last = row.at(slot);
  }
  if (value == last) return Changed::kByClerk;
  // An old export must not undo an adoption unasked.
  const bool may_be_stale = (is_new || held.former.is_confidential) && value == first;
  return last == HashOfValue(held.record, slot) && !may_be_stale ? Changed::kBySource : Changed::kByBoth;
}

// A name and its Latin form must come from the same side, and so must a machine-readable zone and what it repeats.
bool GoesWith(const identity::Slot& slot, const identity::Slot& taken) {
  return taken.name == "mrz" ||
         (slot.type == identity::ValueType::kLatinName && slot.number == taken.number + 2);
}

// The old value itself must not stay: somebody may have had it corrected for a reason.
Digest HashOfValue(const identity::Record& record, uint8_t slot) {
  const std::optional<Bytes>& value = record.values[slot];
  return value ? Sha256({"=", *value}) : Sha256("");
}

void NoteByHand(const HeldRecord& before, uint64_t now_ms, HeldRecord& after) {
  after.by_hand = before.by_hand.value_or(ByHand());
  after.by_hand->time_ms = now_ms;
  std::map<uint8_t, Digest>& old = after.by_hand->before;
  for (const identity::Slot& slot : before.record.type->slots) {
    if (before.record.values[slot.number] != after.record.values[slot.number])
      old.emplace(slot.number, HashOfValue(before.record, slot.number));
  }
  // Some may be as they were at first, and as all sources still have them.
  for (const auto& one : ValueHashes(old)) {
    const auto agrees = [&](const auto& row) {
      return !row.second.contains(one.first) || row.second.at(one.first) == one.second;
    };
    if (HashOfValue(after.record, one.first) != one.second ||
        !std::ranges::all_of(after.by_hand->last_rows, agrees))
      continue;
    old.erase(one.first);
    ForgetLastValues(*after.by_hand, one.first);
  }
  if (old.empty()) after.by_hand.reset();
}

RowMerge MergeRow(const HeldRecord& held, const std::string& source, identity::Record& row) {
  if (!held.by_hand) return {};
  RowMerge merge{.notes = held.by_hand};
  const auto& slots = row.type->slots;
  std::vector<uint8_t> kept, taken;
  for (const auto& [slot, first] : held.by_hand->before) {
    if (slots[slot].presence == identity::Presence::kDerived) continue;
    const Digest& value = merge.row[slot] = HashOfValue(row, slot);
    if (row.values[slot] == held.record.values[slot]) continue;
    const Changed changed = WhoHasChanged(held, source, slot, value);
    (changed == Changed::kByClerk ? kept : taken).push_back(slot);
    if (changed == Changed::kByBoth) merge.conflicts.insert(slot);
  }
  for (const uint8_t slot : kept) {
    const auto other =
        std::ranges::find_if(taken, [&](uint8_t one) { return GoesWith(slots[slot], slots[one]); });
    if (other != taken.end()) {
      merge.conflicts.insert({slot, *other});
      taken.push_back(slot);
    } else {
      row.values[slot] = held.record.values[slot];
      merge.keeps_correction = true;
    }
  }
  if (merge.keeps_correction) identity::Derive(row);
  if (!source.empty()) merge.notes->last_rows[source] = merge.row;
  for (const uint8_t slot : taken) {
    merge.notes->before.erase(slot);
    ForgetLastValues(*merge.notes, slot);
  }
  if (taken.size() == merge.row.size()) merge.notes.reset();
  return merge;
}

void KeepNotesByHand(const HeldRecord& held, const RowMerge& merge, HeldRecord& next) {
  next.by_hand = merge.notes;
  if (!merge.notes || !merge.notes->before.contains(held.record.type->key_slot)) return;
  next.number = held.number;
  next.written = held.written;
}

void ForgetLastValues(ByHand& by_hand, uint8_t slot) {
  for (auto& [source, row] : by_hand.last_rows) row.erase(slot);
}

bool WasPersonCorrected(const HeldRecord& held) {
  return held.by_hand &&
         std::ranges::any_of(held.by_hand->before, [](const auto& one) { return one.first <= kSexSlot; });
}

Bytes KeyBeforeCorrection(const identity::Record& record, const ByHand& by_hand) {
  const auto old = by_hand.before.find(kBirthDateSlot);
  return Bytes("corrected ")
      .append(View(old == by_hand.before.end() ? HashOfValue(record, kBirthDateSlot) : old->second));
}

identity::Record WithPersonCorrected(identity::Record record, const HeldRecord& held) {
  for (const auto& [slot, hash] : held.by_hand->before) {
    if (slot <= kSexSlot && record.values[slot] && HashOfValue(record, slot) == hash)
      record.values[slot] = held.record.values[slot];
  }
  return record;
}

}  // namespace symbolon::office
