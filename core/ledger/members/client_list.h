#pragma once
// A client list holds the client keys that an agency has admitted or revoked without involving other agencies. One of
// the agency's stewards, the people who sign its decisions, signs the list (docs/specification/formats.md section 4.3).
// Lists are not stored in the ledger.
//
// Lists only grow: a key is added, and may later be marked as revoked. A key is admitted if some list admits it and no
// list revokes it. So lists need no ordering, and an old or concurrent list cannot restore a revoked key.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/ed25519.h"
#include "ledger/members/registry.h"

namespace symbolon::ledger {

// Revoked keys count towards this limit, so that revoking never exceeds it.
inline constexpr size_t kMaxListedKeys = 100'000;
inline constexpr size_t kMaxClientListBytes = 33 * kMaxListedKeys + 512;

inline constexpr Role kRevokedKey{0};

struct ClientList {
  Digest network{};
  std::string agency;
  uint64_t registry_version = 0;  // the version of the member registry that the signer knew
  PublicKey signer{};
  std::map<Digest, Role> keys;  // by SHA-256 of the SubjectPublicKeyInfo; kRevokedKey or a role

  // Whether the signer is a steward of the agency. Otherwise the list admits nobody.
  bool Counts(const Registry& registry) const;
  // Whether this list supersedes `other`: it has the same signer, is not older, and has all keys and revocations of
  // `other`.
  bool Covers(const ClientList& other) const;
};

// Sets the signer, and returns the signed list. `list` may have at most kMaxListedKeys keys.
Bytes SignClientList(ClientList list, const SigningKey& key);
// Fails with InvalidArgument unless the bytes are exactly one list of this network, signed by the key that it names.
absl::StatusOr<ClientList> DecodeClientList(ByteView bytes, const Digest& network);

// An entry in the index of the client lists that a node stores.
struct HeldList {
  std::string agency;
  Digest digest{};  // SHA-256 of the list
};
inline constexpr size_t kMaxHeldLists = 4096;
Bytes EncodeListIndex(const std::vector<HeldList>& index);
absl::StatusOr<std::vector<HeldList>> DecodeListIndex(ByteView bytes);

}  // namespace symbolon::ledger
