#pragma once
// Reissues the certificates for an agency's existing keys under another CA (docs/operating/authorities.md). All texts are
// PEM.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <string>

#include "api/tls.h"

namespace symbolon::api {

// Returns a signing request (PKCS #10) for the certificate's key, with its subject, names and uses, and with `dns_name` if
// that is not empty. InvalidArgument: the private key does not match, or the certificate is an authority's.
absl::StatusOr<std::string> RequestAgain(const std::string& certificate, const std::string& private_key,
                                         const std::string& dns_name);
// The next overload uses a key on a token. `sign` returns an ECDSA signature with SHA-256, in DER.
using SignRequest = std::function<absl::StatusOr<Bytes>(ByteView message)>;
absl::StatusOr<std::string> RequestAgain(const std::string& certificate, const SignRequest& sign,
                                         const std::string& dns_name);

// As RenewCertificate, whoever has issued it so far. The caller must know that the certificate is genuine.
absl::StatusOr<std::string> ReissueCertificate(const GeneratedAuthority& authority,
                                               const std::string& certificate, const std::string& dns_name,
                                               int64_t now_s);

}  // namespace symbolon::api
