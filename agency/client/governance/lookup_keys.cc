#include "client/governance/lookup_keys.h"

#include <absl/strings/str_split.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <set>

#include "base/status_macros.h"
#include "client/files.h"
#include "client/governance/decide.h"
#include "client/holders/described_person.h"
#include "client/profile/ownership.h"
#include "client/profile/profile.h"
#include "client/visas/visa_agency.h"
#include "files/atomic_file.h"
#include "files/seed_file.h"
#include "ledger/members/tagging.h"
#include "lookup/voprf.h"

namespace symbolon {
namespace {

using identity::LookupProfile;
using identity::RecordType;
using ledger::LookupBudget;
using ledger::LookupKey;
using ledger::LookupRules;

constexpr std::string_view kAll = "all";
constexpr size_t kPartsOfBudget = 5;
constexpr uint32_t kTagsPerDay = 100'000;

// One kind of question: a record type, and a profile.
struct LookupKind {
  const RecordType* type;
  const LookupProfile* profile;
  bool Has(const auto& row) const { return row.record_type == type->type && row.profile == profile->id; }
  bool IsIn(const auto& rows) const {
    return std::ranges::any_of(rows, [&](const auto& row) { return Has(row); });
  }
};

// All that these two names stand for.
absl::StatusOr<std::vector<LookupKind>> KindsNamed(std::string_view type_name,
                                                   std::string_view profile_name) {
  std::vector<LookupKind> kinds;
  for (const RecordType* const type : identity::AllRecordTypes()) {
    if (type_name != kAll && type->name != type_name) continue;
    for (const LookupProfile& profile : identity::AllLookupProfiles()) {
      const bool is_meant = profile_name == kAll ? profile.on_by_default : profile.name == profile_name;
      if (is_meant && CanBeFoundBy(*type, profile)) kinds.push_back({type, &profile});
    }
  }
  if (!kinds.empty()) return kinds;
  return absl::InvalidArgumentError(fmt::format(
      "{}:{}: no such records can be looked up by such a profile (docs/specification/records.md section 2.9)",
      type_name, profile_name));
}

absl::StatusOr<std::vector<LookupKind>> KindsIn(const std::vector<std::string>& texts) {
  std::vector<LookupKind> kinds;
  for (const std::string& text : texts) {
    const std::vector<std::string> parts = absl::StrSplit(text, ':');
    if (parts.size() != 2)
      return absl::InvalidArgumentError(text + ": write TYPE:PROFILE, such as birth:birth_year_only");
    ASSIGN_OR_RETURN(const std::vector<LookupKind> some, KindsNamed(parts[0], parts[1]));
    kinds.insert(kinds.end(), some.begin(), some.end());
  }
  return kinds;
}

LookupKey MakeLookupKey(const std::string& issuer, uint16_t type, uint16_t profile, uint32_t epoch,
                        const Secret<32>& seed) {
  const Bytes info = lookup::KeyInfo({issuer, type, profile, epoch});
  return {type, profile, epoch, lookup::DeriveKeyPair(seed, info).public_key};
}

void AddKinds(const std::string& issuer, const std::vector<LookupKind>& kinds, const Secret<32>& seed,
              LookupRules& rules) {
  for (const LookupKind& kind : kinds) {
    if (kind.IsIn(rules.keys)) continue;
    rules.keys.push_back(MakeLookupKey(issuer, kind.type->type, kind.profile->id, 1, seed));
  }
}

void KeepNewest(LookupRules& rules) {
  const std::vector<LookupKey> all = rules.keys;
  std::erase_if(rules.keys, [&](const LookupKey& key) {
    return std::ranges::any_of(all, [&](const LookupKey& other) {
      return other.record_type == key.record_type && other.profile == key.profile && other.epoch > key.epoch;
    });
  });
}

absl::Status AddEpoch(const std::string& issuer, const Secret<32>& seed, LookupRules& rules) {
  const std::vector<LookupKey> old = rules.keys;
  KeepNewest(rules);
  if (rules.keys.size() != old.size()) {
    return absl::FailedPreconditionError(
        "the keys are being replaced already. Give your records their new tags (symbolon records tag), and "
        "end the "
        "old keys with --end-old");
  }
  for (const LookupKey& key : old)
    rules.keys.push_back(MakeLookupKey(issuer, key.record_type, key.profile, key.epoch + 1, seed));
  return absl::OkStatus();
}

absl::Status SetBudget(const std::string& text, LookupRules& rules) {
  const std::vector<std::string> parts = absl::StrSplit(text, ':');
  uint32_t per_day = 0;
  const std::string number = parts.back();
  const auto [end, error] = std::from_chars(number.data(), number.data() + number.size(), per_day);
  if (parts.size() != kPartsOfBudget || number.empty() || error != std::errc() ||
      end != number.data() + number.size()) {
    return absl::InvalidArgumentError(fmt::format(
        "{}: write ASKER:TYPE:PROFILE:PURPOSE:PER_DAY, such as all:birth:strict:registration:200", text));
  }
  ASSIGN_OR_RETURN(const std::vector<LookupKind> kinds, KindsNamed(parts[1], parts[2]));
  const std::string asker = parts[0] == kAll ? "" : parts[0];
  bool any = false;
  for (const LookupKind& kind : kinds) {
    if (!kind.IsIn(rules.keys)) continue;
    any = true;
    std::erase_if(rules.budgets, [&](const LookupBudget& row) {
      return kind.Has(row) && row.asker == asker && row.purpose == parts[3];
    });
    rules.budgets.push_back({asker, kind.type->type, kind.profile->id, parts[3], per_day});
  }
  if (any) return absl::OkStatus();
  return absl::FailedPreconditionError(
      fmt::format("{}: your agency has no key for such look-ups: add --add {}:{}", text, parts[1], parts[2]));
}

// Tags stay in the ledger for ever. So there are none that nobody may ask for, if the call says what may be asked.
absl::StatusOr<std::vector<LookupKind>> FirstKinds(const LookupChange& change) {
  if (change.budgets.empty()) return KindsNamed(kAll, kAll);
  std::vector<std::string> kinds;
  for (const std::string& budget : change.budgets) {
    const std::vector<std::string> parts = absl::StrSplit(budget, ':');
    if (parts.size() == kPartsOfBudget) kinds.push_back(fmt::format("{}:{}", parts[1], parts[2]));
  }
  return KindsIn(kinds);
}

// Whether one of the keys comes from the seed.
bool IsUsed(const Secret<32>& seed, const std::string& issuer, const LookupRules& rules) {
  return std::ranges::any_of(rules.keys, [&](const LookupKey& key) {
    return MakeLookupKey(issuer, key.record_type, key.profile, key.epoch, seed) == key;
  });
}

}  // namespace

void AllowTagging(const std::string& agency, LookupRules& rules) {
  for (const LookupKey& key : rules.keys) {
    const bool has_budget = std::ranges::any_of(rules.budgets, [&](const LookupBudget& row) {
      return row.asker == agency && row.record_type == key.record_type && row.profile == key.profile &&
             row.purpose == ledger::kTaggingPurpose;
    });
    if (!has_budget)
      rules.budgets.push_back({agency, key.record_type, key.profile, ledger::kTaggingPurpose, kTagsPerDay});
  }
  SortLookupRules(rules);
}

std::optional<OpenQuotas> FindOpenQuotas(const ledger::Agency& agency, const LookupRules& rules) {
  OpenQuotas open;
  std::set<std::string> kinds, refusals;
  for (const auto& [name, plural] :
       {std::pair("protection_status", "protection statuses"), {"death", "deaths"}}) {
    const uint16_t type = identity::FindRecordType(name)->type;
    for (const LookupBudget& row : rules.budgets) {
      const LookupProfile* const profile = identity::FindLookupProfile(row.profile);
      if (!row.asker.empty() || row.per_day == 0 || row.record_type != type || !agency.MayIssue(type) ||
          profile == nullptr)
        continue;
      open.rows.push_back(row);
      kinds.insert(plural);
      refusals.insert(fmt::format("--budget all:{}:{}:{}:0", name,
                                  profile->on_by_default ? kAll : profile->name, row.purpose));
    }
  }
  if (open.rows.empty()) return std::nullopt;
  open.what = fmt::format(
      "A quota lets every agency look up your {}, including agencies that join later. So a state can find "
      "people who have "
      "fled from it, and you cannot see whom it has searched for.",
      fmt::join(kinds, " and "));
  open.remedy = fmt::format(
      "Give quotas only to agencies that you name, and end this one: symbolon member lookup-keys {}",
      fmt::join(refusals, " "));
  return open;
}

absl::StatusOr<LookupRules> ChangedLookupRules(const ledger::Agency& agency, const LookupChange& change,
                                               const Secret<32>& newest_seed) {
  LookupRules rules = agency.lookup;
  const bool only_declares = change.visas_only.has_value() && change.budgets.empty();
  if (rules.keys.empty() && change.add.empty() && !only_declares) {
    ASSIGN_OR_RETURN(std::vector<LookupKind> first, FirstKinds(change));
    std::erase_if(first, [&](const LookupKind& kind) { return !agency.MayIssue(kind.type->type); });
    AddKinds(agency.id, first, newest_seed, rules);
  } else if (change.next_epoch) {
    RETURN_IF_ERROR(AddEpoch(agency.id, newest_seed, rules));
  }
  if (change.end_old) KeepNewest(rules);
  ASSIGN_OR_RETURN(const std::vector<LookupKind> removed, KindsIn(change.remove));
  for (const LookupKind& kind : removed) {
    std::erase_if(rules.keys, [&](const LookupKey& key) { return kind.Has(key); });
    std::erase_if(rules.budgets, [&](const LookupBudget& budget) { return kind.Has(budget); });
  }
  const LookupKind by_number{identity::FindRecordType("travel_document"),
                             identity::FindLookupProfile("document")};
  if (change.visas_only == true && !agency.lookup.keys.empty() && !visas::IssuesOnlyVisas(agency.lookup) &&
      std::ranges::any_of(rules.keys, [&](const LookupKey& key) { return by_number.Has(key); }))
    return absl::FailedPreconditionError(
        "this agency answers for passport numbers, and its lost passports would be red no more. If it has "
        "never published a passport or card, add --remove travel_document:document");
  ASSIGN_OR_RETURN(const std::vector<LookupKind> added, KindsIn(change.add));
  AddKinds(agency.id, added, newest_seed, rules);
  for (const std::string& budget : change.budgets) RETURN_IF_ERROR(SetBudget(budget, rules));
  std::erase_if(rules.budgets,
                [](const LookupBudget& row) { return row.purpose == visas::kVisasOnlyPurpose; });
  if (change.visas_only.value_or(visas::IssuesOnlyVisas(agency.lookup))) {
    rules.budgets.push_back(
        {agency.id, by_number.type->type, by_number.profile->id, visas::kVisasOnlyPurpose, 0});
  }
  if (HasOffices(agency)) AllowTagging(agency.id, rules);
  SortLookupRules(rules);
  RETURN_IF_ERROR(CheckLookupRules(rules));
  return rules;
}

absl::StatusOr<LookupChanged> ChangeLookups(const std::string& profile_file, const std::string& steward_file,
                                            const LookupChange& change, const Note& note,
                                            const OnOpenQuotas& on_open) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(profile_file));
  if (OfficeOf(profile) != 0) {
    return absl::FailedPreconditionError(
        fmt::format("{} is the profile of office {}, which must not hold the seed: give that of the agency's "
                    "first registrar",
                    profile_file, OfficeOf(profile)));
  }
  ASSIGN_OR_RETURN(MembersNow now, AskMembers(profile_file, note));
  const ledger::Agency* const agency = now.trust.registry().FindAgency(profile.agency);
  if (agency == nullptr) return absl::NotFoundError(profile.agency + " is no member");
  const std::string id = agency->id;
  LookupChanged changed;
  changed.seed_file = profile.lookup_seed_file;
  std::vector<Secret<32>> seeds;
  if (files::FileExists(changed.seed_file)) {
    ASSIGN_OR_RETURN(seeds, files::ReadSeedFile(changed.seed_file));
  }
  // One that is not used yet was made by a call that broke off, or with the network.
  changed.new_seed = seeds.empty() || (change.next_epoch && IsUsed(seeds.front(), id, agency->lookup));
  if (changed.new_seed) seeds.insert(seeds.begin(), Secret<32>::Random());
  ASSIGN_OR_RETURN(changed.rules, ChangedLookupRules(*agency, change, seeds.front()));
  for (const LookupBudget& row : changed.rules.budgets) {
    if (row.asker.empty() || now.trust.registry().FindAgency(row.asker) != nullptr) continue;
    return absl::NotFoundError(
        fmt::format("{} is no member of the network: symbolon member list has them all", row.asker));
  }
  if (const auto open = FindOpenQuotas(*agency, changed.rules); open && on_open) {
    const bool are_new = std::ranges::any_of(open->rows, [&](const LookupBudget& row) {
      return BudgetOf(agency->lookup, row.asker, row.record_type, row.profile, row.purpose) == 0;
    });
    RETURN_IF_ERROR(on_open(*open, are_new));
  }
  changed.new_seed &= !change.visas_only.has_value() || !changed.rules.keys.empty();
  if (changed.new_seed) RETURN_IF_ERROR(files::WriteSeedFile(changed.seed_file, seeds));
  if (changed.rules != agency->lookup) {
    ASSIGN_OR_RETURN(const StewardFile steward, ReadStewardFile(steward_file));
    ASSIGN_OR_RETURN(changed.entry_index,
                     DecideAlone(now, ledger::ChangeLookup{id, changed.rules}, steward,
                                 Path(changed.seed_file).replace_extension(".proposal").string()));
  }
  if (!change.end_old || changed.rules.keys.empty()) return changed;
  // Who steals it later finds nobody by the old tags.
  changed.new_seed |=
      std::erase_if(seeds, [&](const Secret<32>& seed) { return !IsUsed(seed, id, changed.rules); }) > 0;
  RETURN_IF_ERROR(files::WriteSeedFile(changed.seed_file, seeds));
  return changed;
}

}  // namespace symbolon
