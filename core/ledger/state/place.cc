#include "ledger/state/place.h"

#include <algorithm>

namespace symbolon::ledger {

Place After(const Place& place, const EntryHeader& header) {
  return {place.index + 1, std::max(place.term, header.term), std::max(place.time_ms, header.time_ms),
          place.attestation_count + header.attestation_count, std::max(place.rules, header.rules)};
}

Place AfterMalformed(const Place& place) {
  Place next = place;
  ++next.index;
  return next;
}

EntryHeader NextHeader(const Place& place, uint64_t term, uint64_t now_ms, Kind kind,
                       uint32_t attestation_count, Bytes payload) {
  return {.rules = place.rules,
          .index = place.index + 1,
          .term = term,
          .time_ms = std::max(now_ms, place.time_ms),
          .kind = kind,
          .first_attestation_number = place.attestation_count,
          .attestation_count = attestation_count,
          .payload = std::move(payload)};
}

Verdict JudgePlace(const Place& place, const EntryHeader& header) {
  if (header.index != place.index + 1) return Verdict::kWrongIndex;
  if (header.term < place.term) return Verdict::kTermDecreased;
  if (header.time_ms < place.time_ms) return Verdict::kTimeDecreased;
  if (header.first_attestation_number != place.attestation_count)
    return Verdict::kWrongFirstAttestationNumber;
  if (header.rules < place.rules) return Verdict::kRulesDecreased;
  return Verdict::kAccepted;
}

}  // namespace symbolon::ledger
