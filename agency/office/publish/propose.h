#pragma once
// Looks at a registry's table, and proposes how its columns become attributes (tables/proposal).

#include <absl/status/statusor.h>

#include <optional>
#include <string>

#include "client/json.h"
#include "office/model/stored_mapping.h"
#include "office/model/table_outcome.h"
#include "tables/proposal/column_review.h"
#include "tables/proposal/proposal.h"

namespace symbolon::office {

// Spares the later proposals of one dialogue the reading of the whole file.
struct KeptSample {
  std::optional<TableSample> table;
  Answers read_with;  // the answers about the sheet and the encoding
};

// What the office has published before (remembered.h) counts more than a guess. `vault` has its later answers.
// Fails with the reason "bad_encoding" if nothing names the encoding of a file that is not UTF-8.
absl::StatusOr<Proposal> ProposeForFile(const std::string& file, ProposalOptions options,
                                        const StoredMappings& remembered = {}, class Vault* vault = nullptr,
                                        KeptSample* kept = nullptr);

// Returns the question that a person gets after that refusal, if an answer can help.
absl::StatusOr<std::optional<Question>> EncodingQuestionOf(const std::string& file);

inline constexpr size_t kRecordsShown = 3;
// Returns the first kRecordsShown records of the table. It reads at most a thousand rows.
absl::StatusOr<std::vector<NumberedRecord>> FirstRecords(const std::string& file, const Mapping& mapping);

Json ToJson(const Question& question);
// All that a page needs to show the proposal. It has cells of the table, which are personal data: only for the person who has
// the table.
Json ToJson(const Proposal& proposal);
Json ToJson(const ColumnReview& review);

}  // namespace symbolon::office
