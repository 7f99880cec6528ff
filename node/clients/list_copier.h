#pragma once
// Copies the client lists of one other node, which may lie. It says what to ask for next, and does no I/O but the disk's.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "node/clients/named_clients.h"

namespace symbolon::node {

// Belongs to one thread.
class ListCopier {
 public:
  explicit ListCopier(NamedClients* clients) : clients_(clients) {}

  // A list's digest. Empty: the index, with which each round begins.
  Bytes Next() const { return wanted_.empty() ? Bytes() : Bytes(View(wanted_.back())); }
  // Takes the answer to that. Nothing: the round goes on. OK: this node has all of the other's lists that count.
  std::optional<absl::Status> Take(absl::StatusOr<Bytes> answer);

 private:
  absl::Status TakeIndex(ByteView bytes);
  absl::Status TakeList(Bytes bytes);

  NamedClients* const clients_;
  std::vector<Digest> wanted_;
  absl::Status missed_;            // in this round
  std::set<Digest> needless_;      // of its index: covered here, or they do not count
  uint64_t registry_version_ = 0;  // by which they do not
};

}  // namespace symbolon::node
