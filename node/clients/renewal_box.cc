#include "node/clients/renewal_box.h"

#include <absl/strings/str_cat.h>

#include <map>
#include <utility>

#include "api/certificate_checks.h"
#include "api/client_lists.h"
#include "api/reissuing.h"
#include "api/tls.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "node/certificates.h"

namespace symbolon::node {
namespace {

constexpr char kAsked[] = ".request", kAnswered[] = ".crt";
constexpr size_t kMaxListedBytes = size_t{2} << 20;

}  // namespace

std::string RenewalBox::FolderOf(const std::string& agency) const {
  return context_->PathInData("renewals/" + agency);
}

absl::StatusOr<std::string> RenewalBox::PresentAuthority(const std::string& agency) const {
  const auto known = context_->authorities.known();
  if (known->Of(agency).empty())
    return absl::UnavailableError("this node does not know the agency's authority yet");
  return api::CertificatePem(known->Of(agency).front().certificate);
}

// The file holds the certificate, a zero byte, and the request.
std::optional<api::Renewal> RenewalBox::ReadRequest(const std::string& file) const {
  const Bytes text = context_->data.Read(file, 2 * api::kMaxRenewalBytes + 1).value_or("");
  const size_t end = text.find('\0');
  if (end == Bytes::npos) return std::nullopt;
  return api::Renewal{text.substr(0, end), text.substr(end + 1)};
}

// While the node cannot tell, the request stays.
bool RenewalBox::IsAdmitted(const std::string& certificate, const std::string& agency) const {
  const auto key = api::SpkiDigest(certificate);
  if (!key.ok() || api::CertificateExpiry(certificate).value_or(0) <= NowSeconds()) return false;
  const auto caller = callers_->client_lists()->Identify(*key, certificate, callers_->FindCaller(*key));
  return caller.ok() ? caller->agency == agency : absl::IsUnavailable(caller.status());
}

absl::StatusOr<std::string> RenewalBox::Renew(const api::Caller& caller, const Digest& key,
                                              const api::Renewal& renewal) {
  RETURN_IF_ERROR(api::CheckRenewal(renewal));
  RETURN_IF_ERROR(
      Annotate(api::CheckRegisteredKey(renewal.certificate, key), "a client renews its own certificate"));
  ASSIGN_OR_RETURN(const std::string present, PresentAuthority(caller.agency));
  const std::string stem = FolderOf(caller.agency) + "/" + ToHex(key);
  const std::lock_guard lock(files_);
  std::string waiting = context_->data.Read(stem + kAnswered, api::kMaxRenewalBytes).value_or("");
  if (api::CheckRenewed(waiting, renewal.certificate, present, NowSeconds()).ok()) return waiting;
  if (const auto asked = ReadRequest(stem + kAsked); asked && asked->certificate == renewal.certificate)
    return "";
  RETURN_IF_ERROR(context_->data.Write(stem + kAsked, renewal.certificate + '\0' + renewal.request));
  return "";
}

absl::StatusOr<std::vector<api::Renewal>> RenewalBox::List(const api::Caller& caller) {
  ASSIGN_OR_RETURN(const std::string present, PresentAuthority(caller.agency));
  std::vector<api::Renewal> listed;
  if (const auto own = context_->files.tls.Get();
      present == context_->authorities.own()->present &&
      api::IsDueForRenewal(own->certificate_chain, present, NowSeconds())) {
    ASSIGN_OR_RETURN(std::string request, api::RequestAgain(own->certificate_chain, own->private_key, ""));
    listed.push_back({own->certificate_chain, std::move(request)});
  }
  const std::string folder = FolderOf(caller.agency);
  const std::lock_guard lock(files_);
  std::multimap<int64_t, api::Renewal> by_end;
  for (const std::string& name : context_->data.List(folder).value_or(std::vector<std::string>())) {
    if (!name.ends_with(kAsked)) continue;
    const std::string file = absl::StrCat(folder, "/", name);
    std::optional<api::Renewal> asked = ReadRequest(file);
    if (asked && IsAdmitted(asked->certificate, caller.agency)) {
      const int64_t end = api::CertificateExpiry(asked->certificate).value_or(0);
      by_end.emplace(end, *std::move(asked));
    } else {
      RETURN_IF_ERROR(context_->data.Remove(file));
    }
  }
  size_t bytes = 0;
  for (auto& [end, asked] : by_end) {
    bytes += asked.certificate.size() + asked.request.size();
    if (bytes > kMaxListedBytes) break;
    listed.push_back(std::move(asked));
  }
  return listed;
}

// Only what was asked for is kept, so that no authority can fill the disk.
absl::Status RenewalBox::Put(const api::Caller& caller, const std::string& chain) {
  if (chain.size() > api::kMaxRenewalBytes)
    return absl::InvalidArgumentError("a certificate has at most 16 KiB");
  ASSIGN_OR_RETURN(const std::string present, PresentAuthority(caller.agency));
  ASSIGN_OR_RETURN(const Digest key, api::SpkiDigest(chain));
  const std::lock_guard lock(files_);
  const std::string own = context_->files.tls.Get()->certificate_chain;
  if (present == context_->authorities.own()->present && api::CheckRegisteredKey(own, key).ok()) {
    return TakeRenewedCertificate(*context_, chain);
  }
  const std::string stem = FolderOf(caller.agency) + "/" + ToHex(key);
  const std::optional<api::Renewal> asked = ReadRequest(stem + kAsked);
  if (!asked) return absl::NotFoundError("no client has asked this node for that certificate");
  RETURN_IF_ERROR(api::CheckRenewed(chain, asked->certificate, present, NowSeconds()));
  RETURN_IF_ERROR(context_->data.Write(stem + kAnswered, chain));
  return context_->data.Remove(stem + kAsked);
}

}  // namespace symbolon::node
