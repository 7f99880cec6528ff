#pragma once
// Loads an office's document signer: the key that signs SD-JWT credentials, seals, status lists and notices. Its files
// are in the folder of the registrar's profile.

#include "client/documents/revoked_signers.h"
#include "client/documents/signer.h"
#include "client/files.h"
#include "client/profile/profile.h"

namespace symbolon::office {

Path SignerCertificate(const ClientProfile& profile);
// Fails with documents::kSignerRevoked once the office has learned of the signer's revocation.
absl::StatusOr<documents::DocumentSigner> LoadSigner(const ClientProfile& profile);
// Returns the revoked document signers that the office knows of.
documents::RevokedSigners RevokedSignersOf(const ClientProfile& profile);

}  // namespace symbolon::office
