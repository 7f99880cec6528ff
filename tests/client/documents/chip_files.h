#pragma once
// Generates data group 2 in both wrappers, and Digital Travel Credentials. The pictures have only their headers.

#include "tests/client/documents/passports.h"

namespace symbolon::documents::passports {

inline Bytes BigEndian(size_t number, int size) {
  Bytes bytes;
  while (size-- > 0) bytes.push_back(static_cast<char>(number >> (8 * size)));
  return bytes;
}

inline Bytes JpegFrame(size_t width, size_t height) {
  return "\xff\xc0" + BigEndian(11, 2) + "\x08" + BigEndian(height, 2) + BigEndian(width, 2) +
         BigEndian(0x01011100, 4);
}

// With a thumbnail of 8 x 8 pixels in its Exif segment.
inline Bytes Jpeg(size_t width, size_t height) {
  const Bytes thumbnail = "\xff\xd8" + JpegFrame(8, 8);
  return "\xff\xd8\xff\xe1" + BigEndian(thumbnail.size() + 2, 2) + thumbnail + JpegFrame(width, height) +
         "\xff\xd9";
}

inline Bytes Codestream(size_t width, size_t height) {
  const Bytes area =
      BigEndian(width, 4) + BigEndian(height, 4) + Bytes(8, '\0');  // of the picture, and of its one tile
  return "\xff\x4f\xff\x51" + BigEndian(41, 2) + BigEndian(0, 2) + area + area + BigEndian(1, 2) +
         "\x07\x01\x01\xff\xd9";
}

inline Bytes Jp2(size_t width, size_t height) {
  return BigEndian(12, 4) + "jP  \r\n\x87\n" + BigEndian(12, 4) + "ftypjp2 " + BigEndian(0, 4) + "jp2c" +
         Codestream(width, height);
}

inline Bytes DataGroup2Of(const Bytes& block) {
  const Bytes header = Tlv('\xa1', Tlv('\x87', "\x01\x01") + Tlv('\x88', BigEndian(8, 2)));
  return Tlv('\x75', "\x7f" + Tlv('\x61', Integer(1) + "\x7f" + Tlv('\x60', header + block)));
}

inline Bytes DataGroup2By19794(const Bytes& picture, size_t feature_points = 0) {
  const Bytes rest = BigEndian(feature_points, 2) + Bytes(14 + 8 * feature_points + 12, '\0') + picture;
  const Bytes face = BigEndian(4 + rest.size(), 4) + rest;
  const Bytes header = Bytes("FAC") + '\0' + "010" + '\0' + BigEndian(14 + face.size(), 4) + BigEndian(1, 2);
  return DataGroup2Of("\x5f" + Tlv('\x2e', header + face));
}

inline Bytes DataGroup2By39794(const Bytes& picture) {
  const Bytes image =
      Tlv('\xa0', Tlv('\xa0', Tlv('\x80', picture) + Tlv('\xa1', Tlv('\xa0', Tlv('\x80', "\x03")))));
  const Bytes representation = Tlv('\x30', Tlv('\x80', Bytes(1, '\0')) + Tlv('\xa1', image));
  const Bytes version = Tlv('\xa0', Tlv('\x80', "\x03") + Tlv('\x81', BigEndian(2019, 2)));
  return DataGroup2Of("\x7f" + Tlv('\x2e', Tlv('\xa1', Tlv('\x65', version + Tlv('\xa1', representation)))));
}

// `files` by their numbers, 0 for EF.SOD. `inner` ends DTCData, and `outer` follows it.
inline Bytes Dtc(const std::vector<std::pair<int, Bytes>>& files, const Bytes& inner = "",
                 const Bytes& outer = "") {
  Bytes data;
  for (const auto& [number, file] : files) data += Tlv(static_cast<char>(0x80 + number), file);
  return Tlv('\x30', Integer(1) + Tlv('\x30', data + inner) + outer);
}

}  // namespace symbolon::documents::passports
