#pragma once
// What a node must offer so that api/ can admit named clients, and pass their lists on (ledger/members/client_list.h).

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

  // Returns the holder of a certificate (PEM) with this key. `registered` is its holder according to the ledger. Does not
  // wait. NOT_FOUND: nobody that this node knows. PERMISSION_DENIED: it was admitted, and is no longer. UNAVAILABLE: this
  // node has just started, and may not know of a revocation.
  virtual absl::StatusOr<Caller> Identify(const Digest& key, std::string_view certificate,
                                          const std::optional<Caller>& registered) const = 0;

  // proto/clients.proto describes these two calls. Put may wait for the disk.
  virtual absl::StatusOr<Bytes> Read(ByteView digest) const = 0;
  virtual absl::Status Put(Bytes list) = 0;
};

}  // namespace symbolon::api
