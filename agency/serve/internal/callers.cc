#include "serve/internal/callers.h"

#include <absl/strings/ascii.h>
#include <absl/strings/match.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "client/profile/profile.h"
#include "files/atomic_file.h"
#include "serve/internal/limits.h"

namespace symbolon::serve::internal {
namespace {

constexpr size_t kMaxVerifiersBytes = 1 << 20;

std::shared_ptr<const app::ServiceToken> UnnamedTokenOf(office::OfficeId id) {
  return std::make_shared<app::ServiceToken>(
      app::ServiceToken{{office::Actor::Kind::kConnector, kConnector, "", id}});
}

}  // namespace

Callers::Callers(const std::vector<std::string>& tokens, uint32_t calls_per_second)
    : calls_per_second_(calls_per_second), unnamed_(UnnamedTokenOf(office::kWholeAgency)) {
  for (const std::string& token : tokens) tokens_.insert(Sha256(token));
}

Callers::~Callers() {
  ends_.Notify();
  if (reader_.joinable()) reader_.join();
}

absl::Status Callers::FollowVault(app::Application& application, const std::string& office_code) {
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(application.options().profile_file));
  if (!profile.vault_url.empty()) {
    verifiers_file_ = profile.vault_file + ".verifiers";
    verifiers_ = files::ReadWholeFile(verifiers_file_, kMaxVerifiersBytes).value_or("");
  }
  if (absl::Status first = ReadVault(application, office_code); !first.ok()) {
    if (profile.vault_url.empty() || !absl::IsUnavailable(first)) return first;
    std::vector<app::ServiceToken> kept;
    for (size_t at = 0; at < verifiers_.size(); at += sizeof(Digest)) {
      // No member of the staff has this stamp, so the vault would refuse the caller.
      kept.push_back({{office::Actor::Kind::kConnector, kConnector, "unread"},
                      verifiers_.substr(at, sizeof(Digest)),
                      {"verify"}});
    }
    SetNamed(kept);
  }
  reader_ = std::thread([this, &application, office_code] {
    while (!ends_.WaitForNotificationWithTimeout(absl::FromChrono(kNamedTokensReadEvery)))
      ReadVault(application, office_code).IgnoreError();
  });
  return absl::OkStatus();
}

absl::Status Callers::ReadVault(app::Application& application, const std::string& office_code) {
  const app::Principal reader =
      has_read_ ? app::Principal::Connector(kConnector, {app::Right::kAdminister})
                : app::Principal::SystemUser(app::Channel::kTerminal).ForOffice(office_code);
  const auto tokens = application.Call(reader, app::ReadServiceTokens{.any_network = has_read_},
                                       {.warn = application.options().note});
  if (tokens.ok()) SetNamed(tokens->named);
  if (!has_read_) {
    has_read_ = tokens.ok();
    const absl::MutexLock lock(&mutex_);
    vault_error_ = tokens.status();
    if (tokens.ok()) unnamed_ = UnnamedTokenOf(tokens->office);
  }
  return tokens.status();
}

void Callers::SetNamed(const std::vector<app::ServiceToken>& all) {
  Bytes verifiers;
  for (const app::ServiceToken& one : all) {
    if (one.rights.contains("verify")) verifiers += one.hash;
  }
  if (!verifiers_file_.empty() && verifiers != verifiers_ &&
      files::WriteFileAtomically(verifiers_file_, verifiers, 0600).ok())
    verifiers_ = std::move(verifiers);
  const absl::MutexLock lock(&mutex_);
  named_.clear();
  for (const app::ServiceToken& one : all) named_[one.hash] = std::make_shared<const app::ServiceToken>(one);
}

absl::StatusOr<Caller> Callers::Identify(std::string_view authorization, ByteView certificate) {
  constexpr char kScheme[] = "Bearer ";
  const std::string said(authorization);
  const absl::MutexLock lock(&mutex_);
  if (!certificate.empty()) return Caller{Sha256(certificate), unnamed_, vault_error_};
  if (!absl::StartsWithIgnoreCase(said, kScheme))
    return absl::UnauthenticatedError(
        "send the header `Authorization: Bearer TOKEN`, or show a client certificate");
  const Digest id = Sha256(std::string(absl::StripAsciiWhitespace(said.substr(sizeof(kScheme) - 1))));
  if (tokens_.contains(id)) return Caller{id, unnamed_, vault_error_};
  if (const auto named = named_.find(Bytes(View(id))); named != named_.end())
    return Caller{id, named->second, vault_error_};
  // The cause names the database, which is nothing for a stranger.
  if (!vault_error_.ok())
    return WithReason(absl::UnavailableError("the service has not read its tokens yet: try again"),
                      "database_unavailable");
  return absl::UnauthenticatedError("the service does not know this token");
}

absl::StatusOr<Caller> Callers::Admit(std::string_view authorization, ByteView certificate) {
  ASSIGN_OR_RETURN(Caller caller, Identify(authorization, certificate));
  // Each call costs its share of a second, and a caller may be one second in debt.
  const std::chrono::nanoseconds second = std::chrono::seconds(1);
  const auto now = std::chrono::steady_clock::now();
  const absl::MutexLock lock(&mutex_);
  auto& paid_until = paid_until_[caller.id];
  const auto next = std::max(paid_until, now) + second / calls_per_second_;
  if (next > now + second)
    return absl::ResourceExhaustedError(
        fmt::format("a caller may make {} calls a second", calls_per_second_));
  paid_until = next;
  return caller;
}

}  // namespace symbolon::serve::internal
