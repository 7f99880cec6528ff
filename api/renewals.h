#pragma once
// The rules by which TLS certificates are renewed through a node (proto/renewals.proto), and what a node must offer for it.
// All texts are PEM, and times are seconds since 1970. `present` is the present authority of the certificate's agency.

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

// True in the certificate's last 180 days, or the last three quarters of a shorter life, and when another authority has
// issued it.
bool IsDueForRenewal(const std::string& certificate, const std::string& present, int64_t now_s);

// OK if `next` may take the place of `current`: the present authority has issued it for the same key, it is valid now, and
// it ends later or replaces one of a former authority. InvalidArgument names the cause.
absl::Status CheckRenewed(const std::string& next, const std::string& current, const std::string& present,
                          int64_t now_s);

// Fails with InvalidArgument unless the request is signed by the certificate's key, and asks for the certificate's names and
// uses alone.
absl::Status CheckRenewal(const Renewal& renewal);

// Thread-safe. All calls may wait for the disk.
class Renewals {
 public:
  virtual ~Renewals() = default;

  // `key` is the digest of the caller's key. Returns the renewed certificate, or an empty text.
  virtual absl::StatusOr<std::string> Renew(const Caller& caller, const Digest& key,
                                            const Renewal& renewal) = 0;
  virtual absl::StatusOr<std::vector<Renewal>> List(const Caller& caller) = 0;
  virtual absl::Status Put(const Caller& caller, const std::string& chain) = 0;
};

}  // namespace symbolon::api
