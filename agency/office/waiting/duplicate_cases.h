#pragma once
// Presents the possible duplicates of an office's task list as cases. Earlier releases read that list, so it
// keeps its own table.

#include "office/executor/registrar.h"
#include "office/model/case.h"

namespace symbolon::office {

// The id of a pair's case is this offset plus the pair's id.
inline constexpr uint64_t kDuplicateCases = 1'000'000'000;
inline bool IsDuplicateCase(uint64_t id) {
  return id > kDuplicateCases;
}

// Fills `cases` up to `most` with the pairs that follow the case `after`, the newest first.
absl::Status AddDuplicateCases(Vault& vault, uint64_t after, size_t most, std::vector<Case>& cases);
// Keeps the survivor and revokes the other record, under the approval rules. Without a survivor, they are two people.
absl::Status AnswerDuplicateCase(Registrar& registrar, Vault& vault, uint64_t id,
                                 std::optional<AttestationNumber> survivor);

}  // namespace symbolon::office
