#pragma once
// Names and reports the doubts (tables/doubts.h) of a record that comes without a table. The Refusal::column of such a doubt
// is its attribute. All functions are pure.

#include <absl/status/status.h>

#include <span>
#include <string>
#include <vector>

#include "identity/validate.h"
#include "office/model/given_record.h"
#include "tables/row_mapper.h"

namespace symbolon::office {

Refusal DoubtOfFinding(const identity::Finding& finding);

// Tells whether `accepted` has the doubt's REASON or its ATTRIBUTE:REASON.
bool IsAcceptedDoubt(const Refusal& doubt, std::span<const std::string> accepted);

// Returns the doubts to give to Admit for `record`, whose reading had these warnings. `record` may since have got values
// from `published`, which is null for a new record.
std::vector<Refusal> DoubtsOfRecord(std::span<const Refusal> warnings, const identity::Record& record,
                                    ByteView number, const identity::Record* published);

// Returns the sentence of a refusal or a warning, without advice that needs a table.
std::string_view SentenceWithoutTable(identity::RejectCode code);
RecordProblem ProblemOfReading(const Refusal& problem);
// Adds one refusal for each doubt, which says how to accept it, and takes the place of its warning.
void RefuseForDoubts(std::span<const Refusal> doubts, RecordOutcome& outcome);

// Returns InvalidArgument with the first doubt as its reason. DoubtsOfError gives the refusals behind such an error, and
// none for any other.
absl::Status ErrorOfDoubts(std::span<const Refusal> doubts);
std::vector<RecordProblem> DoubtsOfError(const absl::Status& error);

}  // namespace symbolon::office
