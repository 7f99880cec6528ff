#pragma once
// Greyscale pictures, as QR decoders need them. All functions are thread-safe.

#include <absl/status/statusor.h>

#include <cstdint>
#include <vector>

#include "base/bytes.h"

namespace symbolon::office {

// This is enough for A3 at 600 dots per inch.
inline constexpr uint64_t kMaxPicturePixels = 80'000'000;

struct GreyPicture {
  uint32_t width = 0;
  uint32_t height = 0;
  Bytes pixels;  // One byte per pixel, where 0 is black. The rows run from top to bottom.
};

struct Pixel {
  int64_t x = 0;
  int64_t y = 0;
};

// Both decode the bytes of a file. Transparent parts become white. They fail with InvalidArgument if the file is
// damaged or its header states too many pixels, and with FailedPrecondition if the decoder is not installed.
absl::StatusOr<GreyPicture> DecodePng(ByteView file);
absl::StatusOr<GreyPicture> DecodeJpeg(ByteView file);

// Returns the picture at half its width and height.
GreyPicture HalfSize(const GreyPicture& picture);

// Returns the picture without its horizontal and vertical lines, light or dark, of up to `thickness` pixels.
GreyPicture WithoutStreaks(const GreyPicture& picture, size_t thickness);

// Fills a convex polygon with white. Its corners may lie outside the picture.
void PaintWhite(const std::vector<Pixel>& corners, GreyPicture& picture);

}  // namespace symbolon::office
