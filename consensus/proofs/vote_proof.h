#pragma once
// What proves to a node that an election was wanted, or won: the signatures of a majority. Plain Raft believes every
// member that names a later term or says that it leads.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "base/bytes.h"
#include "base/ed25519.h"
#include "base/encoding.h"
#include "consensus/configuration.h"
#include "consensus/types.h"

namespace symbolon::consensus {

class Raft;

// What a node signs about a candidate.
struct Ballot {
  enum class Kind : uint8_t {
    kPreVote = 1,   // "I would vote for it in this term, because I hear no leader" (thesis 9.6)
    kVote = 2,      // "it has my vote in this term" (Raft paper 5.2)
    kHandOver = 3,  // "I lead the term before, and want it to campaign in this one" (thesis 3.10)
  };
  Kind kind = Kind::kVote;
  Term term;
  NodeId candidate;
  LogPosition last;  // the end of the candidate's log, as it says; of a hand-over: (0, 0)

  friend bool operator==(const Ballot&, const Ballot&) = default;
};

// Its bytes, wherever they stand or are signed.
void Write(const Ballot& ballot, Writer& out);

struct SignedBallot {
  NodeId voter;
  Signature signature{};

  friend bool operator==(const SignedBallot&, const SignedBallot&) = default;
};

// Proves that a term may begin. Of votes: also that the candidate leads it.
struct VoteProof {
  Ballot ballot;
  std::vector<SignedBallot> signatures;     // strictly ascending by voter; of a hand-over: one
  std::shared_ptr<const VoteProof> leader;  // of a hand-over: the votes for whoever signed it

  bool IsOfLeader(Term term, NodeId node) const {
    return ballot.kind == Ballot::Kind::kVote && ballot.term == term && ballot.candidate == node;
  }
};

// How ballots are signed and checked. Pure, and called often: a slow check would hold up the node.
struct Signing {
  enum class Check { kGood, kWrong, kUnknownVoter };

  std::function<Signature(const Ballot&)> sign;
  std::function<Check(NodeId voter, const Ballot&, const Signature&)> check;
  // The sets of members that may have been in force at an election, beside what this node's own log says, of
  // which `newest` is the newest: a candidate may be a step ahead, or this node may lag behind.
  std::function<std::vector<Configuration>(const Configuration& newest)> configurations;
};

// OK when the proof holds. InvalidArgument: it is false. FailedPrecondition: those who signed are no majority of
// the members known here. This node may not have heard of a change.
absl::Status CheckVoteProof(const VoteProof& proof, const Signing& signing, const Raft& raft);

// A leader has all that is committed (Raft paper 5.4.3), or this log shows where its term began. Otherwise former voters, or some
// voters with a dishonest one, could make a leader that takes committed entries back.
bool MayLead(const Ballot& ballot, const Raft& raft);

// For the disk and for other nodes. Empty bytes stand for no proof.
Bytes EncodeVoteProof(const VoteProof* proof);
absl::StatusOr<std::shared_ptr<const VoteProof>> DecodeVoteProof(ByteView bytes);

}  // namespace symbolon::consensus
