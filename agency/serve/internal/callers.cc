#include "serve/internal/callers.h"

#include <absl/strings/ascii.h>
#include <absl/strings/match.h>
#include <fmt/format.h>

#include <algorithm>

#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "serve/internal/limits.h"

namespace symbolon::serve::internal {

absl::Status Caller::CheckRight(const std::string& right) const {
  if (!named || named->rights.contains(right)) return absl::OkStatus();
  return WithReason(absl::PermissionDeniedError(fmt::format("this token lacks the right `{}`", right)),
                    "no_right");
}

Callers::Callers(const std::vector<std::string>& tokens, uint32_t calls_per_second,
                 std::unique_ptr<office::Vault> vault)
    : calls_per_second_(calls_per_second), vault_(std::move(vault)) {
  for (const std::string& token : tokens) tokens_.insert(Sha256(token));
  if (!vault_) return;
  ReadNamed();
  reader_ = std::thread([this] {
    while (!ends_.WaitForNotificationWithTimeout(absl::FromChrono(kNamedTokensReadEvery))) ReadNamed();
  });
}

Callers::~Callers() {
  ends_.Notify();
  if (reader_.joinable()) reader_.join();
}

void Callers::ReadNamed() {
  const auto all = office::Staff(*vault_).Members(/*only_services=*/true);
  if (!all.ok()) return;
  const absl::MutexLock lock(&mutex_);
  named_.clear();
  for (const office::StaffMember& one : *all)
    named_[one.hash] = std::make_shared<const office::StaffMember>(one);
}

absl::StatusOr<Caller> Callers::Identify(std::string_view authorization, ByteView certificate) {
  constexpr char kScheme[] = "Bearer ";
  const std::string said(authorization);
  if (!certificate.empty()) return Caller{Sha256(certificate)};
  if (!absl::StartsWithIgnoreCase(said, kScheme))
    return absl::UnauthenticatedError(
        "send the header `Authorization: Bearer TOKEN`, or show a client certificate");
  const Digest id = Sha256(std::string(absl::StripAsciiWhitespace(said.substr(sizeof(kScheme) - 1))));
  if (tokens_.contains(id)) return Caller{id};
  const absl::MutexLock lock(&mutex_);
  if (const auto named = named_.find(Bytes(View(id))); named != named_.end())
    return Caller{id, named->second};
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
