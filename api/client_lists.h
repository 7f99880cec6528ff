#pragma once
// The interface through which api/ authenticates clients against a node's client lists, and exchanges these lists. A
// client list is an agency's signed list of admitted and revoked client keys (ledger/members/client_list.h).

#include <absl/status/statusor.h>

#include <optional>
#include <string_view>

#include "api/roles.h"
#include "base/bytes.h"

namespace symbolon::api {

// Thread-safe.
class ClientLists {
 public:
  virtual ~ClientLists() = default;

  // Identifies the caller that presents `certificate` (PEM) with this key. `registered` is the key's owner according to
  // the ledger. Does not block. Fails with NOT_FOUND if the key is unknown, with PERMISSION_DENIED if the client is no
  // longer admitted, and with UNAVAILABLE if this node has just started and may have missed a revocation.
  virtual absl::StatusOr<Caller> Identify(const Digest& key, std::string_view certificate,
                                          const std::optional<Caller>& registered) const = 0;

  // Returns the list with this SHA-256 digest, or the index of all lists if `digest` is empty (proto/clients.proto).
  virtual absl::StatusOr<Bytes> Read(ByteView digest) const = 0;
  // Verifies and stores a signed list. May block on disk I/O.
  virtual absl::Status Put(Bytes list) = 0;
};

}  // namespace symbolon::api
