#include "ledger/proofs/statement_gathering.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace symbolon::ledger {

GatheredStatement GatherStatement(std::span<const StatementAnswer> answers, uint64_t attestation_number,
                                  const Trust& trust, const HeadPolicy& policy) {
  GatheredStatement gathered;
  std::vector<SignedStatement> said;
  for (const StatementAnswer& answer : answers) {
    const auto asked = trust.registry().FindNodeByName(answer.node);
    auto one = DecodeSignedStatement(answer.bytes, trust.network());
    if (!asked || !one.ok() || one->statement.attestation_number != attestation_number ||
        one->signatures.size() != 1 || one->signatures[0].node != asked->node->number) {
      gathered.offenders.insert(answer.node);
      continue;
    }
    const auto same = std::ranges::find(said, one->statement, &SignedStatement::statement);
    if (same == said.end()) {
      said.push_back(*std::move(one));
    } else {
      same->signatures.push_back(one->signatures[0]);
    }
  }
  for (SignedStatement& candidate : said) {
    std::ranges::sort(candidate.signatures, {}, &HeadSignature::node);
    // Signatures take time, so they are checked one by one only if they fail together.
    if (!VerifyStatement(candidate, trust, policy).ok()) {
      const Bytes bytes = EncodeStatement(trust.network(), candidate.statement);
      const size_t wrong = std::erase_if(candidate.signatures, [&](const HeadSignature& signature) {
        const Node& signer = *trust.registry().FindNode(signature.node)->node;
        if (VerifyHeadSignature(bytes, signature, signer.log_key)) return false;
        gathered.offenders.insert(signer.name);
        return true;
      });
      if (wrong == 0 || !VerifyStatement(candidate, trust, policy).ok()) continue;
    }
    gathered.statement = std::move(candidate);
  }
  return gathered;
}

}  // namespace symbolon::ledger
