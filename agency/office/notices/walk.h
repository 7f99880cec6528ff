#pragma once
// Reads each version of one record type once, whichever program has published it.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "office/vault/vault.h"

namespace symbolon::office {

struct WalkedRecord {
  RecordId id{};
  HeldRecord held;
};

// Passes `take` the valid versions from the id `from` on that the scan named `walk` has not seen, `at_once` at a time. After
// a crash it may repeat some. Returns false if it has stopped after `most`.
absl::StatusOr<bool> WalkThroughNew(
    Vault& vault, const std::string& walk, const identity::RecordType& type, RecordId from, size_t at_once,
    uint64_t most, const std::function<absl::Status(const std::vector<WalkedRecord>&)>& take);

}  // namespace symbolon::office
