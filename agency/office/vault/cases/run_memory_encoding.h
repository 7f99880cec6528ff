#pragma once
// The stored form of a RunMemory (docs/specification/formats.md#14-vault-of-an-office).

#include <absl/status/statusor.h>

#include "base/bytes.h"
#include "office/model/run_memory.h"

namespace symbolon::office {

Bytes EncodeRunMemory(const RunMemory& memory);
// It also reads the form of release 0.8.0.
absl::StatusOr<RunMemory> DecodeRunMemory(ByteView stored);

}  // namespace symbolon::office
