#pragma once
// A node's state in the Byzantine fault-tolerant commit protocol (certificate.h). A quorum's ACK signatures for a log
// position form a certificate, and a quorum's LOCK signatures commit it. A node's "lock" is its highest certified
// position.

#include <map>
#include <optional>
#include <vector>

#include "consensus/locks/certificate.h"
#include "consensus/locks/window.h"

namespace symbolon::consensus {

// The state that a node keeps in every role.
struct LockState : Locks {
  // The sizes of the log entries that are not yet proved to be committed.
  Window window = {};
  // Whether the lock or the log's highest position (Locks::end) has advanced since the consensus core last handed its
  // output to the I/O code.
  bool is_dirty = false;
  // The pending disk write that contains `lock`, or 0 if `lock` is already durable.
  PersistToken written_by = PersistToken();
};

// The state that a follower keeps about its current leader.
struct SigningState {
  struct Signed {
    Claim claim;
    Signature signature = {};
  };

  Position named;          // the highest position that the leader has asked the follower to acknowledge
  CertificatePtr offered;  // the highest certificate from the leader, with verified signatures
  Signed ack, lock;        // the newest claims that the follower has signed
  // The leader's entries from the point where its log conflicts with this node's locked entries. They are buffered here
  // until all entries up to `offered` have arrived.
  std::vector<Entry> staged;
  size_t staged_bytes = 0;
};

// A leader's state. The leader collects ACKs for one position while it collects LOCKs for the previous position.
struct SignatureRounds {
  struct Round {
    Claim claim;
    std::map<NodeId, Signature> signatures;

    bool IsComplete() const { return signatures.size() >= claim.voters.Majority(); }
  };

  std::optional<Round> ack, lock;
  Index named;                // the index in the newest round of ACKs
  bool is_outranked = false;  // a voter says that it has a higher lock
  // The last index that each voter has buffered in SigningState::staged (rule 6 in docs/specification/consensus.md).
  std::map<NodeId, Index> staged;
  uint64_t staged_at = 0;  // the tick at which an index in `staged` last advanced
};

}  // namespace symbolon::consensus
