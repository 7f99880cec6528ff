#include "office/national/sessions.h"

#include <absl/cleanup/cleanup.h>
#include <absl/strings/numbers.h>
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/profile/profile.h"
#include "office/vault/database/read_scope.h"
#include "office/vault/log/office_log.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/read_ahead.h"
#include "office/vault/staff/staff.h"
#include "office/vault/vault.h"

namespace symbolon::office {
namespace {

constexpr int kMostLoggingIn = 8;
constexpr size_t kRandomDigits = 48;
constexpr uint8_t kSupervisorBit = 0x80;  // of a session's role
// A page asks many times a minute, and each note is a commit.
constexpr uint64_t kUseIsNotedAfterMs = 10'000;
constexpr uint64_t kLogInWithinMs = uint64_t{30} * 60 * 1000;

std::string SessionToken(const VaultKey& key, std::string_view random) {
  return fmt::format("{}{:016x}", random, key.NumberHash(fmt::format("session token {}", random)));
}

// A verifier is "TIME.RANDOM.HASH". The keyed hash lets any desk of the vault trust the time at which the log-in began.
std::string HashedVerifier(const VaultKey& key, std::string_view begin) {
  return fmt::format("{}.{:016x}", begin, key.NumberHash(fmt::format("log-in verifier {}", begin)));
}

absl::StatusOr<uint64_t> BeginOfLogIn(const VaultKey& key, const std::string& verifier, uint64_t now_ms) {
  uint64_t begun_ms = 0;
  if (Sha256(verifier) == Sha256(HashedVerifier(key, verifier.substr(0, verifier.rfind('.')))) &&
      absl::SimpleAtoi(verifier.substr(0, verifier.find('.')), &begun_ms) &&
      now_ms < begun_ms + kLogInWithinMs)
    return begun_ms;
  return NotAdmitted("this log-in was begun too long ago, or elsewhere: log in again");
}

// Credentials that were given once open one session. Otherwise a log-in that was begun before a clerk's could follow it.
absl::Status SpendAuthentication(Vault& vault, const std::string& subject, int64_t auth_time,
                                 uint64_t now_ms) {
  const std::string mark = fmt::format("authentication {} {}", auth_time, subject);
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  ASSIGN_OR_RETURN(const Bytes spent, Staff(vault).ReadSession(mark));
  if (!spent.empty()) return NotAdmitted("the provider has not asked for the credentials: log in again");
  RETURN_IF_ERROR(Staff(vault).StoreSession(mark, "spent", now_ms + 2 * kLogInWithinMs));
  return transaction.Commit();
}

absl::StatusOr<Actor> ActorOf(Vault& vault, const OpenIdPerson& person) {
  Actor actor{.kind = person.role, .name = person.name, .is_supervisor = person.is_supervisor};
  if (person.role == Actor::Kind::kAuditor || person.office == "*") return actor;
  Offices offices(vault);
  const absl::StatusOr<OfficeEntry> office = offices.Find(person.office);
  if (office.ok()) actor.office = office->id;
  if (office.ok()) return actor;
  if (!absl::IsNotFound(office.status())) return office.status();
  ASSIGN_OR_RETURN(const std::vector<OfficeEntry> all, offices.List());
  if (all.empty()) return actor;
  return NotAdmitted(
      person.office.empty()
          ? "the provider names no office for this person"
          : "the provider names an office that the vault does not have (symbolon clerk offices)");
}

}  // namespace

// With a vault that cannot be read, papers can still be checked. What opens the vault looks for clerks itself.
bool Sessions::AreNeeded() {
  const absl::StatusOr<bool> found = are_needed_ || provider_ != nullptr ? true : HasClerks(place_);
  if (found.value_or(false)) are_needed_ = true;
  if (found.ok() || !IsDatabaseUrl(place_)) has_looked_ = true;
  return are_needed_;
}

absl::StatusOr<Sessions::Session> Sessions::Read(Vault& vault, std::string_view token, uint64_t now_ms) {
  ASSIGN_OR_RETURN(const Bytes plain, Staff(vault).ReadSession(token));
  Reader in(plain, "session");
  const auto text = [&] { return std::string(in.Vec32("text", 0, plain.size())); };
  const bool is_own = in.Fixed32("token") == Sha256(token);
  const uint8_t role = in.U8("role");
  Session session{
      {static_cast<Actor::Kind>(role & ~kSupervisorBit), text(), text(), OfficeId(in.U64("office"))},
      in.U64("begun"),
      in.U64("used"),
      in.U64("vouched"),
      {text(), text(), text()}};
  session.actor.is_supervisor = (role & kSupervisorBit) != 0;
  if (in.remaining() > 0) {  // A session of 0.3.0 ends before these.
    session.tokens.id = text();
    session.tokens.id_has_role = in.U8("role in ID token") != 0;
    session.tokens.id_has_office = in.U8("office in ID token") != 0;
    session.grace_ends_ms = in.U64("grace");
  }
  if (in.ExpectEnd().ok() && is_own && now_ms < session.used_ms + kSessionIdleMs &&
      now_ms < session.begun_ms + kSessionLastsMs)
    return session;
  return LogInNeeded("log in first");
}

absl::Status Sessions::Write(Vault& vault, std::string_view token, const Session& session) {
  const Actor& actor = session.actor;
  Writer out;
  out.Fixed(Sha256(token))
      .U8(static_cast<uint8_t>(actor.kind) | (actor.is_supervisor ? kSupervisorBit : 0))
      .Vec32(actor.name)
      .Vec32(actor.stamp)
      .U64(actor.office.value());
  out.U64(session.begun_ms).U64(session.used_ms).U64(session.vouched_ms);
  out.Vec32(session.tokens.subject).Vec32(session.tokens.access).Vec32(session.tokens.refresh);
  if (!session.tokens.subject.empty())
    out.Vec32(session.tokens.id)
        .U8(session.tokens.id_has_role)
        .U8(session.tokens.id_has_office)
        .U64(session.grace_ends_ms);
  return Staff(vault).StoreSession(token, out.bytes(), session.begun_ms + kSessionLastsMs);
}

absl::Status Sessions::Change(Vault& vault, std::string_view token, uint64_t now_ms,
                              const std::function<void(Session&)>& change) {
  const ReadScope reads = vault.CacheReads();
  Staff(vault).ExpectSession(token);
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  ASSIGN_OR_RETURN(Session session, Read(vault, token, now_ms));
  change(session);
  RETURN_IF_ERROR(Write(vault, token, session));
  return transaction.Commit();
}

absl::StatusOr<std::string> Sessions::Begin(Vault& vault, const Actor& user, uint64_t now_ms,
                                            OpenIdTokens tokens) {
  const OfficeLog::As as(vault.log(), {user});
  std::string token = SessionToken(vault.key(), ToHex(Secret<kRandomDigits / 2>::Random().view()));
  ASSIGN_OR_RETURN(Transaction transaction, vault.Begin());
  RETURN_IF_ERROR(Staff(vault).RemoveOldSessions(now_ms));
  RETURN_IF_ERROR(vault.log().Add({Act::kLogIn}));
  RETURN_IF_ERROR(Write(vault, token, {user, now_ms, now_ms, now_ms, std::move(tokens)}));
  RETURN_IF_ERROR(transaction.Commit());
  return token;
}

absl::StatusOr<std::string> Sessions::LogIn(const std::string& name, std::string_view passphrase,
                                            uint64_t now_ms) {
  const absl::Cleanup leave = [this] { --logging_in_; };
  if (++logging_in_ > kMostLoggingIn)
    return WithReason(absl::ResourceExhaustedError("many are logging in: try again in a moment"),
                      "desk_busy");
  const std::lock_guard alone(one_login_);
  ASSIGN_OR_RETURN(const auto vault, open_vault_());
  ASSIGN_OR_RETURN(const Actor user, Staff(*vault).LogIn(name, passphrase, now_ms));
  return Begin(*vault, user, now_ms, {});
}

absl::StatusOr<std::string> Sessions::BeginAtProvider(OpenIdAnswer& answer, uint64_t now_ms) {
  if (provider_ == nullptr) return absl::FailedPreconditionError("this desk has no OpenID provider");
  ASSIGN_OR_RETURN(const auto key, Key());
  answer.verifier =
      HashedVerifier(*key, fmt::format("{}.{}", now_ms, ToBase64Url(Secret<32>::Random().view())));
  return provider_->Begin(answer);
}

absl::StatusOr<std::shared_ptr<const VaultKey>> Sessions::Key() {
  if (key_() == nullptr) RETURN_IF_ERROR(open_vault_().status());
  if (std::shared_ptr<const VaultKey> key = key_()) return key;
  return absl::UnavailableError("the vault is not open yet: try again in a moment");
}

absl::StatusOr<std::string> Sessions::LogIn(const OpenIdAnswer& answer, uint64_t now_ms) {
  if (provider_ == nullptr) return absl::FailedPreconditionError("this desk has no OpenID provider");
  const absl::Cleanup leave = [this] { --logging_in_; };
  if (++logging_in_ > kMostLoggingIn)
    return WithReason(absl::ResourceExhaustedError("many are logging in: try again in a moment"),
                      "desk_busy");
  ASSIGN_OR_RETURN(const auto key, Key());
  ASSIGN_OR_RETURN(const uint64_t begun_ms, BeginOfLogIn(*key, answer.verifier, now_ms));
  OpenIdTokens tokens;
  ASSIGN_OR_RETURN(const OpenIdPerson person, provider_->Redeem(answer, begun_ms, now_ms, tokens));
  ASSIGN_OR_RETURN(const auto vault, open_vault_());
  if (person.auth_time)
    RETURN_IF_ERROR(SpendAuthentication(*vault, tokens.subject, *person.auth_time, now_ms));
  ASSIGN_OR_RETURN(const Actor actor, ActorOf(*vault, person));
  ASSIGN_OR_RETURN(const Actor user, Staff(*vault).Admit(actor, provider_->issuer() + " " + tokens.subject));
  return Begin(*vault, user, now_ms, std::move(tokens));
}

absl::StatusOr<std::string> Sessions::LogOut(std::string_view token) {
  if (!IsGenuine(token)) return "";
  ASSIGN_OR_RETURN(const auto vault, open_vault_());
  const absl::StatusOr<Session> session = Read(*vault, token, /*now_ms=*/0);  // even if it has run out
  RETURN_IF_ERROR(Staff(*vault).RemoveSession(token));
  if (provider_ == nullptr || !session.ok() || session->tokens.subject.empty()) return "";
  return provider_->LogOutAddress(session->tokens);
}

bool Sessions::IsGenuine(std::string_view token) {
  const std::shared_ptr<const VaultKey> key = key_();
  const std::string expected = key ? SessionToken(*key, token.substr(0, kRandomDigits)) : "";
  return key && token.size() == expected.size() &&
         sodium_memcmp(token.data(), expected.data(), token.size()) == 0;
}

absl::Status Sessions::CheckGrace(const Session& session, uint64_t now_ms) {
  if (session.grace_ends_ms == 0 || now_ms < session.grace_ends_ms) return absl::OkStatus();
  return ProviderIsAway("it has not answered for longer than `grace_minutes`");
}

// One request asks for all: a refresh token may be used only once.
absl::Status Sessions::AskProvider(Vault& vault, std::string_view token, uint64_t now_ms) {
  std::optional<Session> due;
  absl::Status meanwhile;
  RETURN_IF_ERROR(Change(vault, token, now_ms, [&](Session& session) {
    meanwhile = CheckGrace(session, now_ms);
    if (now_ms >= session.vouched_ms + kProviderRecheckMs) due = session, session.vouched_ms = now_ms;
  }));
  if (!due) return meanwhile;
  absl::StatusOr<OpenIdPerson> person = LogInNeeded("this desk has no OpenID provider");
  if (provider_ != nullptr) person = provider_->Confirm(now_ms, due->tokens);
  const absl::StatusOr<Actor> actor = person.ok() ? ActorOf(vault, *person) : person.status();
  const bool has_ended = actor.ok() ? actor->kind != due->actor.kind || actor->office != due->actor.office ||
                                          actor->is_supervisor != due->actor.is_supervisor
                                    : absl::IsUnauthenticated(actor.status());
  const bool is_away = provider_ != nullptr && absl::IsUnavailable(person.status());
  if (is_away && due->grace_ends_ms == 0) due->grace_ends_ms = now_ms + provider_->grace_ms();
  const bool goes_on = actor.ok() || (is_away && CheckGrace(*due, now_ms).ok());
  if (provider_ != nullptr && (has_ended || !actor.ok()))
    provider_->Report(has_ended ? "a session has ended" : "a session cannot be confirmed",
                      actor.ok() ? NotAdmitted("the role or the office has changed") : actor.status(),
                      now_ms);
  RETURN_IF_ERROR(Change(vault, token, now_ms, [&](Session& session) {
    session.tokens = due->tokens;
    session.grace_ends_ms = is_away ? due->grace_ends_ms : 0;
    if (!goes_on) session.vouched_ms = due->vouched_ms;
    if (has_ended) session.begun_ms = 0;
  }));
  if (has_ended) return LogInNeeded("the provider has ended this log-in");
  return goes_on ? absl::OkStatus() : actor.status();
}

absl::StatusOr<std::optional<Actor>> Sessions::UserOf(std::string_view token, uint64_t now_ms,
                                                      bool is_at_work, const Actor& expected,
                                                      OfficeEntry* its_office) {
  if (!AreNeeded()) return std::nullopt;
  if (token.empty()) return LogInNeeded("log in first");
  ASSIGN_OR_RETURN(const auto vault, open_vault_());
  const ReadScope reads = vault->CacheReads();
  Staff(*vault).ExpectLogIn(expected);
  ReadAhead(*vault).OfficeWith(expected.office);
  ASSIGN_OR_RETURN(const Session session, Read(*vault, token, now_ms));
  RETURN_IF_ERROR(Staff(*vault).CheckLogIn(session.actor));
  if (its_office != nullptr) {
    ASSIGN_OR_RETURN(*its_office, Offices(*vault).Get(session.actor.office));
  }
  const bool is_due = !session.tokens.subject.empty() && now_ms >= session.vouched_ms + kProviderRecheckMs;
  RETURN_IF_ERROR(is_due ? AskProvider(*vault, token, now_ms) : CheckGrace(session, now_ms));
  if (is_at_work && now_ms >= session.used_ms + kUseIsNotedAfterMs)
    RETURN_IF_ERROR(Change(*vault, token, now_ms, [&](Session& kept) { kept.used_ms = now_ms; }));
  return session.actor;
}

}  // namespace symbolon::office
