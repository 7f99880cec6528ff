#include "tests/bench/lookup.h"

#include <fmt/format.h>
#include <sodium.h>

#include "base/status_macros.h"
#include "lookup/voprf.h"
#include "tests/bench/process_stats.h"

namespace symbolon::bench {

// Seconds for a hash to the group, and its multiplication by the key. Between the two libsodium encodes and decodes the element, which
// an implementation with its own arithmetic could spare.
double GroupOperationsAlone(uint64_t tags) {
  const lookup::Scalar key = lookup::DeriveKeyPair(Secret<32>::Random(), "").secret_key;
  const double start = ThreadCpuSeconds();
  unsigned char uniform[crypto_core_ristretto255_HASHBYTES] = {1};
  unsigned char element[crypto_core_ristretto255_BYTES];
  for (uint64_t i = 0; i < tags; ++i) {
    crypto_core_ristretto255_from_hash(element, uniform);
    if (crypto_scalarmult_ristretto255(uniform, key.data(), element) != 0) std::abort();
  }
  return ThreadCpuSeconds() - start;
}

absl::Status MeasureLookup(const Options& options, const std::string& /*folder*/, Report& report) {
  const uint64_t tags = options.attestations / 50;
  const lookup::KeyPair key = lookup::DeriveKeyPair(Secret<32>::Random(), "");
  const double start = ThreadCpuSeconds();
  for (uint64_t i = 0; i < tags; ++i) {
    // As long as the input of the profile no_place.
    RETURN_IF_ERROR(lookup::TagOf(key, fmt::format("{:079}", i)).status());
  }
  const double seconds = ThreadCpuSeconds() - start;
  const auto count = static_cast<double>(tags);
  report.Add({.what = "look-up tags that an issuer makes, per core",
              .against = "the hash to the group and the multiplication that each needs",
              .unit = "/s",
              .value = count / seconds,
              .reference = count / GroupOperationsAlone(tags),
              .at_least = 0.8,
              .aim = 0.95,
              .note = "libsodium on both sides; it encodes the element between the two"});
  return absl::OkStatus();
}

}  // namespace symbolon::bench
