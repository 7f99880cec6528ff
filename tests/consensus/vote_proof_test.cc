// Who counts in a proof (consensus/proofs/vote_proof.h).

#include "consensus/proofs/vote_proof.h"

#include "tests/consensus/test_node.h"

namespace symbolon::consensus {
namespace {

TEST(VoteProof, NeedsAMajorityOfDifferentVoters) {
  TestNode node({.configuration = Voters(4)});
  const Signing signing = {
      .sign = {},
      .check = [](NodeId, const Ballot&, const Signature&) { return Signing::Check::kGood; },
      .configurations = [](const Configuration&) { return std::vector<Configuration>(); }};
  const auto holds = [&](const std::vector<uint64_t>& voters) {
    VoteProof proof{.ballot = {Ballot::Kind::kVote, T(1), N(2), {}}, .signatures = {}, .leader = nullptr};
    for (const uint64_t voter : voters) proof.signatures.push_back({N(voter), {}});
    return CheckVoteProof(proof, signing, node.raft()).ok();
  };
  EXPECT_TRUE(holds({2, 3, 4}));
  EXPECT_FALSE(holds({2, 3}));
  EXPECT_FALSE(holds({2, 3, 3}));
  EXPECT_FALSE(holds({2, 3, 5})) << "node 5 is no voter";
}

}  // namespace
}  // namespace symbolon::consensus
