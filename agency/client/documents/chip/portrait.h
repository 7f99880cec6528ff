#pragma once
// Finds the picture in data group 2 (ICAO Doc 9303-10 section 4.7.2). Only headers are read: no picture is decoded here.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string_view>

#include "base/bytes.h"

namespace symbolon::documents {

inline constexpr uint32_t kMaxPortraitSide = 2048;  // pixels; most passports have 413 x 531 or less

struct Portrait {
  std::string_view media_type;  // "image/jpeg" or "image/jp2", which may also be a bare JPEG 2000 codestream
  uint32_t width = 0;           // from the picture's own header, which decoders use
  uint32_t height = 0;
  size_t offset = 0;  // where the picture begins in the data group
  size_t length = 0;
};

// Returns the first face, in a wrapper of ISO/IEC 19794-5 or 39794-5. InvalidArgument says why there is none that can be
// shown.
absl::StatusOr<Portrait> FindPortrait(ByteView data_group_2);

}  // namespace symbolon::documents
