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

// Thread-safe. Anybody may ask for nonces, so only the used ones take memory.
class Proofs {
 public:
  std::string NewNonce() const;
  // Verifies the proof, and returns its key as documents::Issuance takes it. Errors are those of refusal.h.
  absl::StatusOr<std::string> KeyIn(const std::string& proof, const std::string& issuer);

 private:
  std::string NonceOf(uint64_t until_ms, const std::string& random) const;
  absl::Status Use(const std::string& nonce);

  const Secret<32> key_ = Secret<32>::Random();
  absl::Mutex mutex_;
  std::map<std::string, uint64_t> used_ ABSL_GUARDED_BY(mutex_);  // used nonces, with their expiry
};

}  // namespace symbolon::front
