// The picture is drawn once, in a limited child, and only the pixels are kept. So nothing that was in the file reaches a sheet or a
// browser, and a costly drawing does not slow down printing.

#include "office/certificate/emblem.h"

#include <absl/strings/ascii.h>
#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "office/certificate/drawing_libraries.h"
#include "office/certificate/foreign_pictures.h"
#include "office/certificate/svg_tree.h"
#include "office/pictures/picture_header.h"

namespace symbolon::office {
namespace {

constexpr int kEmblemPixels = 600;  // 690 dots per inch on the built-in sheet
constexpr size_t kMostPixelsASide = 4096;

absl::Status BadEmblem(std::string_view reason, std::string_view why) {
  return WithReason(absl::InvalidArgumentError(fmt::format("the emblem {}", why)), reason);
}

absl::Status CheckPixels(ByteView file) {
  const PictureHeader header = PictureHeaderOf(file);
  if (header.pixels() == 0) return BadEmblem("emblem_blank", "is damaged");
  if (std::max(header.width, header.height) <= kMostPixelsASide) return absl::OkStatus();
  return BadEmblem("emblem_too_large", fmt::format("has more than {} pixels a side", kMostPixelsASide));
}

absl::Status EmblemLoads() {
  return BadEmblem("emblem_loads",
                   "has a script, or refers to another file or an address: embed pictures as PNG or JPEG");
}

absl::Status CheckLink(std::string_view link) {
  if (link.starts_with('#')) return absl::OkStatus();
  const std::optional<Bytes> picture = EmbeddedBitmap(link);
  return picture ? CheckPixels(*picture) : EmblemLoads();
}

bool StyleLoads(std::string style) {
  absl::AsciiStrToLower(&style);
  for (size_t at = style.find("url("); at != std::string::npos; at = style.find("url(", at + 1)) {
    const size_t target = style.find_first_not_of(" \t\r\n'\"", at + 4);
    if (target == std::string::npos || style[target] != '#') return true;
  }
  return style.contains("@import");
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
  if (IsBitmap(file)) {
    RETURN_IF_ERROR(CheckPixels(file));
    return SvgOfBitmap(file, kEmblemPixels, kEmblemPixels);
  }
  if (file.starts_with("\xef\xbb\xbf")) file.remove_prefix(3);
  const absl::StatusOr<SvgNode> svg = ParseSvg(file);
  if (!svg.ok()) return BadEmblem("emblem_format", "is no PNG, JPEG or plain SVG file");
  if (file.find("<?xml-stylesheet") != ByteView::npos) return EmblemLoads();
  RETURN_IF_ERROR(CheckLoadsNothing(*svg));
  return std::string(file);
}

}  // namespace

absl::StatusOr<Bytes> EmblemOf(ByteView file) {
  if (file.size() > kLargestEmblemFile) return BadEmblem("emblem_too_large", "has more than 2 MiB");
  RETURN_IF_ERROR(LoadDrawingLibraries());
  ASSIGN_OR_RETURN(const std::string svg, EmblemAsSvg(file));
  absl::StatusOr<Bytes> png = DrawInChild(svg, kEmblemPixels, kEmblemPixels);
  if (absl::IsInvalidArgument(png.status()))
    return BadEmblem("emblem_too_complex",
                     fmt::format("is too complex to draw ({})", std::string(png.status().message())));
  if (png.ok() && png->empty()) return BadEmblem("emblem_blank", "is damaged, or shows nothing");
  return png;
}

}  // namespace symbolon::office
