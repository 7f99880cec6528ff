#pragma once
// Checks that a state has signed a passport's chip, and that the chip belongs to the presented record. An exact copy of a
// chip passes: only active or chip authentication (ICAO Doc 9303-11), which is the reader's work, finds that.

#include "client/documents/chip/chip_contents.h"
#include "client/documents/chip/document_signer.h"
#include "client/documents/chip/portrait.h"
#include "identity/verify_presentation.h"

namespace symbolon::documents {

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
  // One comparison for each of kChipSlots, and for `mrz` if it stands in for dg1_hash.
  std::vector<std::pair<std::string_view, ChipComparison>> attributes;
  ChipComparison data_group_1 = ChipComparison::kNotRead;  // the file itself
  ChipComparison portrait = ChipComparison::kNotRead;      // its hash in the security object
  SignerCheck signer;
  RevocationCheck revocation;
  // These do not depend on a record.
  std::map<int, ChipComparison> data_groups;       // each that was read, against the security object
  ChipComparison zone = ChipComparison::kNotRead;  // the scanned MRZ, compared with the chip
  // The state has signed these data groups, but the reader has not given them. Only 14 and 15 count, whose keys expose a copy.
  std::vector<int> keys_not_given;
  // Set only if data group 2 matches the security object and nothing else differs. It is an error if no picture can be
  // shown.
  std::optional<absl::StatusOr<Portrait>> picture;
};

// Compares every disclosed attribute that the chip has. With `store`, a state must vouch for the signer. InvalidArgument:
// `ef_sod` is not a security object. FailedPrecondition: no attribute is disclosed that ties this chip to the record. With
// data group 2, a state or the record must vouch for the portrait.
absl::StatusOr<ChipCheck> CheckChip(const ChipContents& chip, const identity::PresentationFacts& facts,
                                    const CscaStore* store, uint64_t now_ms);

// Performs passive authentication (Doc 9303-11 section 5.1) without a record: kAccepted only if a state vouches for the
// signer. `zone` is what a reader has seen on the paper, in the form of ReadMrz. InvalidArgument as above.
// FailedPrecondition: there is neither `zone` nor data group 1.
absl::StatusOr<ChipCheck> AuthenticateChip(const ChipContents& chip, const std::optional<Bytes>& zone,
                                           const CscaStore* store, uint64_t now_ms);

}  // namespace symbolon::documents
