#include "office/answers/status_answers.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "office/admission/known.h"
#include "office/admission/people_check.h"
#include "office/answers/confirm_changes.h"
#include "office/executor/executor.h"
#include "office/rules/admit.h"
#include "office/rules/unapplied_case.h"
#include "office/vault/cases/cases.h"
#include "office/vault/cases/replaced_documents.h"
#include "office/vault/cases/run_memories.h"

namespace symbolon::office {

absl::StatusOr<std::vector<RecordId>> DocumentsOfCase(Vault& vault, const Case& question, size_t most) {
  ASSIGN_OR_RETURN(const RunMemory memory, MemoryOfQuestion(vault, question));
  return DocumentsInForce(vault, memory.replaced, most);
}

absl::Status AnswerReplacedDocuments(Registrar& registrar, Vault& vault, const Case& question,
                                     Case::State answer) {
  ASSIGN_OR_RETURN(const identity::RecordType* const type, TypeOfQuestion(question));
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids, DocumentsOfCase(vault, question, SIZE_MAX));
  // A document that is suspended now stays on the list, because a clerk may reinstate it.
  const auto forget = [&](RunMemory& memory) -> absl::Status {
    RETURN_IF_ERROR(Cases(vault).Close(question, answer));
    for (const RecordId id : std::exchange(memory.replaced, {})) {
      ASSIGN_OR_RETURN(const RecordId newest, vault.records().NewestVersionOf(id));
      if (!std::ranges::binary_search(ids, newest)) memory.replaced.insert(id);
    }
    return Cases(vault).Remove(question.id);
  };
  const auto close = [&] {
    return RunMemories(vault, *type, question.office).Change(question.source, forget).status();
  };
  if (answer == Case::kDismissed) return close();
  const Intent intent{
      .counts = {{Act::kSuspend, ids.size()}},
      .records = IdRanges::Of(ids),
      .shown = {fmt::format("The source \"{}\" has published renewals of these documents.", question.source)},
      .content = ContentOfAnswer(question, answer)};
  return Executor(registrar).ApplyInSteps(intent, [&](const ApplyStep& step) {
    for (size_t first = 0; first < ids.size(); first += ledger::kMaxStatusChanges) {
      StatusDecisions statuses;
      for (size_t i = first; i < std::min<size_t>(ids.size(), first + ledger::kMaxStatusChanges); ++i)
        statuses.to_suspend.push_back({ids[i], {Cause::OfReplacement()}});
      RETURN_IF_ERROR(step(ChangePlan{std::move(statuses)}).status());
    }
    return close();
  });
}

absl::Status LiftReturnedRow(Registrar& registrar, Vault& vault, const Case& question, uint64_t days) {
  ASSIGN_OR_RETURN(const StoredVersion stored, ReadToMakeValid(vault, question.record));
  StatusDecisions statuses;
  AdmitLifting(stored, {Cause::OfTable(question.source)}, statuses);
  const Intent intent{.counts = {{Act::kReinstate, 1}},
                      .records = IdRanges::Span(question.record, 1),
                      .shown = {fmt::format("The source \"{}\" sends all parts of its list within {} days.",
                                            question.source, days)},
                      .content = ContentOfAnswer(question, Case::kAccepted)};
  const auto note_days = [&](RunMemory& memory) {
    memory.parts_days = days;
    // The clerk has decided against this row, so its next repetition asks nothing.
    const Case overruled{.reason = kCaseEndedElsewhere,
                         .record = question.record,
                         .evidence = question.evidence,
                         .origin = OriginOfUnapplied(question.origin, 0, NotApplied::kOverruled),
                         .state = Case::kDismissed};
    RETURN_IF_ERROR(Cases(vault).Withdraw(overruled));
    return Cases(vault).Open(overruled);
  };
  // The case goes with the suspension, so that comes last.
  return Executor(registrar).ApplyInSteps(intent, [&](const ApplyStep& step) {
    RETURN_IF_ERROR(RunMemories(vault, *stored.held->record.type, question.office)
                        .Change(question.source, note_days)
                        .status());
    RETURN_IF_ERROR(step(ChangePlan{std::move(statuses)}).status());
    return Cases(vault).Close(question, Case::kAccepted);
  });
}

}  // namespace symbolon::office
