#pragma once
// Renews all certificates of an agency that are due: those in its folder, and those that its nodes, mirrors and clients have
// asked for (api/renewals.h). Only keys that are admitted get one.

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
  // Signing requests for an external CA; each answer goes beside its file, as .crt.
  std::vector<std::string> requests;
  std::vector<std::string> problems;  // what was not renewed, and why
};

// `authority` is the folder with ca.crt, and with ca.key unless the CA is external; empty means the agency's. Nothing
// changes unless a node confirms this machine's clock. If run as root, it drops privileges permanently to the user who owns
// the agency's folder.
absl::StatusOr<RenewalRound> RenewAll(const Path& network, const std::string& agency, const Path& authority,
                                      const Note& note);

}  // namespace symbolon::cli
