#include "ledger/journal/journal_head.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "ledger/checkpoint/cosignature.h"
#include "ledger/checkpoint/signed_note.h"
#include "ledger/checkpoint/verifier_key.h"

namespace symbolon::ledger {

std::string JournalOrigin(const Genesis& genesis, std::string_view node_name) {
  return fmt::format("{}/journal/{}", genesis.origin, node_name);
}

absl::StatusOr<Bytes> SignJournalHead(const JournalHead& head, const Genesis& genesis,
                                      std::string_view node_name, const SigningKey& cosigning_key) {
  const Checkpoint checkpoint{JournalOrigin(genesis, node_name), head.size, head.root};
  return FormatNote({FormatCheckpoint(checkpoint),
                     {Cosign(checkpoint, CosigningName(genesis, node_name), cosigning_key,
                             std::min(head.time_s, kMaxCosignatureTime))}});
}

absl::StatusOr<JournalHead> VerifyJournalHead(ByteView note, const Genesis& genesis, const Node& node) {
  ASSIGN_OR_RETURN(const SignedNote signed_note, ParseNote(note));
  ASSIGN_OR_RETURN(const Checkpoint checkpoint, ParseCheckpoint(signed_note.text));
  if (checkpoint.origin != JournalOrigin(genesis, node.name)) {
    return absl::InvalidArgumentError(fmt::format("this is no head of the journal of {}", node.name));
  }
  ASSIGN_OR_RETURN(const VerifierKey key, VerifierKey::Make(CosigningName(genesis, node.name),
                                                            SignatureType::kCosignature, node.cosigning_key));
  ASSIGN_OR_RETURN(const std::vector<GoodSignature> signatures, VerifyNote(signed_note, {&key, 1}));
  return JournalHead{checkpoint.size, checkpoint.root, signatures.front().time_s};
}

}  // namespace symbolon::ledger
