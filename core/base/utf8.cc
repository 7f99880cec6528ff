#include "base/utf8.h"

#include <unicode/utf8.h>

namespace symbolon {

size_t Utf8Length(ByteView bytes) {
  if (bytes.empty()) return 0;
  size_t length = 0;
  UChar32 character = 0;
  U8_NEXT(Data(bytes), length, bytes.size(), character);
  return character < 0 ? 0 : length;
}

bool IsUtf8(ByteView bytes) {
  while (!bytes.empty()) {
    const size_t length = Utf8Length(bytes);
    if (length == 0) return false;
    bytes.remove_prefix(length);
  }
  return true;
}

}  // namespace symbolon
