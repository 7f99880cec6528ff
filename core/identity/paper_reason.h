#pragma once
// Every reason for the verdict on a paper. Numbers and names are stable, and docs/specification/verdicts.md lists them.

#include <cstdint>
#include <span>
#include <string_view>

#include "ledger/state/verdict.h"

namespace symbolon {

// A reason is either about the paper itself, or the ledger's verdict on the paper's proof.
class PaperReason {
 public:
  enum Code : uint16_t {
    kAccepted = 0,

    // A presentation.
    kMalformedPresentation = 240,
    kTrustTooOld = 241,
    kOtherAttestation = 243,
    kRevoked = 244,
    kSuspended = 245,
    kStatusUnknown = 246,
    kTooOld = 247,
    kNeedsNode = 248,
    kReplaced = 249,
    kDg1Mismatch = 250,
    kExpired = 251,
    kIssuerSuspended = 252,
    kChipNotChecked = 253,
    kChipSignerRevoked = 254,

    // A machine-readable zone.
    kNumberOnly = 255,
    kPassportExpired = 256,
    kNotRegistered = 257,
    kStateNoMember = 258,
    kOfficeNotAsked = 259,
    kBadZone = 260,
    kOfficesDisagree = 261,

    // A chip's response to a challenge.
    kChallengeFailed = 262,
    kChallengeUnanswered = 263,

    kRecordExpired = 270,
    kFormerNetwork = 271,
    kSignerRevoked = 272,

    // The answer of a wallet.
    kHolderNotProved = 273,
    kNotAsAsked = 274,

    kSignerExpired = 275,
    kReaderFailed = 276,

    // A visa, or another state's seal.
    kSealNotChecked = 280,
    kOtherDocument = 281,
    kPassportNeeded = 282,
    kPassportDiffers = 283,
    kNotYetValid = 284,
    kVisaPassportExpired = 285,
    kOtherDestination = 286,

    // A genuine paper that has ended, or may have.
    kExpiryNotDisclosed = 290,
    kEndNotDisclosed = 291,
    kMarriageEnded = 292,
    kIssuerHasLeft = 293,
  };

  constexpr PaperReason(Code code) : code_(code) {}  // NOLINT(google-explicit-constructor)
  // NOLINTNEXTLINE(google-explicit-constructor, clang-analyzer-optin.core.EnumCastOutOfRange)
  constexpr PaperReason(ledger::Verdict of_proof) : code_(static_cast<Code>(of_proof)) {}

  // The ledger's verdicts keep their numbers, which no constant above has.
  constexpr Code code() const { return code_; }
  bool operator==(const PaperReason&) const = default;

  // These return the name in snake_case, and what is wrong in a sentence for a person.
  std::string_view name() const;
  std::string_view sentence() const;

 private:
  Code code_;
};

struct PaperReasonInfo {
  PaperReason::Code code;
  std::string_view name, sentence;
};
// Returns the reasons about papers themselves, ascending by number.
std::span<const PaperReasonInfo> AllPaperReasons();

}  // namespace symbolon
