#pragma once
// Reissues the certificates for an agency's existing keys under another CA (docs/operating/authorities.md). All texts
// are PEM.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <string>

#include "api/tls.h"

namespace symbolon::api {

// Returns a signing request (PKCS #10) with the certificate's key, subject, names and key usages, plus `dns_name` if
// not empty. Fails with InvalidArgument if the private key does not match, or the certificate is a CA certificate.
absl::StatusOr<std::string> RequestAgain(const std::string& certificate, const std::string& private_key,
                                         const std::string& dns_name);
// The next overload is for a key on a hardware token. `sign` returns an ECDSA signature with SHA-256, in DER.
using SignRequest = std::function<absl::StatusOr<Bytes>(ByteView message)>;
absl::StatusOr<std::string> RequestAgain(const std::string& certificate, const SignRequest& sign,
                                         const std::string& dns_name);

// Issues a copy of the certificate under `authority`, valid from now on, and with `dns_name` if not empty. Unlike
// RenewCertificate, it accepts any previous issuer, so the caller must know that the certificate is genuine.
absl::StatusOr<std::string> ReissueCertificate(const GeneratedAuthority& authority,
                                               const std::string& certificate, const std::string& dns_name,
                                               int64_t now_s);

}  // namespace symbolon::api
