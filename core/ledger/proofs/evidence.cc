#include "ledger/proofs/evidence.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "base/labels.h"
#include "base/status_macros.h"
#include "ledger/merkle/proof.h"
#include "ledger/proofs/path.h"

namespace symbolon::ledger {
namespace {

SignedHead ReadWholeHead(Reader& in, const Digest& network, const char* field) {
  const ByteView bytes = in.Vec16(field);
  if (!in.ok()) return {};
  auto head = DecodeSignedHead(bytes, network);
  if (!head.ok()) in.Fail(field, "is no signed head of this network");
  return head.ok() ? *std::move(head) : SignedHead();
}

absl::Status CheckContradiction(const Evidence& evidence) {
  const Head &first = evidence.first.head, &second = evidence.second.head;
  const auto agree = [] { return absl::InvalidArgumentError("the two heads do not contradict each other"); };
  if (first.size == second.size) return first == second ? agree() : absl::OkStatus();
  if (first.size == 0 || first.size > second.size) {
    return absl::InvalidArgumentError("the two heads are not in the order of their sizes");
  }
  ASSIGN_OR_RETURN(const Digest root,
                   RootFromInclusion(evidence.next_leaf, first.size, second.size, evidence.path));
  if (root != second.ledger_root) {
    return absl::InvalidArgumentError("the path does not lead to the ledger root of the second head");
  }
  const Digest before = RootBeforeLeaf(first.size, second.size, evidence.path);
  return before == first.ledger_root ? agree() : absl::OkStatus();
}

// Before any signature is verified, which takes longest.
absl::Status CheckKnown(const SignedHead& head, const Registry& registry) {
  uint64_t last = 0;
  bool any = false;
  for (const HeadSignature& signature : head.signatures) {
    if (signature.node <= last) return absl::InvalidArgumentError("the signatures are not in their order");
    last = signature.node;
    any = any || registry.FindNode(signature.node).has_value();
  }
  if (any) return absl::OkStatus();
  return absl::NotFoundError(
      fmt::format("no node that is known here has signed the head of {} entries", head.head.size));
}

absl::StatusOr<std::vector<EvidenceFacts::Signer>> CheckSigners(const SignedHead& head, const Digest& network,
                                                                const Registry& registry) {
  std::vector<EvidenceFacts::Signer> signers;
  const Bytes bytes = EncodeHead(network, head.head);
  for (const HeadSignature& signature : head.signatures) {
    const auto signer = registry.FindNode(signature.node);
    if (!signer) continue;
    if (!VerifyHeadSignature(bytes, signature, signer->node->log_key)) {
      return absl::InvalidArgumentError(fmt::format(
          "the signature of {} under the head of {} entries is forged", signer->node->name, head.head.size));
    }
    signers.push_back({signer->node->name, signer->agency->id, signature.time_ms});
  }
  return signers;
}

}  // namespace

Bytes EncodeEvidence(const Digest& network, const Evidence& evidence) {
  Writer out;
  out.Label(labels::kEvidence)
      .Vec16(EncodeSignedHead(network, evidence.first))
      .Vec16(EncodeSignedHead(network, evidence.second))
      .Fixed(evidence.next_leaf);
  WritePath(evidence.path, out);
  return out.Take();
}

absl::StatusOr<Evidence> DecodeEvidence(ByteView bytes, const Digest& network) {
  Reader in(bytes, "evidence");
  Evidence evidence;
  in.Label(labels::kEvidence);
  evidence.first = ReadWholeHead(in, network, "first head");
  evidence.second = ReadWholeHead(in, network, "second head");
  evidence.next_leaf = in.Fixed32("next leaf");
  evidence.path = ReadPath(in, "path");
  const bool same_size = evidence.first.head.size == evidence.second.head.size;
  if (same_size && (evidence.next_leaf != Digest{} || !evidence.path.empty())) {
    in.Fail("path", "must be empty for heads of one size");
  }
  RETURN_IF_ERROR(in.ExpectEnd());
  return evidence;
}

std::vector<uint64_t> AccusedBy(const Evidence& evidence, const Registry& registry) {
  std::set<uint64_t> first, both;
  for (const HeadSignature& signature : evidence.first.signatures) first.insert(signature.node);
  for (const HeadSignature& signature : evidence.second.signatures) {
    if (first.contains(signature.node) && registry.FindNode(signature.node)) both.insert(signature.node);
  }
  return {both.begin(), both.end()};
}

absl::StatusOr<EvidenceFacts> CheckEvidence(const Evidence& evidence, const Digest& network,
                                            const Registry& registry) {
  RETURN_IF_ERROR(CheckContradiction(evidence));
  RETURN_IF_ERROR(CheckKnown(evidence.first, registry));
  RETURN_IF_ERROR(CheckKnown(evidence.second, registry));
  EvidenceFacts facts;
  ASSIGN_OR_RETURN(facts.first, CheckSigners(evidence.first, network, registry));
  ASSIGN_OR_RETURN(facts.second, CheckSigners(evidence.second, network, registry));
  for (const uint64_t number : AccusedBy(evidence, registry)) {
    facts.liars.push_back(registry.FindNode(number)->node->name);
  }
  return facts;
}

}  // namespace symbolon::ledger
