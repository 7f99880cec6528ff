#include "office/publish/row_statuses.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/status_macros.h"
#include "office/admission/expired.h"
#include "office/admission/former_numbers.h"
#include "office/admission/inheritance.h"
#include "office/admission/known.h"
#include "office/admission/people_check.h"
#include "office/rules/admit.h"
#include "office/rules/suspension.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/survivors.h"
#include "office/vault/recovery/recovery_notes.h"
#include "office/vault/staff/cases.h"

namespace symbolon::office {
namespace {

// A record whose addition was undone counts as new, but may still be suspended by another table.
RecordId RecordOfRow(const Comparison& found) {
  return found.newest.value_or(found.returning ? found.returning->version.id : kNoRecord);
}

}  // namespace

std::string LinesText(std::span<const uint64_t> lines) {
  const size_t shown = std::min<size_t>(lines.size(), 20);
  return fmt::format("lines {}{}", fmt::join(lines.first(shown), ", "), shown < lines.size() ? ", ..." : "");
}

void ReportStatusesNotApplied(PublishSummary& summary) {
  summary.not_revoked = summary.status_counts[Act::kRevoke];
  summary.not_suspended = summary.status_counts[Act::kSuspend];
  summary.status_counts.clear();
  if (summary.not_revoked + summary.not_suspended == 0) return;
  summary.sums.push_back(
      {"", "statuses_not_applied",
       fmt::format(
           "The table was refused, so {} of its revocations and {} of its suspensions were not applied. "
           "Those papers stay valid until you mend the table, or publish it with --skip-bad.",
           summary.not_revoked, summary.not_suspended)});
}

absl::StatusOr<Causes> RowStatuses::OwnCauses(const ImportedRow& row, RecordId id) {
  if (!by_table_) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> ids, SuspendedBy(vault_, {Cause::kTable}));
    by_table_.emplace(ids.begin(), ids.end());
  }
  if (!by_table_->contains(id)) return Causes();
  ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault_, id));
  ASSIGN_OR_RETURN(Causes own, source_.OwnAmong(suspension.causes));
  if (row.status == RowStatus::kSuspended && !own.empty() && !own.contains(source_.cause()))
    unasked_[Act::kSuspend].push_back(id);
  for (const Cause& cause : suspension.causes) {
    if (row.status != RowStatus::kValid || cause.kind != Cause::kTable || own.contains(cause)) continue;
    if (!IsInherited(cause)) RETURN_IF_ERROR(source_.NoteNotLifted(cause, id));
    if (not_lifted_.empty() || not_lifted_.back() != row.line) not_lifted_.push_back(row.line);
  }
  return own;
}

// The record must return with its source's last status. That needs no question, unless a survivor follows it.
absl::StatusOr<std::optional<Act>> RowStatuses::ActForRevoked(RowStatus status, const StoredVersion& revoked,
                                                              bool may_lift) {
  const RecordId id = revoked.version.id;
  ASSIGN_OR_RETURN(const Causes own, source_.OwnAmong(revoked.causes));
  if (status != RowStatus::kValid && !own.empty()) not_valid_.insert(id);
  const bool suspends = status == RowStatus::kSuspended && !own.contains(source_.cause());
  const bool lifts = status == RowStatus::kValid && !own.empty() && may_lift && !revoked.version.undecided;
  if (!suspends && !lifts) return std::nullopt;
  const Act act = suspends ? Act::kSuspend : Act::kReinstate;
  StatusDecisions unused;
  ASSIGN_OR_RETURN(const bool reaches_survivor,
                   PassToSurvivor(vault_, act, {id, suspends ? Causes{source_.cause()} : own}, unused));
  if (!reaches_survivor) {
    unasked_[act].push_back(id);
    return std::nullopt;
  }
  returning_.insert(id);
  return act;
}

absl::StatusOr<std::optional<Act>> RowStatuses::ActFor(const ImportedRow& row, const Comparison& found,
                                                       const RowDecision& decision, bool may_lift) {
  if (found.newest && found.known == Known::kEnded && decision.attests()) returning_.insert(*found.newest);
  const RecordId id = RecordOfRow(found);
  if (!row.status || id == kNoRecord) return std::nullopt;
  ASSIGN_OR_RETURN(const bool is_expired, MatchesExpired(vault_, found));
  const bool is_published = found.known == Known::kUnchanged || found.known == Known::kChanged || is_expired;
  const bool returns_valid = decision.action == RowDecision::kAttest && found.returning;
  const bool is_held_back = found.known == Known::kRevokedInRegister && row.status != RowStatus::kValid;
  // After a restore, a clerk may yet take the revocation back. The record must then return suspended.
  const bool may_return = found.newest_is_undecided && decision.action == RowDecision::kLeaveOut &&
                          row.status == RowStatus::kSuspended;
  if (!may_return && found.known == Known::kEnded && found.returning && found.returning->version.id == id &&
      decision.action == RowDecision::kLeaveOut)
    return ActForRevoked(*row.status, *found.returning, may_lift);
  if (!is_published && !returns_valid && !is_held_back && !may_return) return std::nullopt;
  ASSIGN_OR_RETURN(const Causes own, OwnCauses(row, id));
  if (returns_valid && !own.empty()) returning_.insert(id);
  if (row.status != RowStatus::kValid && !own.empty()) not_valid_.insert(id);
  const std::optional<Act> act = ActOfRow(*row.status, decision, !own.empty());
  if (!act || (act == Act::kRevoke && !is_held_back) || (act == Act::kReinstate && !may_lift)) return act;
  ASSIGN_OR_RETURN(StoredVersion stored,
                   act == Act::kReinstate ? ReadToMakeValid(vault_, id) : ReadStored(vault_, id));
  // The row of a revoked or erased record is left out. A request that named the record would lapse at once.
  if (is_held_back && stored.version.standing != Standing::kValid) return std::nullopt;
  if (act == Act::kRevoke) return act;
  StatusDecisions unused;
  stored.causes = AdmitLifting(stored, own, unused, Standing::kValid);
  if (stored.causes.empty() && !is_held_back && !may_return) return act;
  with_other_causes_[*act].ids.push_back(id);
  with_other_causes_[*act].lines.push_back(row.line);
  if (act == Act::kReinstate) remaining_.merge(stored.causes);
  return std::nullopt;
}

absl::StatusOr<bool> RowStatuses::WarnOfExpired(const ImportedRow& row, const Comparison& found,
                                                PublishSummary& summary) {
  const bool ends = row.status == RowStatus::kRevoked || row.status == RowStatus::kSuspended;
  // Without its names, nothing tells whether a valid row is the suspended person's, or another's with the same number.
  if (row.status == RowStatus::kValid && found.is_erased) {
    ASSIGN_OR_RETURN(const StoredVersion stored, ReadStored(vault_, found.newest.value_or(kNoRecord)));
    ASSIGN_OR_RETURN(const Causes own, source_.OwnAmong(stored.causes));
    return IsExpired(stored.version) && !own.empty();
  }
  if (!ends || found.known == Known::kNew) return false;
  ASSIGN_OR_RETURN(const std::vector<Bytes> shapes, vault_.shapes().NumberShapes(*row.record->type));
  std::vector<uint64_t> keys = OtherNumberKeys(vault_, *row.record, row.key, shapes);
  keys.push_back(vault_.search().NumberKey(*row.record->type, row.key));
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

void RowStatuses::Add(Act act, const ImportedRow& row, const Comparison& found, PublishSummary& summary) {
  changes_[act].ids.push_back(RecordOfRow(found));
  changes_[act].lines.push_back(row.line);
  ++summary.status_counts[act];
  if (summary.status_changes.size() == kMaxShown) return;
  summary.status_changes.push_back({row.line, changes_[act].ids.back(), act, {row.key, *row.record}});
  shown_.push_back(fmt::format("{}: {}", ActName(act), WhoseIs(*row.record, row.AsRegistered())));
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
  if (!not_lifted_.empty())
    summary.warnings.push_back(
        {"", kCaseOtherSource,
         std::string("These records stay suspended, because another source's table, or the row of a "
                     "duplicate, has suspended them.") +
             (source_.Questions("").empty() ? ""
                                            : " If that was this register with another mapping, say so in "
                                              "`symbolon records cases`, and publish again."),
         not_lifted_.size(), LinesText(not_lifted_).substr(sizeof "lines")});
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

absl::Status RowStatuses::AddToPlan(Act act, RecordId newest, StatusDecisions& statuses) {
  if (act == Act::kRevoke) {
    statuses.to_revoke.push_back(newest);
    return absl::OkStatus();
  }
  if (act == Act::kReinstate) {
    ASSIGN_OR_RETURN(const StoredVersion stored, ReadToMakeValid(vault_, newest));
    ASSIGN_OR_RETURN(const Causes own, source_.OwnAmong(stored.causes));

    AdmitLifting(stored, own, statuses);
    return PassToSurvivor(vault_, act, {newest, own}, statuses).status();
  }
  const CauseChange change{newest, {source_.cause()}};
  statuses.to_suspend.push_back(change);
  ASSIGN_OR_RETURN(const Version version, vault_.records().Get(newest));
  if (version.standing == Standing::kValid) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::optional<RecordId> survivor, CurrentSurvivorOf(vault_, newest));
  RETURN_IF_ERROR(PassToSurvivor(vault_, act, change, statuses).status());
  return survivor ? absl::OkStatus() : OpenCasesForSurvivors(vault_, newest);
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
      RETURN_IF_ERROR(AddToPlan(act, newest, statuses));
    }
    RETURN_IF_ERROR(step(ChangePlan{std::move(statuses)}).status());
    RETURN_IF_ERROR(concurrent.LetOthersWork());
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
