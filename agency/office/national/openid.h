#pragma once
// Logs people in by OpenID Connect's authorization code flow with PKCE (docs/operating/national.md#log-in).
//
// Tokens come straight from the provider, over TLS. The provider's TLS certificate therefore authenticates the tokens,
// and their signatures are not checked (OpenID Connect Core 3.1.3.7).

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>

#include "client/documents/json.h"
#include "http/client.h"
#include "office/model/act.h"

namespace symbolon::office {

// The values that the browser stores during a log-in at the identity provider, and the code that the provider returns.
struct OpenIdAnswer {
  std::string redirect_uri{};
  std::string verifier{};  // the PKCE code verifier, from which the state and the nonce are derived
  std::string code{};
  std::string state{};
};

struct OpenIdTokens {
  std::string subject{};
  std::string access{};
  std::string refresh{};
  std::string id{};
  // Each flag is true if the UserInfo response lacked that claim at log-in, so that the claim is read from the ID
  // token. A claim that disappears from UserInfo later counts as withdrawn, whatever the ID token says.
  bool id_has_role = false;
  bool id_has_office = false;
};

struct OpenIdPerson {
  std::string name{};
  Actor::Kind role = Actor::Kind::kClerk;
  std::string office{};  // This is an office's code, or "*" for all offices.
  // This is when the person gave their credentials, by the provider's clock.
  std::optional<int64_t> auth_time{};
  bool is_supervisor = false;
};

// These two functions make the errors `not_admitted` and `provider_unavailable`. `why` must name no person, because it
// is logged.
absl::Status NotAdmitted(const std::string& why);
absl::Status ProviderIsAway(const std::string& why);

// The class is thread-safe. Calls fail with `provider_unavailable` while the provider does not answer, and with
// `not_admitted` when it refuses the person or names no role.
class OpenIdProvider {
 public:
  using Log = std::function<void(const std::string& line)>;

  // Reads the settings without contacting the provider.
  static absl::StatusOr<std::unique_ptr<OpenIdProvider>> Load(const std::string& file, Log log);

  const std::string& issuer() const { return issuer_; }
  // Sessions stay valid for this long while the provider is unreachable.
  uint64_t grace_ms() const { return grace_ms_; }
  // Returns an error if the last request to one of the provider's endpoints found the endpoint unusable, and otherwise
  // OK.
  absl::Status Outage();
  // Logs the cause of a failure, without personal names. Identical lines are logged at most once a minute.
  void Report(const char* what, const absl::Status& failure, uint64_t now_ms);

  // Returns the address to which the browser is sent.
  absl::StatusOr<std::string> Begin(const OpenIdAnswer& answer);
  // Exchanges the browser's code for tokens, and returns who has logged in. The person must have entered their
  // credentials since `begun_ms`.
  absl::StatusOr<OpenIdPerson> Redeem(const OpenIdAnswer& answer, uint64_t begun_ms, uint64_t now_ms,
                                      OpenIdTokens& tokens);
  // Returns the address at which the browser ends the provider's session. It is empty if none is known.
  std::string LogOutAddress(const OpenIdTokens& tokens);
  // Returns what the provider says about the person now. It may renew the tokens.
  absl::StatusOr<OpenIdPerson> Confirm(uint64_t now_ms, OpenIdTokens& tokens);

 private:
  struct Endpoints {
    std::string authorization, token, userinfo, end_session;
    bool is_entra = false;
    bool is_microsoft = false;  // Entra ID or AD FS
  };

  OpenIdProvider() = default;
  absl::StatusOr<documents::Json> Ask(const http::Request& request);
  absl::StatusOr<Endpoints> Discover();
  // Requests tokens. Returns the claims of the ID token, if the response has an ID token.
  absl::StatusOr<documents::Json> AskForTokens(const std::string& form, uint64_t now_ms,
                                               OpenIdTokens& tokens);
  absl::StatusOr<documents::Json> AskForUserInfo(const OpenIdTokens& tokens);
  absl::StatusOr<OpenIdPerson> PersonOf(const documents::Json& info, const OpenIdTokens& tokens) const;

  std::string issuer_, client_id_, client_secret_, scope_, after_logout_;
  bool requires_auth_time_ = true;
  std::string name_claim_, role_claim_, office_claim_, clerk_role_, auditor_role_, supervisor_role_;
  uint64_t grace_ms_ = 0;
  Log log_;
  std::mutex mutex_;
  uint64_t logged_minute_ = 0;
  std::set<std::string> logged_;
  std::optional<Endpoints> endpoints_;
  std::map<std::string, absl::Status> outages_;  // by endpoint
};

}  // namespace symbolon::office
