#include "office/rules/match.h"

#include <algorithm>
#include <utility>

#include "identity/travel_documents.h"
#include "office/model/by_hand.h"
#include "tables/row_reading.h"

namespace symbolon::office {
namespace {

using identity::ValueType;

enum class Same : uint8_t { kNo, kYes, kUnknown };

Same HaveSameDate(const identity::Record& a, const identity::Record& b, ValueType type) {
  Same same = Same::kUnknown;
  for (const identity::Slot& slot : a.type->slots) {
    const std::optional<Bytes>& date = a.values[slot.number];
    if (slot.type != type || !date || !b.values[slot.number]) continue;
    if (date == b.values[slot.number]) return Same::kYes;
    same = Same::kNo;
  }
  return same;
}

// Format 0 left a single name in the slot of the given name. A table now makes it the family name, which is no correction.
bool HasSameValues(identity::Record held, const identity::Record& record) {
  if (held.values == record.values) return true;
  for (const identity::Slot& slot : held.type->slots.first(identity::kSlotCount - 1)) {
    const size_t family = slot.number, given = family + 1;
    const bool is_pair = slot.name.contains("family_name") &&
                         held.type->slots[given].name.find("given_name") != std::string_view::npos;
    if (is_pair && !held.values[family] && !record.values[given])
      held.values[family].swap(held.values[given]);
  }
  return held.values == record.values;
}

// They differ in one place, and agree in at least half: SMYTH and SMITH.
bool WordsAreAlike(const Bytes& a, const Bytes& b) {
  const auto front = static_cast<size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
  const auto back =
      static_cast<size_t>(std::mismatch(a.rbegin(), a.rend(), b.rbegin(), b.rend()).first - a.rbegin());
  const size_t same = std::min({front + back, a.size(), b.size()}), longer = std::max(a.size(), b.size());
  return same + 2 >= longer && 2 * same > longer;
}

bool ShareAName(const identity::Record& a, const identity::Record& b) {
  const std::set<Bytes> ours = NameWords(a), theirs = NameWords(b);
  return ours == theirs || std::ranges::find_first_of(ours, theirs, WordsAreAlike) != ours.end();
}

bool HasAllNamesOf(const identity::Record& a, const identity::Record& b) {
  const std::set<Bytes> ours = NameWords(a);
  return std::ranges::all_of(NameWords(b), [&](const Bytes& word) {
    return std::ranges::any_of(ours, [&](const Bytes& own) { return WordsAreAlike(own, word); });
  });
}

// How well a candidate explains the record, from worst to best.
enum class Fit : uint8_t {
  kNone,
  kUndone,
  kDoubtful,
  kErased,
  kNumberTaken,
  kOtherNames,               // an ended record with this number and birthday
  kOtherNamesWithDecisions,  // which is also suspended, restricted or corrected by hand
  kEnded,
  kUndecided,
  kValid,
  kValidAsWritten
};

Fit FitOfOtherNames(const StoredVersion& stored) {
  const bool has_decisions = stored.suspended || stored.held->by_hand || stored.held->is_restricted;
  return has_decisions ? Fit::kOtherNamesWithDecisions : Fit::kOtherNames;
}

Fit FitOf(const Candidate& candidate, const identity::Record& record, ByteView number) {
  const StoredVersion& stored = candidate.stored;
  if (!stored.held) return candidate.is_close ? Fit::kErased : Fit::kDoubtful;  // nobody knows whose it was
  const identity::Record& held = stored.held->record;
  const bool as_written = stored.held->number == number,
             is_valid = stored.version.standing == Standing::kValid;
  bool is_same = held.values == record.values || IsSamePerson(held, record);
  if (!as_written && !candidate.is_close)
    is_same = (HasAllNamesOf(held, record) || HasAllNamesOf(record, held)) &&
              HaveSameDate(held, record, ValueType::kBirthDate) != Same::kNo;
  if (stored.ending == Ending::kUndone) {
    if (is_same || (as_written && MayBeSamePerson(held, record))) return Fit::kUndone;
    if (!stored.suspended) return Fit::kNone;
  }
  if (is_valid && as_written) return is_same ? Fit::kValidAsWritten : Fit::kNumberTaken;
  if (is_valid && is_same) return Fit::kValid;
  if (is_valid && !stored.suspended) return Fit::kNone;
  // The register may have corrected a name and the date at once.
  if (!MayBeSamePerson(held, record))
    return candidate.is_close && ShareAName(held, record) ? Fit::kDoubtful : Fit::kNone;
  if (!is_same) return as_written ? FitOfOtherNames(stored) : Fit::kDoubtful;
  return stored.version.undecided ? Fit::kUndecided : Fit::kEnded;
}

// Returns the source's new entry in ByHand::last_rows, or nothing if that stays.
std::optional<ValueHashes> NewLastRow(const Comparison& found) {
  if (!found.before->by_hand) return std::nullopt;
  const ValueHashes* const last = LastRowOf(*found.before->by_hand, found.source);
  const bool is_known = last != nullptr;
  if (!is_known && !found.merge.conflicts.empty()) return std::nullopt;
  ValueHashes row = is_known ? *last : ValueHashes();
  // A value that has not taken effect must count as changed at the next run too.
  for (const auto& [slot, hash] : found.merge.row) {
    if (std::ranges::count(found.merge.taken, slot) == 0) row[slot] = hash;
  }
  if (is_known ? *last == row : row.size() < found.merge.row.size()) return std::nullopt;
  return row;
}

}  // namespace

bool IsOfOtherSeries(const HeldRecord& held, const identity::Record& record) {
  if (identity::SeriesOf(held.record) == identity::SeriesOf(record)) return false;
  if (!held.by_hand || held.record.type != record.type) return true;
  // The register may still have the zone that a clerk has corrected.
  const auto before = held.by_hand->before.find(identity::FindSlot(*record.type, "mrz")->number);
  return before == held.by_hand->before.end() || before->second != HashOfValue(record, before->first);
}

// Where dates of birth are unknown, those of the registration tell.
bool MayBeSamePerson(const identity::Record& a, const identity::Record& b) {
  if (NameWords(a) == NameWords(b)) return true;
  const Same born = HaveSameDate(a, b, ValueType::kBirthDate);
  // Release 0.5.0 published only the year of some dates that are now read in full.
  const bool is_unknown =
      born == Same::kUnknown || (born == Same::kNo && CompletesDate(a, b) && ShareAName(a, b));
  return (is_unknown ? HaveSameDate(a, b, ValueType::kDate) : born) == Same::kYes;
}

bool IsSamePerson(const identity::Record& a, const identity::Record& b) {
  return MayBeSamePerson(a, b) && ShareAName(a, b);
}

Comparison Match(identity::Record& record, ByteView number, std::vector<Candidate> candidates,
                 const Source& source) {
  Fit fit = Fit::kNone;
  StoredVersion *best = nullptr, *undone = nullptr;
  for (Candidate& candidate : candidates) {
    const std::optional<HeldRecord>& held = candidate.stored.held;
    if (held && IsOfOtherSeries(*held, record)) continue;
    std::optional<identity::Record> kept;
    if (held && (held->by_hand || !held->behind.empty())) {
      // Only what the row states can show whose it is, so its silence is not filled in.
      MergeRow(*held, {source.name, source.aliases}, kept.emplace(record));
      KeepByHand(*held, *kept);
    }
    const Fit own = FitOf(candidate, kept ? *kept : record, number);
    if (own == Fit::kUndone && undone == nullptr) undone = &candidate.stored;
    if (own <= fit) continue;
    fit = own;
    best = &candidate.stored;
  }
  if (best == nullptr) return {};
  // If a clerk publishes the row all the same, what was decided about its undone record must still count.
  std::shared_ptr<const StoredVersion> overruled;
  if (undone != nullptr && undone != best && (fit == Fit::kDoubtful || best->version.id == kNoRecord))
    overruled = std::make_shared<const StoredVersion>(std::move(*undone));
  if (fit == Fit::kDoubtful)
    return {.known = Known::kUndecided,
            .newest = {},
            .before = {},
            .returning = overruled,
            .may_be_erased = !best->held};
  Comparison found{fit == Fit::kNumberTaken ? Known::kOtherPerson : Known::kEnded, {}, {}};
  if (best->version.id != kNoRecord) found.newest = best->version.id;
  found.newest_is_undecided = fit == Fit::kUndecided;
  if (fit == Fit::kUndecided && best->version.undecided != ledger::Status::kRevoked)
    found.known = Known::kUndecided;
  found.ending = best->ending;
  found.revoked_by = best->revoked_by;
  found.returning = overruled;
  if (fit == Fit::kUndone) found = {};
  // Continuing a record destroys its revoked version, which under other names may be a stranger's.
  found.may_be_another = fit == Fit::kOtherNamesWithDecisions;
  if (found.may_be_another || fit == Fit::kOtherNames) return found;
  if (best->held && best->version.standing == Standing::kEnded) {
    identity::Record merged = record;
    found.source = source;
    found.merge = MergeRow(*best->held, source, merged);
    found.returning = std::make_shared<const StoredVersion>(std::move(*best));
    return found;
  }
  if (fit < Fit::kValid) return found;
  MergeWithRecord(*std::move(best->held), source, record, found);
  return found;
}

void MergeWithRecord(HeldRecord held, const Source& source, identity::Record& record, Comparison& found) {
  if (held.by_hand || !held.behind.empty() || !HasSameValues(held.record, record)) {
    auto unmerged = std::make_shared<const identity::Record>(record);
    found.source = source;
    found.merge = MergeRow(held, source, record);
    found.kept_by_hand = found.merge.keeps_correction;
    if (found.merge.ChangesRow()) found.unmerged = std::move(unmerged);
  }
  found.known = HasSameValues(held.record, record) ? Known::kUnchanged : Known::kChanged;
  found.before = std::move(held);
}

std::optional<LastRowPlan> PlanLastRow(const Comparison& found) {
  if (!found.before || !found.source.IsJob()) return std::nullopt;
  LastRowPlan plan{*found.newest, found.source.name, NewLastRow(found), found.merge.behind};
  const bool has_caught_up = std::ranges::any_of(plan.behind, [&](const auto& entry) {
    const auto stored = found.before->behind.find(entry.first);
    return stored != found.before->behind.end() && stored->second != entry.second;
  });
  return plan.row || has_caught_up ? std::optional(std::move(plan)) : std::nullopt;
}

bool ContinueRecord(const Comparison& found, HeldRecord& next) {
  if (!found.returning) return false;
  next.replaces = found.returning->version.id;
  const RowMerge merge = MergeRow(*found.returning->held, found.source, next.record);
  KeepNotesByHand(*found.returning->held, merge, next);
  return merge.notes || merge.ChangesRow();
}

}  // namespace symbolon::office
