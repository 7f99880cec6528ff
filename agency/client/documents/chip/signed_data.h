#pragma once
// CMS SignedData (RFC 5652): the envelope of security objects, master lists and bundles of certificates.

#include <openssl/cms.h>

#include <span>

#include "base/bytes.h"
#include "base/openssl.h"
#include "client/documents/chip/pki.h"

namespace symbolon::documents::pki {

inline constexpr int kMaxSignatures = 4;

struct Signature {
  enum class State : uint8_t {
    kValid,          // the signature verifies, but `signer` may be untrusted
    kAltered,        // the content or the signature is not what was signed
    kNoCertificate,  // the signer's certificate was not found
    kUnsupported,    // the algorithm or key is not supported
  };
  State state = State::kUnsupported;
  Certificate signer;                    // set if `state` is kValid
  std::optional<uint64_t> signed_at_ms;  // as the signer claims
};

class SignedData {
 public:
  // Parses BER or DER. Trailing bytes are refused.
  static std::optional<SignedData> Read(ByteView bytes);

  std::string content_type() const;  // an object identifier in dotted notation
  ByteView content() const;          // valid as long as this object lives
  std::vector<Certificate> certificates() const;
  int signatures() const;

  // Verifies the signatures, and returns the first valid signature, or the first signature if all are invalid. The
  // signer's certificate is looked for in certificates() and in `others`.
  Signature Check(std::span<const Certificate> others);

 private:
  SignedData() = default;

  Owned<CMS_ContentInfo, CMS_ContentInfo_free> cms_;
};

}  // namespace symbolon::documents::pki
