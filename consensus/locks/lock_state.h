#pragma once
// What a node remembers for the rules of certificates and locks.

#include <map>
#include <optional>
#include <vector>

#include "consensus/locks/certificate.h"
#include "consensus/locks/window.h"

namespace symbolon::consensus {

// The state that a node keeps in every role.
struct LockState : Locks {
  Window window = {};
  bool is_dirty = false;                     // a position has risen since the last Effects
  PersistToken written_by = PersistToken();  // the write under way that has `lock`; 0: it is durable
};

// The state that a follower keeps about its current leader.
struct SigningState {
  struct Signed {
    Claim claim;
    Signature signature = {};
  };

  Position named;          // the highest position that it was asked to acknowledge
  CertificatePtr offered;  // the highest certificate that it was shown; its signatures are good
  Signed ack, lock;        // the newest claims that it has signed
  // The leader's entries from where its log leaves this node's lock. They wait here until they reach `offered`.
  std::vector<Entry> staged;
  size_t staged_bytes = 0;
};

// A leader's state. It collects the ACKs of one position, and beside them the LOCKs of the one before.
struct SignatureRounds {
  struct Round {
    Claim claim;
    std::map<NodeId, Signature> signatures;

    bool IsComplete() const { return signatures.size() >= claim.voters.Majority(); }
  };

  std::optional<Round> ack, lock;
  Index named;                     // the index in the newest round of ACKs
  bool is_outranked = false;       // a voter says that it has a higher lock
  std::map<NodeId, Index> staged;  // how far each voter keeps entries aside (rule 6)
  uint64_t staged_at = 0;          // the tick at which one of them last got further
};

}  // namespace symbolon::consensus
