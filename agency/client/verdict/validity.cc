#include "client/verdict/validity.h"

#include <string>

#include "client/time_text.h"
#include "identity/travel_documents.h"

namespace symbolon {

std::string_view ValidityOf(const identity::PresentationFacts& facts, uint64_t now_ms) {
  if (facts.record_type->name == "marriage") {
    int absent = 0;
    for (const auto& [slot, value] : facts.attributes) {
      if (!slot->name.starts_with("dissolution_")) continue;
      if (value) return "ended";
      ++absent;
    }
    return absent == 2 ? "" : "end_not_disclosed";
  }
  if (identity::FindSlot(*facts.record_type, "expiry_date") == nullptr || facts.expiry_is_checked) return "";
  Bytes last_day;
  for (const auto& [slot, value] : facts.attributes) {
    if (slot->name == "expiry_date" && !value) return "";
    if (slot->name == "expiry_date") last_day = *value;
    if (slot->name == "mrz" && value && last_day.empty())
      last_day = identity::ExpiryOfZone(*value, std::stoi(TimeText(now_ms)), facts.trait);
  }
  if (last_day.empty()) return "expiry_not_disclosed";
  return last_day < TimeText(now_ms).substr(0, 10) ? kHasExpired : "";
}

std::string_view ValidityWords(std::string_view validity) {
  if (validity == kHasExpired) return "EXPIRED";
  if (validity == "ended") return "THE MARRIAGE HAS ENDED";
  if (validity == "end_not_disclosed") return "it does not show whether the marriage has ended";
  return validity.empty() ? "" : "it does not show when it expires";
}

}  // namespace symbolon
