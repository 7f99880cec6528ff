#pragma once
// An agency's client lists (ledger/members/client_list.h) at all nodes, which are asked at the same time.

#include <absl/status/statusor.h>

#include <memory>
#include <vector>

#include "api/client.h"
#include "client/governance/named_clients.h"
#include "client/profile.h"
#include "ledger/members/client_list.h"
#include "ledger/members/membership.h"

namespace symbolon {

class ListsAtNodes {
 public:
  // Reads the lists of the profile's agency.
  ListsAtNodes(const ClientProfile& profile, const ledger::Membership& members);

  // Those that count.
  const std::vector<ledger::ClientList>& counting() const { return counting_; }
  // Those of former stewards. Anybody can sign such a list, so a node of the agency must show it, or the nodes of two others.
  const std::vector<ledger::ClientList>& former() const { return former_; }
  // Unavailable, with each node's reason, if none has shown its lists.
  absl::Status Answered() const;

  // Fills in `nodes` and `at_majority`.
  void Send(const Bytes& list, ClientsResult& result);
  // The same without sending: a node is OK if it has every list that counts.
  void Compare(ClientsResult& result) const;

 private:
  struct Node {
    std::string name, agency;
    bool votes = false;
    std::unique_ptr<api::Client> client = {};
    absl::Status status = {};
    std::vector<Bytes> lists = {};
  };
  void Report(const std::vector<absl::Status>& statuses, ClientsResult& result) const;

  std::vector<Node> nodes_;
  std::vector<ledger::ClientList> counting_, former_;
  std::vector<Bytes> counting_bytes_;
};

}  // namespace symbolon
