#pragma once
// A table can raise the question whether one of its columns holds a status. These functions keep that question open until
// the office answers it.

#include "office/publish/survey.h"

namespace symbolon::office {

// Loads the mapping, and adds what the actor's office has answered or left open since. `vault` may be null.
absl::StatusOr<Mapping> LoadMappingWithAnswers(const PublishOptions& options, Vault* vault);

// Adds the office's later answers and open questions to a mapping that is loaded already.
absl::Status AddLaterAnswers(Vault& vault, Mapping& mapping);
bool HasOpenQuestion(const Mapping& mapping);
// Tells whether a table is the first since release 0.3.0 stored a mapping under this name. Call AddLaterAnswers first.
absl::StatusOr<bool> IsFirstSinceUpgrade(Vault& vault, const Mapping& mapping, const std::string& name);

// Moves the questions that a mapping of release 0.3.0 has already answered to Survey::answered. Such a
// mapping names the status columns, but not what the others held, so its first table since the upgrade is
// taken to show that. `vault` may be null.
absl::Status ApplyEarlierAnswer(Vault* vault, const Mapping& mapping, Survey& survey);

// Warns if the office's last table of this register had a status column that this one lacks.
absl::Status WarnOfVanishedStatus(Vault& vault, const Mapping& mapping, Survey& survey);

// Stores the survey's questions and answers. Call it before anything is published, so that no crash loses them.
absl::Status OpenColumnQuestions(Vault& vault, const PublishOptions& options, const Mapping& mapping,
                                 const Survey& survey);
// Closes the questions that the mapping answers, after a table was published with it.
absl::Status CloseColumnQuestions(Vault& vault, const Mapping& mapping, const Survey& survey);

}  // namespace symbolon::office
