#pragma once
// A resumable scan that visits each stored version of one record type once, whichever program has published it.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "office/vault/vault.h"

namespace symbolon::office {

struct WalkedRecord {
  RecordId id{};
  // The content of the version.
  HeldRecord held;
};

// Calls `take` with the valid versions that the scan named `walk` has not visited yet, starting at the id `from`, in
// groups of `at_once`. After a crash, some versions may be visited again. Returns false if it has stopped after `most`
// versions.
absl::StatusOr<bool> WalkThroughNew(
    Vault& vault, const std::string& walk, const identity::RecordType& type, RecordId from, size_t at_once,
    uint64_t most, const std::function<absl::Status(const std::vector<WalkedRecord>&)>& take);

}  // namespace symbolon::office
