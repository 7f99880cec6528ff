#pragma once
// The recent availability of all nodes, as one node has observed it (proto/node.proto).

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

namespace symbolon::api {

// A time interval during which a node's condition did not change. The condition between spans is unknown.
struct NodeSpan {
  std::string node;
  std::string condition;  // "answering", "leading", "lagging" or "away" (not answering)
  uint64_t from_ms = 0;
  uint64_t until_ms = 0;
  bool operator==(const NodeSpan&) const = default;
};

// This interface is implemented by a Backend that keeps a history, and by a Client of one node.
class NodeHistory {
 public:
  virtual ~NodeHistory() = default;
  // Returns the spans grouped by node, the oldest first. The result is empty if the node's release keeps no history.
  virtual absl::StatusOr<std::vector<NodeSpan>> NodeSpans() = 0;
};

}  // namespace symbolon::api
