#include "office/rules/undo.h"

#include <algorithm>
#include <functional>

#include "identity/derive.h"
#include "identity/validate.h"
#include "office/model/by_hand.h"

namespace symbolon::office {
namespace {

std::optional<bool> TableCauseBy(const RecordHistory& history, const std::string& source) {
  std::optional<bool> cause, last;
  uint64_t suspended_by = 0;  // This publication has made the latest suspension.
  for (const RecordEvent& event : history) {
    if (event.source_name != source) continue;
    if (event.kind == RecordEvent::kStillSuspended && !event.is_undone) cause = true;
    // The question about the held row has closed, so the suspension returns as an ordinary one.
    if (event.EndsProvisional() && (event.is_undone || event.publication != suspended_by)) {
      cause = event.is_undone;
      last = false;
    }
    if (event.kind != RecordEvent::kSuspended && event.kind != RecordEvent::kReinstated) continue;
    const bool suspends = event.kind == RecordEvent::kSuspended;
    // Only changes are noted. So between two of a kind, somebody else has done the opposite.
    if (last != !suspends) cause = !suspends;
    if (!event.is_undone) cause = suspends;
    last = suspends;
    if (suspends) suspended_by = event.publication;
  }
  return cause;
}

// Follows a value back through undone corrections, and returns the oldest of them, or null.
const ChangedValue* FirstUndoneChange(const RecordHistory& history, uint8_t slot, Digest value) {
  const ChangedValue* first = nullptr;
  for (auto event = history.rbegin(); event != history.rend(); ++event) {
    const auto change = event->values.find(slot);
    if (change == event->values.end()) continue;
    if (!event->is_undone) break;
    if (change->second.after != value) continue;
    first = &change->second;
    value = first->before;
    if (value != first->in_register) break;
  }
  return first;
}

// Returns false if neither the vault nor `earlier` has the former value.
bool RestoreValue(const RecordHistory& history, uint8_t slot, const HeldRecord* earlier, HeldRecord& next) {
  std::map<uint8_t, Digest>& notes = next.by_hand->before;
  // A later correction by hand stays, and must now hold against the right table instead of the wrong one.
  if (const auto note = notes.find(slot); note != notes.end()) {
    const ChangedValue* const change = FirstUndoneChange(history, slot, note->second);
    if (change != nullptr && change->in_register != HashOfValue(next.record, slot))
      note->second = change->in_register;
    if (change != nullptr) ForgetLastValues(*next.by_hand, slot);
    return true;
  }
  const ChangedValue* const change = FirstUndoneChange(history, slot, HashOfValue(next.record, slot));
  if (change == nullptr || change->before == HashOfValue(next.record, slot)) return true;
  if (change->in_register != change->before) notes[slot] = change->in_register;
  if (next.record.type->slots[slot].presence == identity::Presence::kDerived) return true;
  std::optional<Bytes>& value = next.record.values[slot];
  value = change->typed.empty() ? std::nullopt : std::optional(change->typed);
  if (HashOfValue(next.record, slot) != change->before && earlier != nullptr)
    value = earlier->record.values[slot];
  if (slot == next.record.type->key_slot) {
    const bool is_of_table = earlier != nullptr && change->typed.empty();
    next.number = is_of_table ? earlier->number : change->typed;
    next.written = is_of_table ? earlier->written : "";
  }
  return HashOfValue(next.record, slot) == change->before;
}

// An undone return leaves its values in the revoked version. Whoever has brought the record back since has stated them anew.
void ForgetRestatedValues(uint64_t publication, RecordHistory& history) {
  bool has_returned_since = false;
  for (auto event = history.rbegin(); event != history.rend(); ++event) {
    if (event->kind != RecordEvent::kReturned || event->publication == publication) continue;
    if (has_returned_since && event->is_undone) event->values.clear();
    has_returned_since |= !event->is_undone;
  }
}

// Values from before an adoption must not return. Only the newest version is sure to be from after it. Returns whether
// that spares a change of this publication.
bool ForgetValuesBeforeAdoption(uint64_t publication, const StoredVersion& stored, RecordHistory& history) {
  bool spares = false;
  for (RecordEvent& event : history) {
    if (!stored.held->former.is_confidential || event.version == stored.version.id) continue;
    spares |= event.publication == publication && !event.values.empty();
    event.values.clear();
  }
  return spares;
}

bool HasMadeVersion(uint64_t publication, const RecordHistory& history) {
  return std::ranges::any_of(history, [&](const RecordEvent& event) {
    return event.publication == publication && event.kind <= RecordEvent::kCorrected;
  });
}

UndoDecision DecideRestoring(const StoredVersion& stored, const RecordHistory& history,
                             const HeldRecord* earlier) {
  const HeldRecord& held = *stored.held;
  const ByHand by_hand = held.by_hand.value_or(ByHand{stored.version.time_ms, {}});
  HeldRecord next{held.number,      held.record, {},           stored.version.id,
                  Standing::kValid, by_hand,     held.written, held.office};
  for (const identity::Slot& slot : held.record.type->slots) {
    if (!RestoreValue(history, slot.number, earlier, next)) return {.lacks_values = true};
  }
  if (next.record.values != held.record.values) {
    identity::Derive(next.record);
    if (!identity::Validate(next.record).ok()) return {.lacks_values = true};
  } else if (stored.version.standing == Standing::kValid && next.by_hand->before == by_hand.before) {
    return {};
  }
  if (next.by_hand->before.empty()) next.by_hand.reset();
  return {.next = std::move(next)};
}

}  // namespace

bool ArrivedRevoked(const RecordHistory& history) {
  if (history.empty() || history[0].kind != RecordEvent::kAdded) return false;
  bool was_revoked = false;
  for (const RecordEvent& event : history) {
    if (event.kind == RecordEvent::kReturned && !event.is_undone) return false;
    was_revoked |= event.kind == RecordEvent::kRevoked && event.publication == history[0].publication;
  }
  return was_revoked;
}

std::optional<Ending> EndingBy(const RecordHistory& history) {
  std::optional<Ending> ending;
  bool is_revocation_noted = false;
  for (const RecordEvent& event : history) {
    if (event.kind == RecordEvent::kAdded && event.is_undone) ending = Ending::kUndone;
    if (event.kind == RecordEvent::kReturned) {
      if (!ending && !is_revocation_noted) ending = Ending::kUnknown;
      if (!event.is_undone) ending.reset();
      is_revocation_noted = false;
    }
    if (event.kind != RecordEvent::kRevoked) continue;
    is_revocation_noted = true;
    if (event.is_undone) continue;
    ending = event.publication == 0 ? Ending::kByClerk
                                    : std::max(ending.value_or(Ending::kByTable), Ending::kByTable);
  }
  return ending;
}

std::map<uint8_t, ChangedValue> ChangedValues(const HeldRecord& before, const identity::Record& after) {
  std::map<uint8_t, ChangedValue> values;
  for (uint8_t slot = 0; slot < uint8_t{identity::kSlotCount}; ++slot) {
    if (before.record.values[slot] == after.values[slot]) continue;
    const Digest hash = HashOfValue(before.record, slot);
    ChangedValue& value = values[slot] = {hash, HashOfValue(after, slot), hash};
    if (!before.by_hand || !before.by_hand->before.contains(slot)) continue;
    value.in_register = before.by_hand->before.at(slot);
    value.typed = before.record.values[slot].value_or("");
  }
  return values;
}

bool IsWorthRepeating(const RecordHistory& history, RecordEvent::Kind kind, uint64_t source,
                      const std::string& source_name) {
  constexpr size_t kMostTables = 3;  // A daily export repeats its statuses for ever.
  size_t tables = 0;
  bool follows_other_source = false;
  for (auto event = history.rbegin(); event != history.rend(); ++event) {
    if (event->is_undone || event->kind == RecordEvent::kCorrected) continue;
    const bool is_of_suspension =
        event->kind >= RecordEvent::kSuspended && event->kind <= RecordEvent::kReinstated;
    if (is_of_suspension && (kind == RecordEvent::kRevoked || event->source_name != source_name)) continue;
    const bool suspends =
        event->kind == RecordEvent::kSuspended || event->kind == RecordEvent::kStillSuspended;
    if (!suspends && event->kind != RecordEvent::kRevoked) break;
    const bool is_same_table =
        event->source == source && (event->source_name.empty() || event->source_name == source_name);
    // Each source's revocation must be known, because neither another source nor a clerk's own job may take it back.
    if (event->publication == 0) return kind == RecordEvent::kRevoked && tables == 0;
    if (is_same_table) return false;
    const bool is_of_other = kind == RecordEvent::kRevoked && event->source_name != source_name;
    follows_other_source |= is_of_other;
    if (!is_of_other) ++tables;
  }
  return (tables > 0 || follows_other_source) && tables < kMostTables;
}

UndoDecision DecideUndo(uint64_t publication, const StoredVersion& stored, RecordHistory history,
                        const HeldRecord* earlier, const std::string& source) {
  const bool is_valid = stored.version.standing == Standing::kValid;
  if (!stored.held && !is_valid) return {};
  const auto replay = [&](bool is_undone) {
    for (RecordEvent& event : history) {
      if (event.publication == publication) event.is_undone = is_undone;
    }
    return std::pair(EndingBy(history), TableCauseBy(history, source));
  };
  const auto [ending_with, cause_with] = replay(false);
  const auto [ending, cause] = replay(true);
  const bool returns = stored.version.standing == Standing::kEnded && ending_with && !ending &&
                       (stored.in_register == InRegister::kValid || stored.suspended);
  UndoDecision decision{.revokes = is_valid && ending && !ending_with};
  if (!stored.held) {
    // The former values have expired with the record, but the paper with the wrong ones must not stay valid.
    for (const RecordEvent& event : history) {
      if (event.publication != publication || event.kind != RecordEvent::kCorrected) continue;
      decision.revokes |= event.version == stored.version.id;
      decision.suspends_in_doubt = !HasCause(stored.causes, Cause::kUnknown);
    }
    decision.suspends_in_doubt &= !decision.revokes;
  } else if (returns || (is_valid && !decision.revokes && HasMadeVersion(publication, history))) {
    ForgetRestatedValues(publication, history);
    const bool keeps_adoption = ForgetValuesBeforeAdoption(publication, stored, history);
    decision = DecideRestoring(stored, history, earlier);
    decision.keeps_adoption = keeps_adoption;
  }
  if (decision.lacks_values) return decision;
  if (cause != cause_with) decision.table_cause = cause;
  std::erase_if(history, std::mem_fn(&RecordEvent::EndsProvisional));
  // A table that calls a revoked record suspended has had no effect so far.
  for (auto event = history.rbegin(); returns && event->kind == RecordEvent::kStillSuspended; ++event) {
    if (event->source_name == source)
      decision.table_cause = cause;
    else if (!event->is_undone)
      decision.other_tables.insert(Cause::OfTable(event->source_name));
  }
  // Another table's suspension stays.
  if (ending == Ending::kUndone && cause != true) decision.table_cause = false;
  if (decision.table_cause == stored.causes.contains(Cause::OfTable(source))) decision.table_cause.reset();
  return decision;
}

}  // namespace symbolon::office
