#pragma once
// Checks of certificates that any authority may have issued: a root or an intermediate one, with a key of any kind. All
// texts are PEM. A chain begins with the certificate itself; those of its authorities may follow. Times are seconds since
// 1970. Pure and thread-safe. Errors are InvalidArgument, and name the cause.

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"

namespace symbolon::api {

// The reason (base/error_reason.h) of a connection that this side has refused for its certificate, or that the other side
// has ended. TLS does not say whether that was for a certificate, too.
inline constexpr char kHandshakeFailed[] = "handshake_failed";

// Returns the authority that an agency registers, in DER. Of a file with a whole chain, in any order, it is the lowest one.
// It refuses a certificate that is not a CA, has expired, is too weak for TLS, or may not issue certificates for servers and
// clients.
absl::StatusOr<Bytes> AuthorityIn(const std::string& pem, int64_t now_s);

// Returns each certificate of the text, in DER, as far as they can be read.
std::vector<Bytes> CertificatesIn(const std::string& pem);

// Whether the authority (DER) has itself signed the first certificate. Dates, names and uses are not looked at.
bool HasIssued(ByteView authority_der, const std::string& chain);

// Whether the chain leads to one of the authorities, and is for this use. Without `now_s`, dates are not looked at.
absl::Status CheckServerCertificate(const std::string& chain, const std::string& authorities,
                                    std::optional<int64_t> now_s = std::nullopt);
absl::Status CheckClientCertificate(const std::string& chain, const std::string& authorities,
                                    std::optional<int64_t> now_s = std::nullopt);

// Whether the first certificate is a server's with this name, and valid at `now_s`, whoever has issued it.
absl::Status CheckServerName(const std::string& chain, const std::string& name, int64_t now_s);

// Whether the first certificate has the key that the registry names by this digest.
absl::Status CheckRegisteredKey(const std::string& chain, const Digest& spki_digest);

}  // namespace symbolon::api
