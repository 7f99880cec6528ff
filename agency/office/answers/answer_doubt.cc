#include "office/answers/answer_doubt.h"

#include <algorithm>

#include "base/status_macros.h"
#include "office/publish/table_doubts.h"
#include "office/rules/jurisdiction.h"
#include "office/vault/cases/cases.h"
#include "office/vault/cases/run_memories.h"

namespace symbolon::office {

absl::StatusOr<DoubtQuestion> DescribeDoubt(Vault& vault, const Case& question) {
  ASSIGN_OR_RETURN(const RunMemory memory, MemoryOfQuestion(vault, question));
  ASSIGN_OR_RETURN(const OpenDoubt* const doubt, DoubtOfQuestion(vault, memory, question));
  DoubtQuestion shown = QuestionOfDoubt(*doubt);
  shown.examples.emplace();
  for (const uint64_t id : doubt->examples) {
    ASSIGN_OR_RETURN(const std::optional<Case> example, Cases(vault).Example(id));
    if (!example || !example->row || !MaySee(vault.log().actor(), *example->row)) continue;
    const DoubtQuestion::Example one{std::strtoull(example->origin.c_str(), nullptr, 10),
                                     WhoseIs(example->row->record, example->row->AsRegistered()),
                                     example->evidence};
    if (std::ranges::count(*shown.examples, one.whose, &DoubtQuestion::Example::whose) == 0)
      shown.examples->push_back(one);
  }
  return shown;
}

absl::Status AnswerDoubt(Vault& vault, const Case& question, DoubtAnswer answer) {
  ASSIGN_OR_RETURN(const identity::RecordType* const type, TypeOfQuestion(question));
  const auto settle = [&](RunMemory& memory) -> absl::Status {
    ASSIGN_OR_RETURN(const OpenDoubt* const doubt, DoubtOfQuestion(vault, memory, question));
    RETURN_IF_ERROR(
        Cases(vault).Close(question, answer == DoubtAnswer::kLeaveOut ? Case::kDismissed : Case::kAccepted));
    std::map<uint32_t, uint32_t> places;
    for (const auto& [checksum, table] : doubt->tables) {
      places[checksum] = static_cast<uint32_t>(memory.held_tables.size());
      memory.held_tables.push_back(table);
    }
    for (const OpenDoubt::Row& row : doubt->rows) {
      memory.doubt_answers[row.MarkForAnswer(doubt->reason, answer)] = answer;
      if (answer == DoubtAnswer::kReal && RuleOfDoubt(doubt->reason).needs_person)
        memory.doubt_answers[MarkOfRealRecord(*type, row.number, doubt->reason)] = answer;
      // A day's differences do not come again by themselves, so a case asks for their table if the next one lacks them.
      if (answer != DoubtAnswer::kLeaveOut)
        memory.held.push_back({.number = row.number,
                               .kind = RowChange::kNewRow,
                               .values = row.table,
                               .state = RowChange::kReleased,
                               .table = places.at(row.table)});
    }
    return Cases(vault).Remove(question.id);
  };
  return RunMemories(vault, *type, question.office).Change(question.source, settle).status();
}

}  // namespace symbolon::office
