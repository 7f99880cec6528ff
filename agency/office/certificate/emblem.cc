// The picture is drawn once, and only the pixels are kept. So nothing that was in the file reaches a sheet or a browser, and a
// costly drawing does not slow down printing.

#include "office/certificate/emblem.h"

#include <absl/strings/ascii.h>
#include <absl/strings/escaping.h>
#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "office/certificate/drawing_libraries.h"
#include "office/certificate/svg_tree.h"

namespace symbolon::office {
namespace {

constexpr int kEmblemPixels = 600;  // 690 dots per inch on the built-in sheet
constexpr size_t kMostPixelsASide = 4096;

absl::Status BadEmblem(std::string_view reason, std::string_view why) {
  return WithReason(absl::InvalidArgumentError(fmt::format("the emblem {}", why)), reason);
}

// Empty for what is neither PNG nor JPEG.
std::string_view PixelFormatOf(ByteView file) {
  return file.starts_with("\x89PNG") ? "png" : file.starts_with("\xff\xd8") ? "jpeg" : "";
}

// As the header says it: a small file may unpack to gigabytes.
size_t LongerSideOf(ByteView file) {
  const auto number = [&](size_t at, size_t bytes) {
    size_t value = 0;
    for (const char c : file.substr(std::min(at, file.size()), bytes))
      value = value << 8 | static_cast<uint8_t>(c);
    return value;
  };
  if (PixelFormatOf(file) == "png") return std::max(number(16, 4), number(20, 4));
  for (size_t at = 2; number(at, 1) == 0xff;) {
    const size_t marker = number(at + 1, 1);
    const bool starts_frame = (marker & 0xf0) == 0xc0 && marker != 0xc4 && marker != 0xc8 && marker != 0xcc;
    if (starts_frame) return std::max(number(at + 5, 2), number(at + 7, 2));
    at += marker == 0xff ? 1 : 2 + number(at + 2, 2);
  }
  return 0;
}

absl::Status CheckPixels(ByteView file) {
  const size_t side = LongerSideOf(file);
  if (side == 0) return BadEmblem("emblem_blank", "is damaged");
  if (side <= kMostPixelsASide) return absl::OkStatus();
  return BadEmblem("emblem_too_large", fmt::format("has more than {} pixels a side", kMostPixelsASide));
}

absl::Status EmblemLoads() {
  return BadEmblem("emblem_loads",
                   "has a script, or refers to another file or an address: embed pictures as PNG or JPEG");
}

absl::Status CheckLink(std::string_view link) {
  if (link.starts_with('#')) return absl::OkStatus();
  constexpr std::string_view kEncoded = ";base64,";
  const size_t data = link.find(kEncoded);
  std::string picture;
  if (!link.starts_with("data:image/") || data == std::string_view::npos ||
      !absl::Base64Unescape(std::string(link.substr(data + kEncoded.size())), &picture) ||
      PixelFormatOf(picture).empty()) {
    return EmblemLoads();
  }
  return CheckPixels(picture);
}

bool StyleLoads(std::string style) {
  absl::AsciiStrToLower(&style);
  for (size_t at = style.find("url("); at != std::string::npos; at = style.find("url(", at + 1)) {
    const size_t target = style.find_first_not_of(" \t\r\n'\"", at + 4);
    if (target == std::string::npos || style[target] != '#') return true;
  }
  return style.find("@import") != std::string::npos;
}

// librsvg would load none of it. But the emblem would then lack a part, and nobody would be told.
absl::Status CheckLoadsNothing(const SvgNode& node) {
  const auto local = [](std::string_view name) { return name.substr(name.find(':') + 1); };
  const std::string_view element = local(node.name);
  if (element == "script") return EmblemLoads();
  for (const auto& [key, value] : node.attributes) {
    if (local(key) == "href" && element != "a") RETURN_IF_ERROR(CheckLink(value));
    if (StyleLoads(value)) return EmblemLoads();
  }
  for (const SvgNode& child : node.children) {
    if (element == "style" && StyleLoads(child.text)) return EmblemLoads();
    RETURN_IF_ERROR(CheckLoadsNothing(child));
  }
  return absl::OkStatus();
}

absl::StatusOr<std::string> EmblemAsSvg(ByteView file) {
  if (const std::string_view format = PixelFormatOf(file); !format.empty()) {
    RETURN_IF_ERROR(CheckPixels(file));
    return fmt::format(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{0}\" height=\"{0}\">"
        "<image width=\"{0}\" height=\"{0}\" href=\"data:image/{1};base64,{2}\"/></svg>",
        kEmblemPixels, format, ToBase64(file));
  }
  if (file.starts_with("\xef\xbb\xbf")) file.remove_prefix(3);
  const absl::StatusOr<SvgNode> svg = ParseSvg(file);
  if (!svg.ok()) return BadEmblem("emblem_format", "is no PNG, JPEG or plain SVG file");
  if (file.find("<?xml-stylesheet") != ByteView::npos) return EmblemLoads();
  RETURN_IF_ERROR(CheckLoadsNothing(*svg));
  return std::string(file);
}

bool IsTransparent(cairo_surface_t* surface) {
  cairo_surface_flush(surface);
  const unsigned char* const pixels = cairo_image_surface_get_data(surface);
  constexpr size_t kBytes = size_t{4} * kEmblemPixels * kEmblemPixels;
  return pixels == nullptr || std::all_of(pixels, pixels + kBytes, [](unsigned char c) { return c == 0; });
}

}  // namespace

absl::StatusOr<Bytes> EmblemOf(ByteView file) {
  if (file.size() > kLargestEmblemFile) return BadEmblem("emblem_too_large", "has more than 2 MiB");
  RETURN_IF_ERROR(LoadDrawingLibraries());
  ASSIGN_OR_RETURN(const std::string svg, EmblemAsSvg(file));
  const Drawn<cairo_surface_t> surface(
      cairo_image_surface_create(CAIRO_FORMAT_ARGB32, kEmblemPixels, kEmblemPixels));
  const Drawn<cairo_t> drawing(cairo_create(surface.get()));
  const RsvgRectangle whole = {0, 0, kEmblemPixels, kEmblemPixels};
  GError* error = nullptr;
  const Drawn<RsvgHandle> picture(
      rsvg_handle_new_from_data(reinterpret_cast<const guint8*>(svg.data()), svg.size(), &error));
  const bool is_drawn = picture && rsvg_handle_render_document(picture.get(), drawing.get(), &whole, &error);
  const Drawn<GError> owned(error);
  if (!is_drawn || IsTransparent(surface.get()))
    return BadEmblem("emblem_blank", "is damaged, or shows nothing");
  return PngOf(surface.get());
}

}  // namespace symbolon::office
