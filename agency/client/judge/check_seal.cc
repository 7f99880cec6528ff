#include "client/judge/check_seal.h"

#include <absl/strings/ascii.h>
#include <absl/strings/match.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/judge/signer_report.h"
#include "client/passports/passport.h"
#include "client/scans/scan.h"
#include "client/seals/seal_signer.h"
#include "client/time_text.h"
#include "identity/travel_documents.h"

namespace symbolon::seals {
namespace {

using identity::PresentationResult;
using ledger::Verdict;

PresentationResult SealVerdict(PaperReason reason, std::string part = "") {
  return {reason, std::move(part), std::nullopt};
}

bool IsDatastructureForBarcode(std::string_view text) {
  const std::string start = absl::AsciiStrToUpper(std::string(text.substr(0, 4)));
  return text.size() > 12 && (start == "RDB1" || start == "NDB1" || start == "IDB1") &&
         std::ranges::all_of(text, absl::ascii_isalnum);
}

std::string HexDigitsIn(std::string_view text) {
  std::string digits = absl::AsciiStrToLower(std::string(text));
  std::erase_if(digits, absl::ascii_isspace);
  return digits;
}

Json HeaderJson(const SealHeader& header) {
  return {{"version", header.version},
          {"state", StateOf(header)},
          {"signer", header.signer},
          {"certificate", header.certificate},
          {"issued", header.issued},
          {"signed", header.signed_on},
          {"profile", fmt::format("{:04x}", header.profile)}};
}

PresentationResult JudgeSigner(const SealHeader& header, const SealSigner& found) {
  using Signer = documents::SignerCheck::State;
  using Revocation = documents::RevocationCheck::State;
  const auto& [signer, revocation] = found.check;
  if (found.signature == SealSigner::Signature::kAltered)
    return SealVerdict(Verdict::kBadSignature, "the seal was altered");
  if (found.signature == SealSigner::Signature::kValid && revocation.state == Revocation::kRevoked)
    return SealVerdict(PaperReason::kSignerRevoked);
  if (signer.state == Signer::kNoCertificate)
    return SealVerdict(
        PaperReason::kSealNotChecked,
        fmt::format("--csca lacks the certificate {} of the signer {}", header.certificate, header.signer));
  if (signer.state == Signer::kOtherPurpose)
    return SealVerdict(PaperReason::kSealNotChecked, "the signer's certificate is not for such seals");
  if (signer.state != Signer::kTrusted)
    return SealVerdict(PaperReason::kSealNotChecked, WordsFor(signer.state).text);
  if (found.signature != SealSigner::Signature::kValid)
    return SealVerdict(PaperReason::kSealNotChecked, WordsFor(Signer::kOtherCountry).text);
  if (revocation.state == Revocation::kUnverified)
    return SealVerdict(PaperReason::kSealNotChecked, WordsFor(revocation.state).text);
  return SealVerdict(PaperReason::kStatusUnknown,
                     "the seal is genuine, but the state may have revoked the document since");
}

// A visa's own zone begins with V. An emergency document is itself the passport.
absl::Status SortZones(const std::string& text, int this_year, CheckedSeal& seal) {
  for (const std::string& lines : passports::SplitZones(text)) {
    ASSIGN_OR_RETURN(passports::Zone zone, passports::ReadZone(lines, this_year));
    auto& place = seal.document->visa && zone.kind != identity::kVisaKind ? seal.passport : seal.printed;
    if (place && place->mrz != zone.mrz)
      return absl::InvalidArgumentError("give only one passport and one visa");
    place = std::move(zone);
  }
  return absl::OkStatus();
}

VerdictPart JudgeVisa(const CheckedSeal& seal) {
  const auto& [zone, terms] = *seal.document;
  // A sticker may count for a whole area, as Schengen visas do, so its other findings say more.
  if (seal.kind == "evisa" && !seal.not_for.empty())
    return {PaperReason::kOtherDestination, "it is a visa for " + zone.issuing_state};
  if (seal.day < terms->valid_from)
    return {PaperReason::kNotYetValid, "its first day is " + terms->valid_from};
  if (const std::string issued = seal.about.value(Json::json_pointer("/header/issued"), "");
      seal.day < issued)
    return {PaperReason::kNotYetValid, "it was issued on " + issued};
  if (!seal.passport) return {PaperReason::kPassportNeeded};
  if (seal.passport->expiry_date < seal.day)
    return {PaperReason::kVisaPassportExpired, "its last day was " + seal.passport->expiry_date,
            VerdictPart::kLeading, VerdictPart::kPassport};
  if (seal.differences.doubtful.empty()) return {PaperReason::kAccepted};
  return {PaperReason::kPassportDiffers, fmt::to_string(fmt::join(seal.differences.doubtful, ", ")),
          VerdictPart::kLeading, VerdictPart::kComparison};
}

}  // namespace

bool IsIcaoSeal(std::string_view text) {
  // A passport's number may begin with DC02, too.
  constexpr size_t kShortestHeaderInHex = 36, kSampledLength = 4 * kShortestHeaderInHex;
  if (text.empty() || !absl::ascii_isxdigit(text[0])) return IsDatastructureForBarcode(text);
  const std::string start = HexDigitsIn(text.substr(0, kSampledLength)).substr(0, kShortestHeaderInHex);
  return start.size() == kShortestHeaderInHex && HasStartOfBinarySeal(FromHex(start).value_or(""));
}

absl::StatusOr<PresentationResult> AuthenticateSeal(
    std::string_view text, const absl::StatusOr<const documents::CscaStore*>& signers, uint64_t now_ms,
    CheckedSeal& seal) {
  seal.kind = "other";
  if (IsDatastructureForBarcode(text))
    return SealVerdict(PaperReason::kSealNotChecked, "it is an ICAO Datastructure for Barcode (IDB)");
  const absl::StatusOr<Bytes> bytes = FromHex(HexDigitsIn(text));
  const absl::StatusOr<BinarySeal> read = bytes.ok() ? ReadBinarySeal(*bytes) : bytes.status();
  if (!read.ok())
    return SealVerdict(PaperReason::kMalformedPresentation, std::string(read.status().message()));
  const auto& [header, body] = *read;
  seal.about["header"] = HeaderJson(header);
  if (header.profile == kVisaProfile) seal.kind = "visa";
  if (header.profile == kEmergencyProfile) seal.kind = "emergency";
  PresentationResult of_other_kind = SealVerdict(
      PaperReason::kSealNotChecked, fmt::format("it is a Visible Digital Seal of {} with the profile {:04X}, "
                                                "which is neither ICAO's visa nor its emergency document",
                                                StateOf(header), header.profile));
  if (!body.ok())
    return seal.kind == "other"
               ? of_other_kind
               : SealVerdict(PaperReason::kMalformedPresentation, std::string(body.status().message()));

  const auto document = ReadSealedDocument(header.profile, *body, std::stoi(TimeText(now_ms)));
  ASSIGN_OR_RETURN(const documents::CscaStore* const store, signers);
  const SealSigner signer =
      CheckSealSigner(header, *body, document.ok() ? document->zone.document_code : "", *store, now_ms);
  constexpr const char* kSignatures[] = {"not_checked", "altered", "valid"};
  seal.about["signature"] = kSignatures[static_cast<size_t>(signer.signature)];
  seal.about.update(SignerJson(signer.check, now_ms));
  if (seal.kind == "other") return of_other_kind;
  PresentationResult verdict = JudgeSigner(header, signer);
  if (verdict.reason != PaperReason::kStatusUnknown) return verdict;
  if (!document.ok())
    return SealVerdict(PaperReason::kSealNotChecked, std::string(document.status().message()));
  if (document->zone.issuing_state != StateOf(header))
    return SealVerdict(PaperReason::kSealNotChecked, "its zone names another state than its signer's");
  seal.document = *document;
  return verdict;
}

VerdictPart JudgeTerms(const SealOptions& options, uint64_t now_ms, const std::string& today,
                       CheckedSeal& seal) {
  const SealedDocument& document = *seal.document;
  seal.day = options.day.empty() ? today : options.day;
  if (const absl::Status read = SortZones(options.zones, std::stoi(TimeText(now_ms)), seal); !read.ok()) {
    seal.passport = seal.printed = std::nullopt;
    // A sticker has a zone of its own, which may be the misread one.
    return {PaperReason::kBadZone, std::string(read.message()), VerdictPart::kLeading,
            seal.kind == "evisa" ? VerdictPart::kPassport : VerdictPart::kComparison};
  }
  if (seal.passport) seal.differences = CompareWithPassport(document, *seal.passport);
  if (seal.printed && !HasPrintedZone(document, *seal.printed)) seal.differences.decisive.emplace_back("mrz");
  if (!seal.differences.decisive.empty())
    return {PaperReason::kOtherDocument,
            fmt::format("it has another {}", fmt::join(seal.differences.decisive, ", ")),
            VerdictPart::kLeading, VerdictPart::kComparison};
  if (document.zone.expiry_date < seal.day)
    return {PaperReason::kRecordExpired, "its last day was " + document.zone.expiry_date};
  return document.visa ? JudgeVisa(seal) : VerdictPart{PaperReason::kAccepted};
}

absl::Status RefuseOptionsOfVisa(const SealOptions& asked, bool compares_holder, bool is_zone) {
  const bool has_only_passport = asked.destination.empty() && asked.day.empty();
  if (has_only_passport && (asked.zones.empty() || (compares_holder && !is_zone))) return absl::OkStatus();
  const std::string advice = is_zone             ? "check it without a passport, a day and a destination"
                             : has_only_passport ? "to compare a certificate with its holder's passport, add "
                                                   "--compare-holder, or set compare_holder in a call"
                                                 : "check it without a day of arrival and a destination";
  return WithReason(absl::InvalidArgumentError("this is no visa's seal: " + advice), "no_visa");
}

Json SealJson(const CheckedSeal& seal) {
  Json json = {{"kind", seal.kind}, {"genuine", seal.document.has_value()}};
  json.update(seal.about);
  if (!seal.document) return json;
  json.update({{"document", passports::ZoneJson(seal.document->zone)},
               {"on", seal.day},
               {"differences", seal.differences.decisive},
               {"printed_zone_compared", seal.printed.has_value()}});
  for (const std::string_view name : seal.differences.doubtful) json["differences"].push_back(name);
  if (seal.passport) json["passport"] = passports::ZoneJson(*seal.passport);
  if (!seal.not_for.empty()) json["not_for"] = seal.not_for;
  if (!seal.document->visa) return json;
  const VisaTerms& terms = *seal.document->visa;
  json["terms"] = {{"passport_number", terms.passport_number},
                   {"passport_state", terms.passport_state},
                   {"valid_from", terms.valid_from},
                   {"entries", terms.entries ? Json(*terms.entries) : Json()},
                   {"stay",
                    {{"kind", terms.stay.kind},
                     {"days", terms.stay.days},
                     {"months", terms.stay.months},
                     {"years", terms.stay.years}}}};
  if (!terms.category.empty()) json["terms"]["category"] = terms.category;
  json["passport_reason"] = seal.passport_check ? seal.passport_check->reason.name() : "unchecked";
  return json;
}

}  // namespace symbolon::seals
