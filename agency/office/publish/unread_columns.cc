#include "office/publish/unread_columns.h"

#include <absl/strings/str_split.h>

#include <algorithm>

#include "tables/proposal/status_shape.h"
#include "tables/text/column_meaning.h"
#include "tables/text/vocabulary.h"

namespace symbolon::office {
namespace {

// "Last edited by" and "updated_at" have the shape of a status: a few texts, or dates in some rows.
bool NamesEditing(const std::string& heading) {
  constexpr std::string_view kWords[] = {"EDITED",     "EDITOR",     "UPDATED", "MODIFIED", "CREATED",
                                         "ENTERED",    "EXPORTED",   "USER",    "USERNAME", "OPERATOR",
                                         "MODIFIE",    "SAISI",      "USUARIO", "OPERADOR", "UTILISATEUR",
                                         "MODIFICADO", "ACTUALIZADO"};
  const std::vector<std::string> words = absl::StrSplit(Folded(heading), ' ');
  return std::ranges::find_first_of(words, kWords) != words.end();
}

bool SpeaksOfStatus(const Mapping& mapping, const ColumnChange& change) {
  KnownColumn known = mapping.Known(change.column);
  known.codes.insert(StatusMapping::kAnyText);  // It covers all but the words for "not valid".
  return known.is_in_question || !CoversCodes(known.codes, change.codes) ||
         NamesCancellation(change.column) || NamesStatus(MeaningOf(change.column));
}

}  // namespace

bool IsOrdinaryChange(const Mapping& mapping, const ColumnChange& change) {
  if (SpeaksOfStatus(mapping, change)) return false;
  // Once a mapping has said where the status is, no other column is suspected for its shape.
  return !mapping.statuses.empty() || NamesEditing(change.column);
}

}  // namespace symbolon::office
