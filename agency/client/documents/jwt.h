#pragma once
// JSON Web Tokens (RFC 7515, RFC 7519). Those of an agency's document signer are always ES256, with the signer's
// certificate in the header.

#include <absl/status/statusor.h>

#include <string>

#include "client/documents/issuers.h"
#include "client/documents/json.h"
#include "client/documents/signer.h"

namespace symbolon::documents {

// A token that was taken apart, but not verified. The views point into its text.
struct Jwt {
  Json header;
  Json payload;
  ByteView signed_part;
  Bytes signature;
};

// InvalidArgument unless it is a token with the algorithm `alg` and without critical extensions.
absl::StatusOr<Jwt> ReadJwt(ByteView token, std::string_view alg);
// The same for ES256, and it must be of type `typ`.
absl::StatusOr<Jwt> ParseJwt(ByteView token, std::string_view typ);

// The one of a header's x5c, in DER.
absl::StatusOr<Bytes> CertificateIn(const Json& header);

absl::StatusOr<std::string> SignJwt(const DocumentSigner& signer, std::string_view typ, const Json& payload);

// Returns the `iat` of a credential that is signed at `now_s`. It is the start of a day that has begun, even if the office's
// clock is as fast as publishing allows.
int64_t IssueTimeOf(int64_t now_s);

struct VerifiedJwt {
  Json payload;
  std::string agency;
};

// InvalidArgument unless an agency of the registry has signed the token, and it is not from the future.
// FailedPrecondition: it was genuine but has expired at `now_s`, seconds since 1970.
absl::StatusOr<VerifiedJwt> VerifyJwt(ByteView token, std::string_view typ, const Issuers& issuers,
                                      int64_t now_s);

}  // namespace symbolon::documents
