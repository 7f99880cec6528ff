#pragma once
// Decodes what the lines of the audit log store as text.

#include <string>

#include "office/model/audit.h"

namespace symbolon::office {

// Decodes LogLine::records or LogLine::successors. A damaged text has no ids.
inline IdRanges RangesIn(const std::string& text) {
  return IdRanges::Parse(text).value_or(IdRanges());
}

// The detail of a suspension that a new version has only taken over from the version before it.
inline constexpr char kCarriedOver[] = "as the version before";
inline bool IsCarriedOver(const LogLine& line) {
  return line.detail == kCarriedOver;
}

}  // namespace symbolon::office
