#pragma once
// X.509 for mutual TLS: reading certificates, and making the keys and certificates of a new network.
// All texts are PEM; private keys are PKCS #8. New keys are P-256. An authority's may be of any kind.
// Pure functions but for key generation (OpenSSL's generator); thread-safe.

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/tls_identity.h"

namespace symbolon::api {

// H(SubjectPublicKeyInfo, DER) of the first certificate in a PEM text: the name of a key in the registry.
absl::StatusOr<Digest> SpkiDigest(const std::string& certificate_pem);

// The DER bytes of the first certificate in a PEM text, as the genesis carries a CA's, and the way back.
// Bytes behind the certificate are refused.
absl::StatusOr<Bytes> CertificateDer(const std::string& certificate_pem);
absl::StatusOr<std::string> CertificatePem(ByteView der);

// Whether two certificates (DER) name the same owner. Of two authorities that do, a node may take the wrong one for the issuer of a
// certificate, and refuse it.
bool HaveOneName(ByteView der, ByteView other_der);

// OK when the first certificate in the text may be used at `now_s` (seconds since 1970). FailedPrecondition,
// with the dates and what to do, when it is expired or not yet valid. `file` is where it was read.
absl::Status DescribeCertificateProblem(const std::string& certificate_pem, const std::string& file,
                                        int64_t now_s);

// Whether others accept the certificate as that of the node `server_name`, whatever the time: one of `authorities` (PEM)
// has issued it, for servers and clients, and it has this name. Empty `authorities`: whoever has. InvalidArgument says what to do.
absl::Status CheckNodeCertificate(const std::string& certificate_chain, const std::string& file,
                                  const std::string& authorities, const std::string& server_name);

// The end of its validity, seconds since 1970: for warnings in time.
absl::StatusOr<int64_t> CertificateExpiry(const std::string& certificate_pem);

// InvalidArgument unless the private key belongs to the first certificate.
absl::Status CheckKeyBelongsTo(const TlsIdentity& identity);

// A certification authority of one agency. The key stays with the agency, off the node.
struct GeneratedAuthority {
  std::string certificate;  // self-signed, may issue end certificates only (path length 0)
  std::string private_key;
};

struct GeneratedCertificate {
  TlsIdentity identity;
  Digest spki_digest{};  // as it is registered
};

struct CertificateRequest {
  std::string common_name;             // 1..64 bytes
  std::vector<std::string> dns_names;  // subject alternative names; a server's must be ServerName(node name)
  bool server = false;                 // extended key usage
  bool client = false;                 // a node needs both
  int64_t now_s = 0;                   // valid from an hour before, for clocks that differ
  int days = 365;
};

absl::StatusOr<GeneratedAuthority> CreateAuthority(const std::string& agency_id, int64_t now_s, int days);

// A fresh key and its certificate. Never valid longer than the authority itself.
absl::StatusOr<GeneratedCertificate> IssueCertificate(const GeneratedAuthority& authority,
                                                      const CertificateRequest& request);

// The extended key usage of a certificate for signing documents (RFC 9336). Certificates for connections lack it.
inline constexpr char kDocumentSigning[] = "1.3.6.1.5.5.7.3.36";

struct DocumentCertificateRequest {
  std::string agency_id;
  std::string country = {};     // two letters; empty: none
  std::string public_key = {};  // PEM; the private key may be on a token
  int64_t now_s = 0;
  int days = 3650;
};

// A certificate for signing documents, and for nothing else. Never valid longer than the authority itself.
absl::StatusOr<std::string> IssueDocumentCertificate(const GeneratedAuthority& authority,
                                                     const DocumentCertificateRequest& request);

// The same certificate again, valid from now on for as long as it was before, but no longer than the authority: for the same
// key, with the same names and uses, and with `dns_name` if that is not empty. FailedPrecondition: another authority has
// issued it, or this one has expired.
absl::StatusOr<std::string> RenewCertificate(const GeneratedAuthority& authority,
                                             const std::string& certificate_pem, const std::string& dns_name,
                                             int64_t now_s);

}  // namespace symbolon::api
