#include "office/rules/adoption.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/error_reason.h"
#include "office/model/by_hand.h"
#include "office/rules/correct.h"

namespace symbolon::office {
namespace {

using identity::Slot;

// Returns "mother_" for mother_given_name, and an empty text for the attributes of a record's only subject.
std::string_view PersonOf(const Slot& slot) {
  for (const std::string_view prefix : {"mother_", "father_", "spouse_", "party_1_", "party_2_"}) {
    if (slot.name.starts_with(prefix)) return prefix;
  }
  return "";
}

// A relative is replaced as a whole. A subject keeps their birth and the names that do not change, but a personal number
// or a further name would lead to the former identity.
bool BelongsToReplaced(const Slot& slot, const Slot& changed) {
  const std::string_view person = PersonOf(slot);
  if (person != PersonOf(changed)) return false;
  if (!person.empty() && !person.starts_with("party_")) return true;
  if (!HoldsName(changed)) return false;
  const auto without_script = [](std::string_view name) { return name.substr(0, name.find("_latin")); };
  const std::string_view name = without_script(slot.name).substr(person.size());
  const bool is_further_name = HoldsName(slot) && name != "family_name" && name != "given_name";
  return name == "personal_number" || is_further_name ||
         without_script(slot.name) == without_script(changed.name);
}

std::vector<std::string_view> Leftovers(const identity::Record& record, SlotSet changed, SlotSet stated) {
  const std::vector<std::string_view> following = LatinThatFollows(record);
  std::vector<std::string_view> names;
  for (const Slot& slot : record.type->slots) {
    if (!record.values[slot.number] || changed[slot.number] || stated[slot.number] ||
        slot.presence == identity::Presence::kDerived || std::ranges::count(following, slot.name) > 0)
      continue;
    const auto replaces_it = [&](const Slot& other) {
      return changed[other.number] && BelongsToReplaced(slot, other);
    };
    if (std::ranges::any_of(record.type->slots, replaces_it)) names.push_back(slot.name);
  }
  return names;
}

SlotSet ChangedByHand(const HeldRecord& held) {
  SlotSet changed;
  if (!held.by_hand) return changed;
  for (const auto& [slot, former] : held.by_hand->before)
    changed[slot] = former != HashOfValue(held.record, slot);
  return changed;
}

}  // namespace

// A clerk may have begun the adoption as an ordinary correction.
std::vector<std::string_view> LeftoversOfAdoption(const HeldRecord& before, const identity::Record& after,
                                                  const std::vector<std::string>& settings) {
  SlotSet changed = before.former.is_confidential ? SlotSet() : ChangedByHand(before), stated;
  for (const Slot& slot : after.type->slots) {
    if (before.record.values[slot.number] != after.values[slot.number]) changed.set(slot.number);
    stated[slot.number] = std::ranges::any_of(settings, [&](std::string_view setting) {
      return setting.substr(0, setting.find('=')) == slot.name;
    });
  }
  return Leftovers(after, changed, stated);
}

std::vector<std::string_view> LeftoversOfAdoption(const HeldRecord& adopted) {
  return Leftovers(adopted.record, ChangedByHand(adopted), {});
}

absl::Status CheckNoLeftovers(const std::vector<std::string_view>& leftovers) {
  if (leftovers.empty()) return absl::OkStatus();
  return WithReason(
      absl::InvalidArgumentError(fmt::format(
          "nothing was changed, because the new certificate would still show values that belong to a "
          "replaced name or parent: {}. Give each its new value, or an empty one, or repeat it if it stays",
          fmt::join(leftovers, ", "))),
      kAdoptionLeftovers);
}

}  // namespace symbolon::office
