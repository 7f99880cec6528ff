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

struct ChosenColumns {
  std::vector<ChosenDocument> documents;  // The main passport comes first.
  std::optional<ChosenDocument> second_reading{};
  bool is_second_evident = false;  // as in SecondReading
};

// Returns the columns of each table. Adds TravellerList::columns and the questions about them. An answer that names no
// column of its table gets a remark. It fails with InvalidArgument only if the table cannot be read without it.
absl::StatusOr<std::vector<ChosenColumns>> ChooseListColumns(const std::vector<ListTable>& tables,
                                                             const Answers& answers, TravellerList& list);

}  // namespace symbolon::office
