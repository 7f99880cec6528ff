#pragma once
// Prepares a record for export as a signed document, and renews the status lists that verifiers need to check such
// documents.

#include <absl/status/statusor.h>

#include <cstdint>
#include <string>

#include "client/documents/signer.h"
#include "client/documents/status_list.h"
#include "client/documents/vds_nc.h"
#include "client/profile/profile.h"
#include "office/executor/write_queue.h"
#include "office/vault/vault.h"

namespace symbolon::office {

struct DocumentParts {
  identity::Record record;  // personal data
  documents::DocumentSigner signer;
  documents::StatusReference status;
  int64_t now_s = 0;
  std::optional<documents::SealOnLedger> on_ledger{};  // only of an eVisa
};

// Loads the office's document signer. Fails if the office has none, or no address for its status lists.
absl::StatusOr<documents::DocumentSigner> SignerOfDocuments(const ClientProfile& profile);

// Gathers what a document needs. Fails with FailedPrecondition if the office has no address for its lists, or
// the record has expired.
absl::StatusOr<DocumentParts> PartsOfDocument(const ClientProfile& profile, Vault& vault, RecordId id);

// Returns where the ledger has this version, or nothing if the vault's present network has not attested it.
absl::StatusOr<std::optional<documents::SealOnLedger>> PlaceOnLedger(Vault& vault, RecordId id);

// The error message for a suspended visa, which gets no seal (signed QR code). A border post whose status list
// predates this version of the visa would accept the seal, although the version was never valid.
inline constexpr char kSuspendedVisaHasNoSeal[] =
    "This visa is suspended, and gets no seal until it is reinstated.";
absl::StatusOr<bool> IsSuspendedVersion(Vault& vault, RecordId id);

}  // namespace symbolon::office
