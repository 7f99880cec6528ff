#pragma once
// How an agency's records can be looked up: its keys for this, and who may ask how often.

#include <absl/status/statusor.h>

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "base/secret.h"
#include "client/observer.h"
#include "ledger/members/registry.h"

namespace symbolon {

struct LookupChange {
  bool next_epoch = false;               // new keys beside the old ones
  bool end_old = false;                  // only the newest keys stay
  std::vector<std::string> add = {};     // "birth:birth_year_only"
  std::vector<std::string> remove = {};  // likewise
  // "UNHCR-REG:birth:strict:registration:200": asker, record type, profile, purpose, questions in a day. "all" stands for every
  // agency, for every type, and for every profile that is on by default.
  std::vector<std::string> budgets = {};
  std::optional<bool> visas_only = {};  // makes or ends the declaration of client/visas/visa_agency.h
};

// What the agency's rules become. Without any keys it gets those that the budgets name, or all that are on by default. New keys come
// from the newest seed. An agency with offices allows them tagging.
absl::StatusOr<ledger::LookupRules> ChangedLookupRules(const ledger::Agency& agency,
                                                       const LookupChange& change,
                                                       const Secret<32>& newest_seed);

// The agency's offices have no seed, and ask its node for their tags. Gives them a budget for each kind of key that has none yet.
void AllowTagging(const std::string& agency, ledger::LookupRules& rules);

// Quotas that let every agency look up protection statuses or deaths. A state of origin could find its refugees by them.
struct OpenQuotas {
  static constexpr char kReason[] = "open_quota";
  std::vector<ledger::LookupBudget> rows;
  std::string what, remedy;  // sentences for the agency
};

// Returns nothing if `rules` have no such quota for a record type that the agency issues.
std::optional<OpenQuotas> FindOpenQuotas(const ledger::Agency& agency, const ledger::LookupRules& rules);

// Hears of the open quotas before the new rules are signed, and stops the change with an error. `are_new` is false if the
// agency has them all already.
using OnOpenQuotas = std::function<absl::Status(const OpenQuotas& open, bool are_new)>;

struct LookupChanged {
  ledger::LookupRules rules;
  uint64_t entry_index = 0;  // of the decision; 0: none was needed
  std::string seed_file;
  bool new_seed = false;  // the file has changed, and the agency's node needs a copy
};

// Makes a seed if one is needed, lets the steward sign the new rules, and hands them in. Whatever breaks off: the same call goes on.
absl::StatusOr<LookupChanged> ChangeLookups(const std::string& profile_file, const std::string& steward_file,
                                            const LookupChange& change, const Note& note,
                                            const OnOpenQuotas& on_open = {});

}  // namespace symbolon
