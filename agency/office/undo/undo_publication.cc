#include "office/undo/undo_publication.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/admission/admitter.h"
#include "office/admission/expired.h"
#include "office/admission/known.h"
#include "office/admission/survivor_cases.h"
#include "office/publish/kept_values.h"
#include "office/publish/survey_published.h"
#include "office/publish/table_intent.h"
#include "office/rules/admit.h"
#include "office/vault/approvals/approval_use.h"
#include "office/vault/cases/cases.h"
#include "office/vault/cases/run_memories.h"
#include "office/vault/records/filings.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/sources/lifted_grounds.h"
#include "office/vault/sources/mapping_store.h"
#include "office/vault/sources/publications.h"
#include "office/vault/sources/survivors.h"

namespace symbolon::office {
namespace {

// Somebody else may have got the number since, or an earlier release may have begun the record anew.
absl::StatusOr<bool> HasNewerRecord(Vault& vault, const StoredVersion& stored) {
  const HeldRecord& held = *stored.held;
  ASSIGN_OR_RETURN(const Bytes filed, Filings(vault).FiledNumber(stored.version.id, held.number));
  ASSIGN_OR_RETURN(const std::vector<Candidate> all,
                   CandidatesFor(vault, held.record, filed, {}, held.office));
  return std::ranges::any_of(all, [&](const Candidate& one) {
    const StoredVersion& other = one.stored;
    if (other.version.id <= stored.version.id || other.ending == Ending::kUndone) return false;
    return other.held ? other.held->number == filed : one.is_close;
  });
}

// A survivor gets a case, as it does when a table says the same of its duplicate.
absl::Status UpdateCasesOfSurvivor(Vault& vault, const StoredVersion& duplicate, bool suspends,
                                   const std::string& source) {
  CaseChanges cases;
  RETURN_IF_ERROR(AddCasesOfSurvivor(vault, duplicate.version.id,
                                     duplicate.held ? &duplicate.held->record : nullptr, {source},
                                     suspends ? RowStatus::kSuspended : RowStatus::kValid, cases));
  return cases.Apply(vault);
}

void AddToPreview(const StoredVersion& stored, const UndoDecision& decision, UndoPreview& preview) {
  bool is_listed = false;
  const auto add = [&](uint64_t& count, std::string_view word, std::optional<Act> act,
                       const std::string& changes = "") {
    is_listed = true;
    ++count;
    // Each act has its own limit, so that many undone corrections cannot hide a record that comes back.
    const uint64_t of_act = act ? ++preview.intent.counts[*act] : count;
    if (std::min(count, of_act) > kMaxShown) return;
    preview.examples.push_back({stored.version.id, word});
    preview.intent.shown.push_back(
        fmt::format("{}: {}{}", word,
                    stored.held ? WhoseIs(stored.held->record, stored.held->AsRegistered())
                                : "the expired record with attestation " + AttestationText(stored.version),
                    changes));
  };
  const bool is_valid = stored.version.standing == Standing::kValid;
  if (decision.revokes) return add(preview.revoked, "revoke", Act::kRevoke);
  if (decision.lacks_values) return add(preview.missing, "missing", std::nullopt);
  if (decision.next) {
    add(preview.restored, "restore", is_valid ? Act::kCorrect : Act::kReinstate,
        ChangedValuesText(stored.held->record, decision.next->record));
  }
  if (is_valid || decision.next) {
    if (decision.table_cause == true || decision.suspends_in_doubt)
      add(preview.suspended, "suspend", Act::kSuspend);
    if (decision.table_cause == false && stored.causes.size() == 1 && stored.deaths.empty() &&
        !decision.suspends_in_doubt)
      add(preview.reinstated, "reinstate", Act::kReinstate);
  }
  if (decision.suspends_in_doubt && preview.in_doubt.size() < kMaxShown)
    preview.in_doubt.push_back(AttestationText(stored.version));
  if (!is_listed) ++(stored.held ? preview.unchanged : preview.erased);
  if (decision.keeps_adoption) ++preview.kept_adoptions;
  if (decision.is_held) add(preview.held, "held", std::nullopt);
}

absl::Status NoteLostSurvivors(Vault& vault, const IdRanges& revoked, UndoPreview& preview) {
  if (revoked.count() == 0) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::vector<SurvivorLink> links, AllSurvivorLinks(vault));
  for (const SurvivorLink link : links) {
    ASSIGN_OR_RETURN(const RecordId survivor, vault.records().NewestVersionOf(link.survivor));
    if (!revoked.Has(survivor) || preview.without_survivor.size() == kMaxShown) continue;
    ASSIGN_OR_RETURN(const bool stands, IsStillDuplicate(vault, link));
    ASSIGN_OR_RETURN(const Access access, vault.records().AccessTo(link.duplicate));
    ASSIGN_OR_RETURN(const Version duplicate, vault.records().Get(link.duplicate));
    if (stands && access != Access::kHidden) preview.without_survivor.push_back(AttestationText(duplicate));
  }
  return absl::OkStatus();
}

// Each has the mark of a record's number, and that of one of its changed values.
using MarksOfChanges = std::set<std::pair<uint64_t, uint64_t>>;

void AddMarksOfChanges(const identity::Record& before, const HeldRecord& after, MarksOfChanges& all) {
  const uint64_t number = MarkOfNumber(after.number, after.record);
  for (const identity::Slot& slot : before.type->slots) {
    if (before.values[slot.number] != after.record.values[slot.number])
      all.emplace(number, MarkOfChangedValue(number, slot, before, after.record));
  }
}

// A held correction has no point once the undo has made all of it.
absl::Status DropHeldCorrections(Vault& vault, const Publication& undone, const MarksOfChanges& made) {
  if (made.empty()) return absl::OkStatus();
  const auto drop = [&](RunMemory& memory) {
    std::erase_if(memory.held, [&](const RowChange& row) {
      return row.kind == RowChange::kCorrection && !row.attributes.empty() &&
             std::ranges::all_of(row.attributes, [&](const auto& one) {
               return made.contains({row.number, one.mark});
             });
    });
    return absl::OkStatus();
  };
  return ForEachRunMemory(
      vault, [&](const identity::RecordType& type, OfficeId office, const RunMemory& memory) {
        if (type.name != undone.type->name || office != undone.office || memory.held.empty())
          return absl::OkStatus();
        return RunMemories(vault, type, office).Change(memory.source, drop).status();
      });
}

}  // namespace

struct Undoing::Case {
  StoredVersion stored;
  UndoDecision decision;
};

// A publication may have changed two versions of one record. Only the first of them gives a case.
absl::StatusOr<std::optional<Undoing::Case>> Undoing::Judge(RecordId id, Admitter& admitter) {
  ASSIGN_OR_RETURN(const RecordHistory history, Publications(vault_).HistoryForUndo(id));
  const auto first = std::ranges::find(history, publication_.number, &RecordEvent::publication);
  if (first == history.end() || first->version != id) return std::nullopt;
  ASSIGN_OR_RETURN(const RecordId newest, vault_.records().NewestVersionOf(id));
  ASSIGN_OR_RETURN(StoredVersion stored, ReadToMakeValid(vault_, newest));
  ASSIGN_OR_RETURN(const Access access, vault_.records().AccessTo(newest));
  if (publication_.is_handed_over && access != Access::kChange) return std::nullopt;
  if (access == Access::kHidden) {  // A refusal or a count would tell of it.
    has_hidden_ |= stored.held || IsExpired(stored.version);
    return std::nullopt;
  }
  if (!stored.held && !IsExpired(stored.version)) return Case{std::move(stored), {}};
  if (access != Access::kChange) {
    return WithReason(
        absl::FailedPreconditionError(
            "this publication has records of another office: ask a clerk of that office to undo it"),
        kReasonOtherOffice);
  }
  RETURN_IF_ERROR(vault_.records().CheckMayShow(newest));
  const auto row = earlier_.find(history[0].version);
  UndoDecision decision =
      DecideUndo(publication_.number, stored, history, row == earlier_.end() ? nullptr : &row->second,
                 publication_.source_name);
  if (decision.next) AdmitRenewal(stored, *decision.next);
  if (decision.next && stored.version.standing == Standing::kEnded) {
    ASSIGN_OR_RETURN(const bool is_superseded, HasNewerRecord(vault_, stored));
    if (is_superseded) return Case{std::move(stored), {}};
    Comparison known;
    known.returning = std::make_shared<const StoredVersion>(
        StoredVersion{.version = stored.version, .causes = stored.causes});
    ASSIGN_OR_RETURN(const Admission admission,
                     admitter.Judge(decision.next->record, decision.next->number, known, {}));
    MarkAdmitted(admission, *decision.next);
    decision.is_held = admission.waits();
    if (decision.is_held) decision.next.reset();
  }
  return Case{std::move(stored), std::move(decision)};
}

absl::Status Undoing::ReadEarlier(const PublishOptions& table) {
  ASSIGN_OR_RETURN(const Mapping mapping, LoadMapping(table));
  const auto take = [&](SurveyedRow& row) -> absl::StatusOr<std::string> {
    std::vector<Candidate> all;
    for (const OfficeId office : Filings(vault_).Lineage(*mapping.type, publication_.office)) {
      ASSIGN_OR_RETURN(auto some, CandidatesFor(vault_, *mapping.type, row.key, {}, office));
      std::ranges::move(some, std::back_inserter(all));
    }
    for (const Candidate& one : all) {
      ASSIGN_OR_RETURN(const RecordHistory history, Publications(vault_).HistoryOf(one.stored.version.id));
      const std::optional<ImportedRow>& whole = row.by_answers.with_all_cells;
      for (const ImportedRow* const reading :
           {static_cast<const ImportedRow*>(&row), whole ? &*whole : nullptr}) {
        if (reading == nullptr) continue;
        HeldRecord earlier{.number = row.key, .record = *reading->record, .written = row.written};
        if (DecideUndo(publication_.number, one.stored, history, &earlier).next)
          earlier_.emplace(history.at(0).version, std::move(earlier));
      }
    }
    return "";
  };
  ASSIGN_OR_RETURN(const Survey survey, SurveyPublished(vault_, table.file, mapping, take));
  if (survey.good > 0 || survey.refusals.empty()) return absl::OkStatus();
  return absl::InvalidArgumentError(
      fmt::format("the earlier table does not fit this mapping: {}", survey.refusals[0].Text()));
}

absl::StatusOr<UndoPreview> Undoing::Preview() {
  UndoPreview preview;
  if (publication_.state == Publication::kUndone) return preview;
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids, Publications(vault_).VersionsOf(publication_.number));
  preview.intent.shown = {fmt::format("publication {}: {}", publication_.number, publication_.name)};
  std::vector<RecordId> records, revoked;
  Admitter admitter(vault_, Admitter::kFewRecords, publication_.number);
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const std::optional<Case> one, Judge(id, admitter));
    if (!one) continue;
    AddToPreview(one->stored, one->decision, preview);
    if (one->decision.revokes) revoked.push_back(one->stored.version.id);
    if (one->stored.held || IsExpired(one->stored.version)) records.push_back(one->stored.version.id);
  }
  RETURN_IF_ERROR(NoteLostSurvivors(vault_, IdRanges::Of(std::move(revoked)), preview));
  preview.intent.records = IdRanges::Of(std::move(records));
  ASSIGN_OR_RETURN(const std::vector<RowHold> holds, RecoveryNotes(vault_).Holds());
  if (preview.restored == 0 || std::ranges::count(holds, publication_.type->type, &RowHold::record_type) == 0)
    return preview;
  return WithReason(absl::FailedPreconditionError(
                        "these records may have returned and ended again in a batch that the vault "
                        "has lost. Decide about that first: symbolon records waiting"),
                    kNeedsDecision);
}

// Suspensions begin first and end last, so that no version is valid in between.
absl::Status Undoing::UndoSome(std::span<const RecordId> ids, const ApplyStep& step) {
  ChangePlan plan{.keep_until_ms = kKeptForEver};  // Each new version inherits a later date from its record.
  StatusDecisions last;
  MarksOfChanges changed;
  Admitter admitter(vault_, Admitter::kFewRecords, publication_.number);
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(std::optional<Case> one, Judge(id, admitter));
    if (!one) continue;
    auto& [stored, decision] = *one;
    is_complete_ &= !decision.lacks_values;
    if (decision.table_cause && stored.version.standing != Standing::kValid)
      RETURN_IF_ERROR(UpdateCasesOfSurvivor(vault_, stored, *decision.table_cause, publication_.source_name));
    if (decision.revokes) plan.statuses.to_revoke.push_back(stored.version.id);
    if (decision.table_cause == true) {
      ASSIGN_OR_RETURN(const Cause::Kind ground, LiftedGround(vault_, publication_.number, id));
      plan.statuses.to_suspend.push_back(
          {stored.version.id, {Cause::OfTable(publication_.source_name, ground)}});
    }
    if (decision.suspends_in_doubt)
      plan.statuses.to_suspend.push_back({stored.version.id, {Cause{Cause::kUnknown}}});
    if (!decision.other_tables.empty())
      plan.statuses.to_suspend.push_back({stored.version.id, decision.other_tables});
    Standing afterwards = decision.next ? Standing::kValid : stored.version.standing;
    if (decision.revokes) afterwards = Standing::kEnded;
    if (decision.table_cause == false)
      AdmitLifting(stored, {Cause::OfTable(publication_.source_name)}, last, afterwards);
    plan.keep_until_ms = std::min(plan.keep_until_ms, decision.next ? stored.keep_until_ms : kKeptForEver);
    if (!decision.next) continue;
    AddMarksOfChanges(stored.held->record, *decision.next, changed);
    plan.to_attest.push_back(*std::move(decision.next));
  }
  RETURN_IF_ERROR(step(std::move(plan)).status());
  RETURN_IF_ERROR(DropHeldCorrections(vault_, publication_, changed));
  for (CauseChange& lifted : last.to_reinstate) {
    ASSIGN_OR_RETURN(lifted.id, vault_.records().NewestVersionOf(lifted.id));
  }
  return step(ChangePlan{std::move(last)}).status();
}

absl::Status Undoing::CarryOut(Registrar& registrar, const UndoPreview& preview,
                               const std::function<void(uint64_t done, uint64_t total)>& on_progress) {
  return Executor(registrar).ApplyInSteps(preview.intent, [&](const ApplyStep& step) -> absl::Status {
    RETURN_IF_ERROR(
        Executor::ApplyLocal(vault_, PublicationPlan{publication_.number, Publication::kUndoing}));
    ASSIGN_OR_RETURN(const std::vector<RecordId> ids, Publications(vault_).VersionsOf(publication_.number));
    Author author = vault_.log().author();
    author.publication = Author::kUndoing;
    const OfficeLog::As as(vault_.log(), std::move(author));
    for (size_t done = 0; done < ids.size(); done += ledger::kMaxStatusChanges) {
      on_progress(done, ids.size());
      RETURN_IF_ERROR(
          Executor(registrar).FinishPending().status());  // whoever has had the turn may have been killed
      RETURN_IF_ERROR(UndoSome(
          std::span(ids).subspan(done, std::min<size_t>(ids.size() - done, ledger::kMaxStatusChanges)),
          step));
      RETURN_IF_ERROR(registrar.LetOthersWork());
    }
    RETURN_IF_ERROR(Cases(vault_).EndRowsOf(publication_.number));
    RETURN_IF_ERROR(MappingStore(vault_).ForgetReadingOf(publication_.office, publication_.number));
    if (!is_complete_) return absl::OkStatus();
    // An undone publication cannot be undone again, so nothing else would end its request.
    return FinishApproved(vault_, vault_.log().author().request, [&] {
      return has_hidden_ || publication_.is_handed_over
                 ? Publications(vault_).NoteVisibleUndone(publication_)
                 : Executor::ApplyLocal(vault_, PublicationPlan{publication_.number, Publication::kUndone});
    });
  });
}

}  // namespace symbolon::office
