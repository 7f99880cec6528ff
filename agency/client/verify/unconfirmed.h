#pragma once
// Lists the printed lines of the built-in certificate layout that a QR code does not confirm. The verifier sees only
// the QR code, so it also lists lines that the genuine certificate omits because the record has no value for them.

#include <cstdint>
#include <string_view>
#include <vector>

#include "client/json.h"
#include "identity/verify_presentation.h"

namespace symbolon {

// How much of a line the QR code confirms.
enum class Confirmed : uint8_t {
  kNothing,
  kPart,   // such as the country in a place of birth
  kLatin,  // a name in Latin letters, but not as it was registered
};

struct UnconfirmedLine {
  std::string_view section;  // `section` and `label` are keys of identity/display/sections.h
  std::string_view label;
  Confirmed confirmed = Confirmed::kNothing;
  std::vector<std::string_view> attributes = {};  // the line's attributes that the QR code does not disclose
};

// Returns the unconfirmed lines in their order on the paper.
std::vector<UnconfirmedLine> UnconfirmedLines(const identity::PresentationFacts& facts);

// The fields `not_confirmed` and `proves_holder` of a verdict (docs/reference/json-output.md).
Json UnconfirmedJson(const identity::PresentationFacts& facts);

}  // namespace symbolon
