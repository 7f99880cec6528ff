#pragma once
// Parses BER-TLV with definite lengths, the encoding of the files on a passport chip (ICAO Doc 9303-10). All results
// are views into the input.

#include <optional>

#include "base/bytes.h"

namespace symbolon::documents {

struct TlvElement {
  ByteView whole;  // tag, length and value
  ByteView value;
};

// Removes the first element from `bytes` and returns it. If that element is missing or incomplete, returns nullopt and
// leaves `bytes` unchanged.
std::optional<TlvElement> TakeTlv(ByteView& bytes);

// Returns the value of the first element with this tag, or an empty view if no element has it.
ByteView TlvValue(ByteView elements, ByteView tag);

}  // namespace symbolon::documents
