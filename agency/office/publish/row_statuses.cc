#include "office/publish/row_statuses.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/status_macros.h"
#include "office/admission/expired.h"
#include "office/admission/former_numbers.h"
#include "office/admission/known.h"
#include "office/admission/people_check.h"
#include "office/publish/refused_rows.h"
#include "office/rules/admit.h"
#include "office/rules/guarantees.h"
#include "office/rules/holder.h"
#include "office/rules/suspension.h"
#include "office/vault/cases/cases.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/sources/survivors.h"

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

// A row that is somebody else's, or that waits without a record, says nothing about the status under its number.
bool IsAboutItsRecord(const Comparison& found, const Admission& admission) {
  return admission.action != RowDecision::kRefuse || found.known == Known::kChanged;
}

}  // namespace

// A record whose addition was undone counts as new, but may still be suspended by another table.
RecordId RecordOfRow(const Comparison& found) {
  return found.newest.value_or(found.returning ? found.returning->version.id : kNoRecord);
}

std::string LinesText(std::span<const uint64_t> lines) {
  const size_t shown = std::min<size_t>(lines.size(), 20);
  return fmt::format("lines {}{}", fmt::join(lines.first(shown), ", "), shown < lines.size() ? ", ..." : "");
}

Causes RowStatuses::Liftable(Causes causes) const {
  const Author& author = vault_.log().author();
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
  if (row.status != RowStatus::kValid) return LiftableCauses(suspension.causes, {source_.source()});
  Causes own = Liftable(suspension.causes);
  for (const Cause& cause : suspension.causes) {
    if (cause.kind != Cause::kTable || own.contains(cause)) continue;
    if (!cause.source.empty()) RETURN_IF_ERROR(source_.NoteDisagreement(cause.source, id));
    if (LiftableCauses({cause}, {source_.source()}).empty()) {
      not_lifted_[cause.source].push_back(row.line);
    } else {
      with_graver_ground_.insert(row.line);
    }
  }
  return own;
}

// The record must return with its source's last status.
std::optional<RowStatuses::Demand> RowStatuses::DemandWhileRevoked(RowStatus status,
                                                                   const StoredVersion& revoked) {
  const Causes own = Liftable(revoked.causes);
  if (status != RowStatus::kValid && !own.empty()) not_valid_.insert(revoked.version.id);
  if (status == RowStatus::kSuspended && AddsTo(vault_.log().author().TableCause(), revoked.causes))
    return Demand{Act::kSuspend, Demand::kOnlyNoted};
  if (status == RowStatus::kValid && !own.empty() && !revoked.version.undecided)
    return Demand{Act::kReinstate, Demand::kOnlyNoted};
  return std::nullopt;
}

absl::StatusOr<std::optional<RowStatuses::Demand>> RowStatuses::DemandOfCause(const ImportedRow& row,
                                                                              RecordId id, bool stays_red) {
  ASSIGN_OR_RETURN(const Causes own, OwnCauses(row, id));
  if (row.status != RowStatus::kValid && !own.empty()) not_valid_.insert(id);
  if (row.status == RowStatus::kRevoked) return Demand{.act = Act::kRevoke, .own = own};
  const bool lifts = row.status == RowStatus::kValid && !own.empty();
  if (!lifts && (row.status != RowStatus::kSuspended || !AddsTo(vault_.log().author().TableCause(), own)))
    return std::nullopt;
  if (lifts && row.has_only_status && listed_.IsUnconfirmed(row)) {
    unconfirmed_.insert(row.line);
    return std::nullopt;
  }
  if (!lifts && !own.empty()) return Demand{Act::kSuspend, Demand::kOnlyNoted};
  ASSIGN_OR_RETURN(const StoredVersion stored, lifts ? ReadToMakeValid(vault_, id) : ReadStored(vault_, id));
  StatusDecisions unused;
  Causes remaining = AdmitLifting(stored, own, unused, Standing::kValid);
  const auto kind = remaining.empty() && !stays_red ? Demand::kChangesStatus : Demand::kBesideOtherCause;
  return Demand{lifts ? Act::kReinstate : Act::kSuspend, kind, std::move(remaining), own};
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
    return found.is_expired && !Liftable(suspension.causes).empty();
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
  if (!demand || demand->act == Act::kReinstate || demand->kind == Demand::kOnlyNoted) return false;
  // The row has only suspended the record so far, and no clerk has taken that back.
  ASSIGN_OR_RETURN(const bool is_withheld, limit_.HasWithheldRevoking(row, id));
  if (is_withheld && !demand->own.empty()) return false;
  ASSIGN_OR_RETURN(const bool is_repeated, listed_.IsRepeated(row, cells, id, is_withheld));
  if (is_repeated) limit_.NoteStatus(row);
  if (is_repeated)
    unapplied_.AddRepeated(id, demand->act,
                           {row.line, NotApplied::kOverruled, listed_.MarkOfRow(row, cells)});
  return is_repeated;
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
    RETURN_IF_ERROR(unapplied_.unknown_numbers().AddValid(vault_, row));
    return std::vector<RecordProblem>();
  }
  ASSIGN_OR_RETURN(const bool is_open, unapplied_.unknown_numbers().Add(vault_, row));
  if (!is_open) return std::vector<RecordProblem>();
  return std::vector<RecordProblem>{
      {"", kCaseUnknownNumber,
       "No record was found for this number, and the row is too short to be published. Check the number, and "
       "see `symbolon records cases`."}};
}

void RowStatuses::Add(std::optional<Demand> demand, const RowInWork& row, const Comparison& found,
                      const Admission& admission, PublishSummary& summary) {
  const RecordId id = RecordOfRow(found);
  if (admission.attests() && ((found.newest && found.known == Known::kEnded) || (demand && found.returning)))
    returning_.insert(id);
  listed_.NoteValues(row, found, admission.attests());
  // Otherwise the night after an old file would repeat what a clerk has overruled, as if it were new.
  if (limit_.IsPast() && row.status == RowStatus::kValid && !row.has_only_status && !demand &&
      !with_graver_ground_.contains(row.line) &&
      (found.known == Known::kUnchanged || found.known == Known::kChanged) &&
      (admission.action != RowDecision::kRefuse || admission.reason == kPastLimit))
    listed_.DoubtValid(row);
  if (admission.reason == kStatusChanged && source_.source().is_declared && demand &&
      demand->act != Act::kReinstate)
    unapplied_.Add(id, demand->act, {row.line, NotApplied::kUnconfirmed, listed_.MarkOfRow(row, row.cells)});
  // A revoked record whose return waits for a clerk is listed all the same.
  if (found.returning && admission.reason == kNeedsDecision && row.status &&
      row.status <= RowStatus::kSuspended)
    limit_.NoteStatus(row);
  if (!admission.applies_status) return;
  if (row.status && row.status != RowStatus::kLeaveOut && (demand || IsAboutItsRecord(found, admission)))
    limit_.NoteStatus(row);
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
  if (demand->kind == Demand::kOnlyNoted || stays_revoked) return unasked_[act].push_back(id);
  // Release 0.6.0 may have guessed that the other cause is this source's.
  const bool only_adds_cause = act == Act::kSuspend && demand->kind == Demand::kBesideOtherCause;
  if (found.has_other_names || only_adds_cause) in_doubt_.emplace(id, act);
  Queue(*std::move(demand), row, id, act != Act::kReinstate && NamesItsHolder(row, found), summary);
}

// As for a good row, the record must return with its source's last status.
absl::Status RowStatuses::AddRefusedOfRevoked(const ImportedRow& row, const TableRow& cells, RecordId id) {
  ASSIGN_OR_RETURN(const StoredVersion revoked, ReadStored(vault_, id));
  const std::optional<Demand> demand = DemandWhileRevoked(*row.status, revoked);
  if (demand) unasked_[demand->act].push_back(id);
  listed_.NoteEnding(row, cells, std::nullopt);
  if (row.status == RowStatus::kRevoked) revoked_again_.push_back(id);
  return absl::OkStatus();
}

absl::StatusOr<bool> RowStatuses::AddRefused(const ImportedRow& row, const TableRow& cells,
                                             bool changes_statuses, PublishSummary& summary) {
  if (row.status == RowStatus::kValid) {
    if (!row.is_shifted) listed_.NoteValid(row);
    return false;
  }
  ASSIGN_OR_RETURN(const RecordsOfRefusedRow meant, FindRecordsOfRefusedRow(vault_, row, cells));
  const bool is_reached = meant.is_certain && changes_statuses;
  bool holds = meant.has_ended || !meant.ids.empty();
  if (changes_statuses && meant.ids.empty() && meant.revoked.size() == 1)
    RETURN_IF_ERROR(AddRefusedOfRevoked(row, cells, meant.revoked[0]));
  for (const RecordId id : meant.ids) {
    ASSIGN_OR_RETURN(std::optional<Demand> demand, DemandOfCause(row, id, /*stays_red=*/false));
    ASSIGN_OR_RETURN(const bool is_overruled, IsOverruled(demand, row, cells, id));
    if (is_overruled) return true;
    if (is_reached) listed_.NoteEnding(row, cells, demand ? std::optional(id) : std::nullopt);
    if (is_reached) limit_.NoteStatus(row);
    if (!demand || demand->kind == Demand::kOnlyNoted) continue;
    if (is_reached) {
      in_doubt_.emplace(id, demand->act);
      Queue(*std::move(demand), row, id, /*is_certain=*/true, summary);
    } else {
      const NotApplied why = meant.is_certain   ? NotApplied::kUnconfirmed
                             : meant.is_misread ? NotApplied::kShiftedRow
                                                : NotApplied::kDoubtfulRow;
      unapplied_.Add(id, demand->act, {row.line, why, listed_.MarkOfRow(row, cells)});
      holds = false;
    }
  }
  return holds;
}

// It has no ground, because any valid row must lift it, and a spoilt table must not raise suspicions of fraud.
Cause RowStatuses::CauseInPlaceOfRevoking() const {
  return Cause::OfTable(source_.source().name, Cause::kNoGround);
}

void RowStatuses::Queue(Demand demand, const ImportedRow& row, RecordId id, bool is_certain,
                        PublishSummary& summary) {
  const auto is_inherited = [](const Cause& cause) { return cause.duplicate.has_value(); };
  if (demand.act == Act::kReinstate &&
      !limit_.AllowsLifting(row, id, std::ranges::any_of(demand.own, is_inherited)))
    return;
  if (demand.act == Act::kRevoke && !limit_.AllowsRevoking(row, id, !demand.own.empty())) {
    if (!AddsTo(CauseInPlaceOfRevoking(), demand.own)) return;
    in_place_of_revoking_.insert(id);
    demand.act = Act::kSuspend;
  }
  const Act act = demand.act;
  if (act != Act::kReinstate) {
    const auto [ending, is_first] = endings_.try_emplace({id, act}, false);
    ending->second |= is_certain;
    if (!is_first) return;
  }
  Changes& changes = (demand.kind == Demand::kChangesStatus ? changes_ : with_other_causes_)[act];
  changes.ids.push_back(id);
  changes.lines.push_back(row.line);
  if (act == Act::kReinstate) remaining_.merge(demand.remaining);
  if (demand.kind != Demand::kChangesStatus) return;
  ++summary.status_counts[act];
  if (summary.status_changes.size() == kMaxShown) return;
  summary.status_changes.push_back({row.line, id, act, {row.key, *row.record}});
  shown_.push_back(fmt::format("{}: {}", ActName(act), WhoseIs(*row.record, row.AsRegistered())));
}

void RowStatuses::Drop(const std::function<bool(RecordId, Act)>& is_dropped, std::optional<NotApplied> why,
                       PublishSummary& summary) {
  for (auto* const part : {&changes_, &with_other_causes_}) {
    for (const auto& [act, changes] : std::exchange(*part, {})) {
      for (size_t i = 0; i < changes.ids.size(); ++i) {
        const RecordId id = changes.ids[i];
        if (!is_dropped(id, act)) {
          (*part)[act].ids.push_back(id);
          (*part)[act].lines.push_back(changes.lines[i]);
        } else if (act != Act::kReinstate && part == &changes_) {
          unapplied_.Add(id, act, {changes.lines[i], why.value_or(NotApplied::kUnknown)}, why.has_value());
        }
      }
    }
  }
  for (size_t i = shown_.size(); i-- > 0;) {
    if (!is_dropped(summary.status_changes[i].id, summary.status_changes[i].act)) continue;
    summary.status_changes.erase(summary.status_changes.begin() + static_cast<ptrdiff_t>(i));
    shown_.erase(shown_.begin() + static_cast<ptrdiff_t>(i));
  }
  summary.status_counts.clear();
  for (const auto& [act, changes] : changes_) summary.status_counts[act] = changes.ids.size();
  std::erase_if(endings_,
                [&](const auto& ending) { return is_dropped(ending.first.first, ending.first.second); });
}

void RowStatuses::KeepOnlyEndings(bool only_certain, PublishSummary& summary) {
  unasked_.erase(Act::kReinstate);
  unapplied_.unknown_numbers().WithdrawNothing();
  remaining_.clear();
  returning_.clear();
  const auto is_dropped = [&](RecordId id, Act act) {
    return act == Act::kReinstate || (only_certain && !endings_.at({id, act}));
  };
  Drop(is_dropped, NotApplied::kDoubtfulRow, summary);
}

void RowStatuses::DropChangesInDoubt(PublishSummary& summary) {
  Drop(
      [&](RecordId id, Act act) {
        return in_doubt_.contains({id, act});
      },
      NotApplied::kUnconfirmed, summary);
}

void RowStatuses::DropAll(PublishSummary& summary) {
  Drop([](RecordId, Act) { return true; }, std::nullopt, summary);
}

std::string RowStatuses::Question() const {
  std::vector<std::string> parts;
  parts.reserve(changes_.size());
  for (const auto& [act, changes] : changes_) {
    parts.push_back(fmt::format("{} {} will be {} ({})", changes.ids.size(),
                                changes.ids.size() == 1 ? "record" : "records",
                                act == Act::kRevoke    ? "revoked for ever"
                                : act == Act::kSuspend ? "suspended"
                                                       : "valid again",
                                LinesText(changes.lines)));
  }
  return parts.empty() ? "" : fmt::format("By their status in the table, {}.", fmt::join(parts, "; "));
}

void RowStatuses::AddTo(Intent& intent) const {
  // An approval must not bring back a record that has returned and ended again since.
  if (!returning_.empty()) intent.content += IdRanges::Of({returning_.begin(), returning_.end()}).Text();
  if (changes_.empty() && with_other_causes_.empty()) return;
  std::vector<RecordId> ids = intent.records.First(SIZE_MAX);
  for (const auto* const part : {&changes_, &with_other_causes_}) {
    for (const auto& [act, changes] : *part) {
      intent.counts[act] += changes.ids.size();
      ids.insert(ids.end(), changes.ids.begin(), changes.ids.end());
      intent.content += fmt::format("{} {}", ActName(act), IdRanges::Of(changes.ids).Text());
    }
  }
  // A request that names a revoked version would lapse at once.
  std::erase_if(ids, [&](RecordId id) { return returning_.contains(id); });
  intent.records = IdRanges::Of(std::move(ids));
  intent.shown.insert(intent.shown.end(), shown_.begin(), shown_.end());
}

void RowStatuses::WarnOfOtherCauses(PublishSummary& summary) const {
  const auto warn = [&](const char* reason, const std::set<uint64_t>& set, const char* sentence) {
    const std::vector<uint64_t> lines(set.begin(), set.end());
    if (!lines.empty())
      summary.warnings.push_back(
          {"", reason, sentence, lines.size(), LinesText(lines).substr(sizeof "lines")});
  };
  std::set<uint64_t> in_question;
  const std::vector<Case> questions = source_.Questions("");
  for (const auto& [other, lines] : not_lifted_) {
    const Case question = QuestionAboutSources(source_.source().name, other);
    if (std::ranges::count(questions, question.evidence, &Case::evidence) > 0)
      in_question.insert(lines.begin(), lines.end());
  }
  warn(kCaseOtherSource, in_question,
       "These records stay suspended, because a table with another mapping has suspended them. Say in "
       "`symbolon records cases` whether that was this register, and publish again.");
  warn("other_cause", with_graver_ground_,
       "These records stay suspended for fraud, a death or a court order, because the ground `lost` lifts "
       "none of those.");
  warn("other_cause", unconfirmed_,
       "These records stay suspended, because only this list knows them, and it carries only statuses. Its "
       "next run lifts them once a register has listed them as valid.");
  if (remaining_.empty()) return;
  summary.warnings.push_back(
      {"", "other_cause",
       fmt::format("The table no longer suspends some records ({}), but they stay suspended for: {}.",
                   LinesText(with_other_causes_.at(Act::kReinstate).lines),
                   CausesInWords(CauseNames(remaining_)))});
}

std::vector<RecordId> RowStatuses::IdsFor(Act act) const {
  std::vector<RecordId> ids = unasked_.contains(act) ? unasked_.at(act) : std::vector<RecordId>();
  for (const auto* const changes : {&changes_, &with_other_causes_}) {
    if (const auto found = changes->find(act); found != changes->end())
      ids.insert(ids.end(), found->second.ids.begin(), found->second.ids.end());
  }
  return ids;
}

absl::Status RowStatuses::AddToPlan(Act act, RecordId newest, const Cause& cause, StatusDecisions& statuses) {
  if (act == Act::kRevoke) {
    statuses.to_revoke.push_back(newest);
    return absl::OkStatus();
  }
  if (act == Act::kReinstate) {
    ASSIGN_OR_RETURN(const StoredVersion stored, ReadToMakeValid(vault_, newest));
    AdmitLifting(stored, Liftable(stored.causes), statuses);
    return absl::OkStatus();
  }
  statuses.to_suspend.push_back({newest, {cause}});
  ASSIGN_OR_RETURN(const Version version, vault_.records().Get(newest));
  if (version.standing == Standing::kValid) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::optional<RecordId> survivor, CurrentSurvivorOf(vault_, newest));
  // The source may only have got a name, or an edited mapping, since it suspended the record.
  ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault_, newest));
  const bool is_news = std::ranges::none_of(suspension.causes, [&](const Cause& one) {
    return one.kind == Cause::kTable &&
           (one.source.empty() || source_.source().HasId(IdOfSource(one.source)));
  });
  return survivor || !is_news ? absl::OkStatus() : OpenCasesForSurvivors(vault_, newest);
}

// Two rows may be one record. Then the one that is not valid counts. And others may have a reason of their own by now.
absl::Status RowStatuses::CarryOut(Act act, const ApplyStep& step, ConcurrentChanges& concurrent) {
  const std::vector<RecordId> all = IdsFor(act);
  for (size_t next = 0; next < all.size(); next += ledger::kMaxStatusChanges) {
    StatusDecisions statuses;
    for (const RecordId id :
         std::span(all).subspan(next, std::min<size_t>(all.size() - next, ledger::kMaxStatusChanges))) {
      ASSIGN_OR_RETURN(const RecordId newest, vault_.records().NewestVersionOf(id));
      const bool has_changed = concurrent.HasChanged(id) || concurrent.HasChanged(newest);
      if (act == Act::kReinstate && (has_changed || not_valid_.contains(id))) continue;
      const Cause cause =
          in_place_of_revoking_.contains(id) ? CauseInPlaceOfRevoking() : vault_.log().author().TableCause();
      RETURN_IF_ERROR(AddToPlan(act, newest, cause, statuses));
    }
    RETURN_IF_ERROR(step(ChangePlan{std::move(statuses)}).status());
    RETURN_IF_ERROR(concurrent.LetOthersWork());
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
