#include "client/judge/pairing.h"

#include <algorithm>

#include "identity/travel_documents.h"

namespace symbolon {
namespace {

// A wrong date of birth must not keep the two apart, because together they are red.
bool HasPassportOf(const seals::SealedDocument& visa, const passports::Zone& zone) {
  const seals::Differences found = seals::CompareWithPassport(visa, zone);
  return std::ranges::count(found.decisive, "passport_number") == 0 &&
         std::ranges::count(found.decisive, "passport_state") == 0;
}

bool IsPrintedBeside(const seals::CheckedSeal& seal, const passports::Zone& zone) {
  const passports::Zone& sealed = seal.document->zone;
  return seal.kind != "evisa" && (zone.kind == identity::kVisaKind) == seal.document->visa.has_value() &&
         zone.number == sealed.number && zone.issuing_state == sealed.issuing_state;
}

}  // namespace

Companions FindCompanions(const CheckedPaper& alone, bool compares_holder,
                          std::span<const passports::Zone> zones) {
  Companions found;
  const auto& facts = alone.result->facts;
  for (size_t i = 0; i < zones.size(); ++i) {
    const passports::Zone& zone = zones[i];
    if (!alone.seal) {
      if (compares_holder && facts && MatchHolder(*facts, zone).matches) found.passports.push_back(i);
    } else if (const auto& sealed = alone.seal->document) {
      if (IsPrintedBeside(*alone.seal, zone)) found.printed.push_back(i);
      if (sealed->visa && zone.kind != identity::kVisaKind && HasPassportOf(*sealed, zone))
        found.passports.push_back(i);
    }
  }
  return found;
}

std::optional<size_t> FindClosestPassport(const identity::PresentationFacts& certificate,
                                          std::span<const passports::Zone> zones,
                                          std::span<const size_t> candidates) {
  if (candidates.empty()) return std::nullopt;
  return std::ranges::min(candidates, {},
                          [&](size_t i) { return MatchHolder(certificate, zones[i]).differences.size(); });
}

bool LacksPassport(const CheckedPaper& paper) {
  if (!paper.seal) return paper.awaits_holder;
  return paper.seal->document && paper.seal->document->visa && !paper.seal->passport;
}

}  // namespace symbolon
