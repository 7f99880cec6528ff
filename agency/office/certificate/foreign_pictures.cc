#include "office/certificate/foreign_pictures.h"

#include <absl/strings/escaping.h>
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <mutex>
#include <sstream>

#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "office/certificate/drawing_libraries.h"
#include "office/pictures/limited_child.h"
#include "office/pictures/picture_header.h"

namespace symbolon::office {
namespace {

constexpr size_t kLongestPamHeader = 128;

// Each pixel has four bytes: red, green, blue and opacity.
struct RawPixels {
  uint32_t width = 0;
  uint32_t height = 0;
  ByteView bytes{};
};

// Returns no pixels unless the file is exactly what pngtopam makes of a PNG file from Cairo.
RawPixels PixelsOfPam(ByteView file) {
  RawPixels pixels;
  std::string word;
  std::istringstream(std::string(file.substr(0, kLongestPamHeader))) >> word >> word >> pixels.width >>
      word >> pixels.height;
  const std::string header =
      fmt::format("P7\nWIDTH {}\nHEIGHT {}\nDEPTH 4\nMAXVAL 255\nTUPLTYPE RGB_ALPHA\nENDHDR\n", pixels.width,
                  pixels.height);
  if (!file.starts_with(header)) return {};
  pixels.bytes = file.substr(header.size());
  return pixels.bytes.size() / 4 == uint64_t{pixels.width} * pixels.height ? pixels : RawPixels{};
}

// Cuts off the pixels that do not fit. Returns no bytes if all others are transparent.
absl::StatusOr<Bytes> PngWithCentred(const RawPixels& pixels, uint32_t width, uint32_t height) {
  RETURN_IF_ERROR(LoadDrawingLibraries());
  const Drawn<cairo_surface_t> surface(
      cairo_image_surface_create(CAIRO_FORMAT_ARGB32, static_cast<int>(width), static_cast<int>(height)));
  auto* const target = reinterpret_cast<uint32_t*>(cairo_image_surface_get_data(surface.get()));
  if (target == nullptr) return Bytes();
  const size_t columns = std::min(pixels.width, width), rows = std::min(pixels.height, height);
  bool shows_something = false;
  for (size_t y = 0; y < rows; ++y) {
    const auto* rgba = reinterpret_cast<const uint8_t*>(pixels.bytes.data()) + 4 * y * pixels.width;
    uint32_t* const row = target + (y + (height - rows) / 2) * width + (width - columns) / 2;
    for (size_t x = 0; x < columns; ++x, rgba += 4) {
      // Cairo keeps the colours multiplied by the opacity.
      const uint32_t opacity = rgba[3];
      row[x] = opacity;
      for (int colour = 0; colour < 3; ++colour) row[x] = row[x] << 8 | (rgba[colour] * opacity + 127) / 255;
      shows_something |= opacity != 0;
    }
  }
  cairo_surface_mark_dirty(surface.get());
  return shows_something ? PngOf(surface.get()) : Bytes();
}

// A service reads its templates again for each request, so the results are kept.
absl::StatusOr<std::string> LinkToRedrawn(const Bytes& bitmap) {
  static std::mutex mutex;
  static std::map<Bytes, std::string> links;
  const std::lock_guard lock(mutex);
  if (const auto known = links.find(bitmap); known != links.end()) return known->second;
  const PictureHeader header = PictureHeaderOf(bitmap);
  const uint32_t width = header.width, height = header.height;
  ASSIGN_OR_RETURN(const Bytes png, DrawInChild(SvgOfBitmap(bitmap, width, height), width, height));
  return links[bitmap] = png.empty() ? "" : "data:image/png;base64," + ToBase64(png);
}

}  // namespace

bool IsBitmap(ByteView file) {
  const std::string_view format = PictureFormatOf(file);
  return format == "PNG" || format == "JPEG";
}

std::optional<Bytes> EmbeddedBitmap(std::string_view link) {
  constexpr std::string_view kEncoded = ";base64,";
  const size_t data = link.find(kEncoded);
  Bytes file;
  const bool is_bitmap = link.starts_with("data:") && data != std::string_view::npos &&
                         absl::Base64Unescape(std::string(link.substr(data + kEncoded.size())), &file) &&
                         IsBitmap(file);
  return is_bitmap ? std::optional(std::move(file)) : std::nullopt;
}

std::string SvgOfBitmap(ByteView file, uint32_t width, uint32_t height) {
  return fmt::format(
      "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{0}\" height=\"{1}\">"
      "<image width=\"{0}\" height=\"{1}\" href=\"data:image/{2};base64,{3}\"/></svg>",
      width, height, PictureFormatOf(file) == "PNG" ? "png" : "jpeg", ToBase64(file));
}

absl::StatusOr<Bytes> DrawInChild(ByteView svg, uint32_t width, uint32_t height) {
  ASSIGN_OR_RETURN(const files::FileDescriptor input, MemoryFile(svg));
  // A drawing that comes from standard input has no folder, so it can load no file.
  ASSIGN_OR_RETURN(const ChildResult png,
                   RunLimitedChild({{"rsvg-convert", "--unlimited", "--keep-aspect-ratio", "--width",
                                     std::to_string(width), "--height", std::to_string(height)},
                                    "librsvg2-bin",
                                    {input.get()}}));
  if (png.exit_code != 0) return Bytes();
  ASSIGN_OR_RETURN(const ChildResult pam,
                   RunLimitedChild({{"pngtopam", "-alphapam"}, "netpbm", {png.output.get()}}));
  if (pam.exit_code != 0) return absl::InvalidArgumentError(pam.complaint);
  // rsvg-convert rounds the size up, which may add a row or a column.
  ASSIGN_OR_RETURN(const Bytes file,
                   ReadMemoryFile(pam.output, kLongestPamHeader + size_t{4} * (width + 1) * (height + 1)));
  return PngWithCentred(PixelsOfPam(file), width, height);
}

absl::Status RedrawBitmaps(SvgNode& svg) {
  for (auto& [key, value] : svg.attributes) {
    if (const std::optional<Bytes> bitmap = EmbeddedBitmap(value)) {
      ASSIGN_OR_RETURN(value, LinkToRedrawn(*bitmap));
    }
  }
  for (SvgNode& child : svg.children) RETURN_IF_ERROR(RedrawBitmaps(child));
  return absl::OkStatus();
}

}  // namespace symbolon::office
