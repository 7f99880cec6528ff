#include "client/documents/holder_key.h"

#include <openssl/core_names.h>

#include "base/openssl.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"

namespace symbolon::documents {
namespace {

constexpr std::string_view kDidJwk = "did:jwk:";

absl::StatusOr<P256Key> ReadDidJwk(std::string_view url) {
  constexpr size_t kLongest = 1024;
  absl::Status refused = absl::InvalidArgumentError("the holder's key is not a public key in a did:jwk URL");
  if (url.ends_with("#0")) url.remove_suffix(2);
  if (!url.starts_with(kDidJwk) || url.size() > kLongest) return refused;
  url.remove_prefix(kDidJwk.size());
  const absl::StatusOr<Bytes> text = FromBase64Url(url.substr(0, url.find_last_not_of('=') + 1));
  const absl::StatusOr<Json> jwk = text.ok() ? ReadJson(*text, "key") : refused;
  return jwk.ok() && !jwk->contains("d") ? ReadJwk(*jwk) : refused;
}

}  // namespace

absl::StatusOr<P256Key> ReadJwk(const Json& jwk) {
  const std::string* type = FindString(jwk, "kty");
  const std::string* curve = FindString(jwk, "crv");
  const std::string* x = FindString(jwk, "x");
  const std::string* y = FindString(jwk, "y");
  if (type == nullptr || *type != "EC" || curve == nullptr || *curve != "P-256" || x == nullptr ||
      y == nullptr) {
    return absl::InvalidArgumentError("the holder's key is not a JWK on P-256");
  }
  const absl::StatusOr<Bytes> x_bytes = FromBase64Url(*x);
  const absl::StatusOr<Bytes> y_bytes = FromBase64Url(*y);
  if (!x_bytes.ok() || !y_bytes.ok())
    return absl::InvalidArgumentError("the holder's key is not in base64url");
  return P256Key::FromPoint(*x_bytes, *y_bytes);
}

absl::StatusOr<Json> JwkOf(const P256Key& key) {
  Json jwk = {{"kty", "EC"}, {"crv", "P-256"}};
  for (const auto& [name, parameter] :
       {std::pair("x", OSSL_PKEY_PARAM_EC_PUB_X), {"y", OSSL_PKEY_PARAM_EC_PUB_Y}}) {
    BIGNUM* number = nullptr;
    const bool has_it = EVP_PKEY_get_bn_param(key.get(), parameter, &number) == 1;
    const Owned<BIGNUM, BN_free> owned(number);
    Digest coordinate{};
    if (!has_it || BN_bn2binpad(number, coordinate.data(), coordinate.size()) < 0)
      return OpenSslError("writing a public key");
    jwk[name] = ToBase64Url(View(coordinate));
  }
  return jwk;
}

absl::StatusOr<P256Key> HolderKeyIn(const Json& names_key) {
  const Json* const jwk = FindObject(names_key, "jwk");
  const std::string* const url = FindString(names_key, "kid");
  if ((jwk == nullptr) == (url == nullptr))
    return absl::InvalidArgumentError("the holder's key must be named either by jwk or by kid");
  return jwk != nullptr ? ReadJwk(*jwk) : ReadDidJwk(*url);
}

absl::StatusOr<Json> ConfirmationOf(const std::string& holder_key) {
  if (holder_key.starts_with(kDidJwk)) {
    RETURN_IF_ERROR(ReadDidJwk(holder_key).status());
    return Json{{"kid", holder_key}};
  }
  ASSIGN_OR_RETURN(const Json given, ReadJson(holder_key, "the holder's key"));
  ASSIGN_OR_RETURN(const P256Key key, ReadJwk(given));
  ASSIGN_OR_RETURN(const Json jwk, JwkOf(key));
  return Json{{"jwk", jwk}};
}

}  // namespace symbolon::documents
