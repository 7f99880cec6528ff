#pragma once
// The TLS key of a new node or client. Its certificate is issued here if the authority's key is at hand. Else a signing
// request goes to the agency's own PKI: the registry knows keys and not certificates, so nothing has to wait for the answer.

#include <absl/status/statusor.h>

#include <string>

#include "api/tls.h"
#include "provision/layout.h"

namespace symbolon::cli {

// Reads the CA in DIR/<agency>/authority. It has no key if `network prepare` made the folder, and ca.key is not there.
absl::StatusOr<api::GeneratedAuthority> AuthorityOfAgency(const Path& network, const std::string& agency);

// Writes tls.key, and either tls.crt or tls.csr. Returns the digest of the key.
absl::StatusOr<Digest> MakeTlsKey(const Path& folder, const api::GeneratedAuthority& authority,
                                  const api::CertificateRequest& request);

// Returns instructions for the signing request in the folder, or an empty string if the certificate is there.
std::string CertificateToFetch(const Path& folder);

}  // namespace symbolon::cli
