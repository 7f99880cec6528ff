#include "office/pictures/picture.h"

#include <fmt/format.h>
#include <png.h>
#include <turbojpeg.h>

#include <algorithm>
#include <memory>

#include "base/status_macros.h"
#include "files/shared_library.h"

namespace symbolon::office {
namespace {

absl::StatusOr<GreyPicture> WhitePicture(uint32_t width, uint32_t height) {
  const uint64_t pixels = uint64_t{width} * height;
  if (pixels > kMaxPicturePixels) {
    return absl::InvalidArgumentError(
        fmt::format("the picture has {} x {} pixels, and the limit is {} million: save it in a smaller size",
                    width, height, kMaxPicturePixels / 1'000'000));
  }
  return GreyPicture{width, height, Bytes(pixels, '\xff')};
}

absl::Status UndecodablePicture(const char* why) {
  return absl::InvalidArgumentError(
      fmt::format("the picture cannot be decoded ({}): copy or scan it again", why));
}

bool EndsAfterLastScan(ByteView jpeg) {
  constexpr ByteView kStartOfScan = "\xff\xda";
  constexpr ByteView kEndOfImage = "\xff\xd9";
  return jpeg.find(kEndOfImage, jpeg.rfind(kStartOfScan)) != ByteView::npos;
}

// JPEG files store the four inks inverted, so 255 means no ink.
Bytes GreyOfCmyk(ByteView cmyk) {
  Bytes grey(cmyk.size() / 4, '\0');
  const auto* inks = reinterpret_cast<const uint8_t*>(cmyk.data());
  for (char& pixel : grey) {
    pixel = static_cast<char>((inks[0] + inks[1] + inks[2]) * inks[3] / (3 * 255));
    inks += 4;
  }
  return grey;
}

// A median removes thin lines, but unlike a blur it leaves the edges of wider shapes as they are.
Bytes MedianWithNeighbours(ByteView pixels, size_t distance) {
  Bytes medians(pixels);
  char* const out = medians.data();
  for (size_t i = distance; i + distance < pixels.size(); ++i) {
    const uint8_t before = pixels[i - distance], own = pixels[i], after = pixels[i + distance];
    out[i] = static_cast<char>(std::clamp(own, std::min(before, after), std::max(before, after)));
  }
  return medians;
}

}  // namespace

absl::StatusOr<GreyPicture> DecodePng(ByteView file) {
  static const files::SharedLibrary png("libpng16.so.16", "libpng16-16");
  RETURN_IF_ERROR(png.status());
  const auto read_header = SYMBOLON_FUNCTION_OF(png, png_image_begin_read_from_memory);
  const auto read_pixels = SYMBOLON_FUNCTION_OF(png, png_image_finish_read);

  png_image image{};
  image.version = PNG_IMAGE_VERSION;
  const std::shared_ptr<png_image> release(&image, SYMBOLON_FUNCTION_OF(png, png_image_free));
  if (read_header(&image, file.data(), file.size()) == 0) return UndecodablePicture(image.message);
  ASSIGN_OR_RETURN(GreyPicture picture, WhitePicture(image.width, image.height));
  image.format = PNG_FORMAT_GRAY;
  const png_color white{255, 255, 255};
  if (read_pixels(&image, &white, picture.pixels.data(), 0, nullptr) == 0)
    return UndecodablePicture(image.message);
  return picture;
}

absl::StatusOr<GreyPicture> DecodeJpeg(ByteView file) {
  static const files::SharedLibrary jpeg("libturbojpeg.so.0", "libturbojpeg0 (on Ubuntu: libturbojpeg)");
  RETURN_IF_ERROR(jpeg.status());
  const auto read_header = SYMBOLON_FUNCTION_OF(jpeg, tjDecompressHeader3);
  const auto read_pixels = SYMBOLON_FUNCTION_OF(jpeg, tjDecompress2);
  const auto error_code = SYMBOLON_FUNCTION_OF(jpeg, tjGetErrorCode);
  const auto error_text = SYMBOLON_FUNCTION_OF(jpeg, tjGetErrorStr2);

  const std::shared_ptr<void> decoder(SYMBOLON_FUNCTION_OF(jpeg, tjInitDecompress)(),
                                      SYMBOLON_FUNCTION_OF(jpeg, tjDestroy));
  // Many cameras' files cause harmless warnings. A file that was cut causes one, too, and may have lost a certificate.
  const auto check = [&](int result) {
    const bool is_good =
        result == 0 || (error_code(decoder.get()) == TJERR_WARNING && EndsAfterLastScan(file));
    return is_good ? absl::OkStatus() : UndecodablePicture(error_text(decoder.get()));
  };
  const auto* const bytes = reinterpret_cast<const unsigned char*>(file.data());
  int width = 0, height = 0, subsampling = 0, colours = 0;
  const int result = read_header(decoder.get(), bytes, file.size(), &width, &height, &subsampling, &colours);
  // Only the size matters here. The decoder would take a size of 0 to mean that any size fits.
  if (width <= 0 || height <= 0)
    return UndecodablePicture(result == 0 ? "it is empty" : error_text(decoder.get()));
  ASSIGN_OR_RETURN(GreyPicture picture, WhitePicture(width, height));
  // The decoder cannot turn inks into grey.
  const bool is_cmyk = colours == TJCS_CMYK || colours == TJCS_YCCK;
  if (is_cmyk) picture.pixels.resize(4 * picture.pixels.size());
  auto* const pixels = reinterpret_cast<unsigned char*>(picture.pixels.data());
  RETURN_IF_ERROR(check(read_pixels(decoder.get(), bytes, file.size(), pixels, width, 0, height,
                                    is_cmyk ? TJPF_CMYK : TJPF_GRAY, TJFLAG_LIMITSCANS)));
  if (is_cmyk) picture.pixels = GreyOfCmyk(picture.pixels);
  return picture;
}

GreyPicture HalfSize(const GreyPicture& picture) {
  GreyPicture half{picture.width / 2, picture.height / 2, {}};
  half.pixels.resize(size_t{half.width} * half.height);
  char* out = half.pixels.data();
  for (size_t y = 0; y < half.height; ++y) {
    const auto* upper = reinterpret_cast<const uint8_t*>(picture.pixels.data()) + 2 * y * picture.width;
    const uint8_t* lower = upper + picture.width;
    for (size_t x = 0; x < half.width; ++x, upper += 2, lower += 2)
      *out++ = static_cast<char>((upper[0] + upper[1] + lower[0] + lower[1]) / 4);
  }
  return half;
}

GreyPicture WithoutStreaks(const GreyPicture& picture, size_t thickness) {
  const Bytes without_vertical = MedianWithNeighbours(picture.pixels, thickness);
  return {picture.width, picture.height, MedianWithNeighbours(without_vertical, thickness * picture.width)};
}

void PaintWhite(const std::vector<Pixel>& corners, GreyPicture& picture) {
  const int64_t width = picture.width;
  for (int64_t y = 0; y < picture.height; ++y) {
    int64_t left = width, right = -1;
    for (size_t i = 0; i < corners.size(); ++i) {
      const Pixel from = corners[i], to = corners[(i + 1) % corners.size()];
      if ((from.y <= y) == (to.y <= y)) continue;
      const int64_t crossing = from.x + (to.x - from.x) * (y - from.y) / (to.y - from.y);
      left = std::min(left, crossing);
      right = std::max(right, crossing);
    }
    for (int64_t x = std::max<int64_t>(left, 0); x <= right && x < width; ++x)
      picture.pixels[y * width + x] = '\xff';
  }
}

}  // namespace symbolon::office
