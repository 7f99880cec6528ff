#pragma once
// Where a data folder lives. A copy of it does not know what the node has promised since the copy was made;
// in the node's name it could help to overwrite what was acknowledged. So a node starts only in the place
// where it ran last. That is told by when two files were made: nobody can choose it, so a copy of the files
// has another time. A copy of the whole disk has the same.
//
// For the program of a node and real folders. A Store does not ask: tools and tests open copies.

#include <absl/status/status.h>

#include <string>

namespace symbolon::storage {

// In the data directory of a new network's node: the stewards' signed first decision, until the ledger has it.
inline constexpr char kFirstDecisionFile[] = "FIRST_DECISION";

// FailedPrecondition, with what to do, when `dir` has a store of another format. Only reads.
absl::Status CheckFormat(const std::string& dir);

// Before the store in `dir` is opened. FailedPrecondition, with what to do, when the folder is a copy, or was
// moved to another disk. `moved`: somebody says that it was moved, and then that must be so. A store that no
// node has run on has no place yet.
absl::Status CheckPlace(const std::string& dir, bool moved);

// The node runs here. To be called while the store is open, after each start and before each stop: so a copy
// that is written over the files here is told too, since it was made before the latest call.
[[nodiscard]] absl::Status SettleHere(const std::string& dir);

}  // namespace symbolon::storage
