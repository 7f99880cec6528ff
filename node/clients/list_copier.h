#pragma once
// Copies the client lists of one other node, which may lie. It says what to ask for next, and does no I/O but the disk's.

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

  // Returns the digest of the list to ask for. An empty result asks for the index, with which each round begins.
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
  std::set<Digest> needless_;      // lists in the peer's index that are covered here, or do not count
  uint64_t registry_version_ = 0;  // the version by which `needless_` was judged
};

}  // namespace symbolon::node
