#include "consensus/proofs/vote_proof.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>

#include "base/status_macros.h"
#include "consensus/raft.h"

namespace symbolon::consensus {
namespace {

constexpr size_t kSignedBallotSize = 8 + 64;
// A node may have begun an election just before the members changed. It must be able to lift the others to its term later.
constexpr uint64_t kTermsOfFormerVoters = 8;

absl::Status False(const VoteProof& proof, const char* why) {
  return absl::InvalidArgumentError(fmt::format("the proof of term {} is false: {}", proof.ballot.term, why));
}

// Of a hand-over: the leader of the term before has signed, and nobody else.
absl::Status CheckHandOver(const VoteProof& proof, const Signing& signing, const Raft& raft) {
  if (proof.leader == nullptr || proof.signatures.size() != 1) return False(proof, "it is incomplete");
  const SignedBallot& by = proof.signatures.front();
  if (!proof.leader->IsOfLeader(Term(proof.ballot.term.value() - 1), by.voter)) {
    return False(proof, "whoever handed over did not lead the term before");
  }
  if (by.voter == proof.ballot.candidate) return False(proof, "a leader cannot hand over to itself");
  RETURN_IF_ERROR(CheckVoteProof(*proof.leader, signing, raft));
  const Signing::Check check = signing.check(by.voter, proof.ballot, by.signature);
  if (check == Signing::Check::kWrong) return False(proof, "the leader's signature is wrong");
  if (check == Signing::Check::kGood) return absl::OkStatus();
  return absl::FailedPreconditionError(fmt::format(
      "the leader who signed the proof of term {} is not known here: this node must hear of new members",
      proof.ballot.term));
}

// A founder that was once the only voter could otherwise begin any term alone. Of two nodes that voted then and still vote,
// one is honest. A later voter does not count: the founder may have got its signature while its log was empty.
bool IsTooLateForFormerVoters(const Ballot& ballot, const std::vector<NodeId>& signers, const Raft& raft) {
  const Index changed = raft.configuration_index();
  if (ballot.last.index >= std::min(changed, raft.commit())) return false;
  const auto votes_now = [&](NodeId node) { return raft.configuration().IsVoter(node); };
  const auto voted_then_too = [&, then = raft.ConfigurationAt(ballot.last.index)](NodeId node) {
    return then.IsVoter(node) && votes_now(node);
  };
  return std::count_if(signers.begin(), signers.end(), voted_then_too) < 2 &&
         static_cast<size_t>(std::count_if(signers.begin(), signers.end(), votes_now)) <
             raft.configuration().Majority() &&
         ballot.term.value() > raft.TermAt(changed).value_or(Term()).value() + kTermsOfFormerVoters;
}

void Write(const VoteProof& proof, Writer& out) {
  if (proof.signatures.size() > 0xff) std::abort();  // there are at most 128 nodes
  Write(proof.ballot, out);
  out.U8(static_cast<uint8_t>(proof.signatures.size()));
  for (const SignedBallot& item : proof.signatures) out.U64(item.voter.value()).Raw(View(item.signature));
  if (proof.ballot.kind == Ballot::Kind::kHandOver) Write(*proof.leader, out);
}

std::shared_ptr<const VoteProof> Read(Reader& in, bool of_leader) {
  auto proof = std::make_shared<VoteProof>();
  Ballot& ballot = proof->ballot;
  const uint8_t kind = in.U8("kind of ballot");
  const bool known =
      kind >= 1 && kind <= static_cast<uint8_t>(of_leader ? Ballot::Kind::kVote : Ballot::Kind::kHandOver);
  if (!known) in.Fail("kind of ballot", "is not known");
  ballot.kind = static_cast<Ballot::Kind>(kind);
  ballot.term = Term(in.U64("term"));
  if (ballot.term == Term(0)) in.Fail("term", "is 0");
  ballot.candidate = NodeId(in.U64("candidate"));
  ballot.last.index = Index(in.U64("last index"));
  ballot.last.term = Term(in.U64("last term"));
  const uint8_t count = in.U8("signatures");
  if (in.CanHold(count, kSignedBallotSize, "signatures")) proof->signatures.reserve(count);
  for (uint8_t i = 0; i < count && in.ok(); ++i) {
    SignedBallot& item = proof->signatures.emplace_back();
    item.voter = NodeId(in.U64("voter"));
    if (i > 0 && item.voter <= proof->signatures[i - 1].voter) in.Fail("voter", "is out of order");
    const ByteView bytes = in.Raw(item.signature.size(), "signature");
    if (in.ok()) std::memcpy(item.signature.data(), bytes.data(), bytes.size());
  }
  if (in.ok() && ballot.kind == Ballot::Kind::kHandOver) proof->leader = Read(in, /*of_leader=*/true);
  return proof;
}

}  // namespace

void Write(const Ballot& ballot, Writer& out) {
  out.U8(static_cast<uint8_t>(ballot.kind)).U64(ballot.term.value()).U64(ballot.candidate.value());
  out.U64(ballot.last.index.value()).U64(ballot.last.term.value());
}

bool MayLead(const Ballot& ballot, const Raft& raft) {
  const Index last = ballot.last.index;
  const bool began_there = raft.TermAt(last) == ballot.last.term && raft.TermAt(Next(last)) == ballot.term;
  return began_there || last >= raft.commit();
}

absl::Status CheckVoteProof(const VoteProof& proof, const Signing& signing, const Raft& raft) {
  if (proof.ballot.kind == Ballot::Kind::kHandOver) return CheckHandOver(proof, signing, raft);
  std::vector<NodeId> voters;
  for (const SignedBallot& item : proof.signatures) {
    if (!voters.empty() && item.voter <= voters.back()) return False(proof, "its voters are out of order");
    const Signing::Check check = signing.check(item.voter, proof.ballot, item.signature);
    if (check == Signing::Check::kWrong)
      return False(proof, "a signature is wrong");  // look at no more of them
    if (check == Signing::Check::kGood) voters.push_back(item.voter);
  }
  if (IsTooLateForFormerVoters(proof.ballot, voters, raft))
    return False(proof, "its signers were a majority only in much earlier terms");
  const auto is_majority = [&](const Configuration& members) {
    const auto count =
        std::count_if(voters.begin(), voters.end(), [&](NodeId v) { return members.IsVoter(v); });
    return static_cast<size_t>(count) >= members.Majority();
  };
  // A term may last for years, while members come and go: those of the time of the election count.
  std::vector<Configuration> members = signing.configurations(raft.configuration());
  members.push_back(raft.ConfigurationAt(proof.ballot.last.index));
  // With locks, a change counts only once the candidate knows that it is committed.
  const Configuration& before = raft.ConfigurationBefore(proof.ballot.last.index);
  if (before.liars() > 0) members.push_back(before);
  if (std::any_of(members.begin(), members.end(), is_majority)) return absl::OkStatus();
  return absl::FailedPreconditionError(fmt::format(
      "the {} voters who signed the proof of term {} are no majority of the members known here: this node "
      "must hear of new members",
      proof.signatures.size(), proof.ballot.term));
}

Bytes EncodeVoteProof(const VoteProof* proof) {
  Writer out;
  if (proof != nullptr) Write(*proof, out);
  return out.Take();
}

absl::StatusOr<std::shared_ptr<const VoteProof>> DecodeVoteProof(ByteView bytes) {
  if (bytes.empty()) return nullptr;
  Reader in(bytes, "vote proof");
  std::shared_ptr<const VoteProof> proof = Read(in, /*of_leader=*/false);
  RETURN_IF_ERROR(in.ExpectEnd());
  return proof;
}

}  // namespace symbolon::consensus
