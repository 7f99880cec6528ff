#pragma once
// The rules and the node interface for renewing TLS certificates. A node relays requests and certificates between
// clients and their CA (proto/renewals.proto). All texts are PEM, and times are seconds since 1970. The parameter
// `present` is the current CA of the certificate's agency.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "api/backend.h"

namespace symbolon::api {

// A certificate's holder is warned this many days before it expires.
inline constexpr int64_t kRenewalWarningDays = 60;
inline constexpr size_t kMaxRenewalBytes = size_t{16} << 10;

struct Validity {
  int64_t from_s = 0;
  int64_t until_s = 0;
};
absl::StatusOr<Validity> ValidityOf(const std::string& certificate);

// Returns true in the certificate's last 180 days, or in the last three quarters of a short-lived certificate's
// lifetime. Also returns true if the certificate is not valid yet, or is not from the current CA.
bool IsDueForRenewal(const std::string& certificate, const std::string& present, int64_t now_s);

// Checks that `next` may replace `current`. `next` must come from the current CA, have the same key, and be valid now.
// It must also expire later, unless `current` is from a former CA. Fails with InvalidArgument, and names the cause.
absl::Status CheckRenewed(const std::string& next, const std::string& current, const std::string& present,
                          int64_t now_s);

// Fails with InvalidArgument unless the request is signed by the certificate's key, and asks only for the names and key
// usages that the certificate has.
absl::Status CheckRenewal(const Renewal& renewal);

// Thread-safe. All calls may wait for the disk.
class Renewals {
 public:
  virtual ~Renewals() = default;

  // Returns the renewed certificate if it is ready. Otherwise stores the request, and returns an empty string. `key` is
  // the digest of the caller's key.
  virtual absl::StatusOr<std::string> Renew(const Caller& caller, const Digest& key,
                                            const Renewal& renewal) = 0;
  // An operator calls List to get the agency's pending requests, and Put to deliver a renewed certificate.
  virtual absl::StatusOr<std::vector<Renewal>> List(const Caller& caller) = 0;
  virtual absl::Status Put(const Caller& caller, const std::string& chain) = 0;
};

}  // namespace symbolon::api
