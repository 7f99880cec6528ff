#pragma once
// An entry in an agency's list of revoked document signing keys (docs/specification/documents.md#7-revoked-signers).
// The agency's CA signs each entry separately, so anybody may relay entries, and a list only grows. All functions are
// pure.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "api/authorities.h"
#include "api/tls.h"
#include "base/bytes.h"

namespace symbolon::api {

// Nodes store each entry like a status list, under a list number of at least this value. The upper 32 bits of the
// number identify the agency.
inline constexpr uint64_t kFirstRevokedSigner = uint64_t{1} << 62;
inline constexpr size_t kMostRevokedSigners = 500;  // the limit for each agency
inline constexpr size_t kMaxRevokedSignerBytes = 2048;

// An entry identifies the key rather than the certificate, because a renewed certificate keeps its key.
struct RevokedSigner {
  std::string agency;
  Digest key{};  // the digest of the SubjectPublicKeyInfo

  // Returns the list number under which nodes store this entry.
  uint64_t Number() const;
  bool operator==(const RevokedSigner&) const = default;
};

absl::StatusOr<std::string> SignRevokedSigner(const GeneratedAuthority& authority,
                                              const RevokedSigner& signer);

// Whether the text has the prefix of an entry. Nothing is verified.
bool IsRevokedSigner(ByteView entry);
// Returns the entries on a node's page /statuslists/revoked, unverified.
std::vector<Bytes> RevokedSignersIn(ByteView page);
// Parses an entry. Fails with InvalidArgument unless it is signed by the agency's current CA, or by a former CA that
// was not withdrawn as compromised.
absl::StatusOr<RevokedSigner> ReadRevokedSigner(ByteView entry, const AgencyAuthorities& authorities);

}  // namespace symbolon::api
