#pragma once
// What a verdict does not cover: the lines of the built-in certificate that the code does not confirm. The verifier sees
// only the code, so a line is named also if the record has no value for it and the genuine paper leaves it out.

#include <cstdint>
#include <string_view>
#include <vector>

#include "client/json.h"
#include "identity/verify_presentation.h"

namespace symbolon {

enum class Confirmed : uint8_t {
  kNothing,
  kPart,   // such as the country in a place of birth
  kLatin,  // a name in Latin letters, but not as it was registered
};

struct UnconfirmedLine {
  std::string_view section;  // both are keys of identity/display/sections.h
  std::string_view label;
  Confirmed confirmed = Confirmed::kNothing;
  std::vector<std::string_view> attributes = {};  // those of the line that the code does not show
};

// Returns the unconfirmed lines in their order on the paper.
std::vector<UnconfirmedLine> UnconfirmedLines(const identity::PresentationFacts& facts);

// The fields `not_confirmed` and `proves_holder` of a verdict (docs/reference/json-output.md).
Json UnconfirmedJson(const identity::PresentationFacts& facts);

}  // namespace symbolon
