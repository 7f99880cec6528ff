#include "client/documents/chip/portrait.h"

#include <fmt/format.h>

#include <algorithm>

#include "client/documents/chip/tlv.h"

namespace symbolon::documents {
namespace {

constexpr ByteView kJpegStart = "\xff\xd8\xff";
constexpr ByteView kCodestreamStart = "\xff\x4f\xff\x51";  // the markers SOC and SIZ
constexpr ByteView kJp2Start("\0\0\0\x0cjP  ", 8);

ByteView Past(ByteView bytes, size_t count) {
  return bytes.substr(std::min(count, bytes.size()));
}

// Big-endian. Zero if the bytes end before it does.
uint32_t NumberAt(ByteView bytes, size_t at, size_t size) {
  const ByteView digits = Past(bytes, at).substr(0, size);
  uint32_t number = 0;
  for (const char digit : digits) number = number << 8U | static_cast<uint8_t>(digit);
  return digits.size() == size ? number : 0;
}

// ISO/IEC 19794-5:2005. The length of the whole record is not used: some states' is a few bytes off.
ByteView PictureOf19794(ByteView record) {
  constexpr size_t kRecordHeader = 14, kFacialInformation = 20, kFeaturePoint = 8, kImageInformation = 12;
  if (!record.starts_with(ByteView("FAC\0", 4))) return {};
  const ByteView face = Past(record, kRecordHeader).substr(0, NumberAt(record, kRecordHeader, 4));
  return Past(face, kFacialInformation + kFeaturePoint * NumberAt(face, 4, 2) + kImageInformation);
}

// ICAO's profile of ISO/IEC 39794-5: faceImageDataBlock, representationBlocks, the first of them, imageRepresentation, base,
// imageRepresentation2DBlock, representationData2D.
ByteView PictureOf39794(ByteView block) {
  for (const char tag : ByteView("\xa1\x65\xa1\x30\xa1\xa0\xa0\x80"))
    block = TlvValue(block, ByteView(&tag, 1));
  return block;
}

// ITU-T T.81 annex B: segments up to the frame header. Thumbnails lie inside other segments.
Portrait JpegHeader(ByteView jpeg) {
  for (jpeg = Past(jpeg, 2); jpeg.starts_with('\xff');) {
    const uint32_t marker = NumberAt(jpeg, 1, 1);
    if (marker >= 0xC0 && marker <= 0xC2) return {"image/jpeg", NumberAt(jpeg, 7, 2), NumberAt(jpeg, 5, 2)};
    // After anything else, a decoder might find another frame header than this loop.
    const bool has_length = marker == 0xC4 || marker == 0xDB || marker == 0xDD || marker >= 0xE0;
    if (!has_length) break;
    jpeg = Past(jpeg, marker == 0xFF ? 1 : 2 + NumberAt(jpeg, 2, 2));  // FF fills
  }
  return {};
}

// ITU-T T.800 annex I (boxes) and A.5.1 (SIZ).
Portrait Jpeg2000Header(ByteView picture) {
  constexpr uint32_t kMostComponents = 4;
  while (!picture.empty() && !picture.starts_with(kCodestreamStart)) {
    const bool is_long = NumberAt(picture, 0, 4) == 1;  // the length follows the type, in 64 bits
    const size_t header = is_long ? 16 : 8, length = NumberAt(picture, is_long ? 12 : 0, 4);
    const bool is_codestream = Past(picture, 4).starts_with("jp2c");
    if (!is_codestream && length < header) return {};
    picture = Past(picture, is_codestream ? header : length);
    if (is_codestream) break;
  }
  const uint32_t right = NumberAt(picture, 8, 4), bottom = NumberAt(picture, 12, 4);
  const uint32_t left = NumberAt(picture, 16, 4), top = NumberAt(picture, 20, 4);
  const uint32_t components = NumberAt(picture, 40, 2);
  if (!picture.starts_with(kCodestreamStart) || left > right || top > bottom || components == 0 ||
      components > kMostComponents) {
    return {};
  }
  return {"image/jp2", right - left, bottom - top};
}

}  // namespace

absl::StatusOr<Portrait> FindPortrait(ByteView data_group_2) {
  ByteView face = data_group_2;
  for (const ByteView tag : {"\x75", "\x7f\x61", "\x7f\x60"}) face = TlvValue(face, tag);
  ByteView picture = PictureOf19794(TlvValue(face, "\x5f\x2e"));
  if (picture.empty()) picture = PictureOf39794(TlvValue(face, "\x7f\x2e"));
  if (picture.empty())
    return absl::InvalidArgumentError("data group 2 has no face of ISO/IEC 19794-5 or 39794-5");

  Portrait portrait;
  if (picture.starts_with(kJpegStart)) portrait = JpegHeader(picture);
  if (picture.starts_with(kJp2Start) || picture.starts_with(kCodestreamStart))
    portrait = Jpeg2000Header(picture);
  if (portrait.width == 0 || portrait.height == 0) {
    return absl::InvalidArgumentError("the picture has no usable header of JPEG or JPEG 2000");
  }
  if (std::max(portrait.width, portrait.height) > kMaxPortraitSide) {
    return absl::InvalidArgumentError(
        fmt::format("the picture has {} x {} pixels, and the limit is {} a side", portrait.width,
                    portrait.height, kMaxPortraitSide));
  }
  portrait.offset = static_cast<size_t>(picture.data() - data_group_2.data());
  portrait.length = picture.size();
  return portrait;
}

}  // namespace symbolon::documents
