#include "office/model/by_hand.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/sha256.h"
#include "identity/derive.h"

namespace symbolon::office {

// Every type begins with four names, the date of birth and the sex.
constexpr uint8_t kBirthDateSlot = 4, kSexSlot = 5;

namespace {

enum class Changed : uint8_t { kByOthers, kBySource, kByBoth };

// Explains why a row's value differs from the record's.
Changed WhoHasChanged(const HeldRecord& held, const std::string& source, uint8_t slot, const Digest& value) {
  const Digest& first = held.by_hand->before.at(slot);
  const auto& rows = held.by_hand->last_rows;
  Digest last = first;
  const bool is_new = !source.empty() && !rows.contains(source);
  if (is_new && value == first && !source.starts_with(kUnnamedSource)) return Changed::kByOthers;
  // A source without a last row may be a known one under a new mapping, so it starts from what the others have come to say.
  for (const auto& [name, row] : rows) {
    const auto behind = held.behind.find(IdOfSource(name));
    if (name != source && behind != held.behind.end() && behind->second.contains(slot)) continue;
    if ((is_new || name == source) && row.contains(slot) && row.at(slot) != first) last = row.at(slot);
  }
  if (value == last) return Changed::kByOthers;
  // An old export must not undo an adoption unasked.
  const bool may_be_stale = (is_new || held.former.is_confidential) && value == first;
  return last == HashOfValue(held.record, slot) && !may_be_stale ? Changed::kBySource : Changed::kByBoth;
}

// A name and its Latin form must come from the same side, and so must a machine-readable zone and what it repeats.
bool GoesWith(const identity::Slot& slot, const identity::Slot& taken) {
  return taken.name == "mrz" ||
         (slot.type == identity::ValueType::kLatinName && slot.number == taken.number + 2);
}

struct SlotsOfMerge {
  std::vector<uint8_t> kept, taken;
};

// Sorts the slots that others have changed, and in which the row differs, by whose value the merged row gets.
SlotsOfMerge CompareChangedValues(const HeldRecord& held, const std::string& source,
                                  const identity::Record& row, RowMerge& merge) {
  if (held.behind.contains(merge.source)) merge.behind = held.behind.at(merge.source);
  SlotsOfMerge slots;
  for (const identity::Slot& slot : row.type->slots) {
    const uint8_t at = slot.number;
    const bool is_corrected = held.by_hand && held.by_hand->before.contains(at),
               is_behind = merge.behind.contains(at);
    if (slot.presence == identity::Presence::kDerived || (!is_corrected && !is_behind)) continue;
    const Digest value = HashOfValue(row, at);
    if (is_corrected) merge.row[at] = value;
    if (row.values[at] == held.record.values[at]) {
      merge.behind.erase(at);
      continue;
    }
    Changed changed = is_corrected ? WhoHasChanged(held, source, at, value) : Changed::kByBoth;
    if (is_behind && merge.behind[at] == value) changed = Changed::kByOthers;
    (changed == Changed::kByOthers ? slots.kept : slots.taken).push_back(at);
    if (changed == Changed::kByBoth) merge.conflicts.insert(at);
  }
  return slots;
}

Digest LastValueOf(const HeldRecord& held, SourceId source, uint8_t slot) {
  if (!held.by_hand || !held.by_hand->before.contains(slot)) return HashOfValue(held.record, slot);
  for (const auto& [name, row] : held.by_hand->last_rows) {
    if (IdOfSource(name) == source && row.contains(slot)) return row.at(slot);
  }
  return held.by_hand->before.at(slot);
}

}  // namespace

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
  if (!held.by_hand && held.behind.empty()) return {};
  RowMerge merge{.notes = held.by_hand, .source = IdOfSource(source)};
  auto [kept, taken] = CompareChangedValues(held, source, row, merge);
  const auto& slots = row.type->slots;
  for (const uint8_t slot : kept) {
    const auto other =
        std::ranges::find_if(taken, [&](uint8_t one) { return GoesWith(slots[slot], slots[one]); });
    if (other != taken.end()) {
      merge.conflicts.insert({slot, *other});
      taken.push_back(slot);
    } else {
      row.values[slot] = held.record.values[slot];
      (merge.row.contains(slot) ? merge.keeps_correction : merge.keeps_others) = true;
    }
  }
  if (merge.keeps_correction || merge.keeps_others) identity::Derive(row);
  if (!merge.notes) return merge;
  if (!source.empty()) merge.notes->last_rows[source] = merge.row;
  merge.taken = taken;
  // The values from before an adoption must be recognised for ever.
  if (held.former.is_confidential) return merge;
  size_t left = merge.row.size();
  for (const uint8_t slot : taken) {
    left -= merge.notes->before.erase(slot);
    ForgetLastValues(*merge.notes, slot);
  }
  if (left == 0) merge.notes.reset();
  return merge;
}

SourceId IdOfSource(std::string_view source) {
  const Digest hash = Sha256(source);
  return Reader(View(hash), "hash").U64("source");
}

void SetBehind(HeldRecord& held, SourceId source, const ValueHashes& values) {
  held.behind.erase(source);
  if (!values.empty()) held.behind[source] = values;
}

void LeaveBehind(const HeldRecord& old, uint32_t slots, const std::set<SourceId>& others, HeldRecord& next) {
  for (const identity::Slot& slot : old.record.type->slots) {
    const uint8_t at = slot.number;
    const bool lacks_column = (slots >> at & 1) == 0 && !next.record.values[at];
    if (lacks_column || slot.presence == identity::Presence::kDerived || at == old.record.type->key_slot ||
        old.record.values[at] == next.record.values[at])
      continue;
    for (const SourceId source : others) next.behind[source].emplace(at, LastValueOf(old, source, at));
  }
  for (auto& [source, values] : next.behind)
    std::erase_if(values, [&](const auto& one) { return one.second == HashOfValue(next.record, one.first); });
  std::erase_if(next.behind, [](const auto& one) { return one.second.empty(); });
}

void KeepNotesByHand(const HeldRecord& held, const RowMerge& merge, HeldRecord& next) {
  next.by_hand = merge.notes;
  next.behind = held.behind;
  ValueHashes own = merge.behind;
  ValueHashes former;
  for (const uint8_t slot : merge.conflicts) former.insert(own.extract(slot));
  SetBehind(next, merge.source, own);
  SetBehind(next, BeforeConflict(merge.source), former);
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
