#pragma once
// Reads what release 0.8.0 has remembered of a source's runs.

#include <absl/status/statusor.h>

#include "base/bytes.h"
#include "office/model/run_memory.h"

namespace symbolon::office {

// The suspensions that it has made in place of revocations become ordinary ones.
absl::StatusOr<RunMemory> DecodeFormerRunMemory(ByteView stored);

}  // namespace symbolon::office
