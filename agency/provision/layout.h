#pragma once
// Where things are in the folder of a network: one folder an agency, named by its id.
//
//   DIR/genesis  DIR/trust.json  DIR/network.toml
//   DIR/THA-DOPA/authority/{ca.crt,ca.key}
//   DIR/THA-DOPA/node/{node.toml,tls.crt,tls.key,log.key,cosigning.key,lookup.seed,data/,symbolond.log}
//   DIR/THA-DOPA/node-6/{... ,request.json}                            a node that was added later
//   DIR/THA-DOPA/registrar/{client.toml,tls.crt,tls.key,batch.key,lookup.seed}   and verifier, auditor, operator
//   DIR/THA-DOPA/steward/{steward.toml,steward.key,steward.json,genesis}
//   DIR/THA-DOPA/request.json                                          of an agency that was added later
//   DIR/THA-DOPA.founder  DIR/THA-DOPA/prepared.json                   of a state that has made its own keys

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "client/files.h"

namespace symbolon::cli {

// The one node that a machine runs as a service: where the Debian package symbolon-node looks for it.
inline const Path kServiceDir = "/etc/symbolon";  // {node.toml,genesis,request.json,tls.crt,*.key}
inline const Path kServiceData = "/var/lib/symbolon";

inline Path GenesisFile(const Path& network) {
  return network / "genesis";
}
inline Path TrustFile(const Path& network) {
  return network / "trust.json";
}
inline Path PlanFile(const Path& network) {
  return network / "network.toml";
}

// Signed by all stewards, until `network up` has seen it carried out. The nodes have copies.
inline Path FirstDecisionFile(const Path& network) {
  return network / "first.proposal";
}

inline Path FounderFile(const Path& network, const std::string& agency) {
  return network / (agency + ".founder");
}
// The state's own copy of that file: the other one travels, and may come back changed.
inline Path PreparedFile(const Path& network, const std::string& agency) {
  return network / agency / "prepared.json";
}

inline Path AuthorityDir(const Path& network, const std::string& agency) {
  return network / agency / "authority";
}
inline Path NodeDir(const Path& network, const std::string& agency) {
  return network / agency / "node";
}
// In the folder of any node:
inline Path ConfigIn(const Path& node_dir) {
  return node_dir / "node.toml";
}
inline Path StoreLockIn(const Path& node_dir) {
  return node_dir / "data" / "log" / "LOCK";
}  // held by who has it open
inline Path LogIn(const Path& node_dir) {
  return node_dir / "symbolond.log";
}

inline Path NodeConfig(const Path& network, const std::string& agency) {
  return ConfigIn(NodeDir(network, agency));
}
inline Path NodeData(const Path& network, const std::string& agency) {
  return NodeDir(network, agency) / "data";
}
// By which the stewards admit a new node.
inline Path ProposalFor(const Path& network, const std::string& agency, const std::string& node) {
  return network / agency / (node + ".proposal");
}
inline Path AddedNodeDir(const Path& network, const std::string& agency, uint64_t number) {
  return network / agency / ("node-" + std::to_string(number));
}
inline Path NodeRequest(const Path& node_dir) {
  return node_dir / "request.json";
}
// Of all nodes that were added here, whosever they are.
inline std::vector<Path> NodeRequestsIn(const Path& network) {
  std::vector<Path> requests;
  std::error_code ignored;
  for (const auto& agency : std::filesystem::directory_iterator(network, ignored)) {
    for (const auto& node : std::filesystem::directory_iterator(agency.path(), ignored)) {
      if (std::filesystem::exists(NodeRequest(node.path()), ignored))
        requests.push_back(NodeRequest(node.path()));
    }
  }
  return requests;
}
inline Path AgencyRequestFile(const Path& network, const std::string& agency) {
  return network / agency / "request.json";
}
inline Path StewardDir(const Path& network, const std::string& agency) {
  return network / agency / "steward";
}
inline Path RoleDir(const Path& network, const std::string& agency, const std::string& role) {
  return network / agency / role;
}
inline Path Profile(const Path& network, const std::string& agency, const std::string& role) {
  return RoleDir(network, agency, role) / "client.toml";
}

}  // namespace symbolon::cli
