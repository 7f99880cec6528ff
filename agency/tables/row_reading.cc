#include "tables/row_reading.h"

#include <algorithm>

#include "identity/canonical/name_titles.h"
#include "tables/mapping.h"

namespace symbolon::office {
namespace {

struct ChangedSlot {
  const identity::Slot& slot;
  Bytes before, now;

  bool CompletesYear() const { return HoldsDate(slot) && before == now.substr(0, 4) + "-XX-XX"; }
  bool WasPublishedAsStated(const RowReading& reading) const {
    return reading.stated_dates.contains(slot.number) && reading.stated_dates.at(slot.number) == before;
  }
};

std::vector<ChangedSlot> ChangedSlots(const identity::Record& published, const identity::Record& row) {
  std::vector<ChangedSlot> changed;
  for (const identity::Slot& slot : row.type->slots) {
    const std::optional<Bytes>& before = published.values[slot.number];
    const std::optional<Bytes>& now = row.values[slot.number];
    if (before != now && slot.presence != identity::Presence::kDerived)
      changed.push_back({slot, before.value_or(""), now.value_or("")});
  }
  return changed;
}

bool LosesOnlyTitles(ChangedSlot name) {
  std::ranges::replace(name.before, '<', ' ');
  std::ranges::replace(name.now, '<', ' ');
  return identity::WithoutTitles(name.before) == name.now ||
         identity::WithoutTitles(name.before, /*keeps_dit=*/true) == name.now;
}

}  // namespace

bool RowReading::Explains(const identity::Record& published, const identity::Record& row) const {
  const auto is_explained = [&](const ChangedSlot& one) {
    const size_t number = one.slot.number;
    const bool is_latin = one.slot.type == identity::ValueType::kLatinName;
    // A Latin name stands two slots behind the one that it is derived from.
    if (is_latin && number >= 2 && may_be_new[number - 2] &&
        published.values[number - 2] != row.values[number - 2])
      return one.before.find(one.now) != Bytes::npos;
    if (!may_be_new[number]) return false;
    if (is_latin || one.slot.type == identity::ValueType::kName) return LosesOnlyTitles(one);
    // Any other value comes from the zone or the province, so a correction would have changed that too.
    return !HoldsDate(one.slot) || one.WasPublishedAsStated(*this);
  };
  return may_be_new.any() && std::ranges::all_of(ChangedSlots(published, row), is_explained);
}

bool RowReading::DiffersOnlyInPrecision(const identity::Record& published,
                                        const identity::Record& row) const {
  const auto is_equivalent = [&](const ChangedSlot& one) {
    if (!has_equivalent[one.slot.number]) return false;
    return HoldsDate(one.slot) ? one.CompletesYear() : one.before.starts_with(one.now);
  };
  return has_equivalent.any() && std::ranges::all_of(ChangedSlots(published, row), is_equivalent);
}

bool CompletesDate(const identity::Record& published, const identity::Record& row) {
  return std::ranges::any_of(ChangedSlots(published, row), &ChangedSlot::CompletesYear);
}

}  // namespace symbolon::office
