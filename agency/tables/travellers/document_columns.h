#pragma once
// Decides which columns of a passenger or crew list belong to which of a traveller's documents. The rules are pure.

#include <optional>
#include <vector>

#include "tables/travellers/headings.h"

namespace symbolon::office {

struct DocumentPart {
  std::optional<size_t> column{};
  std::vector<size_t> candidates{};  // If the headings leave the column in doubt, it is one of these or none.
};

struct DocumentColumns {
  DocumentHeading heading{};  // This is the heading of its number.
  size_t number = 0;
  DocumentPart kind{}, state{}, expiry{};
};

// Returns a document for each column with a number, from left to right. Another column belongs to the document that its
// heading names. If it names none, it belongs to the only document that lacks such a column, or else to the one that it stands
// beside. A document never gets a column that may be another's.
std::vector<DocumentColumns> GroupByDocument(std::vector<DocumentHeading> headings);

}  // namespace symbolon::office
