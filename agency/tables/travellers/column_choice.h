#pragma once
// Chooses the columns from which each travel document on a passenger or crew list is read. Where the headings are
// ambiguous, it adds a question for the user, and applies the answer.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "tables/travellers/document_columns.h"
#include "tables/travellers/list_tables.h"

namespace symbolon::office {

struct ChosenDocument : DocumentColumns {
  // The default for rows that do not state the kind of document.
  ListedDocument::Kind usual_kind = ListedDocument::Kind::kPassport;
  // The issuing state for all rows, if the user has named one.
  std::string state_of_all{};
};

// Returns the documents of each table, with the main passport first. Adds TravellerList::columns and the questions
// about them. Fails with InvalidArgument if an answer names a column that its table does not have.
absl::StatusOr<std::vector<std::vector<ChosenDocument>>> ChooseListColumns(
    const std::vector<ListTable>& tables, const Answers& answers, TravellerList& list);

}  // namespace symbolon::office
