#include "api/tls.h"

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/x509_vfy.h>
#include <openssl/x509v3.h>

#include "api/internal/openssl.h"
#include "base/status_macros.h"

namespace symbolon::api {
namespace {

constexpr size_t kMaxCertificateBytes = 65535;  // as the genesis can carry

std::string Date(int64_t seconds) {
  // fmt's gmtime throws on years past what it can print.
  if (seconds < 0 || seconds > 253402300799) return "a date outside 1970..9999";
  return fmt::format("{:%Y-%m-%d %H:%M} UTC", fmt::gmtime(static_cast<std::time_t>(seconds)));
}

// What the other side of a connection does, but for the dates.
absl::Status VerifyFor(int purpose, STACK_OF(X509) * chain, X509* authority) {
  const Owned<X509_STORE, X509_STORE_free> trusted(X509_STORE_new());
  const Owned<X509_STORE_CTX, X509_STORE_CTX_free> context(X509_STORE_CTX_new());
  if (!trusted || !context || X509_STORE_add_cert(trusted.get(), authority) != 1 ||
      X509_STORE_CTX_init(context.get(), trusted.get(), sk_X509_value(chain, 0), chain) != 1 ||
      X509_STORE_CTX_set_purpose(context.get(), purpose) != 1) {
    return OpenSslError("preparing to check a certificate");
  }
  X509_STORE_CTX_set_flags(context.get(), X509_V_FLAG_NO_CHECK_TIME | X509_V_FLAG_PARTIAL_CHAIN);
  const bool accepted = X509_verify_cert(context.get()) == 1;
  ERR_clear_error();
  if (accepted) return absl::OkStatus();
  return absl::InvalidArgumentError(X509_verify_cert_error_string(X509_STORE_CTX_get_error(context.get())));
}

absl::StatusOr<internal::X509Ptr> ReadDer(ByteView der) {
  if (der.size() > kMaxCertificateBytes) return absl::InvalidArgumentError("the certificate is too long");
  const unsigned char* at = Data(der);
  internal::X509Ptr certificate(d2i_X509(nullptr, &at, static_cast<long>(der.size())));
  ERR_clear_error();
  if (!certificate) return absl::InvalidArgumentError("not an X.509 certificate in DER form");
  if (at != Data(der) + der.size())
    return absl::InvalidArgumentError("bytes behind the end of the certificate");
  return certificate;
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
                                  const std::string& authority, const std::string& server_name) {
  ASSIGN_OR_RETURN(const auto certificate, internal::ReadCertificate(certificate_chain));
  if (X509_check_host(certificate.get(), server_name.data(), server_name.size(), 0, nullptr) != 1) {
    return absl::InvalidArgumentError(fmt::format(
        "{}: others refuse the certificate of this node unless it has the name {}. To add the name: "
        "symbolon network renew {} --name {}",
        file, server_name, file, server_name));
  }
  ASSIGN_OR_RETURN(const auto chain, internal::ReadChain(certificate_chain));
  ASSIGN_OR_RETURN(const auto issuer, internal::ReadCertificate(authority));
  for (const int purpose : {X509_PURPOSE_SSL_SERVER, X509_PURPOSE_SSL_CLIENT}) {
    const absl::Status accepted = VerifyFor(purpose, chain.get(), issuer.get());
    if (accepted.ok()) continue;
    return absl::InvalidArgumentError(fmt::format(
        "{}: others refuse this certificate ({}): it must be issued by the authority that the genesis "
        "names for the node's agency, for servers and clients",
        file, std::string(accepted.message())));
  }
  return absl::OkStatus();
}

absl::StatusOr<int64_t> CertificateExpiry(const std::string& certificate_pem) {
  ASSIGN_OR_RETURN(const auto certificate, internal::ReadCertificate(certificate_pem));
  return internal::ReadTime(X509_get0_notAfter(certificate.get()));
}

absl::Status CheckKeyBelongsTo(const TlsIdentity& identity) {
  ASSIGN_OR_RETURN(const auto certificate, internal::ReadCertificate(identity.certificate_chain));
  ASSIGN_OR_RETURN(const auto key, internal::ReadPrivateKey(identity.private_key));
  const bool belongs = X509_check_private_key(certificate.get(), key.get()) == 1;
  ERR_clear_error();
  if (!belongs) {
    return absl::InvalidArgumentError(
        "the private key does not belong to the certificate: use the pair made together");
  }
  return absl::OkStatus();
}

}  // namespace symbolon::api
