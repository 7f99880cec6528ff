#include "office/model/by_hand.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/sha256.h"

namespace symbolon::office {

// Every type begins with four names, the date of birth and the sex.
constexpr uint8_t kBirthDateSlot = 4, kSexSlot = 5;

namespace {

bool IsCorrectedByHand(const HeldRecord& held, uint8_t slot) {
  return held.by_hand && held.by_hand->before.contains(slot);
}

Digest LastValueOf(const HeldRecord& held, SourceId source, uint8_t slot) {
  if (!IsCorrectedByHand(held, slot)) return HashOfValue(held.record, slot);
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

uint64_t MarkOfValue(const Digest& hash) {
  return Reader(View(hash), "hash").U64("mark");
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

void NoteValueChanges(const HeldRecord& old, std::optional<SourceId> by, HeldRecord& next) {
  next.changes = old.changes;
  for (const identity::Slot& slot : old.record.type->slots) {
    const uint8_t at = slot.number;
    if (slot.presence == identity::Presence::kDerived || old.record.values[at] == next.record.values[at])
      continue;
    const Digest replaced = HashOfValue(old.record, at);
    const uint64_t before = MarkOfValue(replaced), after = MarkOfValue(HashOfValue(next.record, at));
    const bool is_noted = IsCorrectedByHand(next, at);
    if (IsCorrectedByHand(old, at) && !is_noted)
      next.changes.push_back({at, MarkOfValue(old.by_hand->before.at(at)), before, IdOfClerk()});
    if (by && !(is_noted && next.by_hand->before.at(at) == replaced))
      next.changes.push_back({at, before, after, *by});
    std::erase_if(next.changes,
                  [&](const ValueChange& one) { return one.slot == at && one.before == after; });
  }
}

void NoteFirstValues(SourceId by, HeldRecord& first) {
  first.changes.clear();
  for (const identity::Slot& slot : first.record.type->slots) {
    if (slot.presence != identity::Presence::kDerived && first.record.values[slot.number])
      first.changes.push_back({slot.number, 0, MarkOfValue(HashOfValue(first.record, slot.number)), by});
  }
}

// The two lists have no common order. If both have the value, the change that no table has made counts.
const ValueChange* LastChangeOf(const HeldRecord& held, uint8_t slot) {
  const uint64_t present = MarkOfValue(HashOfValue(held.record, slot));
  for (const auto* const changes : {&held.changes, &held.tables.changes}) {
    const auto last = std::find_if(changes->rbegin(), changes->rend(), [&](const ValueChange& one) {
      return one.slot == slot && one.after == present;
    });
    if (last != changes->rend()) return &*last;
  }
  return nullptr;
}

// Releases before 0.5.0 did not note a table's source, and 0.5.0 noted a connector's change only in `behind`.
bool IsValueOf(const Source& source, const HeldRecord& held, uint8_t slot) {
  if (IsCorrectedByHand(held, slot)) return false;
  if (const ValueChange* const change = LastChangeOf(held, slot)) return source.HasId(change->by);
  const std::optional<std::string>& first = held.tables.added_by;
  return first && (first->empty() || source.HasId(IdOfSource(*first))) &&
         std::ranges::none_of(held.behind, [&](const auto& entry) { return entry.second.contains(slot); });
}

const ValueHashes* LastRowOf(const ByHand& by_hand, const Source& source) {
  if (const auto own = by_hand.last_rows.find(LineageOf(source.name)); own != by_hand.last_rows.end())
    return &own->second;
  for (const std::string& alias : source.aliases) {
    if (by_hand.last_rows.contains(alias)) return &by_hand.last_rows.at(alias);
  }
  return nullptr;
}

// While no source has sent a row since a clerk's correction, an empty cell is a conflict, and removes nothing by itself.
static bool MayHaveStatedCorrectedValue(const Source& source, const HeldRecord& held, uint8_t slot) {
  if (!IsCorrectedByHand(held, slot)) return false;
  const ValueHashes* const last = LastRowOf(*held.by_hand, source);
  if (last == nullptr) return held.by_hand->last_rows.empty();
  return last->contains(slot) && last->at(slot) != Sha256("");
}

bool HasStatedValue(const Source& source, const HeldRecord& held, uint8_t slot) {
  const auto is_behind = [&](const auto& entry) {
    return source.HasId(entry.first) && entry.second.contains(slot);
  };
  return !held.tables.never_listed[slot] || IsValueOf(source, held, slot) ||
         MayHaveStatedCorrectedValue(source, held, slot) || std::ranges::any_of(held.behind, is_behind);
}

bool IsFromUndoneTable(const HeldRecord& held, uint8_t slot) {
  return held.tables.is_undone && !IsCorrectedByHand(held, slot) && LastChangeOf(held, slot) == nullptr;
}

std::set<SourceId> WhoHasReplaced(const HeldRecord& held, const identity::Record& row, uint8_t slot) {
  const Digest value = HashOfValue(row, slot);
  const auto has_replaced = [&, mark = MarkOfValue(value)](const ValueChange& one) {
    return one.slot == slot && one.before == mark;
  };
  std::set<SourceId> all;
  if (IsCorrectedByHand(held, slot) && held.by_hand->before.at(slot) == value) all.insert(IdOfClerk());
  for (const ValueChange& one : held.changes) {
    if (has_replaced(one)) all.insert(one.by);
  }
  // A value that two tables have replaced has come back in between, so only the later one counts.
  const std::vector<ValueChange>& by_tables = held.tables.changes;
  const auto last = std::find_if(by_tables.rbegin(), by_tables.rend(), has_replaced);
  if (last == by_tables.rend()) return all;
  // A table that has reversed a change without a clerk has passed for that change's source, and has decided nothing.
  const auto reversed = std::find_if(last + 1, by_tables.rend(), [&](const ValueChange& one) {
    return one.slot == slot && one.before == last->after && one.after == last->before;
  });
  const bool is_decided = std::ranges::any_of(held.changes, has_replaced);
  all.insert(reversed == by_tables.rend() || is_decided ? last->by : reversed->by);
  return all;
}

void SetBehind(HeldRecord& held, const std::map<SourceId, ValueHashes>& entries) {
  for (const auto& [source, values] : entries) {
    held.behind.erase(source);
    if (!values.empty()) held.behind[source] = values;
  }
}

void LeaveBehind(const HeldRecord& old, SlotSet dropped, const std::set<SourceId>& others, HeldRecord& next) {
  for (const identity::Slot& slot : old.record.type->slots) {
    const uint8_t at = slot.number;
    const bool is_dropped = dropped[at] && !next.record.values[at];
    if (is_dropped || slot.presence == identity::Presence::kDerived || at == old.record.type->key_slot ||
        old.record.values[at] == next.record.values[at])
      continue;
    for (const SourceId source : others) next.behind[source].emplace(at, LastValueOf(old, source, at));
  }
  for (auto& [source, values] : next.behind)
    std::erase_if(values, [&](const auto& one) { return one.second == HashOfValue(next.record, one.first); });
  std::erase_if(next.behind, [](const auto& one) { return one.second.empty(); });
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
