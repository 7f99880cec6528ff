#include "tests/system/attacker/lead.h"

#include <fmt/format.h>

#include <chrono>
#include <cstdio>
#include <map>
#include <set>
#include <utility>

#include "base/status_macros.h"
#include "consensus/proofs/vote_proof.h"
#include "node/agreement/vote_signing.h"

namespace symbolon::attacker {
namespace {

using consensus::Ballot;
using consensus::Signing;
using consensus::VoteProof;
using std::chrono::steady_clock;

constexpr auto kAskAgain = std::chrono::milliseconds(50);
constexpr auto kVotesWithin = std::chrono::seconds(5);

void Print(const char* what) {
  std::puts(what);
  std::fflush(stdout);
}

// Asks these until a majority of all has signed the ballot.
absl::StatusOr<std::shared_ptr<const VoteProof>> Collect(const Liar& liar, Ear& ear,
                                                         const std::vector<consensus::NodeId>& voters,
                                                         const Ballot& ballot,
                                                         const consensus::MessageBody& request) {
  const Signing signing = SigningOf(liar);
  std::map<consensus::NodeId, Signature> signatures = {{liar.self(), signing.sign(ballot)}};
  const auto deadline = steady_clock::now() + kVotesWithin;
  while (signatures.size() < liar.quorum()) {
    const auto again = steady_clock::now() + kAskAgain;
    if (again > deadline) {
      return absl::DeadlineExceededError(
          fmt::format("only {} voters have signed for term {}", signatures.size(), ballot.term));
    }
    for (const consensus::NodeId node : voters) liar.Send(liar.Say(node, ballot.term, request));
    while (const auto answer = ear.Next(again)) {
      const bool signs = signing.check(answer->from, ballot, answer->signature) == Signing::Check::kGood;
      if (signs) signatures[answer->from] = answer->signature;
    }
  }
  auto proof = std::make_shared<VoteProof>();
  proof->ballot = ballot;
  for (const auto& [voter, signature] : signatures) proof->signatures.push_back({voter, signature});
  return proof;
}

}  // namespace

Signing SigningOf(const Liar& liar) {
  const node::NodeFiles& files = liar.files();
  const auto members = std::make_shared<const node::MembershipView>(
      node::MembershipView{ledger::MembershipAtGenesis(files.genesis, files.genesis_bytes), {}, ""});
  return node::VoteSigning(files.network, &files.log_key, [members] {
    return node::KnownMembers{members, nullptr};
  });
}

absl::Status AwaitAll(const Liar& liar, Ear& ear, const End& end) {
  const auto deadline = steady_clock::now() + kVotesWithin;
  std::set<consensus::NodeId> heard;
  while (heard.size() < liar.others().size()) {
    const auto again = steady_clock::now() + kAskAgain;
    if (again > deadline) return absl::DeadlineExceededError("not all others answer");
    for (const consensus::NodeId node : liar.others()) {
      liar.Send(liar.Say(node, end.next_term(), consensus::PreVoteRequest{PositionOf(end.last)}));
    }
    while (const auto answer = ear.Next(again)) heard.insert(answer->from);
  }
  Print("ready");
  return absl::OkStatus();
}

absl::Status BeElected(Liar& liar, Ear& ear, consensus::Term term, consensus::LogPosition last) {
  return BeElectedBy(liar.others(), liar, ear, term, last);
}

absl::Status BeElectedBy(const std::vector<consensus::NodeId>& voters, Liar& liar, Ear& ear,
                         consensus::Term term, consensus::LogPosition last) {
  Ballot ballot{Ballot::Kind::kPreVote, term, liar.self(), last};
  ASSIGN_OR_RETURN(const auto wanted,
                   Collect(liar, ear, voters, ballot, consensus::PreVoteRequest{last, /*lock=*/last}));
  liar.Show(wanted);
  ballot.kind = Ballot::Kind::kVote;
  ASSIGN_OR_RETURN(const auto won,
                   Collect(liar, ear, voters, ballot, consensus::VoteRequest{.last = last, .lock = last}));
  liar.Show(won);
  return absl::OkStatus();
}

absl::StatusOr<Office> Lead(Liar& liar) {
  ASSIGN_OR_RETURN(const End end, liar.AwaitQuiet());
  liar.liars = end.last.rules >= 2 ? 1 : 0;  // the tests decide on no other f
  ASSIGN_OR_RETURN(std::unique_ptr<Ear> ear, Ear::Open(liar));
  RETURN_IF_ERROR(AwaitAll(liar, *ear, end));
  RETURN_IF_ERROR(BeElected(liar, *ear, end.next_term(), PositionOf(end.last)));
  Print("leading");
  return Office{end.next_term(), end, std::move(ear)};
}

}  // namespace symbolon::attacker
