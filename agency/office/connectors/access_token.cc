#include "office/connectors/access_token.h"

#include <fmt/format.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>

#include <algorithm>

#include "base/openssl.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "client/documents/jwt.h"
#include "files/atomic_file.h"
#include "files/key_file.h"

namespace symbolon::office {
namespace {

constexpr std::string_view kBearer = "Bearer ";
constexpr char kAuthService[] = "opencrvs:auth-service";
constexpr char kCountryConfiguration[] = "opencrvs:countryconfig-user";
constexpr int kLeastRsaBits = 2048;
constexpr int64_t kClockSkewS = 60;
constexpr size_t kShortestSecret = 32, kLargestSecretFile = 4 << 10;

absl::Status TokenRefused(const char* why) {
  return absl::UnauthenticatedError(std::string("access token: ") + why);
}

// One text, or a list with it.
bool IsFor(const documents::Json& claims, std::string_view audience) {
  const auto aud = claims.is_object() ? claims.find("aud") : claims.end();
  if (aud == claims.end()) return false;
  return aud->is_array() ? std::find(aud->begin(), aud->end(), audience) != aud->end() : *aud == audience;
}

}  // namespace

absl::StatusOr<AuthKey> AuthKey::Parse(const std::string& pem) {
  const Owned<BIO, BIO_free_all> bio(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  std::shared_ptr<EVP_PKEY> key(bio ? PEM_read_bio_PUBKEY(bio.get(), nullptr, nullptr, nullptr) : nullptr,
                                EVP_PKEY_free);
  ERR_clear_error();
  if (!key || EVP_PKEY_is_a(key.get(), "RSA") != 1 || EVP_PKEY_get_bits(key.get()) < kLeastRsaBits)
    return absl::InvalidArgumentError("not the public key of OpenCRVS's auth service (RSA, in PEM form)");
  return AuthKey(std::move(key));
}

bool AuthKey::Verify(ByteView message, ByteView signature) const {
  const Owned<EVP_MD_CTX, EVP_MD_CTX_free> context(EVP_MD_CTX_new());
  const bool good =
      context && EVP_DigestVerifyInit(context.get(), nullptr, EVP_sha256(), nullptr, key_.get()) == 1 &&
      EVP_DigestVerify(context.get(), Data(signature), signature.size(), Data(message), message.size()) == 1;
  ERR_clear_error();
  return good;
}

absl::StatusOr<documents::Json> AuthKey::Check(std::string_view authorization, int64_t now_s) const {
  if (!authorization.starts_with(kBearer)) return TokenRefused("the request has none");
  const absl::StatusOr<documents::Jwt> jwt =
      documents::ReadJwt(authorization.substr(kBearer.size()), "RS256");
  if (!jwt.ok()) return absl::UnauthenticatedError(jwt.status().message());
  if (!Verify(jwt->signed_part, jwt->signature)) return TokenRefused("its signature is wrong");
  const documents::Json& claims = jwt->payload;
  const std::string* issuer = documents::FindString(claims, "iss");
  if (issuer == nullptr || *issuer != kAuthService) return TokenRefused("another service has issued it");
  if (!IsFor(claims, kCountryConfiguration)) return TokenRefused("it is for another service");
  if (documents::FindInteger(claims, "exp").value_or(0) + kClockSkewS <= now_s)
    return TokenRefused("it has expired");
  return claims;
}

bool HasToken(std::string_view authorization) {
  return authorization.starts_with(kBearer) && std::ranges::count(authorization, '.') == 2;
}

absl::StatusOr<TriggerSecret> TriggerSecret::Load(const std::string& file) {
  RETURN_IF_ERROR(files::CheckPrivate(file));
  ASSIGN_OR_RETURN(std::string text, files::ReadWholeFile(file, kLargestSecretFile));
  const WipeOnExit wipe(text);
  const std::string_view secret = std::string_view(text).substr(0, text.find_first_of("\r\n"));
  // An HTTP header loses the spaces at its end, and has no agreed encoding beyond ASCII.
  if (secret.size() < kShortestSecret ||
      !std::ranges::all_of(secret, [](char c) { return c > ' ' && c <= '~'; })) {
    return absl::InvalidArgumentError(
        fmt::format("{}: the secret for triggers needs at least {} ASCII characters, and no spaces. Make one "
                    "with `openssl rand -hex 32`",
                    file, kShortestSecret));
  }
  return TriggerSecret(Sha256(secret));
}

// The time that it takes to compare hashes tells nothing about the secret.
bool TriggerSecret::IsIn(std::string_view authorization) const {
  return authorization.starts_with(kBearer) && Sha256(authorization.substr(kBearer.size())) == hash_;
}

}  // namespace symbolon::office
