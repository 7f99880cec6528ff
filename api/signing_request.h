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
// With `dns_names` it asks for a node's certificate, else for a client's. The key is a fresh one.
absl::StatusOr<GeneratedRequest> MakeSigningRequest(const std::string& common_name,
                                                    const std::vector<std::string>& dns_names);

struct SigningRequest {
  std::string common_name;  // UTF-8; empty: none
  Digest spki_digest{};
};
// Fails with InvalidArgument unless it is a request that its own key has signed.
absl::StatusOr<SigningRequest> ReadSigningRequest(const std::string& request);

// Issues a certificate for the request's key. Names and uses are those of `wanted`, whatever the request asks for.
absl::StatusOr<std::string> IssueForRequest(const GeneratedAuthority& authority, const std::string& request,
                                            const CertificateRequest& wanted);

}  // namespace symbolon::api
