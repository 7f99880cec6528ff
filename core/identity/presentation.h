#pragma once
// What a holder shows to a verifier: some attributes of one record with their salts, the hashes that lead
// from them to the record's commitment, and what tells of its attestation. It tells nothing of
// the other attributes, not even whether they are there. Bytes: docs/specification/formats.md section 10.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/bytes.h"
#include "ledger/proofs/attestation_proof.h"
#include "ledger/proofs/statement.h"

namespace symbolon::identity {

// One disclosed slot. Its name is the one that the catalogue has for the batch's record type.
struct Disclosure {
  uint8_t slot = 0;
  Digest salt{};
  std::optional<Bytes> value;  // canonical bytes; nullopt proves that the record has no value here
  bool operator==(const Disclosure&) const = default;
};

struct Presentation {
  std::vector<Disclosure> disclosures;  // 1..32, strictly ascending by slot
  std::vector<Digest> multiproof;       // what else leads to the commitment
  // A statement is small. Without signatures it needs a node, and with them it shows the status. An attestation proof leads to
  // the ledger itself, for courts and audits.
  std::variant<ledger::SignedStatement, ledger::AttestationProof> proof;
};

// The parts must fit their length prefixes.
Bytes EncodePresentation(const Presentation& presentation);
// InvalidArgument unless the bytes are exactly one presentation. Says nothing about truth: see
// verify_presentation.h.
absl::StatusOr<Presentation> DecodePresentation(ByteView bytes);

// The line of a presentation file, without its end.
std::string PresentationLine(const Presentation& presentation);
// The text of a QR code, in the characters of its alphanumeric mode. One code holds a presentation of up
// to 2,858 bytes.
std::string PresentationQrText(const Presentation& presentation);

// Longest text that is looked at: 32 values of the greatest length, and room.
inline constexpr size_t kMaxPresentationText = size_t{3} << 20;
// Reads both, also when an editor or an e-mail has added white space.
absl::StatusOr<Presentation> DecodePresentationText(std::string_view text);

}  // namespace symbolon::identity
