#include "office/publish/row_changes.h"

#include "base/encoding.h"
#include "base/sha256.h"
#include "office/model/by_hand.h"
#include "office/publish/kept_values.h"

namespace symbolon::office {
namespace {

constexpr size_t kExamplesOfKind = 3;
// A change of status has one of these in place of a hash of values.
constexpr uint64_t kOfRecord = 0, kOfNumberAlone = 1;

// As for approvals, continuing an expired record is a correction, and bringing back a revoked one a reinstatement.
RowChange NewVersionBy(const ImportedRow& row, const Comparison& found) {
  const bool corrects = found.known == Known::kChanged || found.is_expired;
  RowChange change{.number = MarkOfNumber(row.key, *row.record),
                   .kind = corrects ? RowChange::kCorrection : RowChange::kLifting,
                   .record = found.newest.value_or(kNoRecord)};
  const identity::Record* const before = found.before ? &found.before->record : nullptr;
  Writer values;
  for (const identity::Slot& slot : row.record->type->slots) {
    const std::optional<Bytes>& value = row.record->values[slot.number];
    if (before != nullptr && before->values[slot.number] == value) continue;
    values.U8(slot.number).Vec32(value.value_or(""));
    if (before == nullptr) continue;
    values.Vec32(before->values[slot.number].value_or(""));
    if (slot.presence != identity::Presence::kDerived)
      change.attributes.push_back(
          {slot.number, !value, MarkOfChangedValue(change.number, slot, *before, *row.record)});
  }
  Bytes plain = values.Take();
  const WipeOnExit wipe(plain);
  change.values = MarkOfValue(Sha256(plain));
  return change;
}

RowChange MisfitOf(const ImportedRow& row, RecordId record) {
  return {MarkOfNumber(row.key, *row.record), RowChange::kMisfit, MarkOfValues(*row.record), record};
}

// The question names the attributes, so that a clerk can keep their published values.
RowChange MisfitOfChanged(const ImportedRow& row, const Comparison& found) {
  RowChange misfit = MisfitOf(row, found.newest.value_or(kNoRecord));
  if (found.known == Known::kChanged && !found.has_other_names && !found.is_other_twin)
    misfit.attributes = NewVersionBy(row, found).attributes;
  return misfit;
}

// Without `--correct`, a bad export's only sign may be that many rows differ from their records.
bool ContradictsItsRecord(const Comparison& found, const Admission& decision) {
  if (decision.action != RowDecision::kRefuse) return false;
  return found.known == Known::kOtherPerson || found.has_other_names || found.is_other_twin ||
         decision.reason == kChangedSincePublished;
}

// A person has several documents, but is born once.
bool IsRegisteredTwice(const SurveyedRow& row, bool is_first_table) {
  const std::string_view type = row.record->type->name;
  if (row.status > RowStatus::kValid || (type != "birth" && type != "death" && type != "marriage"))
    return false;
  return row.repeats != kNoRecord ||
         (!is_first_table &&
          std::ranges::count(row.warnings, identity::RejectCode::kSamePerson, &Refusal::reason) > 0);
}

}  // namespace

void RowChanges::Add(OnLine one, const ImportedRow* row) {
  const RowChange& change = one.change;
  SlotSet slots;
  for (const RowChange::Attribute& attribute : change.attributes) slots.set(attribute.slot);
  if (change.record != kNoRecord && one.is_counted &&
      (examples_of_kind_.at(change.kind)++ < kExamplesOfKind || (slots & ~with_example_).any())) {
    with_example_ |= slots;
    Case& example = examples[change.Key()] = {.reason = kCasePastLimit, .record = change.record};
    if (row != nullptr && change.kind != RowChange::kLifting)
      example.row = std::make_shared<const HeldRecord>(
          HeldRecord{.number = row->key, .record = *row->record, .written = row->written});
  }
  changes.push_back(std::move(one));
}

void RowChanges::AddListed(const RunMemory& memory, const ImportedRow& row) {
  if (!memory.HasRows()) return;
  if (const uint64_t number = MarkOfNumber(row.key, *row.record); memory.HasRowFor(number))
    listed.insert(number);
}

void RowChanges::AddRow(const RunMemory& memory, const SurveyedRow& row, const Comparison& found,
                        const Admission& decision) {
  records += found.known == Known::kUnchanged || found.known == Known::kChanged;
  // A stranger's row says nothing about the record whose number it has.
  if (found.known != Known::kOtherPerson) AddListed(memory, row);
  const bool is_first_table = memory.tables.empty();
  const bool has_record = found.known == Known::kChanged || found.known == Known::kEnded;
  if (has_record && !decision.attests() && !row.IsLeftOut() && !memory.held.empty() &&
      (decision.reason == kChangedSincePublished || decision.reason == kDoubtfulValue ||
       found.known == Known::kEnded))
    still_wanted.insert(NewVersionBy(row, found).Key());

  if (decision.action == RowDecision::kEnd) {
    const RecordId record = decision.version.value_or(kNoRecord);
    const RowChange ending{MarkOfNumber(row.key, *row.record), RowChange::kRevocation,
                           decision.version ? kOfRecord : kOfNumberAlone, record};
    // A register's first table has all its cancellations of many years.
    Add({ending, row.line, record != kNoRecord || !is_first_table});
  } else if (ContradictsItsRecord(found, decision)) {
    Add({MisfitOfChanged(row, found), row.line}, &row);
  } else if (decision.attests() && has_record) {
    Add({NewVersionBy(row, found), row.line}, &row);
  } else if (decision.attests() && IsRegisteredTwice(row, is_first_table)) {
    Add({MisfitOf(row, row.repeats), row.line}, &row);
  } else if (decision.attests() || decision.needs_case()) {
    new_rows.push_back(MarkOfNumber(row.key, *row.record));
  }
}

void RowChanges::ForgetReturns(const std::set<uint64_t>& lines) {
  std::erase_if(changes, [&](const OnLine& one) { return lines.contains(one.line); });
}

// A record that returns and loses its suspension is one change.
void RowChanges::AddStatuses(const StatusChanges& statuses) {
  for (const PlannedStatus& one : statuses.changes) {
    const bool is_free =
        one.act == Act::kReinstate && (one.is_provisional || statuses.returning.contains(one.id));
    if (one.effect != StatusEffect::kOnlyNoted && !is_free) Add({ChangeOfStatus(one), one.line});
  }
}

bool IsConfirmedCorrection(const RunMemory& memory, const ImportedRow& row, const Comparison& found) {
  return !memory.held.empty() && found.known == Known::kChanged &&
         IsConfirmed(memory, NewVersionBy(row, found));
}

std::optional<RowChange> MisfitInDoubt(const RunMemory& memory, const ImportedRow& row,
                                       const Comparison& found) {
  if (found.known != Known::kChanged || IsConfirmedCorrection(memory, row, found)) return std::nullopt;
  return MisfitOfChanged(row, found);
}

RowChange ChangeOfStatus(const PlannedStatus& status) {
  const RowChange::Kind kind = status.act == Act::kRevoke    ? RowChange::kRevocation
                               : status.act == Act::kSuspend ? RowChange::kSuspension
                                                             : RowChange::kLifting;
  return {.number = status.number,
          .kind = kind,
          .values = kOfRecord,
          .record = status.id,
          .meanwhile = status.meanwhile};
}

}  // namespace symbolon::office
