#include "office/rules/filing.h"

#include <absl/strings/str_split.h>

#include <algorithm>
#include <set>

#include "identity/canonical/number.h"
#include "office/model/by_hand.h"
#include "office/rules/match.h"

namespace symbolon::office {

Resemblance ResemblanceOf(const HeldRecord& held, identity::Record row) {
  if (held.record.type != row.type) return Resemblance::kNone;
  row.values[row.type->key_slot] = held.record.values[row.type->key_slot];
  KeepByHand(held, row);
  if (row.values == held.record.values) return Resemblance::kIdentical;
  bool shares_date = false, is_born_alike = true;
  for (const identity::Slot& slot : row.type->slots) {
    const bool is_same = row.values[slot.number] == held.record.values[slot.number];
    const bool is_birth = slot.type == identity::ValueType::kBirthDate;
    shares_date |=
        is_same && row.values[slot.number] && (is_birth || slot.type == identity::ValueType::kDate);
    is_born_alike &= is_same || !is_birth;
  }
  if (!shares_date || !IsSamePerson(held.record, row)) return Resemblance::kNone;
  return is_born_alike && NameWords(row) == NameWords(held.record) ? Resemblance::kSamePerson
                                                                   : Resemblance::kSimilar;
}

bool IsMoreThanUndoneImport(const StoredVersion& stored) {
  return stored.ending != Ending::kUndone || stored.suspended || stored.held->by_hand ||
         stored.held->is_restricted;
}

bool AreNumbersRelated(ByteView a, ByteView b) {
  constexpr size_t kYearDigits = 4;
  Bytes longer = identity::WithoutZerosInFront(a), shorter = identity::WithoutZerosInFront(b);
  if (longer.size() < shorter.size()) longer.swap(shorter);
  const std::multiset<Bytes> all = absl::StrSplit(longer, '-'), some = absl::StrSplit(shorter, '-');
  if (std::ranges::includes(all, some)) return true;
  return all.size() == 1 && longer.size() >= shorter.size() + kYearDigits &&
         (longer.starts_with(shorter) || longer.ends_with(shorter));
}

void AssumeNumber(const identity::Record& row, ByteView number, HeldRecord& held) {
  const uint8_t key = row.type->key_slot;
  const bool is_corrected = held.by_hand && held.by_hand->before.erase(key) > 0;
  if (is_corrected) ForgetLastValues(*held.by_hand, key);
  HeldRecord registered{.number = Bytes(number), .record = held.record, .by_hand = held.by_hand};
  registered.record.values[key] = row.values[key];
  // A number that a clerk has corrected stays. The row's then counts as what the register said before.
  if (is_corrected) return NoteByHand(registered, held.by_hand->time_ms, held);
  held.number = number;
  held.record.values[key] = row.values[key];
}

}  // namespace symbolon::office
