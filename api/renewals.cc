#include "api/renewals.h"

#include <openssl/x509v3.h>

#include <algorithm>

#include "api/certificate_checks.h"
#include "api/internal/openssl.h"
#include "api/tls.h"
#include "base/status_macros.h"

namespace symbolon::api {
namespace {

// Long enough for a post that is connected twice in three months to ask, and then to fetch, before it is warned.
constexpr int64_t kDueSeconds = int64_t{180} * 86400;

bool IsOf(const std::string& authority, const std::string& certificate) {
  const auto der = CertificateDer(authority);
  return der.ok() && HasIssued(*der, certificate);
}

bool HasExtension(X509* certificate, X509_EXTENSION* wanted) {
  const int at = X509_get_ext_by_OBJ(certificate, X509_EXTENSION_get_object(wanted), -1);
  return at >= 0 && ASN1_STRING_cmp(X509_EXTENSION_get_data(X509_get_ext(certificate, at)),
                                    X509_EXTENSION_get_data(wanted)) == 0;
}

}  // namespace

absl::StatusOr<Validity> ValidityOf(const std::string& certificate) {
  ASSIGN_OR_RETURN(const internal::X509Ptr read, internal::ReadCertificate(certificate));
  Validity validity;
  ASSIGN_OR_RETURN(validity.from_s, internal::ReadTime(X509_get0_notBefore(read.get())));
  ASSIGN_OR_RETURN(validity.until_s, internal::ReadTime(X509_get0_notAfter(read.get())));
  return validity;
}

bool IsDueForRenewal(const std::string& certificate, const std::string& present, int64_t now_s) {
  const auto valid = ValidityOf(certificate);
  if (!valid.ok()) return false;
  return valid->from_s > now_s ||
         valid->until_s - now_s < std::min(kDueSeconds, (valid->until_s - valid->from_s) / 4 * 3) ||
         !IsOf(present, certificate);
}

absl::Status CheckRenewed(const std::string& next, const std::string& current, const std::string& present,
                          int64_t now_s) {
  ASSIGN_OR_RETURN(const Digest key, SpkiDigest(current));
  RETURN_IF_ERROR(CheckRegisteredKey(next, key));
  if (!IsOf(present, next))
    return absl::InvalidArgumentError("the agency's present authority has not issued it");
  RETURN_IF_ERROR(CheckClientCertificate(next, present, now_s));
  ASSIGN_OR_RETURN(const int64_t end, CertificateExpiry(current));
  ASSIGN_OR_RETURN(const int64_t next_end, CertificateExpiry(next));
  if (next_end > end || !IsOf(present, current)) return absl::OkStatus();
  return absl::InvalidArgumentError("it ends no later than the one that it would replace");
}

// An authority elsewhere signs what a request asks for. A client must not get the name of a mirror in this way.
absl::Status CheckRenewal(const Renewal& renewal) {
  if (std::max(renewal.certificate.size(), renewal.request.size()) > kMaxRenewalBytes) {
    return absl::InvalidArgumentError("a certificate and its request have at most 16 KiB each");
  }
  ASSIGN_OR_RETURN(const internal::X509Ptr certificate, internal::ReadCertificate(renewal.certificate));
  ASSIGN_OR_RETURN(const internal::RequestPtr request, internal::ReadRequest(renewal.request));
  bool same =
      EVP_PKEY_eq(X509_get0_pubkey(certificate.get()), X509_REQ_get0_pubkey(request.get())) == 1 &&
      X509_NAME_cmp(X509_get_subject_name(certificate.get()), X509_REQ_get_subject_name(request.get())) == 0;
  STACK_OF(X509_EXTENSION)* const wanted = X509_REQ_get_extensions(request.get());
  for (int i = 0; i < sk_X509_EXTENSION_num(wanted); ++i)
    same = same && HasExtension(certificate.get(), sk_X509_EXTENSION_value(wanted, i));
  sk_X509_EXTENSION_pop_free(wanted, X509_EXTENSION_free);
  return same ? absl::OkStatus()
              : absl::InvalidArgumentError(
                    "the request asks for another key, name or use than the certificate has");
}

}  // namespace symbolon::api
