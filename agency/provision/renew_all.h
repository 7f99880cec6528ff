#pragma once
// Renews an agency's TLS certificates that expire soon. It covers the certificates in the agency's folder, and the
// renewal requests of its nodes, mirrors (read-only replicas) and clients (api/renewals.h). A key gets a certificate
// only if it belongs to a registered node or client, or to a mirror in the agency's folder.

#include <absl/status/statusor.h>

#include <string>
#include <vector>

#include "client/observer.h"
#include "provision/layout.h"

namespace symbolon::cli {

struct RenewedCertificate {
  std::string whose;  // a file, a node, or a client's name or role
  int64_t until_s = 0;
};

struct RenewalRound {
  std::vector<RenewedCertificate> renewed;
  // The files with signing requests for an external CA. Each issued certificate must be saved beside its request, as
  // .crt.
  std::vector<std::string> requests;
  std::vector<std::string> problems;  // what was not renewed, and why
};

// `authority` is the folder with ca.crt, and with ca.key unless the CA is external. If it is empty, the agency's CA
// folder is used. Nothing changes unless a node confirms this machine's clock. If run as root, it drops privileges
// permanently to the user who owns the agency's folder.
absl::StatusOr<RenewalRound> RenewAll(const Path& network, const std::string& agency, const Path& authority,
                                      const Note& note);

}  // namespace symbolon::cli
