#pragma once
// Creates the TLS key of a new node or client. If the CA's private key is available, the certificate is issued at
// once. Otherwise a signing request is written for the agency's PKI. Admission need not wait for the certificate,
// because the ledger's member registry lists keys, not certificates.

#include <absl/status/statusor.h>

#include <string>

#include "api/tls.h"
#include "provision/layout.h"

namespace symbolon::cli {

// Reads the CA in `network`/<agency>/authority. The result has no private key if `network prepare` made the folder
// and ca.key is absent.
absl::StatusOr<api::GeneratedAuthority> AuthorityOfAgency(const Path& network, const std::string& agency);

// Writes tls.key, and either tls.crt or tls.csr. Returns the digest of the key.
absl::StatusOr<Digest> MakeTlsKey(const Path& folder, const api::GeneratedAuthority& authority,
                                  const api::CertificateRequest& request);

// Returns instructions for the signing request in the folder, or an empty string if the certificate is there.
std::string CertificateToFetch(const Path& folder);

}  // namespace symbolon::cli
