#include "client/verdict/validity.h"

#include <algorithm>
#include <string>
#include <utility>

#include "client/documents/claims.h"
#include "client/time_text.h"
#include "identity/travel_documents.h"

namespace symbolon {
namespace {

std::string_view ValidityOfMarriage(const identity::PresentationFacts& facts) {
  // This claim is left among the others only if it does not deny an end.
  if (std::ranges::count(facts.other_claims, documents::kMarriageEndedClaim,
                         &std::pair<std::string, std::string>::first) > 0)
    return "ended";
  int absent = 0;
  for (const auto& [slot, value] : facts.attributes) {
    if (!slot->name.starts_with("dissolution_")) continue;
    if (value) return "ended";
    ++absent;
  }
  return absent == 2 ? "" : "end_not_disclosed";
}

}  // namespace

std::string_view ValidityOf(const identity::PresentationFacts& facts, uint64_t now_ms) {
  if (facts.record_type->name == "marriage") return ValidityOfMarriage(facts);
  if (identity::FindSlot(*facts.record_type, "expiry_date") == nullptr || facts.expiry_is_checked) return "";
  Bytes last_day;
  for (const auto& [slot, value] : facts.attributes) {
    // A travel document always has an end. If this attribute lacks it, it may stand in the zone.
    if (slot->name == "expiry_date" && !value && slot->presence == identity::Presence::kOptional) return "";
    if (slot->name == "expiry_date" && value) last_day = *value;
    // A record may have an end although its zone has none.
    if (slot->name == "mrz" && value && last_day.empty() && !identity::LacksExpiry(*value))
      last_day = identity::ExpiryOfZone(*value, std::stoi(TimeText(now_ms)), facts.trait);
  }
  if (last_day.empty()) return "expiry_not_disclosed";
  return last_day < TimeText(now_ms).substr(0, 10) ? kHasExpired : "";
}

std::optional<PaperReason> ReasonOfValidity(std::string_view validity, bool accepts_expired) {
  if (validity == "ended") return PaperReason::kMarriageEnded;
  if (validity.empty() || accepts_expired) return std::nullopt;
  if (validity == kHasExpired) return PaperReason::kRecordExpired;
  return validity == "end_not_disclosed" ? PaperReason::kEndNotDisclosed : PaperReason::kExpiryNotDisclosed;
}

std::string_view ValidityWords(std::string_view validity) {
  if (validity == kHasExpired) return "EXPIRED";
  if (validity == "ended") return "THE MARRIAGE HAS ENDED";
  if (validity == "end_not_disclosed") return "it does not show whether the marriage has ended";
  return validity.empty() ? "" : "it does not show when it expires";
}

}  // namespace symbolon
