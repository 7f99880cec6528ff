#pragma once

#include <unicode/unistr.h>

#include <string>

namespace symbolon::identity {

// UTF-8 text as a program saves it in this encoding.
inline std::string Encoded(const std::string& text, const char* encoding) {
  const icu::UnicodeString units = icu::UnicodeString::fromUTF8(text);
  std::string bytes(4 * text.size() + 4, '\0');
  bytes.resize(units.extract(0, units.length(), bytes.data(), static_cast<uint32_t>(bytes.size()), encoding));
  return bytes;
}

}  // namespace symbolon::identity
