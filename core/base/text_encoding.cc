#include "base/text_encoding.h"

#include <sodium.h>

#include <array>
#include <cstring>

#include "base/status_macros.h"

namespace symbolon {
namespace {

std::string Encode(ByteView bytes, int variant) {
  std::string out(sodium_base64_encoded_len(bytes.size(), variant), '\0');
  sodium_bin2base64(out.data(), out.size(), Data(bytes), bytes.size(), variant);
  out.pop_back();  // libsodium's terminating NUL
  return out;
}

absl::StatusOr<Bytes> Decode(std::string_view text, int variant) {
  Bytes out(text.size() / 4 * 3 + 3, '\0');
  size_t n = 0;
  const char* end = nullptr;
  bool ok = sodium_base642bin(reinterpret_cast<unsigned char*>(out.data()), out.size(), text.data(),
                              text.size(), nullptr, &n, &end, variant) == 0;
  if (!ok || end != text.data() + text.size()) return absl::InvalidArgumentError("not valid base64");
  out.resize(n);
  // Only the canonical text is accepted, whatever the decoder forgives.
  if (Encode(out, variant) != text) return absl::InvalidArgumentError("not canonical base64");
  return out;
}

constexpr std::string_view kBase45 = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";
// Any other character makes its group too large.
constexpr auto kBase45Digits = [] {
  std::array<uint32_t, 256> digits{};
  digits.fill(1 << 16);
  for (uint32_t digit = 0; digit < kBase45.size(); ++digit)
    digits[static_cast<uint8_t>(kBase45[digit])] = digit;
  return digits;
}();

}  // namespace

std::string ToHex(ByteView bytes) {
  std::string out(bytes.size() * 2 + 1, '\0');
  sodium_bin2hex(out.data(), out.size(), Data(bytes), bytes.size());
  out.pop_back();  // libsodium's terminating NUL
  return out;
}

absl::StatusOr<Bytes> FromHex(std::string_view hex) {
  if (hex.size() % 2 != 0) return absl::InvalidArgumentError("hexadecimal text has an odd length");
  Bytes out(hex.size() / 2, '\0');
  const bool ok = sodium_hex2bin(reinterpret_cast<unsigned char*>(out.data()), out.size(), hex.data(),
                                 hex.size(), nullptr, nullptr, nullptr) == 0;
  // libsodium takes upper case, too.
  if (!ok || ToHex(out) != hex) return absl::InvalidArgumentError("not lower-case hexadecimal");
  return out;
}

absl::StatusOr<Digest> DigestFromHex(std::string_view hex) {
  ASSIGN_OR_RETURN(Bytes raw, FromHex(hex));
  Digest d;
  if (raw.size() != d.size()) return absl::InvalidArgumentError("expected 64 hexadecimal digits");
  std::memcpy(d.data(), raw.data(), d.size());
  return d;
}

std::string ToBase64(ByteView bytes) {
  return Encode(bytes, sodium_base64_VARIANT_ORIGINAL);
}
std::string ToBase64Url(ByteView bytes) {
  return Encode(bytes, sodium_base64_VARIANT_URLSAFE_NO_PADDING);
}
absl::StatusOr<Bytes> FromBase64(std::string_view t) {
  return Decode(t, sodium_base64_VARIANT_ORIGINAL);
}
absl::StatusOr<Bytes> FromBase64Url(std::string_view t) {
  return Decode(t, sodium_base64_VARIANT_URLSAFE_NO_PADDING);
}

std::string ToBase45(ByteView bytes) {
  std::string out;
  out.reserve(bytes.size() * 3 / 2 + 1);
  for (size_t i = 0; i < bytes.size(); i += 2) {
    const bool pair = i + 1 < bytes.size();
    uint32_t value = static_cast<uint8_t>(bytes[i]);
    if (pair) value = value << 8 | static_cast<uint8_t>(bytes[i + 1]);
    for (int digits = pair ? 3 : 2; digits > 0; --digits, value /= 45) out.push_back(kBase45[value % 45]);
  }
  return out;
}

absl::StatusOr<Bytes> FromBase45(std::string_view text) {
  const auto digit = [text](size_t at) { return kBase45Digits[static_cast<uint8_t>(text[at])]; };
  const size_t triples = text.size() / 3, rest = text.size() % 3;
  Bytes out(2 * triples + rest / 2, '\0');
  char* next = out.data();
  uint32_t excess = rest % 2;
  for (size_t i = 0; i < 3 * triples; i += 3) {
    const uint32_t value = digit(i) + 45 * digit(i + 1) + 45 * 45 * digit(i + 2);
    excess |= value >> 16;
    *next++ = static_cast<char>(value >> 8);
    *next++ = static_cast<char>(value);
  }
  if (rest == 2) {
    const uint32_t value = digit(3 * triples) + 45 * digit(3 * triples + 1);
    excess |= value >> 8;
    *next = static_cast<char>(value);
  }
  if (excess != 0) return absl::InvalidArgumentError("not valid Base45");
  return out;
}

std::string EscapedForMarkup(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  for (const char c : text) {
    switch (c) {
      case '<':
        out += "&lt;";
        break;
      case '>':
        out += "&gt;";
        break;
      case '&':
        out += "&amp;";
        break;
      case '"':
        out += "&quot;";
        break;
      default:
        out += c;
    }
  }
  return out;
}

}  // namespace symbolon
