#pragma once
// Finds out whether an office has changed a status on the ledger since it last gave this node a status list. That happens if
// the node was away at the time, or if the office cannot sign.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>

#include "node/applying/applying.h"
#include "node/context.h"

namespace symbolon::node {

class OutdatedLists {
 public:
  // `context` and `applying` must outlive it.
  OutdatedLists(const Context* context, Applying* applying) : context_(context), applying_(applying) {}

  // Notes that the agency's office has just given this list. It is thread-safe.
  absl::Status NoteArrival(const std::string& agency, uint64_t list) const;
  // Only one thread may call this. It reads at most 20,000 entries, and goes on at the next call.
  absl::StatusOr<bool> IsOutdated(uint64_t list);

 private:
  std::string FileOf(uint64_t list) const;

  const Context* const context_;
  Applying* const applying_;
  std::map<uint64_t, uint64_t> read_up_to_;  // by office
};

}  // namespace symbolon::node
