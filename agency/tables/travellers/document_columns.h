#pragma once
// Decides which columns of a passenger or crew list belong to which of a traveller's documents. The rules are pure.

#include <optional>
#include <vector>

#include "tables/travellers/headings.h"

namespace symbolon::office {

// The column that holds one detail of a document, such as its expiry date.
struct DocumentPart {
  std::optional<size_t> column{};
  // The possible columns, if the headings are ambiguous. It may be that none of them is right.
  std::vector<size_t> candidates{};
};

struct DocumentColumns {
  DocumentHeading heading{};  // the heading of the column with the document number
  // The index of that column.
  size_t number = 0;
  DocumentPart kind{}, state{}, expiry{};
};

// Returns one document for each column of document numbers, from left to right. Every other column is assigned to the
// document that its heading names. Failing that, it is assigned to the only document that lacks such a column, or else
// to the adjacent document. A column that could belong to several documents is not assigned.
std::vector<DocumentColumns> GroupByDocument(std::vector<DocumentHeading> headings);

}  // namespace symbolon::office
