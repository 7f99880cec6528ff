#pragma once
// This node as a witness of other logs: C2SP tlog-witness v1.0.0.

#include <absl/status/statusor.h>

#include <mutex>
#include <string>

#include "http/server.h"
#include "ledger/checkpoint/add_checkpoint.h"
#include "node/context.h"

namespace symbolon::node {

// Thread-safe.
class LogWitness {
 public:
  explicit LogWitness(const Context* context) : context_(context) {}

  // POST add-checkpoint. Cosigns what the configured logs show, as long as none of them contradicts itself. What was cosigned
  // is on the disk before the answer leaves the node.
  http::Response AddCheckpoint(ByteView body);

 private:
  // What was cosigned last.
  absl::Status Remember(const std::string& origin, ledger::WitnessedLog& log) const;
  std::string FileOf(const std::string& origin) const;

  const Context* const context_;
  std::mutex mutex_;  // between the look at the last checkpoint and the write of the next
};

}  // namespace symbolon::node
