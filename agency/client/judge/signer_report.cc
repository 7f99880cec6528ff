#include "client/judge/signer_report.h"

#include "client/time_text.h"

namespace symbolon {

CheckWords WordsFor(documents::SignerCheck::State state) {
  using enum documents::SignerCheck::State;
  switch (state) {
    case kNotChecked:
      return {"not_checked", "not checked without --csca: anybody may have signed"};
    case kTrusted:
      return {"trusted", "certified by a state's CSCA"};
    case kBadSignature:
      return {"bad_signature", "the signature of the security object does not fit"};
    case kNoCertificate:
      return {"no_certificate", "the signer's certificate is neither on the chip nor in --csca"};
    case kUnsupported:
      return {"unsupported", "an algorithm, curve or critical extension is not supported"};
    case kNoCsca:
      return {"no_csca", "no CSCA in --csca has certified the signer"};
    case kOtherCountry:
      return {"other_country", "the signer's CSCA is not that of the issuing state"};
    case kOtherPurpose:
      return {"other_purpose", "the signer's certificate is not for signing chips"};
    case kExpired:
      return {"expired", "the certificate of the signer or of its CSCA has expired"};
    case kNotYetValid:
      return {"not_yet_valid", "the certificate of the signer or of its CSCA is not valid yet"};
    case kSigningTime:
      return {"signing_time", "the signing time is outside the validity of the signer's certificate"};
    case kNotRead:
      break;
  }
  return {"not_read", "not checked without --sod and --csca"};
}

CheckWords WordsFor(documents::RevocationCheck::State state) {
  using enum documents::RevocationCheck::State;
  switch (state) {
    case kNotRevoked:
      return {"not_revoked", "not revoked"};
    case kOutdated:
      return {"outdated", "not revoked, but a newer revocation list is due"};
    case kRevoked:
      return {"revoked", "REVOKED"};
    case kUnverified:
      return {"unverified", "a revocation list cannot be verified as that of the signer's CSCA"};
    case kNotChecked:
      break;
  }
  return {"not_checked", "not checked: no revocation list of the signer's CSCA"};
}

Json SignerJson(const documents::DocumentSignerCheck& check, uint64_t now_ms) {
  const auto add_time = [](Json& to, const char* key, const std::optional<uint64_t>& ms) {
    if (ms) to[key] = TimeText(*ms);
  };
  const auto add_text = [](Json& to, const char* key, const std::string& text) {
    if (!text.empty()) to[key] = text;
  };

  Json signer = {{"state", WordsFor(check.signer.state).code}};
  add_text(signer, "name", check.signer.name);
  add_text(signer, "issuer", check.signer.issuer);
  add_text(signer, "country", check.signer.country);
  add_text(signer, "file", check.signer.csca_file);
  add_time(signer, "signed_at", check.signer.signed_at_ms);
  add_time(signer, "valid_until", check.signer.valid_until_ms);
  if (const auto& list = check.signer.master_list) {
    signer["master_list"] = {{"signer", list->signer}, {"anchored", list->anchored}};
    add_time(signer["master_list"], "signed_at", list->signed_at_ms);
  }

  Json revocation = {{"state", WordsFor(check.revocation.state).code}};
  add_text(revocation, "file", check.revocation.file);
  add_time(revocation, "issued_at", check.revocation.issued_at_ms);
  if (const auto& issued = check.revocation.issued_at_ms)
    revocation["age_seconds"] = (now_ms - std::min(now_ms, *issued)) / 1000;
  add_time(revocation, "revoked_at", check.revocation.revoked_at_ms);

  return {{"signer", signer}, {"revocation", revocation}};
}

}  // namespace symbolon
