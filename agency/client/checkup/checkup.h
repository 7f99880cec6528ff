#pragma once
// Health checks for a client, with a remedy for each fault. `doctor`, `node status`, the web interface and alerts all
// show the results.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/backend.h"
#include "client/json.h"
#include "client/profile/profile.h"

namespace symbolon {

struct Fault {
  // One of "clock", "certificates", "nodes", "lookups", "status_lists", "snapshot", "backup", "token" and "database".
  // A warning may also have the topic "members".
  std::string topic;
  api::Warning warning;
};

class Checkup {
 public:
  // Records that a topic was checked. It counts as healthy unless it gets a fault.
  void Covers(const std::string& topic);
  // Urgent and Later add an urgent and a non-urgent fault. `reason` is a code, and `what` describes the fault.
  void Urgent(const std::string& topic, std::string reason, std::string what, std::string remedy);
  void Later(const std::string& topic, std::string reason, std::string what, std::string remedy);
  void Add(Fault fault);
  // Adds a warning, unless there is one with this reason. A warning is no fault, so all may still be well.
  void Warn(std::string topic, std::string reason, std::string what, std::string remedy);

  const std::vector<std::string>& topics() const { return topics_; }
  const std::vector<Fault>& faults() const { return faults_; }  // the urgent ones first
  const std::vector<Fault>& warnings() const { return warnings_; }
  bool Has(std::string_view reason) const;

 private:
  std::vector<std::string> topics_;
  std::vector<Fault> faults_, warnings_;
};

struct CheckupOptions {
  std::string profile_file;
  // The trust bundle file for offline verification. If empty, a verifier profile's bundle is used, if it exists.
  std::string bundle = {};
  uint64_t max_age_s = 86400;  // the maximum accepted age of the offline status snapshot
};

// Runs all checks except the vault checks, which are in app/admin/checkup.h. Returns the network's membership as the
// nodes report it, or else from the local copy.
absl::StatusOr<ledger::Trust> CheckClient(const ClientProfile& profile, const CheckupOptions& options,
                                          Checkup& checkup);
// Checks the status snapshot of an offline verifier that has no client profile.
void CheckSnapshot(const CheckupOptions& options, Checkup& checkup);

// Checks what the node's warnings do not cover: the local clock, the profile's TLS certificate, and the certificates of
// named clients (clients that their agency admits by itself).
void CheckBesideNode(const ClientProfile& profile, api::Client& node, const api::NodeState& state,
                     Checkup& checkup);

}  // namespace symbolon
