#pragma once
// Who is logged in at a desk. The vault is asked each time, so a clerk who is removed is shut out at once.

#include <absl/status/statusor.h>

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "base/bytes.h"
#include "office/vault/staff.h"

namespace symbolon::office {

inline constexpr uint64_t kSessionIdleMs = uint64_t{30} * 60 * 1000;
inline constexpr uint64_t kSessionLastsMs = uint64_t{12} * 60 * 60 * 1000;

// Thread-safe.
class Sessions {
 public:
  Sessions(std::string vault_file, std::string key_file)
      : vault_file_(std::move(vault_file)), key_file_(std::move(key_file)) {}

  // Keeps the vault's key. A vault with a passphrase needs this before anybody logs in.
  absl::Status Unlock(const std::function<absl::StatusOr<std::string>()>& ask_passphrase);
  // Whether the vault has or had clerks. It stays true: removing the last one must not open the desk to all.
  bool AreNeeded();

  // Returns the session's token. Errors as Staff::LogIn.
  absl::StatusOr<std::string> LogIn(const std::string& name, std::string_view passphrase, uint64_t now_ms);
  void LogOut(std::string_view token);
  // Without a name if none are needed. LogInNeeded for a session that has ended. `is_at_work` prolongs it.
  absl::StatusOr<DeskUser> UserOf(std::string_view token, uint64_t now_ms, bool is_at_work);

 private:
  struct Session {
    Actor actor;
    uint64_t begun_ms = 0;
    uint64_t used_ms = 0;
  };

  std::shared_ptr<const VaultKey> Key();
  absl::StatusOr<std::unique_ptr<Vault>> OpenVault(
      const std::function<absl::StatusOr<std::string>()>& ask_passphrase);

  const std::string vault_file_;
  const std::string key_file_;
  std::atomic<bool> are_needed_ = false;
  std::mutex one_login_;  // each takes 64 MiB
  std::mutex mutex_;
  std::shared_ptr<const VaultKey> key_;
  std::map<Digest, Session> sessions_;  // by the hash of the token
};

}  // namespace symbolon::office
