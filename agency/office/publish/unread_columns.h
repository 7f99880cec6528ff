#pragma once
// Decides which changes of the columns that a mapping does not read are worth a warning.

#include "tables/proposal/column_changes.h"

namespace symbolon::office {

// Tells whether the change is part of an ordinary export, so that nobody is warned or asked. A word or a heading that
// speaks of a status never is.
bool IsOrdinaryChange(const Mapping& mapping, const ColumnChange& change);

}  // namespace symbolon::office
