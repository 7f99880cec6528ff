#include "api/certificate_checks.h"

#include <absl/algorithm/container.h>
#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/x509_vfy.h>
#include <openssl/x509v3.h>

#include "api/internal/openssl.h"
#include "api/tls.h"
#include "base/status_macros.h"

namespace symbolon::api {
namespace {

// OpenSSL's security level 2, below which Debian makes no connections: RSA with 2048 bits.
constexpr int kSecurityLevel = 2;
constexpr int kMinSecurityBits = 112;
constexpr size_t kMaxAuthorityChain = 16;

std::vector<X509*> ElementsOf(const internal::ChainPtr& chain) {
  std::vector<X509*> elements;
  elements.reserve(static_cast<size_t>(sk_X509_num(chain.get())));
  for (int i = 0; i < sk_X509_num(chain.get()); ++i) elements.push_back(sk_X509_value(chain.get(), i));
  return elements;
}

bool IsSignedBy(X509* certificate, X509* authority) {
  const bool is_signed =
      X509_NAME_cmp(X509_get_issuer_name(certificate), X509_get_subject_name(authority)) == 0 &&
      X509_verify(certificate, X509_get0_pubkey(authority)) == 1;
  ERR_clear_error();
  return is_signed;
}

// A text may hold one certificate twice, or a root beside its cross-certificate.
bool HaveOneKey(X509* one, X509* other) {
  const bool same = EVP_PKEY_eq(X509_get0_pubkey(one), X509_get0_pubkey(other)) == 1;
  ERR_clear_error();
  return same;
}

absl::StatusOr<X509*> LowestOf(const std::vector<X509*>& chain) {
  if (chain.size() > kMaxAuthorityChain) {
    return absl::InvalidArgumentError(
        fmt::format("it holds {} certificates; a chain has at most {}", chain.size(), kMaxAuthorityChain));
  }
  X509* lowest = nullptr;
  for (X509* candidate : chain) {
    const auto is_below = [&](X509* other) {
      return !HaveOneKey(other, candidate) && IsSignedBy(other, candidate);
    };
    if (absl::c_any_of(chain, is_below)) continue;
    if (lowest != nullptr && !HaveOneKey(lowest, candidate)) {
      return absl::InvalidArgumentError(
          "it holds certificates that are not one chain: give only the authority that issues yours");
    }
    if (lowest == nullptr) lowest = candidate;
  }
  if (lowest != nullptr) return lowest;
  return absl::InvalidArgumentError(
      "its authorities certify each other: give only the one that issues your certificates");
}

absl::Status CheckMayIssue(X509* authority, int64_t now_s) {
  if (X509_check_ca(authority) != 1) {
    return absl::InvalidArgumentError(
        "this is not the certificate of an authority: it needs basicConstraints CA:TRUE, and keyCertSign if "
        "it "
        "has a keyUsage");
  }
  if (X509_check_purpose(authority, X509_PURPOSE_SSL_SERVER, 1) == 0 ||
      X509_check_purpose(authority, X509_PURPOSE_SSL_CLIENT, 1) == 0) {
    return absl::InvalidArgumentError(
        "the authority's extendedKeyUsage must allow both serverAuth and clientAuth");
  }
  if ((X509_get_extension_flags(authority) & (EXFLAG_CRITICAL | EXFLAG_INVALID)) != 0) {
    return absl::InvalidArgumentError(
        "the authority has an extension that is invalid, or critical and unknown");
  }
  const EVP_PKEY* const key = X509_get0_pubkey(authority);
  if (key == nullptr || EVP_PKEY_get_security_bits(key) < kMinSecurityBits) {
    return absl::InvalidArgumentError(
        "the authority's key is too weak: RSA needs 2048 bits, and a curve 224");
  }
  ASSIGN_OR_RETURN(const int64_t until, internal::ReadTime(X509_get0_notAfter(authority)));
  return until < now_s ? absl::InvalidArgumentError("the authority's certificate has expired")
                       : absl::OkStatus();
}

// What the other side of a connection does.
absl::Status VerifyFor(int purpose, const std::string& chain_pem, const std::string& authorities_pem,
                       std::optional<int64_t> now_s) {
  ASSIGN_OR_RETURN(const internal::X509Ptr certificate, internal::ReadCertificate(chain_pem));
  ASSIGN_OR_RETURN(const internal::ChainPtr chain, internal::ReadChain(chain_pem));
  ASSIGN_OR_RETURN(const internal::ChainPtr authorities, internal::ReadChain(authorities_pem));
  const Owned<X509_STORE, X509_STORE_free> trusted(X509_STORE_new());
  const Owned<X509_STORE_CTX, X509_STORE_CTX_free> context(X509_STORE_CTX_new());
  const auto add = [&](X509* authority) { return X509_STORE_add_cert(trusted.get(), authority) == 1; };
  if (!trusted || !context || !absl::c_all_of(ElementsOf(authorities), add) ||
      X509_STORE_CTX_init(context.get(), trusted.get(), certificate.get(), chain.get()) != 1 ||
      X509_STORE_CTX_set_purpose(context.get(), purpose) != 1) {
    return OpenSslError("preparing to check a certificate");
  }
  X509_STORE_CTX_set_flags(context.get(),
                           X509_V_FLAG_PARTIAL_CHAIN | (now_s ? 0 : X509_V_FLAG_NO_CHECK_TIME));
  X509_VERIFY_PARAM* const parameters = X509_STORE_CTX_get0_param(context.get());
  X509_VERIFY_PARAM_set_auth_level(parameters, kSecurityLevel);
  if (now_s) X509_VERIFY_PARAM_set_time(parameters, *now_s);
  const bool accepted = X509_verify_cert(context.get()) == 1;
  ERR_clear_error();
  if (accepted) return absl::OkStatus();
  return absl::InvalidArgumentError(X509_verify_cert_error_string(X509_STORE_CTX_get_error(context.get())));
}

}  // namespace

absl::StatusOr<Bytes> AuthorityIn(const std::string& pem, int64_t now_s) {
  RETURN_IF_ERROR(internal::ReadCertificate(pem).status());
  ASSIGN_OR_RETURN(const internal::ChainPtr chain, internal::ReadChain(pem));
  ASSIGN_OR_RETURN(X509* const authority, LowestOf(ElementsOf(chain)));
  RETURN_IF_ERROR(CheckMayIssue(authority, now_s));
  ASSIGN_OR_RETURN(const std::string alone, internal::WriteCertificate(authority));
  return CertificateDer(alone);
}

std::vector<Bytes> CertificatesIn(const std::string& pem) {
  std::vector<Bytes> certificates;
  const auto chain = internal::ReadChain(pem);
  if (!chain.ok()) return certificates;
  for (X509* certificate : ElementsOf(*chain)) {
    auto der = CertificateDer(internal::WriteCertificate(certificate).value_or(""));
    if (der.ok()) certificates.push_back(*std::move(der));
  }
  return certificates;
}

bool HasIssued(ByteView authority_der, const std::string& chain) {
  const auto authority = internal::ReadDer(authority_der);
  const auto certificate = internal::ReadCertificate(chain);
  return authority.ok() && certificate.ok() && IsSignedBy(certificate->get(), authority->get());
}

absl::Status CheckServerCertificate(const std::string& chain, const std::string& authorities,
                                    std::optional<int64_t> now_s) {
  return VerifyFor(X509_PURPOSE_SSL_SERVER, chain, authorities, now_s);
}

absl::Status CheckClientCertificate(const std::string& chain, const std::string& authorities,
                                    std::optional<int64_t> now_s) {
  return VerifyFor(X509_PURPOSE_SSL_CLIENT, chain, authorities, now_s);
}

absl::Status CheckServerName(const std::string& chain, const std::string& name, int64_t now_s) {
  ASSIGN_OR_RETURN(const internal::X509Ptr certificate, internal::ReadCertificate(chain));
  if (X509_check_host(certificate.get(), name.data(), name.size(), 0, nullptr) != 1) {
    return absl::InvalidArgumentError("the certificate lacks the name " + name);
  }
  if (X509_check_purpose(certificate.get(), X509_PURPOSE_SSL_SERVER, 0) != 1) {
    return absl::InvalidArgumentError("the certificate is not one for a server");
  }
  ASSIGN_OR_RETURN(const int64_t from, internal::ReadTime(X509_get0_notBefore(certificate.get())));
  ASSIGN_OR_RETURN(const int64_t until, internal::ReadTime(X509_get0_notAfter(certificate.get())));
  if (now_s < from) return absl::InvalidArgumentError("the certificate is not yet valid");
  return now_s > until ? absl::InvalidArgumentError("the certificate has expired") : absl::OkStatus();
}

absl::Status CheckRegisteredKey(const std::string& chain, const Digest& spki_digest) {
  ASSIGN_OR_RETURN(const Digest shown, SpkiDigest(chain));
  if (shown == spki_digest) return absl::OkStatus();
  return absl::InvalidArgumentError("the certificate has another key than the one that is registered");
}

}  // namespace symbolon::api
