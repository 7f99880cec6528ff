#pragma once
// Decides whether a record may be committed. Its type requires some values, and every value must
// be canonical.

#include <vector>

#include "identity/canonical/reject.h"
#include "identity/record.h"

namespace symbolon::identity {

struct Finding {
  const Slot* slot;  // in the catalogue; never null
  RejectCode reason;
};

struct Findings {
  std::vector<Finding> errors;    // if there are any, the record must not be committed
  std::vector<Finding> warnings;  // kNeedsLatin: nobody can find the record without the document

  bool ok() const { return errors.empty(); }
};

// Finds kMissingValue in a required slot without a value, kNoName for a person without any name,
// kUnexpectedValue in a reserved slot, kNotCanonical, kMrzFormatMismatch and kBeforeBirth. Findings are in slot
// order. Pure.
Findings Validate(const Record& record);

}  // namespace symbolon::identity
