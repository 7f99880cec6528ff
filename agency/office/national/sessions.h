#pragma once
// Manages log-in sessions. They are stored in the vault and read for each request, so all desks (web servers) of a
// vault share them, and a removed clerk loses access at once.

#include <absl/status/statusor.h>

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "base/bytes.h"
#include "office/model/organization.h"
#include "office/national/openid.h"

namespace symbolon::office {

class Vault;
class VaultKey;

inline constexpr uint64_t kSessionIdleMs = uint64_t{30} * 60 * 1000;
inline constexpr uint64_t kSessionLastsMs = uint64_t{12} * 60 * 60 * 1000;
// After this time, the OpenID provider is asked again whether a logged-in person still has access.
inline constexpr uint64_t kProviderRecheckMs = 30'000;

// Thread-safe.
class Sessions {
 public:
  using OpenVault = std::function<absl::StatusOr<std::shared_ptr<Vault>>()>;
  using KnownKey = std::function<std::shared_ptr<const VaultKey>()>;  // gives null until the vault was opened

  // `place` is the vault's file or database. `provider` may be null; otherwise it must outlive this object.
  Sessions(std::string place, OpenVault open_vault, KnownKey key, OpenIdProvider* provider = nullptr)
      : place_(std::move(place)),
        open_vault_(std::move(open_vault)),
        key_(std::move(key)),
        provider_(provider) {}

  // Tells whether log-ins are required: there is a provider, or the vault has or had clerks. It stays true, because
  // removing the last clerk must not open the desk to all.
  bool AreNeeded();
  // Tells whether AreNeeded has found no clerks. It is false while the database has never answered.
  bool is_open_to_all() const { return has_looked_ && !are_needed_; }

  // Returns the new session's token. Fails if Staff::LogIn refuses the name and passphrase, or with ResourceExhausted
  // (`desk_busy`) if too many log-ins are in progress.
  absl::StatusOr<std::string> LogIn(const std::string& name, std::string_view passphrase, uint64_t now_ms);
  // Returns the provider's address to which the browser is sent, and fills `answer.verifier`.
  absl::StatusOr<std::string> BeginAtProvider(OpenIdAnswer& answer, uint64_t now_ms);
  // Logs in with the answer that the provider has given to the browser.
  absl::StatusOr<std::string> LogIn(const OpenIdAnswer& answer, uint64_t now_ms);
  // Ends the session. Returns the URL at which the browser also logs out of the provider, or an empty string.
  absl::StatusOr<std::string> LogOut(std::string_view token);
  // Tells whether a desk of this vault has made the token. It reads nothing, so the session may have ended.
  bool IsGenuine(std::string_view token);
  // Returns the session's user, or nothing if no log-ins are needed. Fails with LogInNeeded if the session has ended.
  // `is_at_work` resets the idle timeout. `expected` is a prefetch hint: if it is the session's user, the call takes
  // one database round trip. Unless `its_office` is null, it receives the user's office.
  absl::StatusOr<std::optional<Actor>> UserOf(std::string_view token, uint64_t now_ms, bool is_at_work,
                                              const Actor& expected = {}, OfficeEntry* its_office = nullptr);

 private:
  struct Session {
    Actor actor;
    uint64_t begun_ms = 0;
    uint64_t used_ms = 0;
    uint64_t vouched_ms = 0;  // when the provider last confirmed the person
    OpenIdTokens tokens{};    // empty if the person has logged in with a passphrase
    // When the session ends if the provider stays unreachable. It is 0 if the provider answered the last request.
    uint64_t grace_ends_ms = 0;
  };

  static absl::StatusOr<std::string> Begin(Vault& vault, const Actor& user, uint64_t now_ms,
                                           OpenIdTokens tokens);
  static absl::StatusOr<Session> Read(Vault& vault, std::string_view token, uint64_t now_ms);
  static absl::Status Write(Vault& vault, std::string_view token, const Session& session);
  static absl::Status Change(Vault& vault, std::string_view token, uint64_t now_ms,
                             const std::function<void(Session&)>& change);
  absl::StatusOr<std::shared_ptr<const VaultKey>> Key();
  static absl::Status CheckGrace(const Session& session, uint64_t now_ms);
  absl::Status AskProvider(Vault& vault, std::string_view token, uint64_t now_ms);

  const std::string place_;
  const OpenVault open_vault_;
  const KnownKey key_;
  OpenIdProvider* const provider_;
  std::atomic<bool> are_needed_ = false;
  std::atomic<bool> has_looked_ = false;
  std::atomic<int> logging_in_ = 0;
  std::mutex one_login_;  // Log-ins run one at a time, because each takes 64 MiB.
};

}  // namespace symbolon::office
