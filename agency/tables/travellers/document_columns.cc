#include "tables/travellers/document_columns.h"

#include <algorithm>
#include <cstdint>

namespace symbolon::office {
namespace {

using PartOfDocument = DocumentPart DocumentColumns::*;

// Either all such columns follow their numbers, or all stand before them. Both lists are sorted, and not empty.
void PairByPosition(const std::vector<DocumentColumns*>& documents, const std::vector<size_t>& columns,
                    PartOfDocument part) {
  const bool follow = columns.front() > documents.front()->number,
             lead = columns.back() < documents.back()->number;
  for (size_t i = 0; i < documents.size(); ++i) {
    const size_t own = documents[i]->number;
    const size_t first = follow ? own : (i > 0 ? documents[i - 1]->number : 0);
    const size_t end = follow ? (i + 1 < documents.size() ? documents[i + 1]->number : SIZE_MAX) : own;
    std::vector<size_t> beside = columns;
    std::erase_if(beside, [&](size_t column) { return column < first || column >= end; });
    // One "Issuing state" after two passports may be of either.
    const bool may_be_shared =
        follow && i > 0 && documents[i - 1]->heading.may_be_passport() && !(documents[i - 1]->*part).column;
    if ((follow || lead) && beside.size() == 1 && !may_be_shared) {
      (documents[i]->*part).column = beside[0];
    } else {
      (documents[i]->*part).candidates = columns;
    }
  }
}

// "Passport expiry" beside "Document number" is that document's, and so is "Expiry 2" beside "Second passport".
void ReadAsMeant(const std::vector<DocumentColumns>& documents, DocumentHeading& heading) {
  const auto is_its = [&](const DocumentColumns& one) { return one.heading.IsOfSamePaper(heading); };
  if (std::ranges::any_of(documents, is_its)) return;
  // Many papers have an expiry date, but hardly any other has an issuing state and no number.
  const bool is_general =
      heading.paper <= DocumentHeading::kDocument ||
      (heading.paper == DocumentHeading::kUnknown && heading.part == DocumentHeading::kState);
  if (!is_general) return;
  const auto passport = std::ranges::find_if(documents, [&](const DocumentColumns& one) {
    return one.heading.may_be_passport() && one.heading.ordinal == heading.ordinal;
  });
  const bool names_it = passport != documents.end() && (heading.may_be_passport() || heading.ordinal > 1);
  heading = names_it ? DocumentHeading{heading.part, passport->heading.paper, "", heading.ordinal}
                     : DocumentHeading{heading.part};
}

void AssignPart(const std::vector<DocumentHeading>& headings, DocumentHeading::Part which,
                PartOfDocument part, std::vector<DocumentColumns>& documents) {
  const auto columns_where = [&](const auto& fits) {
    std::vector<size_t> columns;
    for (size_t i = 0; i < headings.size(); ++i) {
      if (headings[i].part == which && fits(headings[i])) columns.push_back(i);
    }
    return columns;
  };
  std::vector<DocumentColumns*> lacking;
  for (DocumentColumns& document : documents) {
    if (which == DocumentHeading::kExpiry && document.heading.has_expiry) {
      document.expiry.column = document.number;
      continue;
    }
    std::vector<DocumentColumns*> alike;
    for (DocumentColumns& other : documents) {
      if (other.heading.IsOfSamePaper(document.heading)) alike.push_back(&other);
    }
    const std::vector<size_t> own =
        columns_where([&](const DocumentHeading& one) { return one.IsOfSamePaper(document.heading); });
    if (!own.empty() && alike.front() == &document) PairByPosition(alike, own, part);
    if (own.empty()) lacking.push_back(&document);
  }
  const std::vector<size_t> unnamed =
      columns_where([](const DocumentHeading& one) { return one.paper == DocumentHeading::kUnnamed; });
  // An unknown number, such as a lifeboat's, is a document's only if there are columns enough for it.
  if (unnamed.size() < 2)
    std::erase_if(lacking,
                  [](const DocumentColumns* one) { return one->heading.paper == DocumentHeading::kUnknown; });
  if (!unnamed.empty() && !lacking.empty()) return PairByPosition(lacking, unnamed, part);
  if (which != DocumentHeading::kExpiry) return;
  for (DocumentColumns* const document : lacking)
    document->expiry.candidates =
        columns_where([](const DocumentHeading& one) { return one.paper == DocumentHeading::kUnknown; });
}

}  // namespace

std::vector<DocumentColumns> GroupByDocument(std::vector<DocumentHeading> headings) {
  std::vector<DocumentColumns> documents;
  for (size_t i = 0; i < headings.size(); ++i) {
    if (headings[i].part == DocumentHeading::kNumber) documents.push_back({headings[i], i});
  }
  for (DocumentHeading& heading : headings) ReadAsMeant(documents, heading);
  AssignPart(headings, DocumentHeading::kKind, &DocumentColumns::kind, documents);
  AssignPart(headings, DocumentHeading::kState, &DocumentColumns::state, documents);
  AssignPart(headings, DocumentHeading::kExpiry, &DocumentColumns::expiry, documents);
  return documents;
}

}  // namespace symbolon::office
