#include "office/answers/confirm_changes.h"

#include <fmt/format.h>

#include "base/status_macros.h"
#include "office/publish/table_intent.h"
#include "office/vault/approvals/approval_use.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/cases/cases.h"
#include "office/vault/cases/run_memories.h"
#include "tables/record_rules.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostExamplesOfCase = 9;

// A case never changes, and its id is never used again.
Bytes ContentOfConfirmation(uint64_t case_id) {
  return fmt::format("{} {}", kCasePastLimit, case_id);
}

absl::StatusOr<Intent> IntentOfConfirmation(Vault& vault, const Case& question) {
  ASSIGN_OR_RETURN(const ChangesOfCase changes, ChangesOf(vault, question));
  const WaitingChanges& waiting = changes.waiting;
  Intent intent{.counts = {{Act::kCorrect, waiting.corrections},
                           {Act::kRevoke, waiting.revocations},
                           {Act::kReinstate, waiting.reinstatements}},
                .shown = waiting.Sentences(),
                .content = ContentOfConfirmation(question.id)};
  std::vector<RecordId> ids;
  for (const auto& [act, id, row] : changes.examples) {
    const absl::StatusOr<HeldRecord> held = vault.records().Record(id);
    if (absl::IsNotFound(held.status())) continue;
    RETURN_IF_ERROR(held.status());
    // A request that names a revoked version would lapse at once.
    if (held->standing != Standing::kValid || !vault.records().CheckMayChange(id).ok()) continue;
    ids.push_back(id);
    intent.shown.push_back(fmt::format("{}: {}{}", ActName(act), WhoseIs(held->record, held->AsRegistered()),
                                       row ? ChangedValuesText(held->record, row->record) : ""));
  }
  intent.records = IdRanges::Of(std::move(ids));
  return intent;
}

}  // namespace

absl::StatusOr<ChangesOfCase> ChangesOf(Vault& vault, const Case& question) {
  ASSIGN_OR_RETURN(const identity::RecordType* const type, TypeOfQuestion(question));
  ASSIGN_OR_RETURN(const RunMemory memory, RunMemories(vault, *type, question.office).Of(question.source));
  ChangesOfCase changes{WaitingChanges::Of(memory, *type)};
  std::map<uint64_t, Act> in_order;
  for (const WithheldChange& one : memory.withheld) {
    if (one.example != 0) in_order[one.example] = one.act;
  }
  for (const auto& [id, act] : in_order) {
    ASSIGN_OR_RETURN(const std::optional<Case> example, Cases(vault).Example(id));
    if (example) changes.examples.push_back({act, example->record, example->row});
    if (changes.examples.size() == kMostExamplesOfCase) break;
  }
  return changes;
}

bool ConfirmsChanges(const Intent& intent, uint64_t case_id) {
  return intent.act == Act::kPublish && (case_id == 0 ? intent.content.starts_with(kCasePastLimit)
                                                      : intent.content == ContentOfConfirmation(case_id));
}

absl::Status AnswerQuestionOfRun(Vault& vault, uint64_t now_ms, const Case& question, Case::State answer) {
  ASSIGN_OR_RETURN(const identity::RecordType* const type, TypeOfQuestion(question));
  const bool confirms = answer == Case::kAccepted;
  if (confirms) {
    ASSIGN_OR_RETURN(const Intent intent, IntentOfConfirmation(vault, question));
    RETURN_IF_ERROR(Approvals(vault, now_ms).Permit(intent));
  }
  const auto settle = [&](RunMemory& memory) -> absl::Status {
    RETURN_IF_ERROR(Cases(vault).Get(question.id).status());  // A later table may have replaced it.
    if (confirms) RETURN_IF_ERROR(UseUpApproval(vault, vault.log().author().request));
    RETURN_IF_ERROR(Cases(vault).Close(question, answer));
    for (WithheldChange& one : memory.withheld) {
      if (one.state == WithheldChange::kWaiting)
        one.state = confirms ? WithheldChange::kConfirmed : WithheldChange::kClosed;
    }
    // A later valid row must still lift what was suspended in place of a revocation.
    std::erase_if(memory.withheld, [](const WithheldChange& one) {
      return one.state == WithheldChange::kClosed && one.act != Act::kRevoke;
    });
    return Cases(vault).Remove(question.id);
  };
  return RunMemories(vault, *type, question.office).Change(question.source, settle).status();
}

}  // namespace symbolon::office
