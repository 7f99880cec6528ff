#pragma once
// Derived slots let a holder disclose less than what they are computed from: that a person was 18 when a card
// was issued, instead of the birth date (docs/specification/records.md section 1).

#include "identity/record.h"

namespace symbolon::identity {

// Sets every derived slot of `record` from the other slots. A slot is absent if they do not tell its
// value. Pure.
inline void Derive(Record& record) {
  for (const Slot& slot : record.type->slots) {
    if (slot.formula) record.values[slot.number] = (*slot.formula)(record);
  }
}

}  // namespace symbolon::identity
