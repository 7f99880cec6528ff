#pragma once
// Joins a state to a network after `network prepare` has made its keys. The state is either a founder, or is admitted
// later by a proposal that the members sign (docs/operating/founding.md).

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "client/governance/founder.h"
#include "ledger/members/genesis.h"
#include "provision/layout.h"

namespace symbolon::cli {

struct JoinOptions {
  std::string genesis;   // the path of the network's founding file
  std::string proposal;  // the path of the proposal; leave it empty for a founder
  std::string digest;    // If set, the genesis must have this digest.
  std::string listen;    // the address to listen on; by default the node's registered address
  bool service = false;  // Installs the node as this machine's system service, which needs root.
};

// The checked terms on which the state joins. CheckJoining returns them, and JoinNetwork applies them.
struct Joining {
  Path network;
  JoinOptions options;
  Founder own;  // the joining state's public data
  Bytes genesis_bytes;
  ledger::Genesis genesis;
  ledger::Registry members;  // including the joining state
  // The headers of the ledger entries that establish the membership before this state joins. The list is empty for a
  // founder.
  std::vector<Bytes> membership;
  std::string who_must_sign;  // who must sign the proposal
  // The file with the proposal to tolerate one Byzantine voter. The path is empty with fewer than four founders.
  Path first_proposal;
};

// Checks the genesis, the proposal and the state's certificates, and changes nothing. Fails with AlreadyExists when
// the state has already joined, because a node that has lost its data must not restart with an empty store.
absl::StatusOr<Joining> CheckJoining(const Path& network, const JoinOptions& options, int64_t now_s);

// Writes the genesis, the first proposal, the node's configuration and its store; returns the node's folder. A failure
// undoes all that.
absl::StatusOr<Path> JoinNetwork(const Joining& joining);

}  // namespace symbolon::cli
