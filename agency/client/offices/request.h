#pragma once
// The public file with which an office asks its agency to register it, or to certify its document signer (formats.md
// section 17). It is signed with the office's batch key, the key that signs what the office publishes.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "base/ed25519.h"

namespace symbolon {

struct OfficeRequest {
  enum class Kind : uint8_t { kRegistration = 1, kSigner = 2 };

  Kind kind = Kind::kRegistration;
  Digest network{};
  std::string agency = {};
  std::string name = {};  // the office's name, in a registration
  std::string pem = {};   // a signing request for TLS, or the public key of a document signer
  PublicKey batch_key{};
  Signature signature{};
};

// Fails with InvalidArgument unless `name` is 1 to 200 bytes of printable UTF-8, without a space at either end.
absl::Status CheckOfficeName(const std::string& name);

// Returns a fingerprint of 16 digits, which people compare by telephone. Proposals show the same fingerprint.
std::string FingerprintOf(const PublicKey& batch_key);

// Sets `batch_key` and `signature`.
absl::Status SignOfficeRequest(const SigningKey& key, OfficeRequest& request);
absl::Status WriteOfficeRequest(const std::string& file, const OfficeRequest& request);
// Fails with InvalidArgument, naming the file, if the request was altered, or has another kind, network or agency. The
// request is self-signed, so success does not prove who made it.
absl::StatusOr<OfficeRequest> ReadOfficeRequest(const std::string& file, OfficeRequest::Kind kind,
                                                const Digest& network, const std::string& agency);

}  // namespace symbolon
