#pragma once
// New look-up tags for what was published before the office had its present keys.

#include <absl/status/statusor.h>

#include <cstdint>
#include <functional>

#include "office/publish/registrar.h"

namespace symbolon::office {

struct TaggedRecords {
  uint64_t records = 0;  // that got new tags
  uint64_t before = 0;   // that had all of them
};

// For each batch of the vault, one transaction with the tags that it lacks. Whatever breaks off: the same call goes on. `on_progress`
// gets how many records are done, and of how many.
absl::StatusOr<TaggedRecords> TagPublished(Vault& vault, Registrar& registrar,
                                           const std::function<void(uint64_t, uint64_t)>& on_progress);

}  // namespace symbolon::office
