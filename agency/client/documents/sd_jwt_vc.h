#pragma once
// A record as a credential for wallets: SD-JWT VC (draft-ietf-oauth-sd-jwt-vc, RFC 9901). The holder can show each of its
// attributes alone, but cannot hide its expiry, nor whether a marriage has ended.
// docs/specification/documents.md section 2 has the exact form.

#include <absl/status/statusor.h>

#include <cstdint>
#include <optional>
#include <string>

#include "client/documents/issuers.h"
#include "client/documents/json.h"
#include "client/documents/signer.h"
#include "client/documents/status_list.h"
#include "identity/record.h"

namespace symbolon::documents {

inline constexpr char kCredentialTyp[] = "dc+sd-jwt";            // of the token in it
inline constexpr char kHolderNotProved[] = "holder_not_proved";  // the reason of an error

struct Issuance {
  int64_t now_s = 0;  // seconds since 1970
  StatusReference status;
  std::string holder_key =
      {};                    // of the wallet, a JWK or a did:jwk URL; empty: whoever has the file can show it
  bool names_issuer = true;  // by `iss`, beside the certificate. Some wallets refuse one that is no URL
};

// "TOKEN~disclosure~...~", with a disclosure of every attribute. It contains personal data, so the caller wipes it.
// InvalidArgument for a value that is not canonical, or another holder's key than one on P-256.
absl::StatusOr<std::string> IssueSdJwtVc(const identity::Record& record, const DocumentSigner& signer,
                                         const Issuance& issuance);

struct Expectation {
  int64_t now_s = 0;
  const StatusList* status_list = nullptr;  // nullptr: the status is not judged
  // With these, the holder must have signed for this verifier with the key in the credential.
  std::string audience = {};
  std::string nonce = {};
};

struct VerifiedCredential {
  std::string agency;
  const identity::RecordType* type = nullptr;
  Json claims;             // everything that was shown, also iat, exp and so on
  StatusReference status;  // which list to ask for
};

// Errors have the reason. InvalidArgument: it is not genuine, or breaks a rule of the standards. DataLoss: the disclosures are
// not those that were signed. PermissionDenied: the agency may not issue such records. Unimplemented: its type is unknown
// here. FailedPrecondition: it is genuine, but has expired, was revoked or is suspended.
absl::StatusOr<VerifiedCredential> VerifySdJwtVc(ByteView text, const Issuers& issuers,
                                                 const Expectation& expected);

}  // namespace symbolon::documents
