#pragma once
// Reads and updates an agency's lists of admitted client keys (ledger/members/client_list.h) on all nodes in parallel.
// Each list is signed by a steward, a person who signs decisions for the agency.

#include <absl/status/statusor.h>

#include <memory>
#include <vector>

#include "api/client.h"
#include "client/governance/named_clients.h"
#include "client/profile/profile.h"
#include "ledger/members/client_list.h"
#include "ledger/members/membership.h"

namespace symbolon {

class ListsAtNodes {
 public:
  // Reads the lists of the profile's agency.
  ListsAtNodes(const ClientProfile& profile, const ledger::Membership& members);

  // Returns the lists that current stewards have signed.
  const std::vector<ledger::ClientList>& current_lists() const { return current_lists_; }
  // Returns the lists that former stewards have signed. Anybody could pose as a former steward, so a list is included
  // only if a node of this agency has it, or the nodes of two other agencies do.
  const std::vector<ledger::ClientList>& former() const { return former_; }
  // Fails with Unavailable, giving each node's error, if no node has returned its lists.
  absl::Status Answered() const;

  // Sends the list to all nodes, and fills in `result.nodes` and `result.at_majority`.
  void Send(const Bytes& list, ClientsResult& result);
  // Fills in `result` as Send does, but sends nothing: a node is OK if it has every list that current
  // stewards have signed.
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
  std::vector<ledger::ClientList> current_lists_, former_;
  std::vector<Bytes> counting_bytes_;
};

}  // namespace symbolon
