#pragma once
// Checks what a role depends on, and says what mends each fault. `doctor`, `node status`, the desk and alerts all show this.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/backend.h"
#include "client/json.h"
#include "client/profile.h"

namespace symbolon {

struct Fault {
  std::string
      topic;  // "clock", "certificates", "nodes", "lookups", "status_lists", "snapshot", "backup", "token" or "database"
  api::Warning warning;
};

class Checkup {
 public:
  // Records that a topic was checked. It counts as healthy unless it gets a fault.
  void Covers(const std::string& topic);
  void Urgent(const std::string& topic, std::string reason, std::string what, std::string remedy);
  void Later(const std::string& topic, std::string reason, std::string what, std::string remedy);
  void Add(Fault fault);

  const std::vector<std::string>& topics() const { return topics_; }
  const std::vector<Fault>& faults() const { return faults_; }  // the urgent ones first
  bool Has(std::string_view reason) const;

 private:
  std::vector<std::string> topics_;
  std::vector<Fault> faults_;
};

struct CheckupOptions {
  std::string profile_file;
  std::string bundle = {};     // an offline post's trust bundle; empty: a verifier's own, if there is one
  uint64_t max_age_s = 86400;  // the maximum age of a snapshot, from the post's policy
};

// Runs all checks but the vault's (app/admin/checkup.h). Returns the membership from the nodes, or else the local copy.
absl::StatusOr<ledger::Trust> CheckClient(const ClientProfile& profile, const CheckupOptions& options,
                                          Checkup& checkup);
// Checks the snapshot of a post that has no profile.
void CheckSnapshot(const CheckupOptions& options, Checkup& checkup);

// Checks what the node's own warnings do not cover: the local clock, the profile's certificate, and those of named clients.
void CheckBesideNode(const ClientProfile& profile, api::Client& node, const api::NodeState& state,
                     Checkup& checkup);

// Returns a warning's reason code, even if the node has sent none.
std::string ReasonOfWarning(const api::Warning& warning);

}  // namespace symbolon
