#include "office/model/listing.h"

#include <algorithm>

namespace symbolon::office {
namespace {

bool HasAnyVersion(const IdRanges& listed, std::span<const RecordId> record) {
  return std::ranges::any_of(record, [&](RecordId version) { return listed.Has(version); });
}

}  // namespace

bool Listing::Has(std::span<const RecordId> record) const {
  return HasAnyVersion(versions, record);
}

SlotSet Listing::StatedOf(std::span<const RecordId> record) const {
  SlotSet stated;
  if (Has(record)) stated.set();
  for (const auto& [slot, listed] : with_empty_cell) {
    if (HasAnyVersion(listed, record)) stated.set(slot % kStatedLater, slot >= kStatedLater);
  }
  return stated & ~unmapped;
}

}  // namespace symbolon::office
