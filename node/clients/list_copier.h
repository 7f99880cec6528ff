#pragma once
// Copies the client lists (signed lists of admitted and revoked client keys) from one untrusted peer. The caller does
// the network I/O: this class says what to request next, and stores the results on disk.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "node/clients/named_clients.h"

namespace symbolon::node {

// Only one thread may use it.
class ListCopier {
 public:
  explicit ListCopier(NamedClients* clients) : clients_(clients) {}

  // Returns the digest of the next list to request. An empty result means the peer's index of lists, which is the first
  // request of each round.
  Bytes Next() const { return wanted_.empty() ? Bytes() : Bytes(View(wanted_.back())); }
  // Takes the answer to Next(). Returns nullopt while the round goes on, and OK once this node has all the peer's valid
  // lists.
  std::optional<absl::Status> Take(absl::StatusOr<Bytes> answer);

 private:
  absl::Status TakeIndex(ByteView bytes);
  absl::Status TakeList(Bytes bytes);

  NamedClients* const clients_;
  std::vector<Digest> wanted_;
  absl::Status missed_;            // why a list was missed in this round
  std::set<Digest> needless_;      // the peer's lists that are superseded here, or invalid
  uint64_t registry_version_ = 0;  // the member registry's version when `needless_` was computed
};

}  // namespace symbolon::node
