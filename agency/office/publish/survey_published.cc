#include "office/publish/survey_published.h"

#include <algorithm>
#include <filesystem>
#include <ranges>

#include "base/status_macros.h"
#include "office/vault/cases/run_memories.h"

namespace symbolon::office {

absl::StatusOr<Survey> SurveyPublished(Vault& vault, const std::string& file, const Mapping& mapping,
                                       const RowCheck& check) {
  // An unnamed source changes with its mapping, and records change offices. So the answers of all sources count.
  RunMemory all;
  RETURN_IF_ERROR(
      ForEachRunMemory(vault, [&](const identity::RecordType& type, OfficeId, const RunMemory& memory) {
        if (type.name != mapping.type->name) return absl::OkStatus();
        for (const auto& [mark, answer] : memory.doubt_answers) {
          if (answer == DoubtAnswer::kNone || !all.doubt_answers.contains(mark))
            all.doubt_answers[mark] = answer;
        }
        return absl::OkStatus();
      }));
  const bool has_none =
      std::ranges::count(std::views::values(all.doubt_answers), DoubtAnswer::kNone) > 0 ||
      std::ranges::count(mapping.doubt_answers, DoubtAnswer::kNone, &StatedAnswer::answer) > 0;
  SurveyHooks hooks{.doubts = {.memory = &all}};
  Survey first;
  if (std::error_code ignored; has_none && !std::filesystem::is_other(file, ignored)) {
    ASSIGN_OR_RETURN(first, SurveyFile(
                                file, mapping, [](SurveyedRow&) { return std::string(); }, hooks));
  }
  hooks.doubts.late = first.doubts.late;
  return SurveyFile(file, mapping, check, hooks);
}

}  // namespace symbolon::office
