#pragma once
// What a person is asked about a table, at a terminal and at the desk alike. The type comes first, and alone. Then each
// column is shown with its samples, its reading and its choices. A job gets the proposal's questions instead.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "tables/proposal/column_choices.h"
#include "tables/proposal/proposal.h"
#include "tables/proposal/question.h"

namespace symbolon::office {

struct ReviewedColumn {
  enum class State : uint8_t {
    kSettled,  // The person has said it, or the table leaves no doubt.
    kGuessed,  // The person has to confirm `reading`. Until then, the proposal may lack it.
    kUnknown,  // The person has to choose.
  };
  std::string name{};
  std::vector<std::string> samples{};  // personal data
  State state = State::kSettled;
  ColumnChoice reading{};  // It has no words, because the proposal's fields and questions show those.
  std::vector<ColumnChoice> choices{};
  bool may_be_status = false;  // If so, passing over the column may publish a cancelled row as valid.
};

struct ColumnReview {
  bool asks_type = false;  // While this is set, the columns are read for a guessed type, so do not show them.
  std::vector<std::string> types;  // those that the agency may issue
  std::vector<ReviewedColumn> columns;
  // For PersonsAnswers::columns: they confirm every reading as it is shown, and leave the unknown columns out. Give them
  // before a change, if no column is open, so that the change raises no question about the others.
  std::vector<std::string> confirmation;
  // The proposal's questions that were answered for the person, who has to see them before anything is published.
  std::vector<Question> evident;
  // These columns are left out, as ColumnsWithoutProvinces explains.
  std::vector<std::string> without_provinces;
  std::string country;  // the agency's, in alpha-3; may be empty

  bool HasOpenColumn() const;
};

struct ReviewedProposal {
  Proposal proposal;
  ColumnReview review;
};

// Proposes with what the person has said, and with the answers that are then evident. It calls `propose` a few times.
// The columns take the place of the questions "unused" and "attribute". One of the latter needs an answer of its own
// only if it is still open when no column is, because the table then lacks the attribute.
absl::StatusOr<ReviewedProposal> ProposeToPerson(
    ProposalOptions options, const PersonsAnswers& said,
    const std::function<absl::StatusOr<Proposal>(const ProposalOptions&)>& propose);

}  // namespace symbolon::office
