#include "client/profile/own_certificate.h"

#include <fmt/format.h>

#include <map>
#include <mutex>
#include <utility>

#include "api/refusal.h"
#include "api/reissuing.h"
#include "api/renewals.h"
#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "files/atomic_file.h"

namespace symbolon {
namespace {

constexpr int64_t kDaySeconds = 86400;

int64_t NowSeconds() {
  return static_cast<int64_t>(NowMs() / 1000);
}

// A command connects several times, and a desk all day.
bool IsFirstToday(const std::string& file) {
  static std::mutex mutex;
  static auto& told = *new std::map<std::string, int64_t>;
  const int64_t today = NowSeconds() / kDaySeconds;
  const std::lock_guard lock(mutex);
  return std::exchange(told[file], today) != today;
}

absl::Status FetchOrAsk(const ClientProfile& profile, const ledger::Agency& agency, api::Client& node) {
  ASSIGN_OR_RETURN(const std::string own, files::ReadWholeFile(profile.certificate_file, kMaxPemBytes));
  ASSIGN_OR_RETURN(const std::string present, api::CertificatePem(agency.ca_certificate));
  if (!api::IsDueForRenewal(own, present, NowSeconds())) return absl::OkStatus();
  ASSIGN_OR_RETURN(std::string key, files::ReadWholeFile(profile.private_key_file, kMaxPemBytes));
  const WipeOnExit wipe(key);
  ASSIGN_OR_RETURN(std::string request, api::RequestAgain(own, key, ""));
  ASSIGN_OR_RETURN(const std::string renewed, node.RenewCertificate({own, std::move(request)}));
  if (renewed.empty()) return absl::OkStatus();
  RETURN_IF_ERROR(api::CheckRenewed(renewed, own, present, NowSeconds()));
  RETURN_IF_ERROR(files::WriteFileAtomically(profile.certificate_file, renewed, 0644));
  profile.note(fmt::format("{} is renewed for {} days", profile.certificate_file,
                           DaysLeft(profile.certificate_file).value_or(0)));
  return absl::OkStatus();
}

}  // namespace

std::optional<int64_t> DaysLeft(const std::string& certificate_file) {
  const auto end_s =
      api::CertificateExpiry(files::ReadWholeFile(certificate_file, kMaxPemBytes).value_or(""));
  if (!end_s.ok()) return std::nullopt;
  const int64_t left_s = *end_s - NowSeconds();
  return left_s / kDaySeconds - (left_s < 0 ? 1 : 0);
}

absl::Status CheckOwnCertificate(const ClientProfile& profile) {
  const auto end_s =
      api::CertificateExpiry(files::ReadWholeFile(profile.certificate_file, kMaxPemBytes).value_or(""));
  if (!end_s.ok() || *end_s > NowSeconds()) return absl::OkStatus();
  return WithReason(
      absl::UnavailableError(fmt::format(
          "this client's certificate {} expired on {}, so no node lets it in. Unless the clock here is "
          "wrong, "
          "ask {} for a new one: symbolon network renew, or symbolon client renew",
          profile.certificate_file, TimeText(static_cast<uint64_t>(*end_s) * 1000), profile.agency)),
      kCertificateExpired);
}

void RenewOwnCertificate(const ClientProfile& profile, const ledger::Registry& registry, api::Client& node) {
  const ledger::Agency* const agency = registry.FindAgency(profile.agency);
  if (agency == nullptr) return;
  const absl::Status asked = FetchOrAsk(profile, *agency, node);
  const std::optional<int64_t> days = DaysLeft(profile.certificate_file);
  if (!days || *days < 0 || *days >= api::kRenewalWarningDays || !IsFirstToday(profile.certificate_file))
    return;
  profile.note(fmt::format(
      "warning: {} expires in {} days. {}", profile.certificate_file, *days,
      asked.ok() ? fmt::format("It is renewed here by itself once {} has run symbolon network renew-all",
                               profile.agency)
                 : fmt::format("It could not be renewed through {}: {}", node.NodeName(),
                               std::string(asked.message()))));
}

}  // namespace symbolon
