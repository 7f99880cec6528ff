#include "office/admission/people_filter.h"

#include "base/status_macros.h"
#include "office/admission/known.h"
#include "office/model/by_hand.h"
#include "office/rules/hold.h"
#include "office/vault/search/people_index.h"
#include "office/vault/sources/publications.h"

namespace symbolon::office {

bool WasOnlyUndone(const StoredVersion& stored) {
  return stored.ending == Ending::kUndone && stored.causes.empty() && stored.held && !stored.held->by_hand &&
         !stored.held->is_restricted;
}

absl::Status PeopleFilter::AddRecords(Vault& vault, const std::vector<RecordId>& ids,
                                      const identity::RecordType* type) {
  const bool follows_links = type == nullptr || IsDocument(*type);
  PeopleIndex index(vault, PeopleIndex::kWithHistory);
  ASSIGN_OR_RETURN(const bool has_undone, Publications(vault).HasUndone());
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const StoredVersion stored, has_undone ? ReadStored(vault, id) : StoredVersion());
    if (WasOnlyUndone(stored)) continue;
    const absl::StatusOr<HeldRecord> held = vault.records().Record(id);
    if (absl::IsNotFound(held.status())) continue;
    RETURN_IF_ERROR(held.status());
    if (follows_links || held->record.type->type == type->type) Add(*held);
    if (!follows_links) continue;
    ASSIGN_OR_RETURN(const auto linked, index.FindLinked(SubjectsOf(held->record)[0]));
    for (const PersonMatch& one : linked) Add(one.held);
  }
  return absl::OkStatus();
}

void PeopleFilter::Add(const HeldRecord& held) {
  const auto add = [&](const Bytes& key) { keys_.Add(std::hash<Bytes>()(key)); };
  has_any_ = true;
  for (const NamedPerson& person : SubjectsOf(held.record)) {
    const std::vector<Bytes> periods = BirthDateKeys(person.birth_date, /*asks=*/false);
    for (const auto& keys : {periods, NameKeys(person, periods)}) std::ranges::for_each(keys, add);
  }
  for (const identity::Slot& slot : held.record.type->slots) {
    const std::optional<Bytes>& value = held.record.values[slot.number];
    if (slot.type == identity::ValueType::kNumber && value) add(*value);
  }
  for (const uint64_t mark : held.former.marks) add(FormerIdentityKey(mark));
  has_former_ |= !held.former.marks.empty();
  if (!WasPersonCorrected(held)) return;
  has_corrected_ = true;
  add(KeyBeforeCorrection(held.record, *held.by_hand));
}

// Names cost the most, so they come last.
bool PeopleFilter::MayHave(const identity::Record& record) const {
  if (!has_any_) return false;
  const auto has = [&](const Bytes& key) { return keys_.MayHave(std::hash<Bytes>()(key)); };
  for (const identity::Slot& slot : record.type->slots) {
    // An event's own number repeats from office to office, and names no person.
    if (slot.number == record.type->key_slot && !IsDocument(*record.type)) continue;
    const std::optional<Bytes>& value = record.values[slot.number];
    if (slot.type == identity::ValueType::kNumber && value && has(*value)) return true;
  }
  if (has_former_ && std::ranges::any_of(IdentityMarks(SubjectsOf(record)[0]), has, FormerIdentityKey))
    return true;
  if (has_corrected_ && has(KeyBeforeCorrection(record))) return true;
  const std::vector<Bytes> periods = BirthDateKeys(FirstBirthDate(record), /*asks=*/true);
  return std::ranges::any_of(periods, has) &&
         std::ranges::any_of(NameKeys(SubjectsOf(record)[0], periods), has);
}

}  // namespace symbolon::office
