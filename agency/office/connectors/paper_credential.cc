#include "office/connectors/paper_credential.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "base/error_reason.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "client/documents/claims.h"
#include "client/documents/jwt.h"
#include "client/documents/sd_jwt.h"
#include "client/documents/sd_jwt_vc.h"
#include "identity/canonical/register_number.h"
#include "identity/canonical/value.h"
#include "office/executor/publish_lists.h"
#include "office/vault/log/office_log.h"

namespace symbolon::office {
namespace {

constexpr int kMaxWrongRequests = 10;

// Of the certificate, by their names in the request.
constexpr std::pair<const char*, const char*> kShownOnPaper[] = {
    {"fn", "family_name"}, {"gn", "given_name"}, {"dob", "birth_date"}, {"rn", "registration_number"}};

// Every user of OpenCRVS has a token, so whoever asks must know already what the credential will say. And after a correction
// the certificate may be newer than the vault. The request has the first given name only.
bool IsAsPrinted(const identity::Record& record, const documents::Json& subject) {
  for (const auto& [printed, attribute] : kShownOnPaper) {
    const std::string* text = documents::FindString(subject, printed);
    const identity::Slot& slot = *identity::FindSlot(*record.type, attribute);
    const auto value = identity::CanonicalValue(slot, text != nullptr ? *text : "");
    if (!value.ok()) return false;
    const ByteView has = record.Get(attribute);
    const bool is_first_name = attribute == std::string_view("given_name") && has.starts_with(*value + " ");
    if (has != *value && !is_first_name) return false;
  }
  return true;
}

// As IssueSdJwtVc, but with digests of the printed claims only. Those of the others would take 1,000 bytes, for claims that nobody
// can ever show.
absl::StatusOr<std::string> SignPrintedClaims(const identity::Record& record,
                                              const documents::DocumentSigner& signer,
                                              const documents::StatusReference& status, int64_t now_s) {
  std::string disclosures;
  const WipeOnExit wipe(disclosures);
  std::vector<std::string> digests;
  for (const auto& [printed, attribute] : kShownOnPaper) {
    const identity::Slot& slot = *identity::FindSlot(*record.type, attribute);
    ASSIGN_OR_RETURN(const std::optional<documents::Json> value, documents::ClaimValue(record, slot));
    if (!value) continue;
    const std::string disclosure = documents::MakeDisclosure(documents::ClaimName(slot), *value);
    digests.push_back(documents::DisclosureDigest(disclosure));
    disclosures += disclosure + "~";
  }
  std::ranges::sort(digests);
  ASSIGN_OR_RETURN(const std::string token,
                   documents::SignJwt(signer, documents::kCredentialTyp,
                                      {{"iss", signer.agency()},
                                       {"iat", documents::IssueTimeOf(now_s)},
                                       {"vct", documents::CredentialType(*record.type)},
                                       {"status", documents::StatusClaim(status)},
                                       {"_sd_alg", "sha-256"},
                                       {"_sd", digests}}));
  return token + "~" + disclosures;
}

}  // namespace

absl::StatusOr<std::string> IssueForPaper(Vault& vault, const documents::DocumentSigner& signer,
                                          const OfficeLists& status_lists, const documents::Json& request,
                                          int64_t now_s, WrongRequests& wrong,
                                          const std::function<absl::Status(RecordId)>& view) {
  const documents::Json* data = documents::FindObject(request, "credentialData");
  const documents::Json* subject =
      data != nullptr ? documents::FindObject(*data, "credentialSubject") : nullptr;
  const std::string* text = subject != nullptr ? documents::FindString(*subject, "rn") : nullptr;
  const auto number = identity::RegisterNumberInParts(text != nullptr ? *text : "");
  if (!number.ok())
    return absl::InvalidArgumentError("the request has no registration number (credentialSubject.rn)");
  const absl::Status not_yet = absl::UnavailableError(
      "this record is still on its way to the ledger: print the certificate again in a minute. If that does "
      "not "
      "help, the page of `symbolon office` says why");
  const absl::Status revoked =
      absl::FailedPreconditionError("this record was revoked, so it gets no certificate");
  const identity::RecordType& birth = *identity::FindRecordType("birth");
  ASSIGN_OR_RETURN(const InRegister in_register, vault.register_notes().StandingInRegister(birth, *number));
  if (in_register != InRegister::kValid) return revoked;
  ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault.search().Newest(birth, *number));
  if (!id) return not_yet;
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(*id));
  if (version.erased) return revoked;
  if (!version.attestation) return not_yet;
  if (const auto before = wrong.find(*id); before != wrong.end() && before->second >= kMaxWrongRequests)
    return WithReason(
        absl::ResourceExhaustedError(
            "too many requests for this record had other names or dates than the record: try again tomorrow"),
        kTooManyWrongRequests);
  ASSIGN_OR_RETURN(const HeldRecord held, vault.records().Record(*id));
  if (!MaySee(vault.log().actor(), held)) return not_yet;
  if (!IsAsPrinted(held.record, *subject)) {
    ++wrong[*id];
    return not_yet;
  }
  if (version.standing != Standing::kValid) return revoked;
  ASSIGN_OR_RETURN(const bool suspended, vault.records().IsSuspended(version.attestation));
  if (suspended) return absl::FailedPreconditionError("this record is suspended, so it gets no certificate");
  RETURN_IF_ERROR(view(*id));

  ASSIGN_OR_RETURN(std::string credential,
                   SignPrintedClaims(held.record, signer, StatusOfRecord(vault, *id, status_lists), now_s));
  if (credential.size() <= kMaxPaperBytes) {
    RETURN_IF_ERROR(vault.log().Note({Act::kPrint, IdRanges::Span(*id, 1), "sd-jwt"}));
    return credential;
  }
  const WipeOnExit wipe(credential);
  return absl::OutOfRangeError(fmt::format(
      "the credential has {} bytes, and a QR code holds {}: print this certificate without the code. The "
      "signer's certificate has {} bytes and `status_lists` {}; shorter ones leave more room for names",
      credential.size(), kMaxPaperBytes, signer.certificate().size(), status_lists.url.size()));
}

}  // namespace symbolon::office
