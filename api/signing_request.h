#pragma once
// Certificate signing requests (PKCS #10), so that a TLS key stays where it was made. All texts are PEM.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "api/tls.h"

namespace symbolon::api {

struct GeneratedRequest {
  std::string private_key;
  std::string request;
  Digest spki_digest{};
};
// Generates a new key and a request. The request is for a node certificate if `dns_names` is not empty, and otherwise
// for a client certificate.
absl::StatusOr<GeneratedRequest> MakeSigningRequest(const std::string& common_name,
                                                    const std::vector<std::string>& dns_names);

struct SigningRequest {
  std::string common_name;  // UTF-8; empty if the request has no common name
  Digest spki_digest{};
};
// Parses a request. Fails with InvalidArgument unless the request is signed by the key that it contains.
absl::StatusOr<SigningRequest> ReadSigningRequest(const std::string& request);

// Issues a certificate for the request's key. The names and key usages come from `wanted`, not from the request.
absl::StatusOr<std::string> IssueForRequest(const GeneratedAuthority& authority, const std::string& request,
                                            const CertificateRequest& wanted);

}  // namespace symbolon::api
