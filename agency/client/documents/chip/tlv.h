#pragma once
// BER-TLV with definite lengths, in which the files of a chip are written (ICAO Doc 9303-10). Nothing is copied:
// all results lie within the argument.

#include <optional>

#include "base/bytes.h"

namespace symbolon::documents {

struct TlvElement {
  ByteView whole;  // begins with the bytes of the tag
  ByteView value;
};

// Takes one element off the front. If no complete one is there, returns nullopt and leaves `bytes` unchanged.
std::optional<TlvElement> TakeTlv(ByteView& bytes);

// Returns the value of the first of these elements that has the tag. Empty if there is none.
ByteView TlvValue(ByteView elements, ByteView tag);

}  // namespace symbolon::documents
