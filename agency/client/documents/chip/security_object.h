#pragma once
// The security object of a passport's chip: the file EF.SOD, in which the state has signed the hashes of the data groups (ICAO
// Doc 9303-10 section 4.6.2). Everything on a chip may be forged.

#include <absl/status/statusor.h>

#include <map>
#include <span>
#include <string>

#include "base/bytes.h"
#include "client/documents/chip/signed_data.h"

namespace symbolon::documents {

inline constexpr size_t kMaxSecurityObjectBytes = 32 << 10;  // real ones have 1 to 5 KiB

struct SecurityObject {
  std::string hash_algorithm;   // a token of the slot hash_algorithm: "sha256"
  std::map<int, Bytes> hashes;  // by the number of the data group, always with data group 1
  Digest hash{};                // SHA-256 of the file, without a reader's padding
  Digest padded_hash{};         // with it, as an office may have computed sod_hash itself
  pki::Signature signature;     // never kAltered; anybody may have made it (see CheckDocumentSigner)
};

// The document signer's certificate is in the object, or among `certificates`. InvalidArgument: the bytes are no security object.
// DataLoss: they are one, but it was altered after it was signed.
absl::StatusOr<SecurityObject> ReadSecurityObject(ByteView ef_sod,
                                                  std::span<const pki::Certificate> certificates = {});

// The slots of a travel document that come from its security object.
inline constexpr std::string_view kChipSlots[] = {"hash_algorithm", "dg1_hash",       "dg2_hash",
                                                  "dg11_hash",      "dg14_hash",      "dg15_hash",
                                                  "sod_hash",       "dsc_fingerprint"};

// Their values, where the object has one.
std::map<std::string, Bytes, std::less<>> SlotValues(const SecurityObject& object);

}  // namespace symbolon::documents
