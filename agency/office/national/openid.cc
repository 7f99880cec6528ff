#include "office/national/openid.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <initializer_list>
#include <utility>
#include <vector>

#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "base/toml_table.h"
#include "client/files.h"
#include "files/atomic_file.h"
#include "http/client.h"
#include "http/form.h"

namespace symbolon::office {
namespace {

constexpr std::chrono::seconds kProviderWithin{10};
constexpr int64_t kProviderClockMayDifferS = 300;
constexpr int64_t kAuthTimeSlackS = 5;
constexpr int64_t kMostGraceMinutes = 720;
constexpr size_t kMaxSubjectBytes = 255;
constexpr size_t kLongestHintForEntra = 1600;

std::string FromVerifier(const char* purpose, const std::string& verifier) {
  return ToBase64Url(View(Sha256({purpose, verifier})));
}

std::string WithQuery(const std::string& endpoint, const std::string& query) {
  return endpoint + (endpoint.contains('?') ? "&" : "?") + query;
}

std::string TextOf(const documents::Json& object, const char* name) {
  const std::string* const text = documents::FindString(object, name);
  return text == nullptr ? "" : *text;
}

bool ScopeHas(const std::string& scope, const std::string& word) {
  return (" " + scope + " ").find(" " + word + " ") != std::string::npos;
}

// The result is no object if the token cannot be read.
documents::Json ClaimsOfIdToken(const std::string& token) {
  const std::vector<std::string> parts = absl::StrSplit(token, '.');
  return documents::ReadJson(parts.size() == 3 ? FromBase64Url(parts[1]).value_or("") : "", "the ID token")
      .value_or(documents::Json());
}

bool IdTokenHasExpired(const documents::Json& claims, uint64_t now_ms) {
  return documents::FindInteger(claims, "exp").value_or(0) <
         static_cast<int64_t>(now_ms / 1000) - kProviderClockMayDifferS;
}

// Its texts and numbers. Dots lead into objects, unless a claim has the whole name.
std::vector<std::string> ValuesOfClaim(const documents::Json& claims, const std::string& name) {
  const documents::Json* claim = &claims;
  std::vector<std::string> steps = absl::StrSplit(name, '.');
  if (claims.contains(name)) steps = {name};
  for (const std::string& step : steps) {
    if (!claim->contains(step)) return {};
    claim = &claim->at(step);
  }
  std::vector<std::string> values;
  for (const documents::Json& one : claim->is_array() ? *claim : documents::Json::array({*claim})) {
    if (one.is_string() || one.is_number_integer())
      values.push_back(one.is_string() ? one.get<std::string>() : one.dump());
  }
  return values;
}

absl::StatusOr<documents::Json> AskForJson(http::Request request) {
  request.within = kProviderWithin;
  request.accept = "application/json";
  const absl::StatusOr<http::Answer> answer = http::Ask(request);
  if (!answer.ok()) return ProviderIsAway(std::string(answer.status().message()));
  absl::StatusOr<documents::Json> json = documents::ReadJson(answer->body, "its answer");
  const std::string error = json.ok() ? TextOf(*json, "error").substr(0, 64) : "";
  // This concerns the desk's own credentials, and says nothing about the person. Keycloak uses the second form.
  if (error == "invalid_client" || (error == "unauthorized_client" && answer->status == 401))
    return ProviderIsAway("it refuses this desk's client id or secret, which may have expired: " + error);
  if (answer->status == 400 || answer->status == 401 || answer->status == 403)
    return NotAdmitted("the OpenID provider has refused: " + error);
  if (answer->status == 200 && json.ok() && json->is_object()) return json;
  return ProviderIsAway(answer->status == 200 ? "its answer is no JSON object"
                                              : fmt::format("HTTP status {}", answer->status));
}

}  // namespace

absl::Status NotAdmitted(const std::string& why) {
  return WithReason(absl::UnauthenticatedError(why), "not_admitted");
}

absl::Status ProviderIsAway(const std::string& why) {
  return WithReason(absl::UnavailableError("the OpenID provider cannot be used: " + why),
                    "provider_unavailable");
}

absl::StatusOr<std::unique_ptr<OpenIdProvider>> OpenIdProvider::Load(const std::string& file, Log log) {
  ASSIGN_OR_RETURN(const Bytes text, files::ReadWholeFile(file, kMaxProfileBytes));
  ASSIGN_OR_RETURN(const TomlTable top, TomlTable::Parse(text, file));
  RETURN_IF_ERROR(
      top.OnlyThese({"issuer", "client_id", "client_secret_file", "scope", "name_claim", "role_claim",
                     "office_claim", "clerk_role", "auditor_role", "supervisor_role",
                     "post_logout_redirect_uri", "require_auth_time", "grace_minutes"}));
  std::unique_ptr<OpenIdProvider> made(new OpenIdProvider());
  ASSIGN_OR_RETURN(made->issuer_, top.String("issuer"));
  if (!http::IsProtected(made->issuer_) || made->issuer_.ends_with("//"))
    return top.Error("issuer", "must be an address with https://");
  ASSIGN_OR_RETURN(made->client_id_, top.String("client_id"));
  ASSIGN_OR_RETURN(made->scope_, top.StringOr("scope", "openid profile"));
  ASSIGN_OR_RETURN(made->name_claim_, top.StringOr("name_claim", "preferred_username"));
  ASSIGN_OR_RETURN(made->role_claim_, top.StringOr("role_claim", "role"));
  ASSIGN_OR_RETURN(made->office_claim_, top.StringOr("office_claim", "office"));
  ASSIGN_OR_RETURN(made->clerk_role_, top.StringOr("clerk_role", "clerk"));
  ASSIGN_OR_RETURN(made->auditor_role_, top.StringOr("auditor_role", "auditor"));
  // It has no default, or an upgrade could give rights to whoever has a role of that name.
  ASSIGN_OR_RETURN(made->supervisor_role_, top.StringOr("supervisor_role", ""));
  ASSIGN_OR_RETURN(made->after_logout_, top.StringOr("post_logout_redirect_uri", ""));
  ASSIGN_OR_RETURN(made->requires_auth_time_, top.BooleanOr("require_auth_time", true));
  ASSIGN_OR_RETURN(const int64_t grace_minutes, top.IntegerOr("grace_minutes", 0, kMostGraceMinutes, 0));
  made->grace_ms_ = grace_minutes * 60'000;
  made->log_ = std::move(log);
  if (made->client_id_.empty()) return top.Error("client_id", "is empty");
  if (!ScopeHas(made->scope_, "openid")) return top.Error("scope", "must have openid");
  if (made->clerk_role_ == made->auditor_role_)
    return top.Error("auditor_role", "must differ from clerk_role");
  ASSIGN_OR_RETURN(const std::string secret_file, top.StringOr("client_secret_file", ""));
  if (secret_file.empty()) return made;
  ASSIGN_OR_RETURN(made->client_secret_,
                   files::ReadWholeFile(Path(file).parent_path() / secret_file, kMaxProfileBytes));
  absl::StripAsciiWhitespace(&made->client_secret_);
  if (made->client_secret_.empty()) return top.Error("client_secret_file", "names an empty file");
  return made;
}

void OpenIdProvider::Report(const char* what, const absl::Status& failure, uint64_t now_ms) {
  // Other errors may quote a name.
  const bool is_nameless = ReasonOf(failure) == "not_admitted" || ReasonOf(failure) == "provider_unavailable";
  std::string line = is_nameless ? fmt::format("{}: {}", what, std::string(failure.message()))
                                 : fmt::format("{}: {} {}", what, absl::StatusCodeToString(failure.code()),
                                               ReasonOf(failure));
  std::ranges::replace_if(line, absl::ascii_iscntrl, ' ');
  const std::lock_guard lock(mutex_);
  if (const uint64_t minute = now_ms / 60'000; std::exchange(logged_minute_, minute) != minute)
    logged_.clear();
  if (logged_.insert(line).second) log_(line);
}

absl::StatusOr<documents::Json> OpenIdProvider::Ask(const http::Request& request) {
  absl::StatusOr<documents::Json> answer = AskForJson(request);
  const std::lock_guard lock(mutex_);
  outages_.erase(request.url);
  if (absl::IsUnavailable(answer.status())) outages_[request.url] = answer.status();
  return answer;
}

absl::Status OpenIdProvider::Outage() {
  const std::lock_guard lock(mutex_);
  return outages_.empty() ? absl::OkStatus() : outages_.begin()->second;
}

absl::StatusOr<OpenIdProvider::Endpoints> OpenIdProvider::Discover() {
  if (const std::lock_guard lock(mutex_); endpoints_) return *endpoints_;
  const std::string base = issuer_.substr(0, issuer_.find_last_not_of('/') + 1);
  const absl::StatusOr<documents::Json> said = Ask({base + "/.well-known/openid-configuration"});
  if (absl::IsUnauthenticated(said.status())) return ProviderIsAway("it does not show its configuration");
  RETURN_IF_ERROR(said.status());
  if (TextOf(*said, "issuer") != issuer_) return ProviderIsAway("it calls itself " + TextOf(*said, "issuer"));
  Endpoints found{TextOf(*said, "authorization_endpoint"), TextOf(*said, "token_endpoint"),
                  TextOf(*said, "userinfo_endpoint"), TextOf(*said, "end_session_endpoint"),
                  said->contains("msgraph_host")};
  found.is_microsoft = found.is_entra || said->contains("microsoft_multi_refresh_token");
  // Microsoft's user info has no roles, and refuses access tokens that are meant for an application.
  if (found.is_microsoft) found.userinfo.clear();
  if (!http::IsProtected(found.authorization) || !http::IsProtected(found.token) ||
      (!found.userinfo.empty() && !http::IsProtected(found.userinfo)))
    return ProviderIsAway("it needs endpoints for authorization, tokens and user info, with https://");
  const std::lock_guard lock(mutex_);
  return endpoints_.emplace(found);
}

// The provider asks for the credentials each time: the next clerk at this computer may be somebody else.
absl::StatusOr<std::string> OpenIdProvider::Begin(const OpenIdAnswer& answer) {
  ASSIGN_OR_RETURN(const Endpoints endpoints, Discover());
  // Core 11 ties offline_access to consent. Microsoft needs none, and refuses two values.
  // Without require_auth_time, the request stays as 0.3.0 made it.
  const bool asks_consent =
      requires_auth_time_ && ScopeHas(scope_, "offline_access") && !endpoints.is_microsoft;
  const std::string query = http::FormOf({{"response_type", "code"},
                                          {"client_id", client_id_},
                                          {"redirect_uri", answer.redirect_uri},
                                          {"scope", scope_},
                                          {"prompt", asks_consent ? "login consent" : "login"},
                                          {"state", FromVerifier("state ", answer.verifier)},
                                          {"nonce", FromVerifier("nonce ", answer.verifier)},
                                          {"code_challenge", FromVerifier("", answer.verifier)},
                                          {"code_challenge_method", "S256"}});
  // Entra ID answers max_age=0 with tokens that expire at once. Its auth_time is an optional claim instead.
  return WithQuery(endpoints.authorization,
                   endpoints.is_entra || !requires_auth_time_ ? query : query + "&max_age=0");
}

// A provider refuses the whole log-out if the address to return to is not registered, so that is sent only if it is set.
std::string OpenIdProvider::LogOutAddress(const OpenIdTokens& tokens) {
  const absl::StatusOr<Endpoints> endpoints = Discover();
  if (!endpoints.ok() || !http::IsProtected(endpoints->end_session)) return "";
  std::string query = http::FormOf({{"client_id", client_id_}});
  // Entra ID refuses a long address (AADSTS90015), as for a member of many groups. It finds the session by its cookie.
  const bool hint_fits = !endpoints->is_entra || tokens.id.size() <= kLongestHintForEntra;
  if (!tokens.id.empty() && hint_fits) query += "&" + http::FormOf({{"id_token_hint", tokens.id}});
  if (!after_logout_.empty()) query += "&" + http::FormOf({{"post_logout_redirect_uri", after_logout_}});
  return WithQuery(endpoints->end_session, query);
}

absl::StatusOr<documents::Json> OpenIdProvider::AskForTokens(const std::string& form, uint64_t now_ms,
                                                             OpenIdTokens& tokens) {
  ASSIGN_OR_RETURN(const Endpoints endpoints, Discover());
  http::Request request{endpoints.token, "", "application/x-www-form-urlencoded", form};
  if (client_secret_.empty()) request.body += "&" + http::FormOf({{"client_id", client_id_}});
  if (!client_secret_.empty())
    request.authorization =
        "Basic " + ToBase64(http::PercentEncoded(client_id_) + ":" + http::PercentEncoded(client_secret_));
  ASSIGN_OR_RETURN(const documents::Json said, Ask(request));
  tokens.access = TextOf(said, "access_token");
  if (said.contains("refresh_token")) tokens.refresh = TextOf(said, "refresh_token");
  if (!said.contains("id_token")) return documents::Json::object();
  documents::Json claims = ClaimsOfIdToken(TextOf(said, "id_token"));
  if (!claims.is_object()) return ProviderIsAway("its ID token cannot be read");
  const std::vector<std::string> audience = ValuesOfClaim(claims, "aud");
  if (TextOf(claims, "iss") != issuer_ || std::ranges::count(audience, client_id_) == 0 ||
      ((audience.size() > 1 || claims.contains("azp")) && TextOf(claims, "azp") != client_id_))
    return NotAdmitted("the ID token is of another provider, or for another client");
  if (IdTokenHasExpired(claims, now_ms))
    return NotAdmitted("the ID token has expired: is this server's clock right?");
  if (!tokens.subject.empty() && TextOf(claims, "sub") != tokens.subject)
    return NotAdmitted("the renewed ID token is about somebody else");
  tokens.id = TextOf(said, "id_token");
  return claims;
}

absl::StatusOr<documents::Json> OpenIdProvider::AskForUserInfo(const OpenIdTokens& tokens) {
  ASSIGN_OR_RETURN(const Endpoints endpoints, Discover());
  if (endpoints.userinfo.empty()) return documents::Json::object();
  ASSIGN_OR_RETURN(documents::Json info, Ask({endpoints.userinfo, "Bearer " + tokens.access}));
  if (TextOf(info, "sub") != tokens.subject)
    return NotAdmitted("the provider's user info is about somebody else");
  return info;
}

absl::StatusOr<OpenIdPerson> OpenIdProvider::PersonOf(const documents::Json& info,
                                                      const OpenIdTokens& tokens) const {
  const documents::Json id = ClaimsOfIdToken(tokens.id);
  const auto names = ValuesOfClaim(ValuesOfClaim(info, name_claim_).empty() ? id : info, name_claim_),
             roles = ValuesOfClaim(tokens.id_has_role ? id : info, role_claim_),
             offices = ValuesOfClaim(tokens.id_has_office ? id : info, office_claim_);
  const bool is_supervisor = !supervisor_role_.empty() && std::ranges::count(roles, supervisor_role_) > 0;
  const bool is_clerk = is_supervisor || std::ranges::count(roles, clerk_role_) > 0,
             is_auditor = std::ranges::count(roles, auditor_role_) > 0;
  if (names.size() != 1)
    return NotAdmitted(fmt::format("neither the user info nor the ID token has the claim {}", name_claim_));
  if (is_clerk == is_auditor)
    return NotAdmitted(
        fmt::format("the claim {} must have either {} or {}", role_claim_, clerk_role_, auditor_role_));
  if (is_clerk && offices.size() > 1)
    return NotAdmitted(fmt::format("the claim {} names several offices", office_claim_));
  return OpenIdPerson{names[0],
                      is_clerk ? Actor::Kind::kClerk : Actor::Kind::kAuditor,
                      offices.empty() ? "" : offices[0],
                      {},
                      is_supervisor};
}

absl::StatusOr<OpenIdPerson> OpenIdProvider::Redeem(const OpenIdAnswer& answer, uint64_t begun_ms,
                                                    uint64_t now_ms, OpenIdTokens& tokens) {
  if (answer.state != FromVerifier("state ", answer.verifier))
    return NotAdmitted("this log-in was not begun in this tab");
  ASSIGN_OR_RETURN(const documents::Json claims,
                   AskForTokens(http::FormOf({{"grant_type", "authorization_code"},
                                              {"code", answer.code},
                                              {"redirect_uri", answer.redirect_uri},
                                              {"code_verifier", answer.verifier}}),
                                now_ms, tokens));
  tokens.subject = TextOf(claims, "sub");
  if (TextOf(claims, "nonce") != FromVerifier("nonce ", answer.verifier) || tokens.subject.empty() ||
      tokens.subject.size() > kMaxSubjectBytes)
    return NotAdmitted("the provider has sent no ID token for this log-in: does `scope` have openid?");
  // The browser can drop `prompt` and `max_age`, so only auth_time proves a fresh log-in (Core 3.1.3.7).
  const std::optional<int64_t> auth_time =
      requires_auth_time_ ? documents::FindInteger(claims, "auth_time") : std::nullopt;
  if (!auth_time && requires_auth_time_)
    return NotAdmitted("the ID token has no auth_time: log in again, or add that claim at the provider");
  // `iat` tells the provider's clock, which may differ from ours. But Entra ID dates it back by five minutes.
  ASSIGN_OR_RETURN(const Endpoints endpoints, Discover());
  const int64_t now_s = now_ms / 1000, taken_s = now_s - static_cast<int64_t>(begun_ms / 1000);
  const int64_t issued_s = endpoints.is_entra ? now_s : documents::FindInteger(claims, "iat").value_or(now_s);
  if (auth_time &&
      *auth_time < std::max(issued_s, now_s - kProviderClockMayDifferS) - taken_s - kAuthTimeSlackS)
    return NotAdmitted(
        "the provider has not asked for the credentials: log in again, or check the servers' clocks");
  ASSIGN_OR_RETURN(const documents::Json info, AskForUserInfo(tokens));
  tokens.id_has_role = ValuesOfClaim(info, role_claim_).empty();
  tokens.id_has_office =
      ValuesOfClaim(info, office_claim_).empty() && !ValuesOfClaim(claims, office_claim_).empty();
  ASSIGN_OR_RETURN(OpenIdPerson person, PersonOf(info, tokens));
  person.auth_time = auth_time;
  return person;
}

absl::StatusOr<OpenIdPerson> OpenIdProvider::Confirm(uint64_t now_ms, OpenIdTokens& tokens) {
  const bool needs_id = tokens.id_has_role || tokens.id_has_office;
  const auto ask = [&]() -> absl::StatusOr<OpenIdPerson> {
    if (needs_id && IdTokenHasExpired(ClaimsOfIdToken(tokens.id), now_ms))
      return NotAdmitted("the ID token has expired, and was not renewed: does `scope` have offline_access?");
    ASSIGN_OR_RETURN(const documents::Json info, AskForUserInfo(tokens));
    return PersonOf(info, tokens);
  };
  if (tokens.refresh.empty()) return ask();
  // Only a new ID token shows whether the claims of the last one still hold.
  if (!needs_id) {
    if (auto person = ask(); !absl::IsUnauthenticated(person.status())) return person;
  }
  ASSIGN_OR_RETURN(const Endpoints endpoints, Discover());
  std::string form = http::FormOf({{"grant_type", "refresh_token"}, {"refresh_token", tokens.refresh}});
  // Microsoft forgets the scope of the log-in. Others refuse one that they granted only in part (RFC 6749 section 6).
  if (endpoints.is_microsoft) form += "&" + http::FormOf({{"scope", scope_}});
  RETURN_IF_ERROR(AskForTokens(form, now_ms, tokens).status());
  return ask();
}

}  // namespace symbolon::office
