// Reads a table whose rows were published earlier, to find their records.
#pragma once

#include "office/publish/survey.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Like SurveyFile, but with the answers that doubts have got. A record may be older than the answer "none", so `check` must
// also try SurveyedRow::by_answers. The file is read twice if there is such an answer.
absl::StatusOr<Survey> SurveyPublished(Vault& vault, const std::string& file, const Mapping& mapping,
                                       const RowCheck& check);

}  // namespace symbolon::office
