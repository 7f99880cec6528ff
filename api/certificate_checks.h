#pragma once
// Checks X.509 certificates from any CA, root or intermediate, with any key type. All texts are PEM. A chain begins
// with the leaf certificate, and CA certificates may follow. Times are seconds since 1970. Pure and thread-safe. Errors
// are InvalidArgument, and name the cause.

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"

namespace symbolon::api {

// The error reason (base/error_reason.h) when this side rejects the peer's certificate, or the peer closes the
// connection. In the second case, TLS does not say whether a certificate was the cause.
inline constexpr char kHandshakeFailed[] = "handshake_failed";

// Returns, in DER, the CA certificate for an agency to register. If `pem` holds a chain, in any order, that is the CA
// furthest from the root. Fails if the certificate is not a CA, has expired, is too weak for TLS, or may not issue
// server and client certificates.
absl::StatusOr<Bytes> AuthorityIn(const std::string& pem, int64_t now_s);

// Returns each certificate of the text, in DER, as far as they can be read.
std::vector<Bytes> CertificatesIn(const std::string& pem);

// Whether the CA (DER) directly signed the first certificate. Dates, names and key usages are not checked.
bool HasIssued(ByteView authority_der, const std::string& chain);

// These check that the chain leads to one of the `authorities`, and is valid for a server or a client respectively.
// Dates are checked only if `now_s` is given.
absl::Status CheckServerCertificate(const std::string& chain, const std::string& authorities,
                                    std::optional<int64_t> now_s = std::nullopt);
absl::Status CheckClientCertificate(const std::string& chain, const std::string& authorities,
                                    std::optional<int64_t> now_s = std::nullopt);

// Checks that the first certificate is a server certificate for `name`, and valid at `now_s`. The issuer is not
// checked.
absl::Status CheckServerName(const std::string& chain, const std::string& name, int64_t now_s);

// Whether the first certificate has the key that the registry names by this digest.
absl::Status CheckRegisteredKey(const std::string& chain, const Digest& spki_digest);

}  // namespace symbolon::api
