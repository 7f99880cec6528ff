#pragma once
// Detects forks among the signed heads (ledger size and Merkle root) that an audit sees. A fork is a pair of heads that
// contradict each other, although a majority of nodes has signed each.

#include <absl/status/status.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/audit/export.h"
#include "client/profile/profile.h"
#include "ledger/proofs/evidence.h"

namespace symbolon {

struct SeenHead {
  std::string source;  // the name of a node, or words such as "the trust bundle"
  ledger::SignedHead head;
  bool is_of_node = false;           // If set, `source` is a node, and is asked for a consistency proof.
  std::vector<Bytes> evidence = {};  // the node's evidence of contradictory heads, unverified
  bool lacks_proof = false;          // FindFork sets this if the node gave no consistency proof.
};

struct Fork {
  std::string first_source, second_source;
  ledger::Evidence evidence;
  ledger::EvidenceFacts facts;
  std::string file = {};  // the evidence file; empty if it could not be written
};

// Checks each node's head against every head of equal or smaller size. Skips pairs among the first `compared` heads.
std::optional<Fork> FindFork(const ClientProfile& profile, const ledger::Trust& trust,
                             std::vector<SeenHead>& heads, size_t compared = 0);
// Checks an exported ledger's head against every head of equal or smaller size.
std::optional<Fork> FindFork(const ExportReader& reader, const ledger::Trust& trust,
                             const std::vector<SeenHead>& heads);

// Says which heads contradict each other, who has signed them, and where the evidence is.
std::string Describe(const Fork& fork);

}  // namespace symbolon
