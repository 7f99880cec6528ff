#pragma once
// Checks that a state has signed a passport's chip, and that the chip belongs to the presented record. A copy of a
// chip passes these checks. It is detected only if the caller has challenged the chip (ChipContents::challenge).

#include "client/documents/chip/chip_contents.h"
#include "client/documents/chip/document_signer.h"
#include "client/documents/chip/portrait.h"
#include "identity/verify_presentation.h"

namespace symbolon::documents {

enum class ChipComparison : uint8_t {
  kSame,
  kDiffers,
  kNotDisclosed,  // the holder has not disclosed the attribute
  kNotInRecord,   // the holder has shown that the record lacks the attribute
  kNotRead,       // the chip file with the attribute is missing or altered
};

// Says whether the chip itself has answered the caller's challenge.
struct CopyCheck {
  enum class State : uint8_t {
    kNotAsked,
    kUnconfirmed,  // Neither a state nor the record vouches for the chip's key, or for its lack of one.
    kAnswered,
    kFailed,
    kWithheld,     // The response, or a file that is needed to verify it, is missing.
    kNotPossible,  // The chip has no key, or none that can be used.
  };
  State state = State::kNotAsked;
  std::string why = {};  // The last three states are explained here.
};

struct ChipCheck {
  // The verdict on the files, without `copy`: kAccepted, kDg1Mismatch, kOtherDocument, kChipSignerRevoked or
  // kChipNotChecked. Only kDg1Mismatch and kOtherDocument mean that the files are wrong.
  PaperReason verdict = PaperReason::kAccepted;
  // One comparison for each record attribute that comes from the security object (kChipSlots), and for the attribute
  // `mrz` if it is compared instead of `dg1_hash`.
  std::vector<std::pair<std::string_view, ChipComparison>> attributes;
  ChipComparison data_group_1 = ChipComparison::kNotRead;  // compares the content of data group 1
  ChipComparison portrait = ChipComparison::kNotRead;  // compares the portrait's hash in the security object
  SignerCheck signer;
  RevocationCheck revocation;

  // The fields below do not depend on a record.

  // Compares each supplied data group, by its number, with the hash in the security object (the chip's signed list of
  // hashes).
  std::map<int, ChipComparison> data_groups;
  ChipComparison zone = ChipComparison::kNotRead;  // the scanned MRZ, compared with the chip
  // Which of the data groups 14 and 15 the state has signed, but the reader has not supplied. They hold the keys for
  // detecting a clone.
  std::vector<int> keys_not_given;
  CopyCheck copy;
  // The portrait, or an error if it cannot be displayed. Set only if data group 2 matches the security object and
  // nothing else differs.
  std::optional<absl::StatusOr<Portrait>> picture;
};

// Compares the chip with every disclosed attribute that it also holds. If `store` is given, a state must have certified
// the signer. If data group 2 is given, a state's signature or the record must authenticate the portrait. Fails with
// InvalidArgument if `chip.ef_sod` is not a security object, and with FailedPrecondition if no disclosed attribute ties
// the chip to the record.
absl::StatusOr<ChipCheck> CheckChip(const ChipContents& chip, const identity::PresentationFacts& facts,
                                    const CscaStore* store, uint64_t now_ms);

// Performs passive authentication (Doc 9303-11 section 5.1) without a record. The verdict is kAccepted only if a state
// has certified the signer. `zone` is the printed machine-readable zone, as ReadMrz returns it. Fails with
// InvalidArgument if `chip.ef_sod` is not a security object, and with FailedPrecondition if both `zone` and data group
// 1 are missing.
absl::StatusOr<ChipCheck> AuthenticateChip(const ChipContents& chip, const std::optional<Bytes>& zone,
                                           const CscaStore* store, uint64_t now_ms);

}  // namespace symbolon::documents
