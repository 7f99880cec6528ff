#pragma once
// Shows and answers a case `past_limit`, which asks about the held rows of a source's tables.

#include <absl/status/statusor.h>

#include <memory>
#include <string>
#include <vector>

#include "office/executor/registrar.h"
#include "office/model/case.h"
#include "office/model/waiting_changes.h"

namespace symbolon::office {

struct ChangesOfCase {
  struct Example {
    std::string_view act;  // It is correct, revoke, reinstate, suspend or misfit.
    RecordId record{};
    std::shared_ptr<const HeldRecord> row{};  // the values of a correction or a misfit
  };
  WaitingChanges waiting{};
  std::vector<Example> examples{};  // Check the access to each record before you show it.
};

absl::StatusOr<ChangesOfCase> ChangesOf(Vault& vault, const Case& question);

// Each of the three answers closes the case, and needs the approvals of its effects.

// "The changes are right." Any later run of the source makes them without counting them. The changes that a watched folder
// has withheld are made at once.
absl::Status ConfirmChanges(Registrar& registrar, Vault& vault, const Case& question);
// "Keep the published values" of one attribute. It may be empty if the rows change only one. The next run counts the other
// changes afresh.
absl::Status KeepPublishedValues(Vault& vault, const Case& question, const std::string& attribute);
// "The table was wrong." Its rows are forgotten, and its provisional suspensions are lifted.
absl::Status DiscardChanges(Registrar& registrar, Vault& vault, const Case& question);

// These tell whether the intent is that of an answer to any case about a source, or to this one.
bool AnswersQuestionOfSource(const Intent& intent);
bool AnswersQuestion(const Intent& intent, const Case& question);
// Returns the Intent::content of an answer to a case about a source.
Bytes ContentOfAnswer(const Case& question, Case::State answer);

}  // namespace symbolon::office
