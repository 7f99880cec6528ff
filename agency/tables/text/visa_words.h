#pragma once
// Parses the headings and cells that give a visa's conditions, such as the length of stay. All functions are pure.

#include <string>
#include <string_view>

#include "identity/canonical/reject.h"
#include "identity/catalogue/catalogue.h"

namespace symbolon::office {

// Returns the attribute of an eVisa that a heading names, or an empty text. `letters` is the heading in capitals,
// without accents, spaces and punctuation.
std::string_view VisaAttributeNamed(const std::string& letters);

// Whether the heading refers to the passport, so that the passport's dates are not mistaken for the visa's.
bool MentionsPassport(const std::string& letters);

// Returns the canonical value for the slot `entries` from texts such as "MULT" or "2", and for `stay_days` from "30
// days".
identity::Canonical<Bytes> VisaTermIn(const identity::Slot& slot, ByteView text);

}  // namespace symbolon::office
