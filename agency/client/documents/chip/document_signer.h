#pragma once
// Does a state answer for the signer of a security object, and has it not revoked it? This is the certificate path of passive
// authentication (ICAO Doc 9303-11 section 5.1). No outcome proves a forgery: the verifier may just lack a file.

#include "client/documents/chip/csca_store.h"

namespace symbolon::documents {

struct SignerCheck {
  enum class State : uint8_t {
    kNotRead,        // there is no security object
    kNotChecked,     // its signature fits, and there is no CscaStore
    kTrusted,        // a CSCA has signed the signer's certificate, and both are valid now
    kBadSignature,   // the object was altered
    kNoCertificate,  // the signer's certificate is neither in the object nor in the store
    kUnsupported,    // an algorithm, curve or critical extension
    kNoCsca,         // no CSCA of the store has signed the signer's certificate
    kOtherCountry,   // the CSCA is not that of the issuing state
    kOtherPurpose,   // the certificate is not for signing chips
    kExpired,        // the signer's or the CSCA's certificate
    kNotYetValid,    // likewise
    kSigningTime,    // the object says that it was signed when the signer's certificate was not valid
  };
  struct MasterList {
    std::string signer;
    std::optional<uint64_t> signed_at_ms;
    bool anchored = false;  // a CSCA that came in no master list answers for this signer
  };

  State state = State::kNotRead;
  std::string name;    // of the signer, and
  std::string issuer;  // whom its certificate names; both unproved unless `csca_file` is set
  std::optional<uint64_t> signed_at_ms;
  std::optional<uint64_t> valid_until_ms;  // the earlier end of the two certificates
  std::string csca_file;                   // where the CSCA that has signed it is from
  std::string country;                     // of that CSCA: "TH"
  std::optional<MasterList> master_list;   // if that file is one
};

struct RevocationCheck {
  enum class State : uint8_t {
    kNotChecked,  // no complete revocation list of this CSCA
    kNotRevoked,
    kOutdated,    // not revoked by a list whose successor is due
    kRevoked,     // the signer, or its CSCA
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

// `store` may be nullptr. `issuing_state` has three letters, or is empty if it is not known.
DocumentSignerCheck CheckDocumentSigner(const pki::Signature& signature, const CscaStore* store,
                                        std::string_view issuing_state, uint64_t now_ms);

}  // namespace symbolon::documents
