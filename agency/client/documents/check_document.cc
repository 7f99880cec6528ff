#include "client/documents/check_document.h"

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/documents/claims.h"
#include "client/documents/foreign.h"
#include "client/documents/jwt.h"
#include "client/documents/sd_jwt.h"
#include "client/documents/sd_jwt_vc.h"
#include "client/documents/vds_nc.h"

namespace symbolon::documents {
namespace {

using identity::PresentationFacts;
using ledger::Verdict;

ByteView WithoutMargin(ByteView text) {
  constexpr std::string_view kMargin = " \t\r\n\xef\xbb\xbf";  // the last three: a byte order mark
  return text.substr(std::min(text.find_first_not_of(kMargin), text.size()));
}

// A token begins with {" in base64url. Those of others may have white space behind the brace, or be in JSON (RFC 9901 section 8).
bool LooksLikeCredential(ByteView text) {
  for (const char* start : {"eyJ", "eyA", "ewo", "ew0"}) {
    if (text.starts_with(start)) return true;
  }
  return text.starts_with('{') && text.find("\"protected\"") != ByteView::npos;
}
bool LooksLikeSeal(ByteView text) {
  return text.starts_with('{') && text.find("\"hdr\"") != ByteView::npos;
}

// Whether nothing is missing. What is not whole was damaged on its way, and says nothing about the person who shows it.
bool IsWhole(ByteView text) {
  if (LooksLikeSeal(text)) return ReadJson(text, "seal").ok();
  const absl::StatusOr<SdJwt> parts = SplitSdJwt(text);
  return parts.ok() && ParseJwt(parts->jwt, kCredentialTyp).ok();
}

PaperReason WhyRefused(ByteView text, const absl::Status& refused) {
  if (ReasonOf(refused) == kHolderNotProved) return PaperReason::kHolderNotProved;
  switch (refused.code()) {  // of VerifySdJwtVc and VerifyVdsNc
    case absl::StatusCode::kFailedPrecondition:
      return PaperReason::kExpired;
    case absl::StatusCode::kUnimplemented:
      return Verdict::kUnknownRecordType;
    case absl::StatusCode::kPermissionDenied:
      return Verdict::kRecordTypeNotAllowed;
    case absl::StatusCode::kUnauthenticated:
      return Verdict::kKeyNotValid;
    case absl::StatusCode::kDataLoss:
      return Verdict::kNotThisRecord;
    default:
      return IsWhole(text) ? PaperReason(Verdict::kBadSignature) : PaperReason::kMalformedPresentation;
  }
}

identity::PresentationResult Refusal(ByteView text, const absl::Status& refused,
                                     const ledger::Registry& registry) {
  if (!absl::IsInvalidArgument(refused) || !IsForeign(text, registry))
    return {WhyRefused(text, refused), std::string(refused.message()), std::nullopt};
  if (const std::string type = ForeignSealType(text); !type.empty())
    return {PaperReason::kSealNotChecked,
            "it is a VDS-NC seal of the type " + type + ", from outside this network", std::nullopt};
  return {Verdict::kWrongNetwork,
          "not a document of this network: its issuer is none of the members known here", std::nullopt};
}

absl::StatusOr<StatusReference> ReadCredential(ByteView text, const Issuers& issuers, int64_t now_s,
                                               const KeyBinding* binding, PresentationFacts& facts) {
  Expectation expected{.now_s = now_s};
  if (binding != nullptr) expected.audience = binding->audience, expected.nonce = binding->nonce;
  // What the holder has signed for another verifier says nothing here.
  const ByteView shown = binding != nullptr ? text : text.substr(0, text.rfind('~') + 1);
  ASSIGN_OR_RETURN(VerifiedCredential credential, VerifySdJwtVc(shown, issuers, expected));
  facts.issuer = credential.agency;
  facts.record_type = credential.type;
  facts.holder_silent = binding == nullptr && credential.claims.contains("cnf");
  ReadClaims(std::move(credential.claims), facts);
  return credential.status;
}

absl::StatusOr<StatusReference> ReadSeal(ByteView text, const Issuers& issuers, int64_t now_s,
                                         const Digest& network, PresentationFacts& facts) {
  ASSIGN_OR_RETURN(const VerifiedSeal seal, VerifyVdsNc(text, issuers, now_s));
  facts.issuer = seal.agency;
  facts.record_type = seal.type;
  facts.attestation_number = AttestationIn(seal, network);
  ReadMessage(seal.message, facts);
  return seal.status;
}

}  // namespace

bool IsDocument(ByteView text) {
  text = WithoutMargin(text);
  return LooksLikeCredential(text) || LooksLikeSeal(text);
}

bool IsCredential(ByteView text) {
  return LooksLikeCredential(WithoutMargin(text));
}

SignedDocument ReadDocument(ByteView text, const ledger::Trust& trust, uint64_t now_ms,
                            const KeyBinding* binding) {
  text = WithoutMargin(text);
  const auto now_s = static_cast<int64_t>(now_ms / 1000);
  SignerNotes notes;
  const Issuers issuers = Issuers(trust).Noting(notes);
  PresentationFacts facts;
  const auto read_at = [&](int64_t time_s) {
    return binding == nullptr && LooksLikeSeal(text) ? ReadSeal(text, issuers, time_s, trust.network(), facts)
                                                     : ReadCredential(text, issuers, time_s, binding, facts);
  };
  absl::StatusOr<StatusReference> reference = read_at(now_s);
  // Only this machine's clock says that it has expired. It may also be altered or revoked, so the other checks must run.
  const bool has_expired = absl::IsFailedPrecondition(reference.status());
  if (has_expired) {
    reference = read_at(0);
    notes.doubt.reset();
  }
  if (!reference.ok()) return {Refusal(text, reference.status(), trust.registry()), {}, std::move(notes)};
  facts.expiry_is_checked = true;
  identity::AddIssuer(trust, facts);
  const PaperReason reason = has_expired ? PaperReason::kExpired : PaperReason::kStatusUnknown;
  return {{reason, "", std::move(facts)}, *reference, std::move(notes)};
}

}  // namespace symbolon::documents
