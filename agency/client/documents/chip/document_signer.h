#pragma once
// Checks that a state's country signing CA (CSCA) has certified the signer of a passport chip or a seal (a signed
// barcode), and has not revoked the signer. This is the certificate path validation of passive authentication (ICAO Doc
// 9303-11 section 5.1). No outcome proves a forgery, because the verifier may just lack a certificate file.

#include "client/documents/chip/csca_store.h"

namespace symbolon::documents {

struct SignerCheck {
  enum class State : uint8_t {
    kNotRead,        // there is no security object (a chip's signed list of file hashes)
    kNotChecked,     // the security object's signature is valid, but no CscaStore was given
    kTrusted,        // a CSCA has signed the signer's certificate, and both are valid now
    kBadSignature,   // the object was altered
    kNoCertificate,  // the signer's certificate is neither in the object nor in the store
    kUnsupported,    // an algorithm, curve or critical extension is not supported
    kNoCsca,         // no CSCA of the store has signed the signer's certificate
    kOtherCountry,   // the CSCA does not belong to the issuing state
    kOtherPurpose,   // the certificate is not for this SignerPurpose
    kExpired,        // the signer's or the CSCA's certificate has expired
    kNotYetValid,    // one of these certificates is not valid yet
    kSigningTime,    // the object says that it was signed when the signer's certificate was not valid
  };
  struct MasterList {
    std::string signer;
    std::optional<uint64_t> signed_at_ms;
    bool anchored = false;  // a CSCA from outside any master list vouches for this signer
  };

  State state = State::kNotRead;
  std::string name;    // the signer's name; unverified unless `csca_file` is set
  std::string issuer;  // the issuer that its certificate names; unverified unless `csca_file` is set
  std::optional<uint64_t> signed_at_ms;
  std::optional<uint64_t> valid_until_ms;  // the earlier expiry of the two certificates
  std::string csca_file;                   // the file with the CSCA that has certified the signer
  std::string country;                     // that CSCA's country, such as "TH"
  std::optional<MasterList> master_list;   // set if `csca_file` is a master list
};

struct RevocationCheck {
  enum class State : uint8_t {
    kNotChecked,  // the store has no complete revocation list of this CSCA
    kNotRevoked,
    kOutdated,    // the list does not revoke the signer, but is past its next update time
    kRevoked,     // the signer or its CSCA is revoked
    kUnverified,  // a list may cover the signer, but cannot be verified as issued by the signer's CSCA
  };

  State state = State::kNotChecked;
  std::string file;  // the revocation list that determined `state`
  std::optional<uint64_t> issued_at_ms;
  std::optional<uint64_t> revoked_at_ms;
};

struct DocumentSignerCheck {
  SignerCheck signer;
  RevocationCheck revocation;
};

// Says what the signer's certificate must allow.
struct SignerPurpose {
  enum : uint8_t { kChips, kSeals } signs = kChips;
  std::string document_code{};  // for a seal, the document code in its machine-readable zone, such as "VC"
};

// `store` may be nullptr. `issuing_state` has three letters, or is empty if it is not known.
DocumentSignerCheck CheckDocumentSigner(const pki::Signature& signature, const CscaStore* store,
                                        std::string_view issuing_state, uint64_t now_ms,
                                        const SignerPurpose& purpose = {});

}  // namespace symbolon::documents
