#include "client/wallet/query.h"

#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <set>

#include "client/documents/claims.h"
#include "client/documents/sd_jwt_vc.h"

namespace symbolon::wallet {
namespace {

constexpr char kEndOfMarriage[] = "dissolution_date";

bool IsOfDissolution(const identity::Slot* slot) {
  return slot->name.starts_with("dissolution_");
}

bool Shows(const identity::PresentationFacts& facts, const identity::Slot* slot) {
  return std::ranges::count(facts.attributes, slot, &identity::DisclosedAttribute::slot) > 0;
}

}  // namespace

absl::StatusOr<Query> Query::Of(const std::string& type, const std::vector<std::string>& attributes) {
  Query query;
  query.type_ = identity::FindRecordType(type);
  if (query.type_ == nullptr || identity::IsEvisa(*query.type_))
    return absl::InvalidArgumentError("name a record type to ask for, such as birth");
  if (attributes.empty() || attributes.size() - std::ranges::count(attributes, kEndOfMarriage) > kMostAsked)
    return absl::InvalidArgumentError(
        fmt::format("ask for 1 to {} attributes, and only for what you need", kMostAsked));
  for (const std::string& name : attributes) {
    const identity::Slot* const slot = identity::FindSlot(*query.type_, name);
    if (slot == nullptr || slot->presence == identity::Presence::kReserved) {
      return absl::InvalidArgumentError(
          fmt::format("a {} has no attribute `{}` (docs/specification/records.md)", type, name));
    }
    if (std::ranges::count(query.slots_, slot) == 0) query.slots_.push_back(slot);
  }
  const identity::Slot* const end = identity::FindSlot(*query.type_, kEndOfMarriage);
  if (end != nullptr && std::ranges::count(query.slots_, end) == 0) query.slots_.push_back(end);
  return query;
}

std::vector<std::string> Query::attributes() const {
  std::vector<std::string> names;
  names.reserve(slots_.size());
  for (const identity::Slot* const slot : slots_) names.emplace_back(slot->name);
  return names;
}

// Tells whether the attribute may be absent by itself. BaseClaimSets deals with those that are absent together.
bool Query::IsOptional(const identity::Slot& slot) const {
  using identity::Presence;
  const std::string name(slot.name);
  const auto asks = [&](const std::string& other) {
    return std::ranges::count(slots_, other, &identity::Slot::name) > 0;
  };
  for (const char* group : {"mother_", "father_", "spouse_", "dissolution_"}) {
    if (name.starts_with(group)) return false;
  }
  if (name.ends_with("birth_date")) return false;  // A check of age must not pass without it.
  if (name.ends_with("_latin") && asks(name.substr(0, name.rfind('_')))) return true;
  if (const size_t at = name.find("given_name"); at != std::string::npos && !name.ends_with("_birth"))
    return !asks(name.substr(0, at) + "family_name") && !asks(name.substr(0, at) + "family_name_latin");
  return slot.presence == Presence::kOptional || slot.presence == Presence::kOptionalHash ||
         slot.presence == Presence::kRequiredWithHash;
}

std::vector<Query::Slots> Query::BaseClaimSets(bool is_brief) const {
  std::vector<Slots> sets = {slots_};
  Slots lasting = slots_;
  if (std::erase_if(lasting, IsOfDissolution) > 0 && !lasting.empty()) sets.push_back(lasting);
  for (const std::string person : {"", "party_1_", "party_2_", "mother_", "father_", "spouse_"}) {
    const bool is_relative = !person.empty() && !person.starts_with("party_");
    const auto without = [&](Slots set, const std::function<bool(std::string_view)>& lacks) {
      std::erase_if(set, [&](const identity::Slot* slot) {
        return slot->name.starts_with(person) && lacks(slot->name.substr(person.size()));
      });
      return set;
    };
    const auto is_family = [](std::string_view name) { return name.starts_with("family_name"); };
    const auto is_given = [](std::string_view name) { return name.starts_with("given_name"); };
    const auto add = [&](const Slots& set) {
      if (!set.empty() && std::ranges::count(sets, set) == 0) sets.push_back(set);
    };
    for (const Slots& set : std::vector(sets)) {
      const Slots no_family = without(set, is_family), no_given = without(set, is_given);
      if (no_family != set && no_given != set && !(is_brief && is_relative)) add(no_given), add(no_family);
    }
    if (!is_relative) continue;
    for (const Slots& set : std::vector(sets)) {
      if (!is_brief)
        add(without(set, [&](std::string_view name) { return !is_family(name) && !is_given(name); }));
      add(without(set, [](std::string_view) { return true; }));
    }
  }
  return sets;
}

// The largest first, as a wallet takes the first that it can.
std::vector<Query::Slots> Query::AcceptedSets(bool is_brief, size_t more_sets) const {
  std::vector<Slots> sets = BaseClaimSets(is_brief);
  const size_t whole = sets.size();
  Slots optional = slots_;
  std::erase_if(optional, [&](const identity::Slot* slot) { return !IsOptional(*slot); });
  std::set<Slots> known(sets.begin(), sets.end());
  for (size_t i = 0; i < sets.size(); ++i) {
    for (const identity::Slot* const slot : optional) {
      Slots less = sets[i];
      if (std::erase(less, slot) > 0 && !less.empty() && known.insert(less).second)
        sets.push_back(std::move(less));
    }
  }
  // If not all fit, those stay by which every record can answer, and then those that lack the least.
  // A marriage's end does not count, so no set stays without its twin that shows the end, which comes before it.
  const auto size_of = [](const Slots& set) {
    return std::ranges::count_if(set, std::not_fn(IsOfDissolution));
  };
  const auto others = std::stable_partition(sets.begin() + whole, sets.end(), [&](const Slots& set) {
    return size_of(set) == 1 || std::ranges::find_first_of(set, optional) == set.end();
  });
  std::ranges::stable_sort(sets.begin() + whole, others, std::less(), size_of);
  sets.resize(whole + std::min(more_sets, sets.size() - whole));
  std::ranges::stable_sort(sets, std::greater(), &Slots::size);
  return sets;
}

documents::Json Query::Dcql(bool is_brief, size_t more_sets) const {
  using documents::Json;
  const auto id_of = [&](const identity::Slot* slot) {
    return std::string(1, static_cast<char>('a' + (std::ranges::find(slots_, slot) - slots_.begin())));
  };
  const std::vector<Slots> sets = AcceptedSets(is_brief, more_sets);
  Json query = {{"id", kQueryId},
                {"format", documents::kCredentialTyp},
                {"meta", {{"vct_values", Json::array({documents::CredentialType(*type_)})}}}};
  for (const identity::Slot* const slot : slots_) {
    const std::vector<std::string> path = absl::StrSplit(documents::ClaimName(*slot), '.');
    Json& claim = query["claims"].emplace_back(Json{{"path", path}});
    if (sets.size() > 1) claim["id"] = id_of(slot);
  }
  for (size_t i = 0; sets.size() > 1 && i < sets.size(); ++i) {
    for (const identity::Slot* const slot : sets[i]) query["claim_sets"][i].push_back(id_of(slot));
  }
  return {{"credentials", Json::array({query})}};
}

std::vector<std::string> Query::NotShown(const identity::PresentationFacts& facts) const {
  std::vector<std::string> names;
  for (const identity::Slot* const slot : slots_) {
    if (!Shows(facts, slot)) names.emplace_back(slot->name);
  }
  return names;
}

void Query::KeepAsked(identity::PresentationFacts& facts) const {
  std::erase_if(facts.attributes, [&](const auto& one) { return std::ranges::count(slots_, one.slot) == 0; });
  facts.other_claims.clear();
}

bool Query::IsAnsweredBy(const identity::PresentationFacts& facts) const {
  return std::ranges::any_of(AcceptedSets(/*is_brief=*/false, SIZE_MAX), [&](const Slots& set) {
    return std::ranges::all_of(set, [&](const identity::Slot* slot) { return Shows(facts, slot); });
  });
}

}  // namespace symbolon::wallet
