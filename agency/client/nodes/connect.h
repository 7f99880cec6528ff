#pragma once
// From a profile to the nodes.

#include <absl/status/statusor.h>

#include <memory>
#include <string>
#include <vector>

#include "api/client.h"
#include "client/profile/profile.h"
#include "ledger/entries/governance.h"

namespace symbolon {

// A client of all nodes that may answer (any_node.h): first the profile's, then its agency's, then the other voters.
// It holds each of them to what it remembers of the ledger (head_memory.h), and leaves one that has stalled (head_watch.h).
// Connections are made at the first call.
absl::StatusOr<std::unique_ptr<api::Client>> Connect(const ClientProfile& profile, int timeout_ms = 30000);
// Checks the node of such a client now, and returns the members, dated by that node's head or a newer one.
absl::StatusOr<ledger::Trust> ReachAgain(const ClientProfile& profile, api::Client& client);
struct ReachedNodes {
  std::shared_ptr<api::Client> client;
  std::string first_node;  // the one that the profile prefers
  ledger::Trust trust;
};
// Both in one step. If the first node is away and the nodes have changed, the client is one that knows the new ones.
absl::StatusOr<ReachedNodes> ReachNodes(const ClientProfile& profile, int timeout_ms = 30000);

// A client of one node and no other, by its number or name. Empty: the node that Connect asks first.
absl::StatusOr<std::unique_ptr<api::Client>> ConnectTo(const ClientProfile& profile, const std::string& node,
                                                       int timeout_ms = 30000);
// The same of a node that is no member yet.
absl::StatusOr<std::unique_ptr<api::Client>> ConnectTo(const ClientProfile& profile,
                                                       const ledger::AddNode& node, int timeout_ms = 30000);
// The same of a node in a registry.
absl::StatusOr<std::unique_ptr<api::Client>> ConnectTo(const ClientProfile& profile, const ledger::Node& node,
                                                       int timeout_ms);

// What one node answers now.
struct NodeHead {
  ledger::Member node;  // of a mirror, only its name and agency
  absl::Status status;  // why it has shown no head that a majority has signed
  uint64_t size = 0;
  uint64_t time_ms = 0;
  api::NodeReport report = {};
  ledger::SignedHead head = {};      // as it was shown, also if it is not believed
  std::vector<Bytes> evidence = {};  // that came with it, unchecked
  std::vector<Bytes> cosigned = {};  // likewise
};
NodeHead AskForHead(ledger::Member member, api::Client& node, ledger::Trust trust);
// Asks all members at once, and the profile's mirror.
std::vector<NodeHead> AskAllNodes(const ClientProfile& profile, const ledger::Trust& trust, int timeout_ms);

// The agency of the node with this name. Empty if the client believes the node: one of its own agency, or the one that its profile names.
std::string DoubtedAgency(const ClientProfile& profile, const ledger::Registry& registry,
                          const std::string& name);

}  // namespace symbolon
