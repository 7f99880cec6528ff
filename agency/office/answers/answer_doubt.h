// Shows and answers a case `doubt`, which asks about all rows of a source that one doubt about one column holds.
#pragma once

#include <absl/status/statusor.h>

#include "office/model/case.h"
#include "office/model/table_outcome.h"
#include "office/vault/vault.h"
#include "tables/doubts.h"

namespace symbolon::office {

// Returns the question, with the examples that the actor may see.
absl::StatusOr<DoubtQuestion> DescribeDoubt(Vault& vault, const Case& question);

// Stores the answer with the source, and closes the case. The rows take effect when their table is published again.
absl::Status AnswerDoubt(Vault& vault, const Case& question, DoubtAnswer answer);

}  // namespace symbolon::office
