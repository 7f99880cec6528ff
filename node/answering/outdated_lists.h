#pragma once
// Detects that this node's copy of a status list (an office's signed list of document statuses) is outdated, because
// the office has since changed a status on the ledger. That happens if the node was unreachable at the time, or if the
// office cannot sign a new list. Posts need this only if they, their node or the office run release 0.5.0.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>

#include "node/applying/applying.h"
#include "node/context.h"

namespace symbolon::node {

class OutdatedLists {
 public:
  // `context` and `applying` must outlive this object.
  OutdatedLists(const Context* context, Applying* applying) : context_(context), applying_(applying) {}

  // Records that an office of the agency has just uploaded this list. Thread-safe.
  absl::Status NoteArrival(const std::string& agency, uint64_t list) const;
  // Only one thread may call this. Each call scans at most 20,000 ledger entries, and the next call resumes there.
  absl::StatusOr<bool> IsOutdated(uint64_t list);

 private:
  std::string FileOf(uint64_t list) const;

  const Context* const context_;
  Applying* const applying_;
  std::map<uint64_t, uint64_t> read_up_to_;  // the last ledger index scanned for each office
};

}  // namespace symbolon::node
