#include "ledger/members/agency_decisions.h"

#include <algorithm>

namespace symbolon::ledger {
namespace {

// Behind every entry that a registry can name, so that no key of a trial ends before it began.
constexpr uint64_t kLater = kOpenEnd - 2;

// Ended keys stay, because what they signed is still checked.
void EndKeysBut(const std::vector<BatchKey>& kept, uint64_t entry_index, Agency& agency) {
  for (BatchKey& key : agency.batch_keys) {
    const bool stays =
        std::any_of(kept.begin(), kept.end(), [&](const BatchKey& k) { return k.id == key.id; });
    if (!stays) key.valid_until = std::min(key.valid_until, entry_index + 1);
  }
  std::erase_if(agency.batch_keys, [](const BatchKey& key) { return key.valid_from >= key.valid_until; });
}

template <typename Change>
Verdict Try(const Registry& registry, const Change& change) {
  Registry next = registry;
  Apply(change, kLater, next);
  if (next == registry) return Verdict::kNothingToChange;
  return CheckRegistry(next).ok() ? Verdict::kAccepted : Verdict::kRegistryNotWellFormed;
}

}  // namespace

std::string_view AgencyOfKeys(const Action& action) {
  if (const auto* change = std::get_if<ChangeAgency>(&action)) return change->agency.id;
  if (const auto* change = std::get_if<ChangeLookup>(&action)) return change->agency;
  return {};
}

// Every node admits connections by the authorities of all agencies, and one could imitate another's. A batch key keeps its
// place for ever, so whoever has stolen one steward's key must not fill them all.
bool IsOwnRenewal(const Registry& registry, const Action& action) {
  const Agency* now = registry.FindAgency(AgencyOfKeys(action));
  if (now == nullptr || now->standing != Standing::kMember || !registry.agencies_renew_keys) return false;
  const auto* change = std::get_if<ChangeAgency>(&action);
  if (change == nullptr) return true;
  const Agency& next = change->agency;
  const auto new_keys = std::ranges::count_if(
      next.batch_keys, [&](const BatchKey& key) { return now->FindBatchKey(key.id) == nullptr; });
  return next.standing == now->standing && next.display_name == now->display_name &&
         next.record_types == now->record_types && next.ca_certificate == now->ca_certificate &&
         new_keys <= 1;
}

Verdict JudgeAgency(const Registry& registry, const ChangeAgency& change) {
  if (const Agency* now = registry.FindAgency(change.agency.id); now != nullptr) {
    for (const BatchKey& key : change.agency.batch_keys) {
      const BatchKey* known = now->FindBatchKey(key.id);
      if (known != nullptr && known->key != key.key) return Verdict::kKeyUsed;
    }
  }
  return Try(registry, change);
}

Verdict JudgeAgency(const Registry& registry, const RemoveAgency& remove) {
  const Agency* agency = registry.FindAgency(remove.agency);
  if (agency == nullptr) return Verdict::kUnknownAgency;
  const bool has_nodes = std::any_of(agency->nodes.begin(), agency->nodes.end(),
                                     [](const Node& node) { return node.IsMember(); });
  return has_nodes ? Verdict::kAgencyHasNodes : Try(registry, remove);
}

Verdict JudgeAgency(const Registry& registry, const ChangeLookup& change) {
  return registry.FindAgency(change.agency) == nullptr ? Verdict::kUnknownAgency : Try(registry, change);
}

void Apply(const ChangeAgency& change, uint64_t entry_index, Registry& registry) {
  if (registry.FindAgency(change.agency.id) == nullptr) {
    registry.agencies.emplace_back().id = change.agency.id;
  }
  Agency& agency = *registry.FindAgency(change.agency.id);
  EndKeysBut(change.agency.batch_keys, entry_index, agency);
  for (const BatchKey& key : change.agency.batch_keys) {
    if (agency.FindBatchKey(key.id) == nullptr) {
      agency.batch_keys.push_back({key.id, key.key, entry_index + 1, kOpenEnd});
    }
  }
  agency.standing = change.agency.standing;
  agency.display_name = change.agency.display_name;
  agency.ca_certificate = change.agency.ca_certificate;
  agency.record_types = change.agency.record_types;
  agency.clients = change.agency.clients;
  SortRegistry(registry);
}

void Apply(const RemoveAgency& remove, uint64_t entry_index, Registry& registry) {
  Agency& agency = *registry.FindAgency(remove.agency);
  EndKeysBut({}, entry_index, agency);
  agency.standing = Standing::kFormer;
  agency.clients.clear();
  agency.lookup = {};
  std::erase_if(registry.stewards, [&](const Steward& steward) { return steward.agency == remove.agency; });
}

void Apply(const ChangeLookup& change, uint64_t, Registry& registry) {
  registry.FindAgency(change.agency)->lookup = change.rules;
}

}  // namespace symbolon::ledger
