#pragma once
// Signatures that repeat what they sign. Anybody can write them: a test decides who lies.

#include <algorithm>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

#include "consensus/proofs/vote_proof.h"

namespace symbolon::consensus {

inline Signature FakeSignature(NodeId voter, const Ballot& ballot) {
  Writer out;
  out.U64(voter.value());
  Write(ballot, out);
  const Bytes said = out.Take();
  Signature signature{};
  std::copy(said.begin(), said.end(), signature.begin());
  return signature;
}

// `configurations`: as in Signing. Empty: the newest one alone counts.
inline Signing FakeSigning(
    NodeId self, std::function<std::vector<Configuration>(const Configuration&)> configurations = nullptr) {
  if (!configurations) configurations = [](const Configuration& newest) { return std::vector{newest}; };
  return {.sign = [self](const Ballot& ballot) { return FakeSignature(self, ballot); },
          .check =
              [](NodeId voter, const Ballot& ballot, const Signature& signature) {
                return signature == FakeSignature(voter, ballot) ? Signing::Check::kGood
                                                                 : Signing::Check::kWrong;
              },
          .configurations = std::move(configurations)};
}

// `voters` in ascending order.
inline std::shared_ptr<const VoteProof> FakeProof(const Ballot& ballot, const std::vector<NodeId>& voters) {
  auto proof = std::make_shared<VoteProof>();
  proof->ballot = ballot;
  for (const NodeId voter : voters) proof->signatures.push_back({voter, FakeSignature(voter, ballot)});
  return proof;
}

}  // namespace symbolon::consensus
