#pragma once
// The keys of the clients that an agency admits by itself, and those that it has revoked, signed by one of its stewards
// (docs/specification/formats.md section 4.3). It is no entry of the ledger.
//
// Lists only grow: a key is added, and later revoked. So they need no order. Whoever has several admits what one of them
// admits and none revokes, and no old or concurrent list can bring a key back.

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
  uint64_t registry_version = 0;  // the version that the list's signer knew
  PublicKey signer{};
  std::map<Digest, Role> keys;  // by SHA-256 of the SubjectPublicKeyInfo; kRevokedKey or a role

  // Whether its signer is a steward of its agency. Only then does it admit anybody.
  bool Counts(const Registry& registry) const;
  // Whether it makes the other needless: it is of the same signer, no older, and has all of its keys and revocations.
  bool Covers(const ClientList& other) const;
};

// Sets the signer, and returns the signed list. It may have at most kMaxListedKeys keys.
Bytes SignClientList(ClientList list, const SigningKey& key);
// Fails with InvalidArgument unless the bytes are exactly one list of this network, signed by the key that it names.
absl::StatusOr<ClientList> DecodeClientList(ByteView bytes, const Digest& network);

// A line of the index of the lists that a node has.
struct HeldList {
  std::string agency;
  Digest digest{};  // SHA-256 of the list
};
inline constexpr size_t kMaxHeldLists = 4096;
Bytes EncodeListIndex(const std::vector<HeldList>& index);
absl::StatusOr<std::vector<HeldList>> DecodeListIndex(ByteView bytes);

}  // namespace symbolon::ledger
