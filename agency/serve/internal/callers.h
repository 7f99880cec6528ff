#pragma once
// Authenticates the callers of the service, and limits their call rate. A "named token" is a personal API token with
// its own office and rights. Named tokens are stored in the vault, the encrypted database of an office's records.

#include <absl/base/thread_annotations.h>
#include <absl/status/statusor.h>
#include <absl/synchronization/mutex.h>
#include <absl/synchronization/notification.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "app/core/application.h"
#include "app/registering/operations.h"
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
  Digest id{};  // the SHA-256 hash of the caller's client certificate or token
  std::shared_ptr<const app::ServiceToken> token{};
  // The error, if the vault could not be read. The caller's office and rights are then unknown, and it may only
  // verify.
  absl::Status vault_error{};
  // Tells whether the caller has cancelled the call, or closed its connection. Only the call's thread may ask.
  std::function<bool()> has_gone = [] { return false; };
  // Fails once the token is removed, or the service is stopping. A stream calls it for each request.
  std::function<absl::Status()> check_still_admitted = absl::OkStatus;
};

// Thread-safe.
class Callers {
 public:
  Callers(const std::vector<std::string>& tokens, uint32_t calls_per_second);
  ~Callers();
  Callers(const Callers&) = delete;
  Callers& operator=(const Callers&) = delete;

  // Also accepts the named tokens stored in the vault, and reloads them every few seconds. If reloading fails, the
  // tokens last read stay valid. Callers without a named token act for the office `office_code`. Call this before
  // serving requests. If the database is down at startup, the tokens that were allowed to verify in the previous run
  // may still verify.
  absl::Status FollowVault(app::Application& application, const std::string& office_code);

  // Authenticates a caller, and counts the call against its rate limit. `certificate` is a client certificate that
  // TLS has verified, or empty. Fails with Unauthenticated or ResourceExhausted.
  absl::StatusOr<Caller> Admit(std::string_view authorization, ByteView certificate);
  // Like Admit, but does not count the call against the rate limit.
  absl::StatusOr<Caller> Identify(std::string_view authorization, ByteView certificate);

 private:
  absl::Status ReadVault(app::Application& application, const std::string& office_code);
  void SetNamed(const std::vector<app::ServiceToken>& all);

  std::set<Digest> tokens_;  // hashed, so that lookup timing reveals nothing about the tokens
  const uint32_t calls_per_second_;
  absl::Mutex mutex_;
  // The rate limiter's state, a timestamp for each caller. Each call advances the timestamp by 1/`calls_per_second_`
  // seconds. The timestamp may be at most one second in the future.
  std::map<Digest, std::chrono::steady_clock::time_point> paid_until_ ABSL_GUARDED_BY(mutex_);
  std::map<Bytes, std::shared_ptr<const app::ServiceToken>> named_
      ABSL_GUARDED_BY(mutex_);  // by the token's hash
  // The office and the rights of all callers without a named token.
  std::shared_ptr<const app::ServiceToken> unnamed_ ABSL_GUARDED_BY(mutex_);
  absl::Status vault_error_ ABSL_GUARDED_BY(mutex_);
  // Only the thread that reads the vault uses the next three.
  bool has_read_ = false;
  // The path of the file that caches `verifiers_` for the next run. It is empty unless the vault is on a server.
  std::string verifiers_file_;
  // The hashes of the named tokens that may verify documents.
  Bytes verifiers_;
  // Tells the thread `reader_` to stop.
  absl::Notification ends_;
  std::thread reader_;
};

}  // namespace symbolon::serve::internal
