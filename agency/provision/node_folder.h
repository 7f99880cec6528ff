#pragma once
// The folder of one node: keys, certificate, configuration, an empty store, and the public half of it all,
// which is what stewards need to admit it.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "api/tls.h"
#include "base/bytes.h"
#include "client/nodes/connect.h"
#include "ledger/entries/governance.h"
#include "provision/layout.h"

namespace symbolon::cli {

struct NodePlan {
  std::string agency;
  uint64_t number = 0;
  std::string name;
  std::string address;  // host:port
  int64_t now_s = 0;
  int days = 0;           // of validity of its certificate
  bool founding = false;  // the genesis will name it; else its configuration must say what it is
  std::string genesis = "../../genesis";  // as the configuration names them
  std::string data = "data";
  std::string authorities = {};  // PEM, its own agency's first; the genesis is enough for a founding node
  bool lookups = false;          // it answers them, with lookup.seed in its folder
  bool needs_proofs = false;     // the network withstands liars
  std::string token = {};        // for its signing keys; empty: files
};

// Its keys, and its certificate or the request for one (tls_key.h).
absl::StatusOr<ledger::Node> MakeNodeKeys(const Path& folder, const NodePlan& plan,
                                          const api::GeneratedAuthority& authority);
absl::Status WriteNodeConfig(const Path& folder, const NodePlan& plan);
// NodePlan::authorities: whom the node trusts until it has the registry. A new agency's `own` one is in no genesis.
absl::StatusOr<std::string> AuthoritiesOfNode(const std::string& own, const ledger::Registry& members);

// The stamp of a node's store is made once, here: a node never makes an empty store by itself, since a lost
// disk would then come back as a node that has forgotten its votes.
absl::Status CreateStore(const Path& data, const Digest& network, uint64_t node_number);

// request.json: what a new node's operator gives to the stewards. `node.kind` is not part of it.
absl::Status WriteNodeRequest(const Path& file, const ledger::AddNode& request);
absl::StatusOr<ledger::AddNode> ReadNodeRequest(const std::string& file);
// A client of one node: by its number or name, or by the request.json of one that is no member yet.
absl::StatusOr<std::unique_ptr<api::Client>> ConnectToNode(const ClientProfile& profile,
                                                           const std::string& node, int timeout_ms = 30000);

}  // namespace symbolon::cli
