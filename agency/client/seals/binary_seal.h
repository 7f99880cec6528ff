#pragma once
// Reads a binary Visible Digital Seal (ICAO Doc 9303-13), which states print on visas and emergency travel documents as
// a Data Matrix. All functions are pure, and verify nothing.

#include <absl/status/statusor.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "base/bytes.h"

namespace symbolon::seals {

// The largest Data Matrix holds 1,556 bytes, and the largest QR code 2,953.
inline constexpr size_t kMaxSealBytes = 4096;

struct SealHeader {
  int version = 0;            // 3 or 4
  std::string state{};        // as a machine-readable zone writes it, such as "D<<"
  std::string signer{};       // the country and the common name of the signer's certificate, such as "DEVA"
  std::string certificate{};  // the serial number of that certificate, in hexadecimal
  std::string issued{}, signed_on{};  // YYYY-MM-DD
  uint16_t profile = 0;               // identifies the kind of document, such as a visa
};

struct SealBody {
  std::map<uint8_t, Bytes> features{};  // by tag
  Bytes signed_bytes{};
  Bytes signature{};  // ECDSA's r and s, of equal length
};

struct BinarySeal {
  SealHeader header;
  absl::StatusOr<SealBody> body;  // If the body is unreadable, the header still identifies the seal.
};

// Fails with InvalidArgument if the seal is too long, or its header cannot be read. Padding after the signature is
// ignored.
absl::StatusOr<BinarySeal> ReadBinarySeal(ByteView bytes);

// Decodes C40 (section 2.6) into capitals, digits and '<'. Returns nothing for any other bytes.
std::optional<std::string> DecodeC40(ByteView bytes);

}  // namespace symbolon::seals
