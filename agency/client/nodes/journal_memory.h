#pragma once
// Remembers how long the journals of look-ups were, beside the profile. So no issuer's node can remove what it has written
// about somebody's questions. The last head of each day stays: nothing else proves what was written on that day.

#include <absl/status/status.h>

#include <optional>
#include <string>

#include "client/profile/profile.h"
#include "ledger/journal/journal_head.h"
#include "ledger/members/genesis.h"
#include "ledger/members/registry.h"
#include "ledger/merkle/proof.h"

namespace symbolon {

// One question to one node. To be made before it is asked, since several programs may ask at the same time.
class JournalWitness {
 public:
  // Both must outlive it.
  JournalWitness(const ClientProfile& profile, const ledger::Genesis& genesis, const ledger::Node& node);

  // To be sent with the question. 0: no head of this node is known.
  uint64_t known_size() const { return before_ ? before_->size : 0; }
  // Takes what came with the answer, and remembers the head. DataLoss when lines that this desk knows were removed or changed. The
  // file with the older head, which the message names, proves it, and stays. The first refused head is kept too.
  absl::Status Check(ByteView head, const ledger::Proof& proof) const;
  // Whether an answer was refused, and none was accepted since.
  bool HasRefused() const;

 private:
  std::optional<ledger::JournalHead> Remembered() const;
  std::string FileOfRefusedHead() const;  // It needs `before_`.
  bool Continues(const ledger::JournalHead& now, const ledger::Proof& proof) const;

  const ledger::Genesis& genesis_;
  const ledger::Node& node_;
  const std::string folder_;
  const std::string file_;
  const std::optional<ledger::JournalHead> before_;
};

}  // namespace symbolon
