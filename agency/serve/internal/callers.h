#pragma once
// Who may call the service, and how often.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>
#include <absl/synchronization/mutex.h>
#include <absl/synchronization/notification.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "base/bytes.h"
#include "base/tls_identity.h"
#include "client/observer.h"
#include "office/vault/staff.h"

namespace symbolon::serve::internal {

// All empty: no TLS.
struct Tls {
  TlsIdentity identity;
  std::string client_authorities;  // PEM
};

struct Caller {
  Digest id{};
  std::shared_ptr<const office::StaffMember>
      named{};  // null: it has a token of the file or a certificate, and all rights

  // PermissionDenied (`no_right`) unless it has this one of office::kTokenRights.
  absl::Status CheckRight(const std::string& right) const;
};

// Thread-safe.
class Callers {
 public:
  // The named tokens of `vault`, which may be null, are read every few seconds. While that fails, the last ones count.
  Callers(const std::vector<std::string>& tokens, uint32_t calls_per_second,
          std::unique_ptr<office::Vault> vault);
  ~Callers();
  Callers(const Callers&) = delete;
  Callers& operator=(const Callers&) = delete;

  // Counts a call, and names its caller. `certificate` is one that TLS has verified, or empty. Unauthenticated, or
  // ResourceExhausted.
  absl::StatusOr<Caller> Admit(std::string_view authorization, ByteView certificate);
  // The same without counting.
  absl::StatusOr<Caller> Identify(std::string_view authorization, ByteView certificate);

 private:
  void ReadNamed();

  std::set<Digest> tokens_;  // hashed, so that the time of a search tells nothing about them
  const uint32_t calls_per_second_;
  absl::Mutex mutex_;
  std::map<Digest, std::chrono::steady_clock::time_point> paid_until_ ABSL_GUARDED_BY(mutex_);
  std::map<Bytes, std::shared_ptr<const office::StaffMember>> named_
      ABSL_GUARDED_BY(mutex_);  // by the token's hash
  const std::unique_ptr<office::Vault> vault_;
  absl::Notification ends_;
  std::thread reader_;
};

}  // namespace symbolon::serve::internal
