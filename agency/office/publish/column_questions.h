#pragma once
// Keeps the question whether a column has a status open, from the table that raises it until the office answers it.

#include "office/publish/survey.h"

namespace symbolon::office {

// Loads the mapping, and adds what the actor's office has answered or left open since. `vault` may be null.
absl::StatusOr<Mapping> LoadMappingWithAnswers(const PublishOptions& options, Vault* vault);

// Adds those to a mapping that is loaded already.
absl::Status AddLaterAnswers(Vault& vault, Mapping& mapping);
bool HasOpenQuestion(const Mapping& mapping);
// Tells whether a table is the first since 0.3.0 remembered a mapping under this name. `mapping` needs its later answers.
absl::StatusOr<bool> IsFirstSinceUpgrade(Vault& vault, const Mapping& mapping, const std::string& name);

// A mapping of 0.3.0 says which columns have a status, but not what the others held then. So its first table shows what that answer
// covers: this moves those questions to Survey::answered. `vault` may be null.
absl::Status ApplyEarlierAnswer(Vault* vault, const Mapping& mapping, Survey& survey);

// Warns if the office's last table of this register had a status column that this one lacks.
absl::Status WarnOfVanishedStatus(Vault& vault, const Mapping& mapping, Survey& survey);

// Stores the survey's questions and answers. Call it before anything is published, so that no kill loses them.
absl::Status OpenColumnQuestions(Vault& vault, const PublishOptions& options, const Mapping& mapping,
                                 const Survey& survey);
// Closes the questions that the mapping answers, after a table was published with it.
absl::Status CloseColumnQuestions(Vault& vault, const Mapping& mapping, const Survey& survey);

}  // namespace symbolon::office
