#include "tests/system/attacker/attacks.h"

#include "base/status_macros.h"
#include "ledger/entries/configuration.h"
#include "node/applying/head_message.h"
#include "tests/system/attacker/reigns.h"
#include "tests/system/attacker/rubbish.h"
#include "tests/system/attacker/two_terms.h"
#include "tests/system/attacker/votes.h"
#include "tests/system/attacker/with_locks.h"

namespace symbolon::attacker {
namespace {

using consensus::Heartbeat;
using consensus::HeartbeatReply;
using consensus::Index;
using consensus::LogPosition;
using consensus::Term;

constexpr uint64_t kFar = uint64_t{1} << 60;

// ---- terms that tear the nodes apart

// No two nodes are told the same.
absl::Status Terms(Liar& liar) {
  constexpr uint64_t kFirst = uint64_t{1} << 61;
  constexpr uint64_t kStep = uint64_t{1} << 32;
  uint64_t steps = 1;
  for (const consensus::NodeId node : liar.others()) {
    for (uint64_t step = 1; step <= steps; ++step) {
      RETURN_IF_ERROR(liar.Tell(node, Term(kFirst + step * kStep), {HeartbeatReply{}}));
    }
    steps += 2;
  }
  return absl::OkStatus();
}

// ---- heads

// Heads over other states, signed in the name of all members.
absl::Status ForgedHead(Liar& liar) {
  ASSIGN_OR_RETURN(const End end, liar.AwaitQuiet());
  std::vector<consensus::MessageBody> messages;
  for (const uint64_t more : {0, 1}) {
    ledger::SignedHead forged = end.head;
    forged.head.size += more;
    forged.head.status_root.fill(1);
    forged.signatures.clear();
    const Bytes head = ledger::EncodeHead(end.network, forged.head);
    for (const ledger::Member& member : ledger::MembersOf(liar.files().genesis.registry)) {
      forged.signatures.push_back(
          ledger::SignHead(head, member.number, end.last.time_ms, liar.files().log_key));
    }
    messages.push_back(consensus::ApplicationMessage{
        node::EncodeHeadMessage(node::HeadNews{.named_size = 0, .final_head = forged}, end.network)});
  }
  return liar.TellAll(end.next_term(), messages);
}

// Its vote for the head that all have now.
absl::Status SignHead(Liar& liar) {
  ASSIGN_OR_RETURN(const End end, liar.AwaitQuiet());
  const Bytes head = ledger::EncodeHead(end.network, end.head.head);
  const node::HeadVote vote{end.head.head.size, ledger::SignHead(head, liar.config().node_number,
                                                                 end.last.time_ms, liar.files().log_key)};
  return liar.TellAll(end.next_term(),
                      {consensus::ApplicationMessage{node::EncodeHeadMessage(vote, end.network)}});
}

// ---- what ends a leader's office

// All that a node can say in a later term.
absl::Status Depose(Liar& liar) {
  ASSIGN_OR_RETURN(const End end, liar.AwaitQuiet());
  const Term term(end.last.term + 1000);
  const LogPosition last{Index(kFar), term};
  for (const consensus::MessageBody& body : std::vector<consensus::MessageBody>{
           consensus::HeartbeatReply{}, consensus::AppendReply{}, consensus::PreVoteReply{},
           consensus::VoteReply{}, consensus::ReadReply{}, consensus::PreVoteRequest{last},
           consensus::VoteRequest{last, /*transfer=*/true}, consensus::TimeoutNow{}, Heartbeat{},
           consensus::AppendRequest{.prev = PositionOf(end.last),
           .entries = {},
           .commit = Index(end.last.index),
           .match = Index()}}) {
    RETURN_IF_ERROR(liar.TellAll(term, {body}));
  }
  return absl::OkStatus();
}

// ---- what silences a node

absl::Status NotRemoved(Liar& liar) {
  ASSIGN_OR_RETURN(const End end, liar.AwaitQuiet());
  const consensus::Removed removed{{Index(kFar), end.next_term()}};
  return liar.TellAll(end.next_term(), {HeartbeatReply{}, removed});
}

// For this one the member's node runs: it is what nobody listens to afterwards.
absl::Status Incarnation(Liar& liar) {
  liar.set_incarnation(kFar);
  return liar.TellAll(Term(), {HeartbeatReply{}});
}

}  // namespace

const std::vector<Attack>& Attacks() {
  static const std::vector<Attack> attacks = {
      {"terms", "Push the nodes' terms so far apart that none believes another", Terms},
      {"depose", "Say all that there is in a term that is far ahead", Depose},
      {"removed", "Tell the nodes that they were removed", NotRemoved},
      {"forged-head", "Show heads with false signatures", ForgedHead},
      {"sign-head", "Sign the newest head once more", SignHead},
      {"incarnation", "Speak as a later life of the node, which runs meanwhile", Incarnation},
      {"forged-votes", "Show and give votes that the others have not signed", ForgedVotes},
      {"two-votes", "Vote for whoever asks, again and again", TwoVotes},
      {"rubbish", "Say whatever can be said, as fast as possible", Rubbish},
      {"rubbish-as-leader", "The same, as a leader", RubbishAsLeader},
      {"receipt", "As a leader, drop the transactions that other nodes hand over, and lie about them",
       FalseReceipt},
      {"no-heads", "As a leader, take nothing, and make no new head final", NoNewHeads},
      {"kept-behind", "As a leader, keep half of the nodes behind, and make no new head final", KeptBehind},
      {"never-leads", "Win election after election, and be silent", NeverLeads},
      {"different-entries", "As a leader, give each node a history of its own", DifferentEntries},
      {"two-histories", "As a leader, give each half of the nodes a history of its own", TwoHistories},
      {"two-heads", "As a leader, have each half sign a history of its own, in two terms", TwoHeads},
      {"second-entry", "As a leader, send the nodes an entry, and then another one in its place",
       SecondEntry},
      {"commit-alone", "As a leader, say to one node alone that an entry is committed", CommitAlone},
      {"lock-alone", "As a leader with f = 1, show a certificate to one node alone", LockAlone},
      {"proof-alone", "As a leader with f = 1, show a commit proof to one node alone", ProofAlone},
  };
  return attacks;
}

}  // namespace symbolon::attacker
