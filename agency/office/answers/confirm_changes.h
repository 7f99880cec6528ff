#pragma once
// Shows and answers a case `past_limit`, which asks whether a source may make more changes than its limit allows.

#include <vector>

#include "office/model/approval.h"
#include "office/model/case.h"
#include "office/model/run_memory.h"
#include "office/vault/vault.h"

namespace symbolon::office {

struct ChangesOfCase {
  struct Example {
    Act act = Act::kCorrect;
    RecordId record{};
    std::shared_ptr<const HeldRecord> row{};  // the values after a correction
  };
  WaitingChanges waiting{};
  std::vector<Example> examples{};  // Check the access to each record before you show it.
};

absl::StatusOr<ChangesOfCase> ChangesOf(Vault& vault, const Case& question);
// Tells whether this is the intent to confirm the changes of that case, or with the id 0, of any.
bool ConfirmsChanges(const Intent& intent, uint64_t case_id = 0);

// Closes the case, and changes no record. Accepting it lets any later run of the source make these changes, and needs the
// approval that making them would need.
absl::Status AnswerQuestionOfRun(Vault& vault, uint64_t now_ms, const Case& question, Case::State answer);

}  // namespace symbolon::office
