#pragma once
// What the stewards are asked to decide about an agency or the policy of the network: a few changes of what is registered now.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "ledger/entries/governance.h"

namespace symbolon {

// What an agency is now, as a decision states it: without its nodes, and with the keys that are valid now.
ledger::Agency TermsOf(const ledger::Agency& agency);

// Whether an agency can join under this id. An id is never used again.
absl::Status CheckIsNew(const std::string& id, const ledger::Registry& now);

struct AgencyChange {
  std::string id = {};
  std::string request = {};  // file of a new agency; alone
  bool suspend = false;
  bool reinstate = false;
  std::string name = {};                         // empty: as it is
  std::vector<std::string> issues = {};          // likewise
  std::string authority = {};                    // ca.crt; likewise
  std::vector<std::string> add_clients = {};     // "registrar=tls.crt"
  std::vector<std::string> remove_clients = {};  // "tls.crt", or the first digits of the key digest
};
absl::StatusOr<ledger::Action> MakeAgencyChange(const AgencyChange& change, const ledger::Registry& now);

struct PolicyChange {
  int threshold = 0;                              // 0: as it is
  std::vector<std::string> add_stewards = {};     // their steward.json
  std::vector<std::string> remove_stewards = {};  // "THA-DOPA/1"
  std::string agencies_renew_keys = {};           // "yes", "no"; empty: as it is
};
absl::StatusOr<ledger::Action> MakePolicyChange(const PolicyChange& change, const ledger::Registry& now);

}  // namespace symbolon
