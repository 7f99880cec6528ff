#include "office/rules/guarantees.h"

#include <algorithm>

#include "office/model/by_hand.h"
#include "office/rules/merge.h"

namespace symbolon::office {
namespace {

bool MayLift(const Initiator& who, const Cause& cause) {
  // Release 0.5.0 passed a cause to a survivor without its ground, which may have been a grave one.
  const bool may_be_grave = !who.source.IsJob() && cause.duplicate && cause.ground == Cause::kUnknown;
  if (who.ground == "lost" &&
      (may_be_grave || OutlastsFinding(cause.kind == Cause::kTable ? cause.ground : cause.kind)))
    return false;
  if (!who.source.IsJob()) return true;
  if (cause.kind == Cause::kOpenCrvs) return who.source.name == kOpenCrvsSource;
  // Releases before 0.5.0 did not note which table has suspended a record.
  return cause.kind == Cause::kTable && (cause.source.empty() || who.source.HasName(cause.source));
}

// Without that column, both Latin names of the person would be derived anew.
bool HasLostLatinColumn(const identity::Slot& latin, const Source& source) {
  const SlotSet lost = source.once_read & source.unmapped;
  return lost[latin.number] ||
         lost[latin.name.ends_with("given_name_latin") ? latin.number - 1 : latin.number + 1];
}

// A Latin name follows its original.
bool IsSilentAbout(const identity::Slot& slot, const HeldRecord& held, const identity::Record& after,
                   const Source& source) {
  const uint8_t at = slot.number;
  const bool is_latin = slot.type == identity::ValueType::kLatinName && at >= 2;
  if (is_latin && source.unmapped[at] && !after.values[at - 2] &&
      IsSilentAbout(after.type->slots[at - 2], held, after, source))
    return true;
  const bool is_stated = is_latin && source.unmapped[at] ? held.record.values[at - 2] != after.values[at - 2]
                                                         : after.values[at].has_value();
  if (is_stated || IsFromUndoneTable(held, at)) return false;
  if (!source.unmapped[at]) return !after.values[at] && !HasStatedValue(source, held, at);
  return !is_latin || HasLostLatinColumn(slot, source) || !IsValueOf(source, held, at);
}

// A register whose last row had the values from after the adoption has nothing left to disclose.
bool IsAdoptionNewTo(const Source& source, const HeldRecord& held) {
  if (!held.former.is_confidential) return false;
  const ValueHashes* const last = held.by_hand ? LastRowOf(*held.by_hand, source) : nullptr;
  if (last == nullptr) return true;
  bool has_new_value = false;
  for (const auto& [slot, former] : held.by_hand->before) {
    if (source.unmapped[slot]) continue;
    if (!last->contains(slot) || last->at(slot) != HashOfValue(held.record, slot)) return true;
    has_new_value |= held.record.values[slot].has_value();
  }
  return !has_new_value;
}

}  // namespace

Breaches CheckGuarantees(const RecordState& before, const RecordState& after, const Initiator& who,
                         const Decisions& decided) {
  Breaches found;
  for (const Cause& cause : before.causes) {
    if (!after.causes.contains(cause) && !MayLift(who, cause)) found.causes.insert(cause);
  }
  found.refusal = decided.is_refused && after.is_published;
  if (!who.source.IsJob()) return found;

  const auto is_own = [&](SourceId id) { return who.source.HasId(id); };
  found.revocation =
      !before.is_published && after.is_published && !std::ranges::all_of(decided.revoked_by, is_own);
  found.other_record =
      !who.names_record && (before.causes != after.causes || before.is_published != after.is_published);
  if (before.values == nullptr || after.values == nullptr) return found;

  for (const identity::Slot& slot : after.values->type->slots) {
    const uint8_t at = slot.number;
    if (slot.presence == identity::Presence::kDerived ||
        before.values->values[at] == after.values->values[at])
      continue;
    found.silent[at] = IsSilentAbout(slot, *decided.held, *after.values, who.source);
    const bool is_adopted = IsAdoptionNewTo(who.source, *decided.held);
    found.replaced[at] =
        !found.silent[at] &&
        (is_adopted || !std::ranges::all_of(WhoHasReplaced(*decided.held, *after.values, at), is_own));
  }
  return found;
}

Causes LiftableCauses(Causes causes, const Initiator& who) {
  for (const Cause& stays : CheckGuarantees({.causes = causes}, {}, who).causes) causes.erase(stays);
  return causes;
}

}  // namespace symbolon::office
