#include "office/pictures/picture_header.h"

#include <algorithm>

namespace symbolon::office {
namespace {

using std::string_view_literals::operator""sv;

struct PictureSignature {
  size_t offset;
  ByteView bytes;
  std::string_view format;
};

// A signature of letters alone must not be the start of a code's text or of a passport's zone.
constexpr PictureSignature kPictureSignatures[] = {
    {0, "\x89PNG", "PNG"},      {0, "\xff\xd8", "JPEG"},      {0, "II*\0"sv, "TIFF"},
    {0, "MM\0*"sv, "TIFF"},     {0, "II+\0"sv, "TIFF"},       {0, "MM\0+"sv, "TIFF"},
    {0, "GIF87a", "GIF"},       {0, "GIF89a", "GIF"},         {8, "WEBPVP8", "WebP"},
    {4, "ftypavi", "AVIF"},     {4, "ftyphe", "HEIC"},        {4, "ftypmif1", "HEIF"},
    {4, "ftypmsf1", "HEIF"},    {4, "jP  \r\n", "JPEG 2000"}, {4, "JXL \r\n", "JPEG XL"},
    {0, "\xff\x0a", "JPEG XL"}, {0, "P4\n", "PNM"},           {0, "P5\n", "PNM"},
    {0, "P6\n", "PNM"},         {0, "<svg", "SVG"},
};

// Bytes beyond the end are left out.
uint32_t BigEndianAt(ByteView file, size_t at, size_t bytes) {
  uint32_t value = 0;
  for (const char c : file.substr(std::min(at, file.size()), bytes))
    value = value << 8 | static_cast<uint8_t>(c);
  return value;
}

PictureHeader JpegHeaderOf(ByteView file) {
  // Some cameras leave stray bytes between the segments.
  for (size_t at = 2; (at = file.find('\xff', at)) != ByteView::npos;) {
    const uint32_t marker = BigEndianAt(file, at + 1, 1);
    const bool starts_frame = (marker & 0xf0) == 0xc0 && marker != 0xc4 && marker != 0xc8 && marker != 0xcc;
    if (starts_frame)
      return {BigEndianAt(file, at + 7, 2), BigEndianAt(file, at + 5, 2), BigEndianAt(file, at + 9, 1) == 4,
              marker > 0xc8, at};
    const bool has_length = marker > 1 && marker != 0xff && (marker & 0xf8) != 0xd0;
    at += has_length ? 2 + BigEndianAt(file, at + 2, 2) : 1;
  }
  return {};
}

}  // namespace

std::string_view PictureFormatOf(ByteView file) {
  const auto has = [file](size_t at, ByteView bytes) {
    return file.substr(std::min(at, file.size())).starts_with(bytes);
  };
  for (const auto& [offset, bytes, format] : kPictureSignatures) {
    if (has(offset, bytes)) return format;
  }
  if (has(0, "BM") && has(15, "\0\0\0"sv)) return "BMP";
  // Some web servers put a byte order mark or empty lines first, and viewers accept that.
  return has(file.find_first_not_of("\xef\xbb\xbf \t\r\n"), "%PDF") ? "PDF" : "";
}

PictureHeader PictureHeaderOf(ByteView file) {
  if (PictureFormatOf(file) == "JPEG") return JpegHeaderOf(file);
  return {BigEndianAt(file, 16, 4), BigEndianAt(file, 20, 4)};
}

}  // namespace symbolon::office
