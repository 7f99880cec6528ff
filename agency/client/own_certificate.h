#pragma once
// A client's own TLS certificate: when it ends, and how it is renewed without a visit (docs/operating/authorities.md).

#include <absl/status/status.h>

#include <optional>
#include <string>

#include "api/client.h"
#include "client/profile.h"

namespace symbolon {

// Whole days until the certificate in the file ends; below 0 after that. Nothing if it cannot be read.
std::optional<int64_t> DaysLeft(const std::string& certificate_file);

inline constexpr char kCertificateExpired[] = "certificate_expired";
// Unavailable, with that reason, when no node would take the profile's certificate for its date.
absl::Status CheckOwnCertificate(const ClientProfile& profile);

// If the certificate is due, fetches its renewal from the node into the profile's file, or leaves a request there. The profile's
// note hears of a renewal, and once a day of a certificate in its last 60 days.
void RenewOwnCertificate(const ClientProfile& profile, const ledger::Registry& registry, api::Client& node);

}  // namespace symbolon
