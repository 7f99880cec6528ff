#pragma once
// Names the lines of a table in messages.

#include <cstdint>
#include <span>
#include <string>

#include "office/model/table_outcome.h"

namespace symbolon::office {

// Returns a text such as "lines 2, 5, ...", with at most 20 numbers.
std::string LinesText(std::span<const uint64_t> lines);

// Returns the warning or refusal that concerns the whole rows on these lines.
ReasonSum SumOfLines(std::string reason, std::string sentence, std::span<const uint64_t> lines);

}  // namespace symbolon::office
