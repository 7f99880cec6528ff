#include "client/online/trait_tags.h"

#include <absl/time/civil_time.h>

#include <algorithm>
#include <string>

#include "identity/travel_documents.h"
#include "lookup/voprf.h"

namespace symbolon {
namespace {

// The first half of a date's tag says that it has one, so that no other record costs a search through all days.
constexpr size_t kHalfTag = sizeof(Digest) / 2;
constexpr std::string_view kEndsMarker = "ends";

const std::vector<std::string>& PossibleExpiryDates() {
  static const std::vector<std::string> all = [] {
    std::vector<std::string> days;
    for (absl::CivilDay day(1980); day.year() < 2100; ++day) days.push_back(absl::FormatCivilTime(day));
    return days;
  }();
  return all;
}

}  // namespace

Digest TagOfTrait(const Digest& trait_key, std::string_view trait) {
  Digest tag = lookup::TraitTag(trait_key, trait);
  if (std::ranges::count(identity::kTraits, trait) == 0)
    std::copy_n(lookup::TraitTag(trait_key, kEndsMarker).begin(), kHalfTag, tag.begin());
  return tag;
}

std::string_view TraitInTags(const Digest& trait_key, const std::vector<ledger::LookupTag>& tags) {
  const auto is_stated = [&](std::string_view trait) {
    return std::ranges::count(tags, TagOfTrait(trait_key, trait), &ledger::LookupTag::tag) > 0;
  };
  for (const std::string_view trait : identity::kTraits) {
    if (is_stated(trait)) return trait;
  }
  const Digest marker = lookup::TraitTag(trait_key, kEndsMarker);
  const auto has_date = [&](const ledger::LookupTag& one) {
    return View(one.tag).starts_with(View(marker).substr(0, kHalfTag));
  };
  if (std::ranges::none_of(tags, has_date)) return "";
  const auto day = std::ranges::find_if(PossibleExpiryDates(), is_stated);
  return day != PossibleExpiryDates().end() ? std::string_view(*day) : identity::kDatedTrait;
}

}  // namespace symbolon
