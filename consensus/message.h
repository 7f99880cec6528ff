#pragma once
// What the nodes of one network say to each other. api/ serializes it. The transport has authenticated the
// sender and its network before a message comes here.

#include <cstdint>
#include <memory>
#include <ostream>
#include <string>
#include <variant>
#include <vector>

#include "base/bytes.h"
#include "consensus/entry.h"
#include "consensus/locks/certificate.h"
#include "consensus/proofs/vote_proof.h"
#include "consensus/types.h"

namespace symbolon::consensus {

// "Would you vote for me in the term Message::term?", which is the sender's term + 1. Changes nothing at the
// receiver (thesis 9.6).
struct PreVoteRequest {
  LogPosition last;       // the end of the sender's log
  LogPosition lock = {};  // as in VoteRequest
};

// If granted, Message::term is that of the request. If refused, it is the term of the node that refuses,
// which the receiver adopts.
struct PreVoteReply {
  bool granted = false;
};

// RequestVote (Raft paper 5.2, 5.4.1).
struct VoteRequest {
  LogPosition last;  // the end of the candidate's log
  bool transfer =
      false;  // the leader itself wants this election: a node votes although it hears it (thesis 3.10)
  LogPosition lock = {};  // the candidate's, as it says; (0, 0): it has none
};

// The result of RequestVote (Raft paper 5.2).
struct VoteReply {
  bool granted = false;
};

// AppendEntries (Raft paper 5.3). Without entries it still asks whether `prev` matches, and brings
// the commit index.
struct AppendRequest {
  LogPosition prev;
  std::vector<Entry> entries;  // consecutive, from prev.index + 1
  Index commit;                // the leader's commit index
  uint64_t round = 0;          // the latest read round begun (thesis 6.4)
  Index match;                 // what the receiver has acknowledged in this term, and must still have
  // The Merkle root of the leader's log up to `prev`, or zeros. A node that uses locks compares it. For any other
  // the driver does.
  Digest root = {};
};

// The result of AppendEntries (Raft paper 5.3). Which fields count depends on `accepted`.
struct AppendReply {
  bool accepted = false;

  // Accepted: up to here the request has proved the logs equal, and the entries are durable at the sender.
  Index last = Index();
  // Accepted: the sender had room only up to `last`. It has room again now, as those entries are persisted.
  bool partial = false;

  // Refused: prev.index of the request.
  Index prev = Index();
  // Refused: the last position at or before `prev` where the logs can still be equal, judged by terms (Raft
  // paper 5.3, last paragraph). A guess where to probe next, never a proof. If it is after `prev`, the sender holds
  // the entries up to there in memory, and waits for the rest of a certificate's.
  LogPosition hint = {};

  uint64_t round = 0;  // of the request; a refusal, too, confirms that the receiver leads

  // Refused: the sender has lost entries that it had acknowledged (Options::standing). The leader must forget
  // its match and begin again at `hint`.
  bool recovering = false;
  // Accepted: the sender's disk is full and takes no proposals for now. `last` holds all the same.
  bool full = false;
};

// "I still lead". Keeps followers from campaigning and confirms reads. A follower answers without
// touching its disk.
struct Heartbeat {
  Index commit;  // min(commit index, match): what the receiver surely has, and not an entry that it will cut
  uint64_t round = 0;
  Index match;  // as in AppendRequest
};

// Confirms the read round, and shows that the sender is alive (thesis 6.2, 6.4).
struct HeartbeatReply {
  uint64_t round = 0;
};

// A follower or learner asks the leader for a read index (thesis 6.4). Message::term is 0, so
// it deposes nobody.
struct ReadRequest {
  uint64_t id = 0;  // its sender never uses it twice, not even after a restart
};

// Answers one ReadRequest (thesis 6.4).
struct ReadReply {
  uint64_t id = 0;
  bool confirmed = false;  // false: the node does not lead, or too many reads wait; ask again
  Index index;             // if confirmed: the commit index registered for this read
};

// "Campaign at once" (thesis 3.10).
struct TimeoutNow {};

// "You are no longer a member" (thesis 4.2.3). The answer to a vote or pre-vote request of a node that a
// committed configuration entry removed, and the last message of a leader to that node. Message::term is 0,
// so it deposes nobody.
struct Removed {
  LogPosition position;  // of that entry
};

// What the state machines of two nodes tell each other. It travels like the other messages, and Raft ignores it.
// Where a leader names a size for a head, Message::term is that of the last entry.
struct ApplicationMessage {
  Bytes bytes;
  uint32_t rules = 0;  // the newest for entries that the sender knows
};

// "Prove your term to me" (proofs/vote_proofs.h). Message::term is 0. Raft itself ignores it.
struct ProofRequest {};

// A leader's rounds of signatures (docs/specification/consensus.md, "Certificates and locks"). Each part may be empty.
struct SignRequest {
  Position named = {};                   // "sign ACK"
  CertificatePtr certificate = nullptr;  // the leader's lock; if it is of this term: "sign LOCK"
  CertificatePtr proof = nullptr;        // its highest commit proof
  bool again = false;  // signatures are missing: also those are wanted that were sent before
  // For a follower that lacks the proof's entry: its log up to `held` leads there by this path.
  Index held = Index();
  std::vector<Digest> path = {};
};

struct SignReply {
  struct Part {
    Index index = Index();  // of the position; 0: nothing is signed
    Signature signature = {};
  };
  Part ack = {};
  Part lock = {};
  LogPosition locked_at = {};  // the sender's lock
};

// For a candidate or a leader that may lack this commit proof. Message::term is 0.
struct ProofNotice {
  CertificatePtr proof;
};

using MessageBody =
    std::variant<PreVoteRequest, PreVoteReply, VoteRequest, VoteReply, AppendRequest, AppendReply, Heartbeat,
                 HeartbeatReply, ReadRequest, ReadReply, TimeoutNow, Removed, ApplicationMessage,
                 ProofRequest, SignRequest, SignReply, ProofNotice>;

struct Message {
  NodeId from;
  NodeId to;
  Term term;  // the sender's term, unless the body says otherwise
  MessageBody body;
  uint64_t incarnation = 0;  // of the sender (Options::incarnation)
  // Raft itself looks at neither of these (proofs/vote_proofs.h).
  std::shared_ptr<const VoteProof> proof = nullptr;  // why the sender's term could begin; null: shown before
  Signature signature = {};                          // of a granted vote or pre-vote, and of TimeoutNow
};

// True for what only a leader says, or a member to a removed node. TimeoutNow is excluded: a node accepts it
// only from the leader that it follows, and a leader also sends it while leaving.
bool IsOfLeader(const MessageBody& body);

// The memory that a message occupies, with its entries and its proof.
size_t MemoryBytes(const Message& message);

// One line for logs and failing tests: kinds and numbers, but no bytes of entries.
std::string Describe(const Message& message);
std::ostream& operator<<(std::ostream& out, const Message& message);

}  // namespace symbolon::consensus
