#include "client/seals/seal_signer.h"

#include <absl/time/time.h>

#include "client/documents/p256_key.h"
#include "identity/canonical/country.h"

namespace symbolon::seals {
namespace {

using documents::SignerCheck;

// Section 2.4 chooses the hash by the size of the curve.
const EVP_MD* HashForCurve(int bits) {
  return bits <= 224 ? EVP_sha224() : bits <= 256 ? EVP_sha256() : bits <= 384 ? EVP_sha384() : EVP_sha512();
}

SealSigner::Signature CheckSealSignature(X509* certificate, const SealBody& body) {
  EVP_PKEY* const key = X509_get0_pubkey(certificate);
  if (key == nullptr || EVP_PKEY_is_a(key, "EC") != 1) return SealSigner::Signature::kNotChecked;
  const auto fits = [&](const EVP_MD* hash) {
    return documents::VerifyRawEcdsa(key, hash, body.signed_bytes, body.signature);
  };
  if (fits(HashForCurve(EVP_PKEY_get_bits(key)))) return SealSigner::Signature::kValid;
  // Some software uses another hash, or writes the signature in DER. That breaks the rule, but shows no alteration.
  const bool is_der = body.signature.size() > 2 * static_cast<size_t>((EVP_PKEY_get_bits(key) + 7) / 8) &&
                      body.signature.starts_with('\x30');
  return is_der || fits(EVP_sha256()) || fits(EVP_sha384()) || fits(EVP_sha512())
             ? SealSigner::Signature::kNotChecked
             : SealSigner::Signature::kAltered;
}

// The header has only a day, so noon is at most half a day from the true time.
uint64_t SigningTimeOf(const SealHeader& header) {
  absl::CivilHour noon;
  absl::ParseCivilTime(header.signed_on + "T12", &noon);
  return std::max<int64_t>(0, absl::ToUnixMillis(absl::FromCivil(noon, absl::UTCTimeZone())));
}

}  // namespace

std::string StateOf(const SealHeader& header) {
  const identity::Canonical<Bytes> code = identity::CanonicalCountry(header.state);
  return code.ok() ? *code : header.state;
}

SealSigner CheckSealSigner(const SealHeader& header, const SealBody& body, const std::string& document_code,
                           const documents::CscaStore& store, uint64_t now_ms) {
  const auto rank = [](const SealSigner& one) {
    return std::pair(one.signature, one.check.signer.state == SignerCheck::State::kTrusted);
  };
  const std::string country = header.signer.substr(0, 2);
  SealSigner best;
  best.check.signer.state = SignerCheck::State::kNoCertificate;
  for (const auto& certificate : store.FindSigners(country, header.signer.substr(2), header.certificate)) {
    SealSigner one{
        CheckSealSignature(certificate.get(), body),
        CheckDocumentSigner({.signer = certificate, .signed_at_ms = SigningTimeOf(header)}, &store,
                            StateOf(header), now_ms, {documents::SignerPurpose::kSeals, document_code})};
    if (one.signature == SealSigner::Signature::kNotChecked)
      one.check.signer.state = SignerCheck::State::kUnsupported;
    // Anybody can make a certificate with this name, so only the state's own one can show an alteration.
    if (one.signature == SealSigner::Signature::kAltered && one.check.signer.country != country)
      one.signature = SealSigner::Signature::kNotChecked;
    if (rank(one) >= rank(best)) best = std::move(one);
  }
  return best;
}

}  // namespace symbolon::seals
