#pragma once
// An entry in an agency's list of revoked document signers (docs/specification/documents.md#7-revoked-signers). The agency's
// authority signs each by itself, so anybody may pass one on, and a list only grows. Pure.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "api/authorities.h"
#include "api/tls.h"
#include "base/bytes.h"

namespace symbolon::api {

// Nodes keep the entries as status lists with numbers from this one on. The upper half of a number stands for the agency.
inline constexpr uint64_t kFirstRevokedSigner = uint64_t{1} << 62;
inline constexpr size_t kMostRevokedSigners = 500;  // the limit for each agency
inline constexpr size_t kMaxRevokedSignerBytes = 2048;

// It names the key, because a renewed certificate has the same one.
struct RevokedSigner {
  std::string agency;
  Digest key{};  // SpkiDigest

  uint64_t Number() const;
  bool operator==(const RevokedSigner&) const = default;
};

absl::StatusOr<std::string> SignRevokedSigner(const GeneratedAuthority& authority,
                                              const RevokedSigner& signer);

// Whether a text begins as an entry does.
bool IsRevokedSigner(ByteView entry);
// Returns the entries on a node's page /statuslists/revoked, unverified.
std::vector<Bytes> RevokedSignersIn(ByteView page);
// Fails with InvalidArgument unless the agency's current CA, or a former one that was not withdrawn, has signed the entry.
absl::StatusOr<RevokedSigner> ReadRevokedSigner(ByteView entry, const AgencyAuthorities& authorities);

}  // namespace symbolon::api
