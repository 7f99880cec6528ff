#pragma once
// The document signer of an agency: a P-256 key, and a certificate for it from the authority that the network has
// registered for the agency. Others check documents with that authority's certificate alone.

#include <absl/status/statusor.h>

#include <string>

#include "base/bytes.h"
#include "client/documents/issuers.h"
#include "client/documents/p256_key.h"
#include "ledger/members/registry.h"

namespace symbolon::documents {

// A value. Thread-safe.
class DocumentSigner {
 public:
  // Files as `symbolon signer new` writes them. FailedPrecondition when others may read the key, or it is not that of
  // the certificate.
  static absl::StatusOr<DocumentSigner> Load(const std::string& key_file,
                                             const std::string& certificate_file);
  static absl::StatusOr<DocumentSigner> Make(P256Key key, const std::string& certificate_pem);

  const std::string& agency() const { return agency_; }
  const std::string& country() const { return country_; }  // three letters; empty: the certificate names none
  const Bytes& certificate() const { return certificate_; }  // DER
  // ES256: r and s, 64 bytes.
  absl::StatusOr<Bytes> Sign(ByteView message) const { return key_.Sign(message); }

 private:
  explicit DocumentSigner(P256Key key) : key_(std::move(key)) {}

  P256Key key_;
  std::string agency_;
  std::string country_;
  Bytes certificate_;
};

// Who has signed a document, as its certificate says.
struct SignerIdentity {
  std::string agency;
  std::string country;  // three letters, or empty
  P256Key key;
};

// Of a certificate (DER) for signing documents, whoever has issued it.
absl::StatusOr<SignerIdentity> ReadSignerCertificate(ByteView certificate_der);

// Reads the certificate (DER) that came with a document. InvalidArgument unless it is for signing documents, names an
// agency of the registry, was issued by an authority that the agency has or had, and is valid at `now_s` (seconds since 1970).
// Unauthenticated: the stewards have withdrawn that authority, or the agency has revoked the key (kSignerRevoked).
// Wrong dates alone go to Issuers::Tolerate.
absl::StatusOr<SignerIdentity> CheckSignerCertificate(ByteView certificate, const Issuers& issuers,
                                                      int64_t now_s);

// As api::SpkiDigest of a certificate for this key.
absl::StatusOr<Digest> SpkiDigestOf(const P256Key& key);

// Whom a certificate (DER) names, true or not.
enum class NamedInCertificate : uint8_t {
  kUnreadable,
  kAgency,     // of the registry, as its subject
  kAuthority,  // of such an agency, only as its issuer
  kOthers,
};
NamedInCertificate WhoIsNamedIn(ByteView certificate, const ledger::Registry& registry);

}  // namespace symbolon::documents
