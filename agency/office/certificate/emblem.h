#pragma once
// A state's emblem, from the picture that an office has.

#include <absl/status/statusor.h>

#include "base/bytes.h"

namespace symbolon::office {

inline constexpr size_t kLargestEmblemFile = 2 << 20;

// A square PNG file with the picture in its middle. `file` is PNG or JPEG with at most 4,096 pixels a side, or SVG that refers
// to nothing outside itself. InvalidArgument with the reason `emblem_too_large`, `emblem_format`, `emblem_loads` or
// `emblem_blank`.
absl::StatusOr<Bytes> EmblemOf(ByteView file);

}  // namespace symbolon::office
