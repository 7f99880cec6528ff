#pragma once
// The canonical form of any slot: the bytes of its value that are hashed.

#include "identity/canonical/date.h"
#include "identity/catalogue/catalogue.h"

namespace symbolon::identity {

// What a mapping file says about a column.
struct ValueOptions {
  DateFormat date_format;
  Calendar calendar = Calendar::kGregorian;
  std::string_view lang;  // ISO 639-1, of names in Cyrillic letters
  int current_year = 0;   // decides the century of a birth date in the format MRZ
};

// The canonical bytes of `raw` for `slot`. An empty result means that the value is absent. `raw` is
// hexadecimal for a kBytes slot. A kLatinName slot is treated alone: use CanonicalPersonName() for the names
// of a person. A reserved slot refuses every value with kUnexpectedValue. Pure and thread-safe.
Canonical<Bytes> CanonicalValue(const Slot& slot, ByteView raw, const ValueOptions& options = {});

// Whether CanonicalValue() can give these bytes for `slot`. Use it to check a value that comes from outside.
bool IsCanonical(const Slot& slot, ByteView value);

}  // namespace symbolon::identity
