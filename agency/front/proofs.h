#pragma once
// A wallet's proof that it has a key (OpenID4VCI 1.0, appendix F.1), and the nonces for it.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>
#include <absl/synchronization/mutex.h>

#include <cstdint>
#include <map>
#include <string>

#include "base/secret.h"

namespace symbolon::front {

// Thread-safe. A nonce is stored only once it is used, so that anonymous requests for nonces cannot exhaust memory.
class Proofs {
 public:
  std::string NewNonce() const;
  // Verifies the proof, and returns the wallet's key as a JWK or a did:jwk URL, for documents::Issuance. Fails with an
  // OAuth error (refusal.h).
  absl::StatusOr<std::string> KeyIn(const std::string& proof, const std::string& issuer);

 private:
  std::string NonceOf(uint64_t until_ms, const std::string& random) const;
  absl::Status Use(const std::string& nonce);

  const Secret<32> key_ = Secret<32>::Random();
  absl::Mutex mutex_;
  std::map<std::string, uint64_t> used_ ABSL_GUARDED_BY(mutex_);  // used nonces, with their expiry
};

}  // namespace symbolon::front
