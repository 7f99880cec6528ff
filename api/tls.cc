#include "api/tls.h"

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/x509v3.h>

#include "api/certificate_checks.h"
#include "api/internal/openssl.h"
#include "base/memo.h"
#include "base/sha256.h"
#include "base/status_macros.h"

namespace symbolon::api {
namespace {

using internal::kMaxCertificateBytes;
using internal::ReadDer;

std::string Date(int64_t seconds) {
  // fmt's gmtime throws on years past what it can print.
  if (seconds < 0 || seconds > 253402300799) return "a date outside 1970..9999";
  return fmt::format("{:%Y-%m-%d %H:%M} UTC", fmt::gmtime(static_cast<std::time_t>(seconds)));
}

}  // namespace

absl::StatusOr<Digest> SpkiDigest(const std::string& certificate_pem) {
  ASSIGN_OR_RETURN(const auto certificate, internal::ReadCertificate(certificate_pem));
  return internal::SpkiDigestOf(certificate.get());
}

absl::StatusOr<Bytes> CertificateDer(const std::string& certificate_pem) {
  ASSIGN_OR_RETURN(const auto certificate, internal::ReadCertificate(certificate_pem));
  unsigned char* der = nullptr;
  const int size = i2d_X509(certificate.get(), &der);
  if (size <= 0) return OpenSslError("encoding a certificate");
  Bytes bytes(reinterpret_cast<const char*>(der), static_cast<size_t>(size));
  OPENSSL_free(der);
  if (bytes.size() > kMaxCertificateBytes) {
    return absl::InvalidArgumentError(
        fmt::format("the certificate has {} bytes; at most {} fit", bytes.size(), kMaxCertificateBytes));
  }
  return bytes;
}

absl::StatusOr<std::string> CertificatePem(ByteView der) {
  ASSIGN_OR_RETURN(const internal::X509Ptr certificate, ReadDer(der));
  return internal::WriteCertificate(certificate.get());
}

bool HaveOneName(ByteView der, ByteView other_der) {
  const auto one = ReadDer(der), other = ReadDer(other_der);
  return one.ok() && other.ok() && X509_subject_name_cmp(one->get(), other->get()) == 0;
}

absl::Status DescribeCertificateProblem(const std::string& certificate_pem, const std::string& file,
                                        int64_t now_s) {
  auto certificate = internal::ReadCertificate(certificate_pem);
  if (!certificate.ok()) return Annotate(certificate.status(), file);
  ASSIGN_OR_RETURN(const int64_t from, internal::ReadTime(X509_get0_notBefore(certificate->get())));
  ASSIGN_OR_RETURN(const int64_t until, internal::ReadTime(X509_get0_notAfter(certificate->get())));
  if (now_s < from) {
    return absl::FailedPreconditionError(fmt::format(
        "{}: the certificate is valid only from {}, and this machine's clock says {}: set the clock, or "
        "issue the certificate anew",
        file, Date(from), Date(now_s)));
  }
  if (now_s > until) {
    return absl::FailedPreconditionError(fmt::format(
        "{}: the certificate expired on {} (this machine's clock says {}): symbolon network renew {}", file,
        Date(until), Date(now_s), file));
  }
  return absl::OkStatus();
}

absl::Status CheckNodeCertificate(const std::string& certificate_chain, const std::string& file,
                                  const std::string& authorities, const std::string& server_name) {
  ASSIGN_OR_RETURN(const auto certificate, internal::ReadCertificate(certificate_chain));
  if (X509_check_host(certificate.get(), server_name.data(), server_name.size(), 0, nullptr) != 1) {
    return absl::InvalidArgumentError(fmt::format(
        "{}: others refuse the certificate of this node unless it has the name {}. To add the name: "
        "symbolon network renew {} --name {}",
        file, server_name, file, server_name));
  }
  if (X509_check_purpose(certificate.get(), X509_PURPOSE_SSL_SERVER, 0) != 1 ||
      X509_check_purpose(certificate.get(), X509_PURPOSE_SSL_CLIENT, 0) != 1) {
    return absl::InvalidArgumentError(fmt::format(
        "{}: others refuse this certificate: it must be for servers and clients (serverAuth, clientAuth)",
        file));
  }
  if (authorities.empty()) return absl::OkStatus();
  absl::Status accepted = CheckServerCertificate(certificate_chain, authorities);
  if (accepted.ok()) accepted = CheckClientCertificate(certificate_chain, authorities);
  if (accepted.ok()) return accepted;
  return absl::InvalidArgumentError(
      fmt::format("{}: others refuse this certificate ({}): it must be issued by the authority that is "
                  "registered for the node's agency",
                  file, std::string(accepted.message())));
}

absl::StatusOr<int64_t> CertificateExpiry(const std::string& certificate_pem) {
  ASSIGN_OR_RETURN(const auto certificate, internal::ReadCertificate(certificate_pem));
  return internal::ReadTime(X509_get0_notAfter(certificate.get()));
}

absl::Status CheckKeyBelongsTo(const TlsIdentity& identity) {
  ASSIGN_OR_RETURN(const auto certificate, internal::ReadCertificate(identity.certificate_chain));
  // A client checks the same pair for each node, and reading a key is slow.
  constexpr size_t kRememberedPairs = 16;
  static auto* const pairs = new Memo<bool>(kRememberedPairs);
  absl::Status readable;
  const bool belongs =
      pairs->Get(Sha256({View(Sha256(identity.certificate_chain)), identity.private_key}), [&] {
        const auto key = internal::ReadPrivateKey(identity.private_key);
        readable = key.status();
        return key.ok() && X509_check_private_key(certificate.get(), key->get()) == 1;
      });
  ERR_clear_error();
  RETURN_IF_ERROR(readable);
  if (!belongs) {
    return absl::InvalidArgumentError(
        "the private key does not belong to the certificate: use the pair made together");
  }
  return absl::OkStatus();
}

}  // namespace symbolon::api
