#include "ledger/checkpoint/checkpoint_check.h"

#include <string>
#include <vector>

#include "ledger/checkpoint/checkpoint.h"
#include "ledger/checkpoint/signed_note.h"
#include "ledger/checkpoint/verifier_key.h"

namespace symbolon::ledger {

bool IsCheckpointOf(const Head& head, ByteView checkpoint, const Trust& trust) {
  const std::string& origin = trust.genesis().origin;
  std::vector<VerifierKey> keys;
  for (const auto& ref : trust.registry().nodes()) {
    auto key = VerifierKey::Make(origin, SignatureType::kEd25519, ref.node->log_key);
    if (key.ok()) keys.push_back(*std::move(key));
  }
  const auto note = ParseNote(checkpoint);
  return note.ok() && VerifyNote(*note, keys).ok() &&
         note->text == FormatCheckpoint({origin, head.size, head.ledger_root});
}

}  // namespace symbolon::ledger
