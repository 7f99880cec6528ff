#include "client/visible.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/utf8.h"
#include "identity/canonical/text.h"

namespace symbolon {
namespace {

// Whether a terminal acts on the character, or shows nothing.
bool IsHidden(uint32_t c) {
  const bool control = c < 0x20 || (c >= 0x7f && c < 0xa0) || c == 0x2028 || c == 0x2029;
  const bool filler = c == 0x115f || c == 0x1160 || c == 0x3164 || c == 0xffa0;
  const bool tag = c >= 0xe0000 && c <= 0xe0fff;
  return control || filler || tag || identity::IsInvisible(c);
}

// The first character of well-formed UTF-8 of this length.
uint32_t CodePoint(std::string_view text, size_t length) {
  uint32_t c = static_cast<uint8_t>(text[0]) & (length == 1 ? 0x7f : 0x7f >> length);
  for (size_t i = 1; i < length; ++i) c = c << 6 | (static_cast<uint8_t>(text[i]) & 0x3f);
  return c;
}

}  // namespace

// The escapes are those of JSON, so that a JSON text stays one and says the same.
std::string Visible(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const size_t length = Utf8Length(text);
    const uint32_t c = length == 0 ? 0 : CodePoint(text, length);
    if (length == 0) {
      out += "\ufffd";
    } else if (c == '\n') {
      out += " / ";
    } else if (IsHidden(c) && c > 0xffff) {
      out += fmt::format("\\u{:04x}\\u{:04x}", 0xd7c0 + (c >> 10), 0xdc00 + (c & 0x3ff));
    } else if (IsHidden(c)) {
      out += fmt::format("\\u{:04x}", c);
    } else {
      out += text.substr(0, length);
    }
    text.remove_prefix(std::max<size_t>(length, 1));
  }
  return out;
}

}  // namespace symbolon
