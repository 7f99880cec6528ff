#include "office/signer.h"

#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/documents/list_cache.h"

namespace symbolon::office {

Path SignerCertificate(const ClientProfile& profile) {
  return Path(profile.members_file).replace_filename("signer.crt");
}

documents::RevokedSigners RevokedSignersOf(const ClientProfile& profile) {
  return documents::RevokedSigners(documents::ListsBeside(profile.members_file));
}

absl::StatusOr<documents::DocumentSigner> LoadSigner(const ClientProfile& profile) {
  absl::StatusOr<documents::DocumentSigner> signer = documents::DocumentSigner::Load(
      SignerCertificate(profile).replace_extension(".key"), SignerCertificate(profile));
  if (absl::IsNotFound(signer.status()))
    return Annotate(signer.status(), "the office needs a document signer (symbolon signer new)");
  RETURN_IF_ERROR(signer.status());
  ASSIGN_OR_RETURN(const documents::SignerIdentity own,
                   documents::ReadSignerCertificate(signer->certificate()));
  ASSIGN_OR_RETURN(const Digest key, documents::SpkiDigestOf(own.key));
  ASSIGN_OR_RETURN(const ledger::Trust trust, LoadTrust(profile));
  // Posts refuse a revoked signer themselves, so an unreadable file must not stop the office.
  if (!RevokedSignersOf(profile).Has({own.agency, key}, trust).value_or(false)) return signer;
  return WithReason(
      absl::FailedPreconditionError(
          "the office's document signer was revoked: move signer.key away, and run: symbolon signer new"),
      documents::kSignerRevoked);
}

}  // namespace symbolon::office
