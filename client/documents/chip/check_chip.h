#pragma once
// Is the chip that was just read the one of the record that was presented? An exact copy of a chip passes: only active or chip
// authentication (ICAO Doc 9303-11), which is the reader's work, finds that.

#include "client/documents/chip/document_signer.h"
#include "identity/verify_presentation.h"

namespace symbolon::documents {

struct ChipContents {
  std::optional<Bytes> mrz;     // of data group 1, by ReadMrz
  std::optional<Bytes> ef_sod;  // the security object
};

enum class ChipComparison : uint8_t {
  kSame,
  kDiffers,
  kNotDisclosed,  // the presentation does not show the attribute
  kNotInRecord,   // it shows that the record has none
  kNotRead,       // the part of the chip that has it is missing or altered
};

struct ChipCheck {
  // kAccepted, kDg1Mismatch, kChipSignerRevoked or kChipNotChecked. Only the second says that the chip is wrong.
  ledger::Verdict verdict = ledger::Verdict::kAccepted;
  // For each of kChipSlots; and for `mrz`, if it stands in for dg1_hash.
  std::vector<std::pair<std::string_view, ChipComparison>> attributes;
  ChipComparison data_group_1 = ChipComparison::kNotRead;  // the file itself
  ChipComparison portrait = ChipComparison::kNotRead;  // its hash in the security object; no picture is read
  SignerCheck signer;
  RevocationCheck revocation;
};

// Compares every disclosed attribute that the chip has. With `store`, a state must answer for the signer. InvalidArgument: `ef_sod`
// is something else. FailedPrecondition: no attribute is disclosed that ties this chip to the record.
absl::StatusOr<ChipCheck> CheckChip(const ChipContents& chip, const identity::PresentationFacts& facts,
                                    const CscaStore* store, uint64_t now_ms);

}  // namespace symbolon::documents
