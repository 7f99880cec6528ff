#pragma once
// Checks that a state has certified the signer of a chip or a seal, and has not revoked it. This is the certificate path of
// passive authentication (ICAO Doc 9303-11 section 5.1). No outcome proves a forgery: the verifier may just lack a file.

#include "client/documents/chip/csca_store.h"

namespace symbolon::documents {

struct SignerCheck {
  enum class State : uint8_t {
    kNotRead,        // there is no security object
    kNotChecked,     // its signature fits, and there is no CscaStore
    kTrusted,        // a CSCA has signed the signer's certificate, and both are valid now
    kBadSignature,   // the object was altered
    kNoCertificate,  // the signer's certificate is neither in the object nor in the store
    kUnsupported,    // an algorithm, curve or critical extension is not supported
    kNoCsca,         // no CSCA of the store has signed the signer's certificate
    kOtherCountry,   // the CSCA is not that of the issuing state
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
    kNotChecked,  // no complete revocation list of this CSCA
    kNotRevoked,
    kOutdated,    // the list does not revoke it, but a newer list is due
    kRevoked,     // the signer or its CSCA is revoked
    kUnverified,  // a list that may concern the signer is not proved to be its CSCA's
  };

  State state = State::kNotChecked;
  std::string file;  // the list that decides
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
  std::string document_code{};  // that of a sealed zone, such as "VC"
};

// `store` may be nullptr. `issuing_state` has three letters, or is empty if it is not known.
DocumentSignerCheck CheckDocumentSigner(const pki::Signature& signature, const CscaStore* store,
                                        std::string_view issuing_state, uint64_t now_ms,
                                        const SignerPurpose& purpose = {});

}  // namespace symbolon::documents
