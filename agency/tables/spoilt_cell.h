#pragma once
// Detects cell values that a spreadsheet program has corrupted. All table readers use it.

#include <string_view>

#include "tables/mapping.h"

namespace symbolon::office {

// What a column is meant to hold. A number is an identifier, which may have letters.
enum class CellContent : uint8_t { kText, kNumber, kDate };

CellContent ContentOf(const identity::Slot& slot);

// Returns how the cell is corrupted, or nullopt if it is intact. `text` must be trimmed.
std::optional<identity::RejectCode> WhySpoilt(ByteView text, CellKind kind, CellContent content);

// Whether a spreadsheet has grouped the digits of a year that is part of a record's number, as in "2,022".
bool IsGroupedYear(ByteView text, std::string_view heading);

}  // namespace symbolon::office
