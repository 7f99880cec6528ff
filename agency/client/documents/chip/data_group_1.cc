#include "client/documents/chip/data_group_1.h"

#include <openssl/evp.h>

#include <algorithm>

namespace symbolon::documents {
namespace {

constexpr struct { size_t lines, characters; } kMrzFormats[] = {{3, 30}, {2, 36}, {2, 44}};  // TD1, TD2, TD3
constexpr ByteView kPaddingBytes("\x00\xff", 2);

}  // namespace

absl::StatusOr<Bytes> ReadMrz(ByteView data_group_1) {
  data_group_1 = data_group_1.substr(0, data_group_1.find_last_not_of(kPaddingBytes) + 1);
  for (const auto& [lines, characters] : kMrzFormats) {
    const size_t length = lines * characters;
    if (data_group_1.size() < length) continue;
    Bytes mrz(data_group_1.substr(data_group_1.size() - length));
    for (size_t line = lines - 1; line > 0; --line) mrz.insert(line * characters, 1, '\n');
    if (DataGroup1(mrz) == data_group_1) return mrz;
  }
  return absl::InvalidArgumentError(
      "this is not data group 1 (EF.DG1) of a chip, the one with the machine-readable zone");
}

bool IsPadding(ByteView bytes) {
  return bytes.find_first_not_of(kPaddingBytes) == ByteView::npos;
}

Bytes DataGroup1(ByteView mrz) {
  Bytes text(mrz);
  std::erase(text, '\n');
  // Tag 61, length, tag 5F1F, length.
  return Bytes{'\x61', static_cast<char>(text.size() + 3), '\x5F', '\x1F', static_cast<char>(text.size())} +
         text;
}

Bytes HashOfLength(ByteView bytes, size_t length) {
  for (const EVP_MD* algorithm : {EVP_sha1(), EVP_sha224(), EVP_sha256(), EVP_sha384(), EVP_sha512()}) {
    if (static_cast<size_t>(EVP_MD_get_size(algorithm)) != length) continue;
    Bytes hash(length, '\0');
    auto* out = reinterpret_cast<unsigned char*>(hash.data());
    if (EVP_Digest(bytes.data(), bytes.size(), out, nullptr, algorithm, nullptr) == 1) return hash;
  }
  return "";
}

}  // namespace symbolon::documents
