#pragma once
// Joins a prepared state to a network, as a founder or by a later admission (docs/operating/founding.md).

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "client/governance/founder.h"
#include "ledger/members/genesis.h"
#include "provision/layout.h"

namespace symbolon::cli {

struct JoinOptions {
  std::string genesis;   // the genesis file
  std::string proposal;  // the proposal file; empty: the genesis names the state
  std::string digest;    // the digest that the genesis must have; empty: any
  std::string listen;    // empty: the node's registered address
  bool service = false;  // the node becomes the service of this machine; needs root
};

// What the state agrees to.
struct Joining {
  Path network;
  JoinOptions options;
  Founder own;
  Bytes genesis_bytes;
  ledger::Genesis genesis;
  ledger::Registry members;       // including the joining state
  std::vector<Bytes> membership;  // the entry headers that lead to the members before it; none for a founder
  std::string who_must_sign;      // who must sign the proposal
  Path first_proposal;  // proposes to tolerate one Byzantine voter; empty with fewer than four founders
};

// Checks the genesis, the proposal and the state's certificates, and changes nothing. Fails with AlreadyExists when the
// state has joined: a node that lost its store must not get an empty one.
absl::StatusOr<Joining> CheckJoining(const Path& network, const JoinOptions& options, int64_t now_s);

// Writes the genesis, the first proposal, the node's configuration and its store; returns the node's folder. A failure
// undoes all that.
absl::StatusOr<Path> JoinNetwork(const Joining& joining);

}  // namespace symbolon::cli
