#include "base/libsodium.h"

#include <fmt/format.h>
#include <sodium.h>

#include "base/ed25519.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"

namespace symbolon {
namespace {

absl::Status JudgesDifferently(std::string_view accepts) {
  return absl::FailedPreconditionError(fmt::format(
      "libsodium {} on this machine accepts {}, so this node could disagree with the others "
      "about the ledger. "
      "Install Debian's current libsodium, or release 1.0.22 (docs/specification/formats.md#11-ed25519)",
      sodium_version_string(), accepts));
}

}  // namespace

// The version number does not tell, because distributions patch old versions.
absl::Status CheckLibsodium() {
  if (sodium_init() < 0) return absl::InternalError("libsodium does not work on this machine");

  PublicKey of_mixed_order;
  of_mixed_order.fill(0x99);
  of_mixed_order[0] = 0x95;
  if (IsRegistrable(of_mixed_order))
    return JudgesDifferently("keys outside the prime-order group (CVE-2025-69277)");

  ASSIGN_OR_RETURN(const PublicKey key,
                   DigestFromHex("eae1c8793b5597c4b3f490e76ac31172c439690f8ee14142bb851a61f9a49f0e"));
  ASSIGN_OR_RETURN(const Bytes signature,
                   FromHex("4c261951fba9f4ba7ece40431f212269f58becc2473c54cecda0e8f1e6f9d253"
                           "91ca4d8d6251f547cc8d322724632b5e6c41d007e57ad8157cc3a9c247e0580b"));
  if (VerifySignature(key, "m", signature))
    return JudgesDifferently("signatures that are good only with the cofactor");
  return absl::OkStatus();
}

}  // namespace symbolon
