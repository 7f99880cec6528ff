#include "office/publish/unsearchable.h"

#include <algorithm>
#include <optional>

#include "client/holders/described_person.h"
#include "identity/canonical/lookup_profile.h"

namespace symbolon::office {
namespace {

// Each attribute is tried alone, with a value for all others that any field takes.
std::vector<std::string> MissingFor(const identity::LookupProfile& profile, const identity::Record& seen) {
  if (profile.is_certificate()) return {AttributesAsked(*seen.type, profile).back()};  // all else is required
  std::vector<std::string> missing;
  for (const std::string& name : AttributesAsked(*seen.type, profile)) {
    const auto alone = [&](std::string_view asked) -> ByteView {
      if (asked != name) return "2000-01-01";
      return seen.Get(name).empty() ? seen.Get("party_1_" + name) : seen.Get(name);
    };
    if (!identity::LookupFields(profile, alone)) missing.push_back(name);
  }
  return missing;
}

}  // namespace

void NoteAttributes(const identity::Record& row, identity::Record& seen) {
  for (const identity::Slot& slot : row.type->slots) {
    std::optional<Bytes>& known = seen.values[slot.number];
    const std::optional<Bytes>& value = row.values[slot.number];
    if (!value) continue;
    const bool is_fuller = known && slot.type == identity::ValueType::kBirthDate && known->contains('X') &&
                           std::ranges::count(*value, 'X') < std::ranges::count(*known, 'X');
    if (!known || is_fuller) known = value;
  }
}

ledger::LookupRules LookupRulesOf(const ledger::Trust& trust, const std::string& agency) {
  const ledger::Agency* const found = trust.registry().FindAgency(agency);
  return found == nullptr ? ledger::LookupRules() : found->lookup;
}

std::vector<Unsearchable> FindUnsearchable(const identity::Record& seen, const ledger::LookupRules& rules) {
  if (IsEvisa(*seen.type)) return {};  // No look-up is meant to find it.
  std::vector<uint16_t> offered;
  for (const ledger::LookupKey& key : rules.keys) {
    if (key.record_type == seen.type->type) offered.push_back(key.profile);
  }
  std::vector<Unsearchable> found;
  for (const identity::LookupProfile& profile : identity::AllLookupProfiles()) {
    const bool has_key = std::ranges::find(offered, profile.id) != offered.end();
    if (!(offered.empty() ? profile.on_by_default : has_key) || !CanBeFoundBy(*seen.type, profile)) continue;
    if (identity::LookupInputs(profile, seen).empty())
      found.push_back({profile.name, MissingFor(profile, seen), has_key});
  }
  return found;
}

}  // namespace symbolon::office
