#include "tables/row_reading.h"

#include <algorithm>

#include "tables/mapping.h"

namespace symbolon::office {

bool RowReading::Explains(const identity::Record& published, const identity::Record& row) const {
  return may_be_new.any() && std::ranges::all_of(row.type->slots, [&](const identity::Slot& slot) {
           const Bytes before = published.values[slot.number].value_or(""),
                       now = row.values[slot.number].value_or("");
           if (before == now || slot.presence == identity::Presence::kDerived) return true;
           // A Latin name stands two slots behind the one that it is derived from.
           const bool is_latin = slot.type == identity::ValueType::kLatinName;
           if (!may_be_new[slot.number] && !(is_latin && slot.number >= 2 && may_be_new[slot.number - 2]))
             return false;
           if (is_latin || slot.type == identity::ValueType::kName) return before.find(now) != Bytes::npos;
           return !HoldsDate(slot) || slot.name == "expiry_date" || before.starts_with(now.substr(0, 4));
         });
}

}  // namespace symbolon::office
