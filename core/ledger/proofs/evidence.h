#pragma once
// Two signed heads of one network that cannot both be true (docs/specification/formats.md section 9.5). Whoever knows the members can
// check it alone, at any time.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "ledger/members/registry.h"
#include "ledger/proofs/head.h"

namespace symbolon::ledger {

struct Evidence {
  SignedHead first, second;  // the smaller one first
  // Only for heads of two sizes: the leaf behind the first ledger, and its path to the second head's ledger root. From them
  // follows what the second ledger was at the size of the first.
  Digest next_leaf{};
  std::vector<Digest> path;
};

Bytes EncodeEvidence(const Digest& network, const Evidence& evidence);
// InvalidArgument unless the bytes are exactly one evidence of that network. Does not verify.
absl::StatusOr<Evidence> DecodeEvidence(ByteView bytes, const Digest& network);

// The nodes that have signed both heads, if the signatures are good. Numbers that the registry does not know are left out.
std::vector<uint64_t> AccusedBy(const Evidence& evidence, const Registry& registry);

struct EvidenceFacts {
  struct Signer {
    std::string node;
    std::string agency;
    uint64_t time_ms = 0;  // by its clock
  };
  std::vector<Signer> first, second;
  // These have signed both, which an honest node never does. Empty: somebody has lied, but it need not be one of the
  // signers, because a leader can give honest nodes different entries.
  std::vector<std::string> liars;
};

// InvalidArgument when the heads do not contradict each other, or a signature is bad. NotFound when the registry knows no
// signer of one of them: it may be too old.
absl::StatusOr<EvidenceFacts> CheckEvidence(const Evidence& evidence, const Digest& network,
                                            const Registry& registry);

}  // namespace symbolon::ledger
