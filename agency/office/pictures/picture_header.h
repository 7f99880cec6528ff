#pragma once
// What the first bytes of a picture's file say. Nothing is decoded.

#include <cstdint>
#include <string_view>

#include "base/bytes.h"

namespace symbolon::office {

// Returns a name such as "PDF", "PNG", "JPEG" or "WebP", or nothing for a file that is no known picture. It needs only 64 bytes.
std::string_view PictureFormatOf(ByteView file);

struct PictureHeader {
  uint32_t width = 0;
  uint32_t height = 0;
  bool is_cmyk = false;
  bool is_arithmetic = false;  // This is a rare coding of JPEG.
  size_t frame_at = 0;         // A JPEG file's own picture begins here, behind any thumbnail.

  uint64_t pixels() const { return uint64_t{width} * height; }
};

// Reads the header of a PNG or JPEG file, which may unpack to gigabytes. The result has no pixels if the header is damaged.
PictureHeader PictureHeaderOf(ByteView file);

}  // namespace symbolon::office
