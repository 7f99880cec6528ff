#pragma once
// Makes evidence from heads that contradict this node's ledger, takes evidence from other nodes, and keeps both in the data
// folder (docs/operating/disputes.md).

#include <absl/status/status.h>

#include <cstdint>
#include <set>
#include <string_view>
#include <vector>

#include "ledger/proofs/evidence.h"
#include "node/applying/applying.h"
#include "node/context.h"

namespace symbolon::node {

// Belongs to one thread.
class EvidenceKeeper {
 public:
  // Finds what earlier starts have kept. Both must outlive it.
  EvidenceKeeper(Context* context, const Applying* applying);

  // Somebody has signed this head, and this node's ledger was another one at its size.
  void Accuse(const ledger::SignedHead& head) { others_.push_back(head); }
  // Holds such heads against the newest final head, until it is clear who has signed both.
  void Turn();

  // What another node has. One file is kept for each liar, and nothing else costs more than a look. A node that shows false
  // evidence is not believed again before the next start.
  void Take(const ledger::Node& from, const std::vector<Bytes>& evidence);

 private:
  const ledger::Registry& registry() const { return applying_->membership()->registry(); }
  bool Compare(const ledger::SignedHead& other, const ledger::SignedHead& own);
  absl::Status Keep(const ledger::Evidence& evidence, std::string_view from);
  std::string FileOf(size_t number) const;
  void Tell(const ledger::Evidence& evidence, const ledger::EvidenceFacts& facts, const std::string& file,
            std::string_view from);

  Context* const context_;
  const Applying* const applying_;
  std::vector<ledger::SignedHead> others_;  // at most one of each node
  std::set<uint64_t> accused_;              // nodes; 0: somebody
  std::set<uint64_t> not_believed_;
};

}  // namespace symbolon::node
