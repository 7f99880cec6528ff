#include "front/sessions.h"

#include <fmt/format.h>
#include <sodium.h>

#include <algorithm>
#include <ctime>
#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/wallet/front_link.h"
#include "front/refusal.h"

namespace symbolon::front {
namespace {

constexpr int kMostWrongCodes = 3;
// A wallet may wait for its holder's consent, so a short silence is no problem.
constexpr uint64_t kSilentAfterMs = 20'000;
// An office or post asks for the last time just after the end, and should still learn the problem then.
constexpr uint64_t kProblemIsKeptMs = 60'000;
constexpr char kExpired[] = "it has expired after five minutes, or the front was restarted";
constexpr char kWrongCodesEnd[] = "three wrong codes have ended this offer";

// Setting the wall clock does not change it, and it runs on while the machine sleeps.
uint64_t UptimeMs() {
  timespec now{};
  clock_gettime(CLOCK_BOOTTIME, &now);
  return static_cast<uint64_t>(now.tv_sec * 1000 + now.tv_nsec / 1'000'000);
}

bool IsSecret(const std::string& secret, const std::string& given) {
  return secret.size() == given.size() && sodium_memcmp(secret.data(), given.data(), given.size()) == 0;
}

}  // namespace

void Sessions::Session::Note(const char* reason, std::string text, uint64_t after_ms) {
  problem = {reason, std::move(text)};
  problem_from_ms = UptimeMs() + after_ms;
}

absl::Status Sessions::Session::Refuse(absl::Status refusal) {
  Note("wallet_refused", fmt::format("the wallet's request was refused ({}): {}", ReasonOf(refusal),
                                     std::string(refusal.message())));
  return refusal;
}

void Sessions::Sweep(uint64_t grace_ms) {
  const uint64_t now_ms = UptimeMs();
  for (auto one = all_.begin(); one != all_.end();) {
    const bool has_expired = one->second->until_ms + (one->second->HasProblem() ? grace_ms : 0) <= now_ms;
    if (has_expired) --counts_[one->second->owner];
    one = has_expired ? all_.erase(one) : std::next(one);
  }
}

void Sessions::ForgetExpired() {
  const absl::MutexLock lock(&mutex_);
  Sweep(kProblemIsKeptMs);
}

void Sessions::Stop() {
  const absl::MutexLock lock(&mutex_);
  for (const auto& [id, session] : all_) session->End(Session::kUsed);
}

// One that has ended counts until its time is over, because it still says why it is refused.
absl::Status Sessions::Open(const std::string& id, Session session) {
  constexpr size_t kShortestId = 22, kLongestId = 64;
  if (id.size() < kShortestId || id.size() > kLongestId || id.contains('.'))
    return Refused("invalid_request", "an id has 22 to 64 characters of base64url");
  const absl::MutexLock lock(&mutex_);
  size_t& count = counts_[session.owner];
  if (all_.size() >= kMostSessions || count >= most_of_owner_) Sweep(/*grace_ms=*/0);
  if (all_.size() >= kMostSessions || count >= most_of_owner_) {
    return TooMany(
        fmt::format("too many sessions are open: a token may begin {} in five minutes, and all together {}",
                    most_of_owner_, kMostSessions));
  }
  session.until_ms = UptimeMs() + wallet::kSessionLastsMs;
  if (!all_.emplace(id, std::make_shared<Session>(std::move(session))).second)
    return Refused("invalid_request", "this id is in use");
  ++count;
  return absl::OkStatus();
}

absl::Status Sessions::OpenOffer(size_t owner, const std::string& id, std::string type, std::string tx_code) {
  return Open(id, {owner, Session::kOffered, std::move(type), std::move(tx_code)});
}

absl::Status Sessions::OpenRequest(size_t owner, const std::string& id, std::string request) {
  return Open(id, {owner, Session::kAsked, "", "", std::move(request)});
}

std::shared_ptr<Sessions::Session> Sessions::Find(const std::string& id) {
  const auto found = all_.find(id);
  return found != all_.end() && UptimeMs() < found->second->until_ms ? found->second : nullptr;
}

absl::Status Sessions::Expired(size_t owner, const std::string& id) {
  const auto found = all_.find(id);
  if (found == all_.end() || found->second->owner != owner || !found->second->AwaitsWallet())
    return Refused("wallet_expired", fmt::format("the code is no longer valid: {}", kExpired));
  const Session& session = *found->second;
  if (session.HasProblem())
    return Refused("wallet_expired", "the code has expired. Before that, " + session.problem.text);
  return Refused("wallet_expired",
                 "no wallet has come within five minutes. If one has scanned the code, it has given up by "
                 "itself: read the message on the phone");
}

absl::StatusOr<std::shared_ptr<Sessions::Session>> Sessions::FindOwn(size_t owner, const std::string& id) {
  std::shared_ptr<Session> session = Find(id);
  if (!session || session->owner != owner) return Expired(owner, id);
  if (session->state == Session::kWrongCodes) return Refused("wrong_codes", kWrongCodesEnd);
  if (session->state == Session::kLeft)
    return Refused("wallet_left", "the wallet has waited too long for the office: offer it again");
  if (session->state == Session::kUsed || session->state == Session::kGiven)
    return Refused("session_used", "this was finished before");
  return session;
}

absl::StatusOr<Sessions::News> Sessions::Poll(size_t owner, const std::string& id) {
  const absl::MutexLock lock(&mutex_);
  ASSIGN_OR_RETURN(const auto session, FindOwn(owner, id));
  if (session->state == Session::kHasKey) return News{"holder_key", session->data};
  if (session->state == Session::kAnswered) return News{"response", session->data};
  return UptimeMs() < session->problem_from_ms ? News() : News{.problem = session->problem};
}

void Sessions::NoteRefusal(const std::string& id, const absl::Status& refusal) {
  const absl::MutexLock lock(&mutex_);
  if (const std::shared_ptr<Session> session = Find(id)) session->Refuse(refusal).IgnoreError();
}

absl::Status Sessions::Give(size_t owner, const std::string& id, std::string credential) {
  const absl::MutexLock lock(&mutex_);
  ASSIGN_OR_RETURN(const auto session, FindOwn(owner, id));
  if (session->state != Session::kHasKey)
    return Refused("invalid_request", "no wallet waits for a credential");
  session->state = Session::kGiven;
  session->data = std::move(credential);
  return absl::OkStatus();
}

absl::Status Sessions::Close(size_t owner, const std::string& id) {
  const absl::MutexLock lock(&mutex_);
  ASSIGN_OR_RETURN(const auto session, FindOwn(owner, id));
  session->End(Session::kUsed);
  return absl::OkStatus();
}

absl::StatusOr<Sessions::AccessToken> Sessions::Redeem(const std::string& id, const std::string& tx_code) {
  const absl::MutexLock lock(&mutex_);
  const std::shared_ptr<Session> session = Find(id);
  if (!session || session->type.empty())
    return Refused("invalid_grant", fmt::format("there is no such offer: {}", kExpired));
  if (session->state == Session::kWrongCodes) return Refused("invalid_grant", kWrongCodesEnd);
  if (session->state != Session::kOffered)
    return session->Refuse(Refused("invalid_grant", "this offer was used before"));
  if (tx_code.empty())
    return session->Refuse(Refused("invalid_request", "the six digits are missing (tx_code)"));
  if (!IsSecret(session->secret, tx_code)) {
    if (++session->wrong_codes < kMostWrongCodes) {
      session->Note("wrong_code", fmt::format("the wallet has sent wrong digits (attempt {} of {})",
                                              session->wrong_codes, kMostWrongCodes));
      return Refused("invalid_grant", "the six digits are wrong");
    }
    session->End(Session::kWrongCodes);
    return Refused("invalid_grant", kWrongCodesEnd);
  }
  session->state = Session::kRedeemed;
  session->Note("wallet_silent", "a wallet has sent the right digits, but has not asked for the credential",
                kSilentAfterMs);
  session->secret = id + '.' + wallet::RandomId();
  return AccessToken{session->secret, (session->until_ms - std::min(session->until_ms, UptimeMs())) / 1000};
}

absl::StatusOr<std::shared_ptr<Sessions::Session>> Sessions::FindRedeemed(const std::string& access_token) {
  std::shared_ptr<Session> session = Find(access_token.substr(0, access_token.find('.')));
  if (session && session->state == Session::kRedeemed && IsSecret(session->secret, access_token))
    return session;
  return Refused("invalid_token", "this access token is unknown, has expired or was used before",
                 absl::StatusCode::kUnauthenticated);
}

absl::StatusOr<std::string> Sessions::TypeOf(const std::string& access_token) {
  const absl::MutexLock lock(&mutex_);
  ASSIGN_OR_RETURN(const auto session, FindRedeemed(access_token));
  return session->type;
}

// The session ends with the wait. Otherwise a credential for one key could reach a wallet that has come back with another.
absl::StatusOr<std::string> Sessions::AwaitCredential(const std::string& access_token,
                                                      std::string holder_key) {
  const absl::MutexLock lock(&mutex_);
  ASSIGN_OR_RETURN(const auto session, FindRedeemed(access_token));
  if (waiting_ == kMostWaitingWallets) return TooMany("too many wallets wait for their offices: try again");
  session->state = Session::kHasKey;
  session->data = std::move(holder_key);
  const auto has_news = [&session] { return session->state != Session::kHasKey; };
  ++waiting_;
  const bool is_in_time = mutex_.AwaitWithTimeout(absl::Condition(&has_news), absl::Seconds(20));
  --waiting_;
  const bool is_given = session->state == Session::kGiven;
  std::string credential = std::move(session->data);
  session->End(is_in_time ? Session::kUsed : Session::kLeft);
  if (is_given) return credential;
  return Refused("credential_request_denied",
                 is_in_time ? "the office has refused to issue it" : "the office has not answered");
}

absl::StatusOr<std::shared_ptr<Sessions::Session>> Sessions::FindAsked(const std::string& id) {
  std::shared_ptr<Session> session = Find(id);
  if (!session || !session->type.empty())
    return Refused("invalid_request", fmt::format("there is no such request: {}", kExpired));
  if (session->state != Session::kAsked)
    return Refused("invalid_request", "this request was answered before");
  return session;
}

absl::StatusOr<std::string> Sessions::RequestOf(const std::string& id) {
  const absl::MutexLock lock(&mutex_);
  ASSIGN_OR_RETURN(const auto session, FindAsked(id));
  if (session->data.empty())
    return Refused("invalid_request", "this request is not signed: its QR code has all of it");
  session->Note("wallet_silent", "a wallet has fetched the request, but has not answered it", kSilentAfterMs);
  return session->data;
}

absl::Status Sessions::Respond(const std::string& id, std::string response) {
  const absl::MutexLock lock(&mutex_);
  ASSIGN_OR_RETURN(const auto session, FindAsked(id));
  session->state = Session::kAnswered;
  session->data = std::move(response);
  return absl::OkStatus();
}

}  // namespace symbolon::front
