#pragma once
// Carries out the answers that suspend a source's replaced documents, and that lift the suspension by a returned row.

#include <absl/status/statusor.h>

#include <vector>

#include "office/executor/registrar.h"
#include "office/model/case.h"

namespace symbolon::office {

// Returns the documents that a case `replaced_documents` asks about, at most `most`.
absl::StatusOr<std::vector<RecordId>> DocumentsOfCase(Vault& vault, const Case& question, size_t most);

// Accepting the case suspends those documents, which may need an approval. Either answer takes them off the list.
absl::Status AnswerReplacedDocuments(Registrar& registrar, Vault& vault, const Case& question,
                                     Case::State answer);

// Answers a case `returned_row` by lifting the row's suspension. From now on, the source's rows count as absent only if no
// table within `days` has had them.
absl::Status LiftReturnedRow(Registrar& registrar, Vault& vault, const Case& question, uint64_t days);

}  // namespace symbolon::office
