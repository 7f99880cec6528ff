#include "office/publish/row_statuses.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "office/admission/expired.h"
#include "office/admission/former_numbers.h"
#include "office/admission/known.h"
#include "office/admission/people_check.h"
#include "office/publish/kept_values.h"
#include "office/publish/refused_rows.h"
#include "office/rules/admit.h"
#include "office/rules/guarantees.h"
#include "office/rules/holder.h"
#include "office/vault/cases/replaced_documents.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/sources/publications.h"

namespace symbolon::office {
namespace {

// The merge has filled in what the row does not say, and that shows nothing.
bool NamesItsHolder(const ImportedRow& row, const Comparison& found) {
  if (std::ranges::count(row.warnings, identity::RejectCode::kCutLine, &Refusal::reason) > 0) return false;
  if (found.known == Known::kUnchanged || found.names_holder) return true;
  identity::Record stated = *row.record;
  for (size_t slot = 0; slot < identity::kSlotCount; ++slot) {
    if (found.merge.silent[slot]) stated.values[slot].reset();
  }
  return found.before && !found.is_other_twin && NamesHolder(stated, found.before->record);
}

}  // namespace

// A record whose addition was undone counts as new, but may still be suspended by another table.
RecordId RecordOfRow(const Comparison& found) {
  return found.newest.value_or(found.returning ? found.returning->version.id : kNoRecord);
}

Causes LiftableByTable(const Author& author, Causes causes) {
  std::erase_if(causes, [](const Cause& cause) { return cause.kind != Cause::kTable; });
  return LiftableCauses(std::move(causes), {author.source, author.why.ground});
}

absl::StatusOr<Causes> RowStatuses::OwnCauses(const ImportedRow& row, RecordId id) {
  if (!by_table_) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> ids, SuspendedBy(vault_, {Cause::kTable}));
    by_table_.emplace(ids.begin(), ids.end());
  }
  if (!by_table_->contains(id)) return Causes();
  ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault_, id));
  Causes of_source = LiftableCauses(suspension.causes, {vault_.log().author().source});
  if (row.status != RowStatus::kValid) return of_source;
  Causes own = LiftableByTable(vault_.log().author(), suspension.causes);
  if (own != of_source) queue_.with_graver_ground.insert(row.line);
  return own;
}

// The record must return with its source's last status.
std::optional<RowStatuses::Demand> RowStatuses::DemandWhileRevoked(RowStatus status,
                                                                   const StoredVersion& revoked) {
  const Causes own = LiftableByTable(vault_.log().author(), revoked.causes);
  if (status != RowStatus::kValid && !own.empty()) queue_.not_valid.insert(revoked.version.id);
  if (status == RowStatus::kSuspended && AddsTo(vault_.log().author().TableCause(), revoked.causes))
    return Demand{Act::kSuspend, StatusEffect::kOnlyNoted};
  if (status == RowStatus::kValid && !own.empty() && !revoked.version.undecided)
    return Demand{Act::kReinstate, StatusEffect::kOnlyNoted};
  return std::nullopt;
}

absl::StatusOr<std::optional<RowStatuses::Demand>> RowStatuses::DemandOfCause(const ImportedRow& row,
                                                                              RecordId id, bool stays_red) {
  ASSIGN_OR_RETURN(const Causes own, OwnCauses(row, id));
  Causes ordinary = own;
  std::erase_if(ordinary, [](const Cause& cause) { return cause.is_provisional; });
  const RowChange::Meanwhile meanwhile = own != ordinary ? RowChange::kProvisionally
                                         : own.empty()   ? RowChange::kNotSuspended
                                                         : RowChange::kSuspendedBefore;
  if (row.status != RowStatus::kValid && !own.empty()) queue_.not_valid.insert(id);
  if (row.status == RowStatus::kRevoked) return Demand{.act = Act::kRevoke, .meanwhile = meanwhile};
  const bool lifts = row.status == RowStatus::kValid && !own.empty();
  if (!lifts &&
      (row.status != RowStatus::kSuspended || !AddsTo(vault_.log().author().TableCause(), ordinary)))
    return std::nullopt;
  if (lifts && row.has_only_status && !ordinary.empty() && listed_.IsUnconfirmed(row)) {
    queue_.unconfirmed.insert(row.line);
    return std::nullopt;
  }
  if (!lifts && !ordinary.empty()) return Demand{Act::kSuspend, StatusEffect::kOnlyNoted};
  ASSIGN_OR_RETURN(const StoredVersion stored, lifts ? ReadToMakeValid(vault_, id) : ReadStored(vault_, id));
  StatusDecisions unused;
  Demand demand{.act = lifts ? Act::kReinstate : Act::kSuspend,
                .remaining = AdmitLifting(stored, own, unused, Standing::kValid),
                .meanwhile = lifts ? RowChange::kNotSuspended : meanwhile,
                .is_provisional = lifts && ordinary.empty()};
  if (lifts && !demand.is_provisional && stored.held) {
    ASSIGN_OR_RETURN(demand.is_replaced, IsReplaced(vault_, stored.held->record));
  }
  if (!demand.remaining.empty() || stays_red || demand.is_replaced)
    demand.effect = StatusEffect::kBesideOtherCause;
  return demand;
}

absl::StatusOr<std::optional<RowStatuses::Demand>> RowStatuses::DemandOf(const ImportedRow& row,
                                                                         const Comparison& found,
                                                                         bool may_return) {
  const RecordId id = RecordOfRow(found);
  if (!row.status || id == kNoRecord) return std::nullopt;
  if (found.known == Known::kUnchanged || found.known == Known::kChanged || found.is_expired)
    return DemandOfCause(row, id, /*stays_red=*/false);
  if (may_return) {
    if (!found.returning) return std::nullopt;
    // The return may wait, and another source may bring the record back meanwhile.
    if (row.status != RowStatus::kValid) return DemandWhileRevoked(*row.status, *found.returning);
    return DemandOfCause(row, id, /*stays_red=*/false);
  }
  if (found.known == Known::kRevokedInRegister) {
    // The row of a revoked or erased record is left out. A request that named the record would lapse at once.
    ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
    if (version.standing != Standing::kValid) return std::nullopt;
    return DemandOfCause(row, id, /*stays_red=*/true);
  }
  // After a restore, a clerk may yet take the revocation back. The record must then return suspended.
  if (found.known == Known::kEnded && found.newest_is_undecided && row.status == RowStatus::kSuspended)
    return DemandOfCause(row, id, /*stays_red=*/true);
  if (found.known == Known::kEnded && found.returning && found.returning->version.id == id)
    return DemandWhileRevoked(*row.status, *found.returning);
  return std::nullopt;
}

absl::StatusOr<bool> RowStatuses::WarnOfExpired(const ImportedRow& row, const Comparison& found,
                                                PublishSummary& summary) {
  const bool ends = row.status == RowStatus::kRevoked || row.status == RowStatus::kSuspended;
  // Without its names, nothing tells whether a valid row is the suspended person's, or another's with the same number.
  if (row.status == RowStatus::kValid && found.is_erased) {
    ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault_, RecordOfRow(found)));
    return found.is_expired && !LiftableByTable(vault_.log().author(), suspension.causes).empty();
  }
  if (!ends || found.known == Known::kNew) return false;
  ASSIGN_OR_RETURN(const std::vector<Bytes> shapes, vault_.shapes().NumberShapes(*row.record->type));
  std::vector<uint64_t> keys = OtherNumberKeys(vault_, *row.record, row.key, shapes);
  keys.push_back(vault_.hashes().NumberKey(*row.record->type, row.key));
  ASSIGN_OR_RETURN(const std::vector<Version> expired, FindExpired(vault_, keys));
  for (const Version& version : expired) {
    if (version.id != found.newest && summary.warnings.size() < kMaxShown)
      summary.warnings.push_back(
          {"", "expired_record", ExpiredWarning(version), 1, fmt::to_string(row.line)});
  }
  if (expired.empty() || found.known != Known::kUndecided) return false;
  ASSIGN_OR_RETURN(const bool is_decided,
                   RecoveryNotes(vault_).HasEnded(vault_.search().EndedKey(*row.record, row.key)));
  return !is_decided;
}

absl::StatusOr<bool> RowStatuses::IsOverruled(const std::optional<Demand>& demand, const ImportedRow& row,
                                              const TableRow& cells, RecordId id) {
  if (!demand || demand->act == Act::kReinstate || demand->effect == StatusEffect::kOnlyNoted) return false;
  // Release 0.8.0 noted a revoking row past the limit as applied, although it had only suspended the record.
  if (demand->meanwhile == RowChange::kSuspendedBefore &&
      std::ranges::count(runs_.HeldFor(MarkOfNumber(row.key, *row.record)), RowChange::kRevocation,
                         &RowChange::kind) > 0) {
    ASSIGN_OR_RETURN(const RecordHistory history, Publications(vault_).HistoryOf(id));
    if (std::ranges::count(history, RecordEvent::kRevoked, &RecordEvent::kind) == 0) return false;
  }
  ASSIGN_OR_RETURN(const ListedRows::Repetition repetition, listed_.RepetitionOf(row, cells, id));
  if (repetition == ListedRows::Repetition::kNewAct) return false;
  const UnappliedStatuses::Row repeated{row.line, NotApplied::kOverruled, listed_.MarkOfRow(row, cells)};
  if (repetition == ListedRows::Repetition::kReturned) {
    queue_.returned.try_emplace(id, repeated);
    return false;
  }
  queue_.unapplied.AddRepeated(id, demand->act, repeated);
  return true;
}

absl::StatusOr<std::vector<RecordProblem>> RowStatuses::WarningsOfOverruled(const Demand& demand,
                                                                            const RowInWork& row,
                                                                            RecordId id) {
  ASSIGN_OR_RETURN(const bool is_answered,
                   UnappliedStatuses::IsAnswered(vault_, id, demand.act, listed_.MarkOfRow(row, row.cells)));
  if (is_answered) return std::vector<RecordProblem>();
  return std::vector<RecordProblem>{
      {"", kCaseEndedElsewhere,
       "A clerk has made this record valid again, and its row has not changed since, so it stays valid. Mend "
       "the source, or see `symbolon records cases`."}};
}

absl::StatusOr<std::vector<RecordProblem>> RowStatuses::AddUnknown(const ImportedRow& row) {
  if (row.status == RowStatus::kValid) {
    RETURN_IF_ERROR(queue_.unapplied.unknown_numbers().AddValid(vault_, row));
    return std::vector<RecordProblem>();
  }
  ASSIGN_OR_RETURN(const bool is_open, queue_.unapplied.unknown_numbers().Add(vault_, row));
  if (!is_open) return std::vector<RecordProblem>();
  return std::vector<RecordProblem>{
      {"", kCaseUnknownNumber,
       "No record was found for this number, and the row cannot be published. Check the number, and "
       "see `symbolon records cases`."}};
}

void RowStatuses::Add(std::optional<Demand> demand, const RowInWork& row, const Comparison& found,
                      const Admission& admission) {
  const RecordId id = RecordOfRow(found);
  if (admission.attests() && ((found.newest && found.known == Known::kEnded) || (demand && found.returning)))
    queue_.returning.insert(id);
  listed_.NoteValues(row, found, admission.attests());
  if (!admission.applies_status) return;
  if (row.status == RowStatus::kSuspended || row.status == RowStatus::kRevoked) {
    const bool holds = found.known == Known::kUnchanged || found.known == Known::kChanged ||
                       (found.known == Known::kEnded && !found.is_erased);
    if (demand || admission.attests() || admission.action == RowDecision::kEnd) {
      listed_.NoteEnding(row, row.cells, id);
    } else if (holds) {
      listed_.NoteEnding(row, row.cells, std::nullopt);
    }
  }
  if (!demand) return;
  const Act act = demand->act;
  if (act == Act::kReinstate && row.has_only_status && !lifted_.insert(id).second) return;
  // A record whose return waits for a clerk only loses the cause.
  const bool stays_revoked = act == Act::kReinstate && found.returning && !admission.attests();
  if (demand->effect == StatusEffect::kOnlyNoted || stays_revoked)
    return queue_.changes.push_back({id, act, StatusEffect::kOnlyNoted, row.line});
  // Release 0.6.0 may have guessed that the other cause is this source's.
  const bool only_adds_cause = act == Act::kSuspend && demand->effect == StatusEffect::kBesideOtherCause;
  Queue(*std::move(demand), row,
        {.id = id,
         .is_certain = act != Act::kReinstate && NamesItsHolder(row, found),
         .is_in_doubt = found.has_other_names || only_adds_cause});
}

// As for a good row, the record must return with its source's last status.
absl::Status RowStatuses::AddRefusedOfRevoked(const ImportedRow& row, const TableRow& cells, RecordId id) {
  ASSIGN_OR_RETURN(const StoredVersion revoked, ReadStored(vault_, id));
  const std::optional<Demand> demand = DemandWhileRevoked(*row.status, revoked);
  if (demand) queue_.changes.push_back({id, demand->act, StatusEffect::kOnlyNoted, row.line});
  listed_.NoteEnding(row, cells, std::nullopt);
  if (row.status == RowStatus::kRevoked) revoked_again_.push_back(id);
  return absl::OkStatus();
}

absl::StatusOr<bool> RowStatuses::AddRefused(const ImportedRow& row, const TableRow& cells) {
  if (row.status == RowStatus::kValid) {
    if (!row.is_shifted) listed_.NoteValid(row);
    return false;
  }
  ASSIGN_OR_RETURN(const RecordsOfRefusedRow meant, FindRecordsOfRefusedRow(vault_, row, cells));
  bool holds = meant.has_ended || !meant.ids.empty();
  if (meant.ids.empty() && meant.revoked.size() == 1)
    RETURN_IF_ERROR(AddRefusedOfRevoked(row, cells, meant.revoked[0]));
  for (const RecordId id : meant.ids) {
    ASSIGN_OR_RETURN(std::optional<Demand> demand, DemandOfCause(row, id, /*stays_red=*/false));
    ASSIGN_OR_RETURN(const bool is_overruled, IsOverruled(demand, row, cells, id));
    if (is_overruled) return true;
    if (meant.is_certain) listed_.NoteEnding(row, cells, demand ? std::optional(id) : std::nullopt);
    if (!demand || demand->effect == StatusEffect::kOnlyNoted) continue;
    if (meant.is_certain) {
      Queue(*std::move(demand), row, {.id = id, .is_certain = true, .is_in_doubt = true});
    } else {
      const NotApplied why = meant.is_misread ? NotApplied::kShiftedRow : NotApplied::kDoubtfulRow;
      queue_.unapplied.Add(id, demand->act, {row.line, why, listed_.MarkOfRow(row, cells)});
      holds = false;
    }
  }
  return holds;
}

void RowStatuses::Queue(Demand demand, const ImportedRow& row, PlannedStatus change) {
  change.number = MarkOfNumber(row.key, *row.record);
  change.meanwhile = demand.meanwhile;
  change.is_provisional = demand.is_provisional;
  change.is_replaced = demand.is_replaced;
  change.act = demand.act;
  change.effect = demand.effect;
  change.line = row.line;
  if (change.act == Act::kReinstate) {
    queue_.remaining.merge(demand.remaining);
  } else if (const auto [first, is_first] =
                 endings_.try_emplace({change.id, change.act}, queue_.changes.size());
             !is_first) {
    queue_.changes[first->second].is_certain |= change.is_certain;
    queue_.changes[first->second].is_in_doubt |= change.is_in_doubt;
    return;
  }
  if (change.effect == StatusEffect::kChangesStatus && shown_++ < kMaxShown) {
    change.row = std::make_shared<const NumberedRecord>(row.key, *row.record);
    change.whose = WhoseIs(*row.record, row.AsRegistered());
  }
  queue_.changes.push_back(std::move(change));
}

}  // namespace symbolon::office
