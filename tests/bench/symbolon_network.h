#pragma once
// Some symbolond processes, made as `symbolon network init` and `up` make them: one agency and one voter
// each, mutual TLS, default configuration, data on the benchmark's file system.

#include <absl/status/statusor.h>
#include <sys/types.h>

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "api/client.h"
#include "base/ed25519.h"
#include "ledger/proofs/trust.h"
#include "provision/layout.h"

namespace symbolon::bench {

// A key that signs batches. A key's transactions are numbered one by one, so that clients that do not wait
// for each other need a key each.
struct Issuer {
  std::string agency;
  uint32_t key_id = 0;
  std::unique_ptr<SigningKey> key;
  uint64_t next_sequence = 1;
};

class Sites;

class SymbolonNetwork {
 public:
  // Makes the network in the (new) folder, with `issuers` keys spread evenly over the agencies, and waits for
  // a leader. All agencies issue records of `type`. With `sites`, which must outlive the network, the node of
  // agencies()[i] is at site i. The agencies must then be in order.
  static absl::StatusOr<std::unique_ptr<SymbolonNetwork>> Start(
      const Path& folder, int issuers,
      const std::vector<std::string>& agencies = {"THA-DOPA", "PHL-PSA", "VNM-XNC"},
      const std::string& type = "birth", const Sites* sites = nullptr);
  // Four voters with f = 1.
  static absl::StatusOr<std::unique_ptr<SymbolonNetwork>> StartRecommended(const Path& folder, int issuers);
  // One voter, and a member without a node, which has all `issuers`. Both issue births and deaths.
  static absl::StatusOr<std::unique_ptr<SymbolonNetwork>> StartWithGuest(const Path& folder, int issuers,
                                                                         const std::string& voter,
                                                                         const std::string& guest);
  // Ends the nodes and removes the folder.
  ~SymbolonNetwork();

  absl::Status DecideOnOneLiar();
  // SIGTERM to all nodes, also those added since, so that they flush. They do not come back.
  absl::Status Stop();
  // Starts the nodes anew, with the programs in this folder or else those beside the benchmark. Each word of `environment`
  // is NAME=VALUE.
  absl::Status RestartWith(const std::string& programs, std::vector<std::string> environment = {});

  const Path& folder() const { return folder_; }
  const std::vector<std::string>& agencies() const { return agencies_; }
  const ledger::Trust& trust() const { return *trust_; }
  std::vector<Issuer>& issuers() { return issuers_; }

  // A connection of its own from a client of the agency, in that role, to the agency's own node.
  absl::StatusOr<std::unique_ptr<api::Client>> Connect(const std::string& agency,
                                                       const std::string& role) const;
  absl::StatusOr<std::string> Leader() const;  // the agency whose node leads; waits for one
  // The highest of all nodes: it grows with every election.
  absl::StatusOr<uint64_t> Term() const;
  // That this agency's node has applied.
  absl::StatusOr<uint64_t> Attestations(const std::string& agency) const;
  // Until every node has applied what the leader has now.
  absl::Status AwaitCaughtUp() const;
  absl::StatusOr<pid_t> Pid(const std::string& agency) const;
  absl::StatusOr<std::vector<pid_t>> Pids() const;
  // host:port of its node, for web clients.
  const std::string& WebAddress(const std::string& agency) const { return web_addresses_.at(agency); }
  std::string DataFolder(const std::string& agency) const { return cli::NodeData(folder_, agency).string(); }

 private:
  explicit SymbolonNetwork(Path folder) : folder_(std::move(folder)) {}
  absl::Status Create(int issuers, const std::string& plan_text);
  absl::Status AddIssuers(int issuers);
  absl::Status OpenWebPorts();

  const Path folder_;
  std::vector<std::string> agencies_;
  std::string guest_;  // empty: none
  std::vector<Issuer> issuers_;
  std::map<std::string, std::string> web_addresses_;  // by agency
  std::unique_ptr<ledger::Trust> trust_;
};

}  // namespace symbolon::bench
