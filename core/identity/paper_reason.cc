#include "identity/paper_reason.h"

#include <algorithm>
#include <array>

namespace symbolon {
namespace {

constexpr std::array kPaperReasons = std::to_array<PaperReasonInfo>({
    {PaperReason::kMalformedPresentation, "malformed_presentation",
     "This is no presentation, or it was damaged on its way."},
    {PaperReason::kTrustTooOld, "trust_too_old",
     "The record is genuine and was valid, but the trust bundle is too old: get a newer one."},
    {PaperReason::kOtherAttestation, "other_attestation", "The node's proof is about another attestation."},
    {PaperReason::kRevoked, "revoked", "The record is genuine, but its issuer has revoked it."},
    {PaperReason::kSuspended, "suspended", "The record is genuine, but its issuer has suspended it."},
    {PaperReason::kStatusUnknown, "status_unknown", "The record is genuine, but nothing proves its status."},
    {PaperReason::kTooOld, "too_old", "The record is genuine and was valid, but that knowledge is too old."},
    {PaperReason::kNeedsNode, "needs_node",
     "This short code can only be checked with a network: ask online."},
    {PaperReason::kReplaced, "replaced", "This certificate was replaced by a newer one."},
    {PaperReason::kDg1Mismatch, "dg1_mismatch",
     "This chip does not belong to this document, or was altered."},
    {PaperReason::kExpired, "expired", "This document has expired."},
    {PaperReason::kIssuerSuspended, "issuer_suspended",
     "The record is genuine, but the members of the network have suspended its issuer: ask for another "
     "proof."},
    {PaperReason::kChipNotChecked, "chip_not_checked", "The signer of this chip cannot be checked."},
    {PaperReason::kChipSignerRevoked, "chip_signer_revoked",
     "The state has revoked the signer of this chip."},

    {PaperReason::kNumberOnly, "number_only",
     "A valid record has this number, but nothing confirms the rest of the zone."},
    {PaperReason::kPassportExpired, "passport_expired",
     "The zone matches the record of its issuer, but the document has expired."},
    {PaperReason::kNotRegistered, "not_registered",
     "The issuing state has no record of this document. It may not have published it."},
    {PaperReason::kStateNoMember, "state_no_member", "The issuing state is no member of the network."},
    {PaperReason::kOfficeNotAsked, "office_not_asked", "The office of the issuing state could not be asked."},
    {PaperReason::kBadZone, "bad_zone", "This machine-readable zone is incomplete, or was misread."},
    {PaperReason::kOfficesDisagree, "offices_disagree",
     "One office has a valid record of this document, but another has revoked or suspended it."},
    {PaperReason::kChallengeFailed, "challenge_failed",
     "The response is wrong, so this may be a copy of the chip."},
    {PaperReason::kChallengeUnanswered, "challenge_unanswered",
     "Nothing shows that this is the chip itself, and no copy."},
    {PaperReason::kRecordExpired, "record_expired", "The record is genuine, but its last day is over."},
    {PaperReason::kFormerNetwork, "former_network",
     "The record is genuine, but its network has ended: nobody could revoke it there since."},
    {PaperReason::kSignerRevoked, "signer_revoked",
     "The issuer has revoked the key that signs such documents: the holder needs a new one."},
    {PaperReason::kHolderNotProved, "holder_not_proved", "The holder's key has not signed for this check."},
    {PaperReason::kNotAsAsked, "not_as_asked", "The wallet has not shown what was asked for."},
    {PaperReason::kSignerExpired, "signer_expired",
     "The signature is right, but the signer's certificate has ended by this machine's clock."},
    {PaperReason::kReaderFailed, "reader_failed",
     "This machine could not read the picture. That says nothing about the paper."},

    {PaperReason::kSealNotChecked, "seal_not_checked",
     "This seal cannot be checked here. That does not show a forgery."},
    {PaperReason::kOtherDocument, "other_document",
     "This does not belong to the document that was shown with it."},
    {PaperReason::kPassportNeeded, "passport_needed",
     "The paper is genuine, but it counts only with its passport."},
    {PaperReason::kPassportDiffers, "passport_differs",
     "The paper is genuine, but its details differ from this passport's, or are not disclosed."},
    {PaperReason::kNotYetValid, "not_yet_valid", "The visa is genuine, but its first day has not come."},
    {PaperReason::kVisaPassportExpired, "visa_passport_expired",
     "The visa is genuine, but its passport has expired."},
    {PaperReason::kOtherDestination, "other_destination",
     "The visa is genuine, but it may not count in this state."},

    {PaperReason::kExpiryNotDisclosed, "expiry_not_disclosed",
     "The record is genuine, but the paper does not show when it expires."},
    {PaperReason::kEndNotDisclosed, "end_not_disclosed",
     "The record is genuine, but the paper does not show whether the marriage has ended."},
    {PaperReason::kMarriageEnded, "marriage_ended", "The record is genuine, but the marriage has ended."},
    {PaperReason::kIssuerHasLeft, "issuer_has_left",
     "The record is genuine, but its issuer has left the network, and can no longer revoke it."},
});

}  // namespace

std::string_view PaperReason::name() const {
  const auto* const found = std::ranges::find(kPaperReasons, code_, &PaperReasonInfo::code);
  return found == kPaperReasons.end() ? ledger::VerdictName(static_cast<ledger::Verdict>(code_))
                                      : found->name;
}

std::string_view PaperReason::sentence() const {
  const auto* const found = std::ranges::find(kPaperReasons, code_, &PaperReasonInfo::code);
  return found == kPaperReasons.end() ? ledger::VerdictSentence(static_cast<ledger::Verdict>(code_))
                                      : found->sentence;
}

std::span<const PaperReasonInfo> AllPaperReasons() {
  return kPaperReasons;
}

}  // namespace symbolon
