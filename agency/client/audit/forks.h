#pragma once
// Compares the signed heads that an audit sees. A fork is a pair that cannot both be true, although majorities have signed
// both.

#include <absl/status/status.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/audit/export.h"
#include "client/profile.h"
#include "ledger/proofs/evidence.h"

namespace symbolon {

struct SeenHead {
  std::string source;  // the name of a node, or words such as "the trust bundle"
  ledger::SignedHead head;
  bool is_of_node = false;           // If set, that node is asked for a consistency proof.
  std::vector<Bytes> evidence = {};  // the evidence that the node holds, unverified
  bool lacks_proof = false;          // FindFork sets it if the node has not given that proof.
};

struct Fork {
  std::string first_source, second_source;
  ledger::Evidence evidence;
  ledger::EvidenceFacts facts;
  std::string file = {};  // the evidence file; empty if it could not be written
};

// Compares each node's head with all that are no larger. Pairs among the first `compared` heads are left out.
std::optional<Fork> FindFork(const ClientProfile& profile, const ledger::Trust& trust,
                             std::vector<SeenHead>& heads, size_t compared = 0);
// Compares an export's head with all that are no larger.
std::optional<Fork> FindFork(const ExportReader& reader, const ledger::Trust& trust,
                             const std::vector<SeenHead>& heads);

// Says which heads contradict each other, who has signed them, and where the evidence is.
std::string Describe(const Fork& fork);

}  // namespace symbolon
