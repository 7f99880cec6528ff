#include "api/revoked_signer.h"

#include <absl/strings/str_split.h>
#include <fmt/format.h>

#include <vector>

#include "api/internal/openssl.h"
#include "base/encoding.h"
#include "base/labels.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"

namespace symbolon::api {
namespace {

using SigningContext = Owned<EVP_MD_CTX, EVP_MD_CTX_free>;

std::string SignedPartOf(const RevokedSigner& signer) {
  return fmt::format("{}:{}:{}", labels::kRevokedSigner, signer.agency, ToHex(signer.key));
}

bool HasSigned(ByteView authority_der, ByteView text, ByteView signature) {
  const absl::StatusOr<internal::X509Ptr> authority = internal::ReadDer(authority_der);
  EVP_PKEY* const key = authority.ok() ? X509_get0_pubkey(authority->get()) : nullptr;
  const SigningContext context(EVP_MD_CTX_new());
  const bool is_good =
      key != nullptr && context &&
      EVP_DigestVerifyInit(context.get(), nullptr, internal::DigestFor(key), nullptr, key) == 1 &&
      EVP_DigestVerify(context.get(), Data(signature), signature.size(), Data(text), text.size()) == 1;
  ERR_clear_error();
  return is_good;
}

}  // namespace

uint64_t RevokedSigner::Number() const {
  const Digest of_agency = Sha256(agency);
  return kFirstRevokedSigner | uint64_t{Reader(View(of_agency), "hash").U32("agency") >> 2} << 32 |
         Reader(View(key), "hash").U32("key");
}

absl::StatusOr<std::string> SignRevokedSigner(const GeneratedAuthority& authority,
                                              const RevokedSigner& signer) {
  ASSIGN_OR_RETURN(const internal::KeyPtr key, internal::ReadPrivateKey(authority.private_key));
  const std::string text = SignedPartOf(signer);
  size_t size = EVP_PKEY_get_size(key.get());
  Bytes signature(size, '\0');
  const SigningContext context(EVP_MD_CTX_new());
  if (!context ||
      EVP_DigestSignInit(context.get(), nullptr, internal::DigestFor(key.get()), nullptr, key.get()) != 1 ||
      EVP_DigestSign(context.get(), reinterpret_cast<unsigned char*>(signature.data()), &size, Data(text),
                     text.size()) != 1) {
    return OpenSslError("signing a revocation");
  }
  return text + ':' + ToBase64(signature.substr(0, size));
}

bool IsRevokedSigner(ByteView entry) {
  return entry.starts_with(labels::kRevokedSigner);
}

std::vector<Bytes> RevokedSignersIn(ByteView page) {
  constexpr size_t kMost = 20'000;
  std::vector<Bytes> entries;
  for (const auto word :
       absl::StrSplit(absl::string_view(page.data(), page.size()), absl::ByAnyChar(" \n"))) {
    if (entries.size() < kMost && IsRevokedSigner({word.data(), word.size()})) entries.emplace_back(word);
  }
  return entries;
}

absl::StatusOr<RevokedSigner> ReadRevokedSigner(ByteView entry, const AgencyAuthorities& authorities) {
  absl::Status malformed = absl::InvalidArgumentError("this is no revocation of a document signer");
  if (entry.size() > kMaxRevokedSignerBytes) return malformed;
  const std::vector<std::string> parts = absl::StrSplit(std::string(entry), ':');
  if (parts.size() != 4 || parts[0] != labels::kRevokedSigner) return malformed;
  const absl::StatusOr<Digest> key = DigestFromHex(parts[2]);
  const absl::StatusOr<Bytes> signature = FromBase64(parts[3]);
  if (!key.ok() || !signature.ok()) return malformed;
  RevokedSigner signer{parts[1], *key};
  for (const AgencyAuthority& authority : authorities.Of(signer.agency)) {
    if (!authority.withdrawn && HasSigned(authority.certificate, SignedPartOf(signer), *signature))
      return signer;
  }
  return absl::InvalidArgumentError("no authority of the signer's agency has signed this revocation");
}

}  // namespace symbolon::api
