#pragma once
// How the nodes of this network sign votes (docs/specification/formats.md section 9.6), and whose count.

#include <functional>
#include <memory>
#include <vector>

#include "base/bytes.h"
#include "base/ed25519.h"
#include "consensus/proofs/vote_proof.h"
#include "node/agreement/callers.h"

namespace symbolon::node {

// What this node knows of the members: as applied, and as others have shown them. `shown` and `callers` may be null.
struct KnownMembers {
  MembershipViewPtr applied;
  std::shared_ptr<const Callers::ShownMembers> shown;
  const Callers* callers = nullptr;

  const ledger::Membership& newest() const { return shown ? shown->membership : applied->membership; }
  // The configurations that any node has shown beyond what is applied.
  std::vector<consensus::Configuration> Ahead() const;
  // By the log key of that node.
  consensus::Signing::Check Check(consensus::NodeId node, ByteView bytes, const Signature& signature) const;
};

// `log_key` must outlive it. `known` is called for each check.
consensus::Signing VoteSigning(const Digest& network, const SigningKey* log_key,
                               std::function<KnownMembers()> known);

}  // namespace symbolon::node
