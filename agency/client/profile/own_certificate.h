#pragma once
// A client's own TLS certificate: when it expires, and how it is renewed remotely (docs/operating/authorities.md).

#include <absl/status/status.h>

#include <optional>
#include <string>

#include "api/client.h"
#include "client/profile/profile.h"

namespace symbolon {

// Returns the whole days until the certificate expires, negative afterwards, or nullopt if the file cannot be read.
std::optional<int64_t> DaysLeft(const std::string& certificate_file);

inline constexpr char kCertificateExpired[] = "certificate_expired";
// Fails with Unavailable (kCertificateExpired) if every node would reject the profile's certificate because of its
// date.
absl::Status CheckOwnCertificate(const ClientProfile& profile);

// If the certificate needs renewal, downloads the new certificate into the profile's certificate file, or leaves a
// renewal request at the node. Reports a renewal to `profile.note`, and warns there once a day in the last 60 days
// before expiry.
void RenewOwnCertificate(const ClientProfile& profile, const ledger::Registry& registry, api::Client& node);

}  // namespace symbolon
