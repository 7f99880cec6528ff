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

#include "app/core/application.h"
#include "app/registry/registry.h"
#include "base/bytes.h"
#include "base/tls_identity.h"
#include "serve/internal/options.h"

namespace symbolon::serve::internal {

// The service uses no TLS if both fields are empty.
struct Tls {
  LiveIdentity identity;
  std::string client_authorities;  // PEM
};

struct Caller {
  Digest id{};
  std::shared_ptr<const app::ServiceToken> token{};
  absl::Status
      vault_unread{};  // If it is an error, the office and the rights are unknown, and the caller may only verify.
};

// Thread-safe.
class Callers {
 public:
  Callers(const std::vector<std::string>& tokens, uint32_t calls_per_second);
  ~Callers();
  Callers(const Callers&) = delete;
  Callers& operator=(const Callers&) = delete;

  // Admits the vault's named tokens, too, and reads them every few seconds. While that fails, the last ones count. Callers
  // without a name act for the office with this code. Call it before the first caller comes. If the database is down at the
  // start, the tokens that could verify in the last run still can.
  absl::Status FollowVault(app::Application& application, const std::string& office_code);

  // Counts a call, and names its caller. `certificate` is one that TLS has verified, or empty. Fails with Unauthenticated or
  // ResourceExhausted.
  absl::StatusOr<Caller> Admit(std::string_view authorization, ByteView certificate);
  // Like Admit, but does not count the call against the rate limit.
  absl::StatusOr<Caller> Identify(std::string_view authorization, ByteView certificate);

 private:
  absl::Status ReadVault(app::Application& application, const std::string& office_code);
  void SetNamed(const std::vector<app::ServiceToken>& all);

  std::set<Digest> tokens_;  // hashed, so that the time of a search tells nothing about them
  const uint32_t calls_per_second_;
  absl::Mutex mutex_;
  std::map<Digest, std::chrono::steady_clock::time_point> paid_until_ ABSL_GUARDED_BY(mutex_);
  std::map<Bytes, std::shared_ptr<const app::ServiceToken>> named_
      ABSL_GUARDED_BY(mutex_);  // by the token's hash
  std::shared_ptr<const app::ServiceToken> unnamed_ ABSL_GUARDED_BY(mutex_);
  absl::Status vault_unread_ ABSL_GUARDED_BY(mutex_);
  // Only the thread that reads the vault uses the next three.
  bool has_read_ = false;
  std::string verifiers_file_;  // It is empty unless the vault is on a server.
  Bytes verifiers_;             // what that file holds: the hashes of the named tokens that may verify
  absl::Notification ends_;
  std::thread reader_;
};

}  // namespace symbolon::serve::internal
