#include "office/wallet/documents.h"

#include <utility>

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/documents/claims.h"
#include "client/files.h"
#include "office/executor/publish_lists.h"

namespace symbolon::office {

absl::StatusOr<documents::DocumentSigner> SignerOfDocuments(const ClientProfile& profile) {
  if (profile.status_lists_url.empty()) {
    return absl::FailedPreconditionError(
        "the profile needs `status_lists`, where others learn whether a document is still valid");
  }
  return LoadSigner(profile);
}

absl::StatusOr<bool> IsSuspendedVersion(Vault& vault, RecordId id) {
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
  return vault.records().IsSuspended(version.attestation);
}

absl::StatusOr<std::optional<documents::SealOnLedger>> PlaceOnLedger(Vault& vault, RecordId id) {
  ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
  ASSIGN_OR_RETURN(const std::optional<Digest> network, vault.network().Network());
  if (!network || !version.attestation || version.attestation->value() >= kOfPredecessor) return std::nullopt;
  return documents::SealOnLedger{*network, version.attestation->value()};
}

absl::StatusOr<DocumentParts> PartsOfDocument(const ClientProfile& profile, Vault& vault, RecordId id) {
  ASSIGN_OR_RETURN(HeldRecord held, vault.records().Record(id));
  std::optional<documents::SealOnLedger> on_ledger;
  if (IsEvisa(*held.record.type)) {
    ASSIGN_OR_RETURN(on_ledger, PlaceOnLedger(vault, id));
    RETURN_IF_ERROR(vault.records().SettledRecord(id).status());
    ASSIGN_OR_RETURN(const bool is_suspended, IsSuspendedVersion(vault, id));
    if (is_suspended)
      return WithReason(absl::FailedPreconditionError(kSuspendedVisaHasNoSeal), "record_not_valid");
  }
  const auto now_s = static_cast<int64_t>(NowMs() / 1000);
  if (documents::ExpiryOf(held.record).value_or(INT64_MAX) <= now_s)
    return absl::FailedPreconditionError(
        "this document has expired, so nobody would accept it in another form");
  ASSIGN_OR_RETURN(documents::DocumentSigner signer, SignerOfDocuments(profile));
  return DocumentParts{std::move(held.record), std::move(signer), StatusOfRecord(vault, id, ListsOf(profile)),
                       now_s, on_ledger};
}

}  // namespace symbolon::office
