#pragma once
// Loads the TLS certificate of a web interface, API service, connector or wallet server, and reloads it when it is
// renewed.

#include <absl/status/statusor.h>

#include <memory>
#include <string>

#include "base/tls_identity.h"
#include "client/periodic_task.h"

namespace symbolon {

// Returns InvalidArgument unless the two PEM files belong together, and an empty identity if no certificate is named.
absl::StatusOr<TlsIdentity> ReadWebCertificate(const std::string& file, const std::string& key_file);

// Reads the files into `identity` now, and every second while the result lives. If they become unusable, `identity`
// stays as it is, and `note` gets the cause.
absl::StatusOr<std::unique_ptr<PeriodicTask>> FollowWebCertificate(const std::string& file,
                                                                   const std::string& key_file,
                                                                   LiveIdentity identity, const Note& note);

}  // namespace symbolon
