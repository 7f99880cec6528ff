#pragma once
// Finds the sources that still publish with a mapping before version 4, whose runs have no limit.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>
#include <vector>

#include "office/publish/table_source.h"

namespace symbolon::office {

struct OlderSource {
  std::string last_table{};
  std::string office{};  // the office's code, or "" for the agency
  Version4Lines lines{};
};

// Returns at most `most` such sources of the actor's jurisdiction, the most recently used first. A source counts if one of its
// tables has changed something since `since_ms`, among the last thousand publications.
absl::StatusOr<std::vector<OlderSource>> OlderSourcesInUse(Vault& vault, uint64_t since_ms, size_t most);

}  // namespace symbolon::office
