#pragma once
// Finds the holder's picture in data group 2 of a passport chip (ICAO Doc 9303-10 section 4.7.2). It reads only
// headers, and does not decode the picture.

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

// Locates the first facial image, which must be wrapped as in ISO/IEC 19794-5 or 39794-5. Fails with InvalidArgument,
// giving the reason, if no image can be displayed.
absl::StatusOr<Portrait> FindPortrait(ByteView data_group_2);

}  // namespace symbolon::documents
