// Chapters: a traveller from Thailand shows three attributes at the Philippine desk; then come four forgeries.

#include <fmt/format.h>

#include "app/papers/certificates.h"
#include "base/status_macros.h"
#include "cli/demo/stage.h"
#include "client/files.h"
#include "client/verify/online.h"
#include "identity/present.h"

namespace symbolon::cli {
namespace {

// Two rows of the Thai sample file.
constexpr char kOther[] = "910-2567-00003";
constexpr char kForeign[] = "20239913999000001";  // of the one from Bangladesh
constexpr char kDesk[] = "PHL-PSA";

absl::StatusOr<identity::Presentation> ThreeAttributes(const Stage& stage, const std::string& agency,
                                                       const char* number) {
  ASSIGN_OR_RETURN(const identity::Credential credential, stage.CredentialOf(agency, number));
  const std::vector<std::string> names = {"family_name_latin", "given_name_latin", "birth_date"};
  return identity::Present(credential, names);
}

absl::StatusOr<identity::PresentationResult> AtTheDesk(const Stage& stage,
                                                       const identity::Presentation& presentation) {
  ASSIGN_OR_RETURN(const ClientProfile profile, stage.ProfileOf(kDesk, "verifier"));
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, Connect(profile));
  ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile, *client));
  ASSIGN_OR_RETURN(const CheckedPaper checked,
                   VerifyOnline(presentation, trust, *client, {.now_ms = NowMs(), .linearizable = true}));
  return *checked.result;
}

absl::Status TellForgery(Stage& stage, const std::string& step, const std::string& what, PaperReason expected,
                         const identity::Presentation& forged) {
  ASSIGN_OR_RETURN(const identity::PresentationResult result, AtTheDesk(stage, forged));
  const std::string_view reason = result.reason.name();
  stage.tell.Step(step, result.reason == expected, fmt::format("{}: not verified, {}", what, reason),
                  {{"verified", result.answer() == identity::Answer::kVerified}, {"reason", reason}});
  return absl::OkStatus();
}

}  // namespace

absl::Status TellVerification(Stage& stage) {
  stage.tell.Chapter("A border desk abroad verifies a traveller, and asks its own node over gRPC");
  ASSIGN_OR_RETURN(identity::Presentation presentation, ThreeAttributes(stage, "THA-DOPA", kTraveller));
  const Path file = stage.work / "traveller.presentation";
  RETURN_IF_ERROR(WritePresentationFile(file.string(), presentation));
  ASSIGN_OR_RETURN(identity::Presentation shown, ReadPresentationFile(file.string()));
  ASSIGN_OR_RETURN(identity::PresentationResult result, AtTheDesk(stage, shown));
  const std::string_view reason = result.reason.name();
  if (result.answer() != identity::Answer::kVerified) {
    stage.tell.Step("verify", false, fmt::format("the Thai birth credential does not verify: {}", reason),
                    {{"reason", reason}});
    return absl::OkStatus();
  }
  stage.tell.Step("verify", result.facts->attributes.size() == 3 && result.facts->issuer == "THA-DOPA",
                  fmt::format("{} verifies a birth record of {}: {} attributes disclosed, 29 not", kDesk,
                              result.facts->issuer, result.facts->attributes.size()),
                  {{"verified", true},
                   {"disclosed", result.facts->attributes.size()},
                   {"issuer", result.facts->issuer},
                   {"attestation_number", *result.facts->attestation_number}});
  return absl::OkStatus();
}

absl::Status TellCertificate(Stage& stage) {
  stage.tell.Chapter("The parents get a certificate on paper. Its code can be checked offline");
  const app::PrintCertificates print{
      .words = {kTraveller}, .out = stage.certificate.c_str(), .language = "th"};
  ASSIGN_OR_RETURN(const auto printed, stage.Call("THA-DOPA", print));
  const std::string place =
      stage.keeps_certificate ? ": " + printed.file : " (keep it with --certificate FILE)";
  stage.tell.Step("certificate", printed.offline, "THA-DOPA prints a birth certificate" + place,
                  {{"file", printed.file}, {"offline", printed.offline}});
  return absl::OkStatus();
}

absl::Status TellTampering(Stage& stage) {
  using ledger::Verdict;
  stage.tell.Chapter("What is changed does not verify, and the desk is told why");
  ASSIGN_OR_RETURN(const identity::Presentation good, ThreeAttributes(stage, "THA-DOPA", kTraveller));
  ASSIGN_OR_RETURN(const identity::Presentation other, ThreeAttributes(stage, "THA-DOPA", kOther));
  ASSIGN_OR_RETURN(const identity::Presentation foreign, ThreeAttributes(stage, "BGD-ORG", kForeign));

  identity::Presentation forged = good;
  forged.disclosures[2].value = "1990-01-01";
  RETURN_IF_ERROR(
      TellForgery(stage, "tamper_value", "a changed birth date", Verdict::kNotThisRecord, forged));

  forged = good;
  forged.disclosures[0].salt = other.disclosures[0].salt;
  RETURN_IF_ERROR(TellForgery(stage, "tamper_salt", "a foreign salt", Verdict::kNotThisRecord, forged));

  forged = good;
  forged.proof = foreign.proof;
  RETURN_IF_ERROR(TellForgery(stage, "tamper_receipt", "a swapped receipt", Verdict::kNotThisRecord, forged));

  forged = good;
  forged.multiproof.push_back(forged.multiproof.front());
  return TellForgery(stage, "tamper_proof", "a proof with a hash too many", Verdict::kExtraHash, forged);
}

}  // namespace symbolon::cli
