#pragma once
// Who may call the service, and how often.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>
#include <absl/synchronization/mutex.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/tls_identity.h"
#include "client/observer.h"

namespace symbolon::serve::internal {

// All empty: no TLS.
struct Tls {
  TlsIdentity identity;
  std::string client_authorities;  // PEM
};

// One on each line, but for empty lines and comments. None without a file name. A file that does not exist is made.
absl::StatusOr<std::vector<std::string>> ReadTokens(const std::string& file, const Note& note);

// Thread-safe.
class Callers {
 public:
  Callers(const std::vector<std::string>& tokens, uint32_t calls_per_second);

  // Counts a call, and names its caller. `certificate` is one that TLS has verified, or empty. Unauthenticated, or
  // ResourceExhausted.
  absl::StatusOr<Digest> Admit(std::string_view authorization, ByteView certificate);

 private:
  std::set<Digest> tokens_;  // hashed, so that the time of a search tells nothing about them
  const uint32_t calls_per_second_;
  absl::Mutex mutex_;
  std::map<Digest, std::chrono::steady_clock::time_point> paid_until_ ABSL_GUARDED_BY(mutex_);
};

}  // namespace symbolon::serve::internal
