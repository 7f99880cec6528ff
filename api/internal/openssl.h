#pragma once
// Certificates and keys as OpenSSL's objects.

#include <absl/status/statusor.h>
#include <openssl/bio.h>
#include <openssl/evp.h>
#include <openssl/x509.h>

#include <memory>
#include <optional>
#include <string>

#include "base/bytes.h"
#include "base/openssl.h"

namespace symbolon::api::internal {

using X509Ptr = Owned<X509, X509_free>;
using KeyPtr = Owned<EVP_PKEY, EVP_PKEY_free>;
struct FreeChain {
  void operator()(STACK_OF(X509) * chain) const { sk_X509_pop_free(chain, X509_free); }
};
using ChainPtr = std::unique_ptr<STACK_OF(X509), FreeChain>;
using RequestPtr = Owned<X509_REQ, X509_REQ_free>;
using BioPtr = Owned<BIO, BIO_free_all>;

inline constexpr size_t kMaxCertificateBytes = 65535;  // as the genesis can carry

// ReadDer and ReadCertificate share their results with other callers. To change a certificate, copy it with X509_dup.
//
// Bytes behind the certificate are refused.
absl::StatusOr<X509Ptr> ReadDer(ByteView der);
// The first certificate of a PEM text.
absl::StatusOr<X509Ptr> ReadCertificate(const std::string& pem);
// All of them, as far as they can be read.
absl::StatusOr<ChainPtr> ReadChain(const std::string& pem);
// An unencrypted private key.
absl::StatusOr<KeyPtr> ReadPrivateKey(const std::string& pem);
absl::StatusOr<KeyPtr> ReadPublicKey(const std::string& pem);
// A signing request that its own key has signed.
absl::StatusOr<RequestPtr> ReadRequest(const std::string& pem);

absl::StatusOr<std::string> WriteRequest(X509_REQ* request);
absl::StatusOr<std::string> WriteCertificate(X509* certificate);
absl::StatusOr<std::string> WritePrivateKey(EVP_PKEY* key);

absl::StatusOr<Digest> SpkiDigestOf(X509* certificate);
absl::StatusOr<Digest> SpkiDigestOf(X509_PUBKEY* key);

// For signatures with this key. EdDSA has its own.
inline const EVP_MD* DigestFor(const EVP_PKEY* key) {
  return EVP_PKEY_is_a(key, "ED25519") == 1 || EVP_PKEY_is_a(key, "ED448") == 1 ? nullptr : EVP_sha256();
}

// In UTF-8, and empty if the subject has none. Nothing if it cannot be decoded.
std::optional<std::string> CommonNameIn(const X509_NAME* subject);

// Seconds since 1970.
absl::StatusOr<int64_t> ReadTime(const ASN1_TIME* time);

}  // namespace symbolon::api::internal
