#pragma once
// Chooses the columns of each document on a list. It asks where the headings leave a doubt, and follows the answers.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "tables/travellers/document_columns.h"
#include "tables/travellers/list_tables.h"

namespace symbolon::office {

struct ChosenDocument : DocumentColumns {
  ListedDocument::Kind usual_kind =
      ListedDocument::Kind::kPassport;  // It applies where a row states no kind.
  std::string state_of_all{};           // An answer has named this state.
};

// Returns the documents of each table, with the main passport first. Adds TravellerList::columns and the questions about them.
// Fails with InvalidArgument if an answer names a column that its table does not have.
absl::StatusOr<std::vector<std::vector<ChosenDocument>>> ChooseListColumns(
    const std::vector<ListTable>& tables, const Answers& answers, TravellerList& list);

}  // namespace symbolon::office
