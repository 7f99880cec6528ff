#pragma once
// If a table's column may hold a status such as "revoked", the office is asked about it. These functions store each
// question until the office answers it. A Survey is the result of the first pass over a table.

#include "office/publish/survey.h"

namespace symbolon::office {

// Loads the mapping, and adds the answers and open questions that the user's office has stored since the mapping was
// written. `vault` may be null.
absl::StatusOr<Mapping> LoadMappingWithAnswers(const PublishOptions& options, Vault* vault);

// Adds the office's later answers and open questions to a mapping that is loaded already.
absl::Status AddLaterAnswers(Vault& vault, Mapping& mapping);
bool HasOpenQuestion(const Mapping& mapping);
// Tells whether release 0.3.0 stored a mapping called `name`, and no table has been checked against that mapping since
// the upgrade. Returns false while a question is open. Call AddLaterAnswers first.
absl::StatusOr<bool> IsFirstSinceUpgrade(Vault& vault, const Mapping& mapping, const std::string& name);

// Moves the questions that a mapping of release 0.3.0 has already answered to Survey::answered. That release stored
// which columns hold a status, but not the values of the other columns. So the first table after the upgrade is assumed
// to have the values that the user saw then. `vault` may be null.
absl::Status ApplyEarlierAnswer(Vault* vault, const Mapping& mapping, Survey& survey);

// Returns a warning for each column of statuses that the office's last table of this register had, and that is not among
// `columns`. It lasts while its doubt is open in `memory`.
absl::StatusOr<std::vector<Refusal>> WarningsOfVanishedStatus(Vault& vault, const Mapping& mapping,
                                                              const RunMemory& memory,
                                                              const std::vector<std::string>& columns);

// Stores the survey's questions and answers. Call it before anything is published, so that no crash loses them.
absl::Status OpenColumnQuestions(Vault& vault, const PublishOptions& options, const Mapping& mapping,
                                 const Survey& survey);
// Closes the questions that the mapping answers, after a table was published with it.
absl::Status CloseColumnQuestions(Vault& vault, const Mapping& mapping, const Survey& survey);

}  // namespace symbolon::office
