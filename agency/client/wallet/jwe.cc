#include "client/wallet/jwe.h"

#include <absl/strings/str_split.h>
#include <openssl/core_names.h>
#include <openssl/kdf.h>

#include <vector>

#include "base/encoding.h"
#include "base/openssl.h"
#include "base/secret.h"
#include "base/status_macros.h"
#include "base/text_encoding.h"
#include "client/documents/holder_key.h"
#include "client/wallet/front_link.h"

namespace symbolon::wallet {
namespace {

unsigned char* Writable(Bytes& bytes) {
  return reinterpret_cast<unsigned char*>(bytes.data());
}

// RFC 7518 section 4.6.2. OpenSSL calls the Concat KDF SSKDF.
absl::StatusOr<Bytes> ContentKeyOf(const Json& header, const documents::P256Key& own, size_t size) {
  ASSIGN_OR_RETURN(const documents::P256Key other, documents::ReadJwk(header.value("epk", Json())));
  ASSIGN_OR_RETURN(const Bytes party_u, FromBase64Url(TextIn(header, "apu")));
  ASSIGN_OR_RETURN(const Bytes party_v, FromBase64Url(TextIn(header, "apv")));
  Bytes info = Writer().Vec32(TextIn(header, "enc")).Vec32(party_u).Vec32(party_v).U32(size * 8).Take();
  Bytes shared(sizeof(Digest), '\0'), key(size, '\0');
  const WipeOnExit wipe(shared);
  size_t shared_size = shared.size();
  std::string digest = "SHA256";
  const OSSL_PARAM parameters[] = {
      OSSL_PARAM_construct_utf8_string(OSSL_KDF_PARAM_DIGEST, digest.data(), 0),
      OSSL_PARAM_construct_octet_string(OSSL_KDF_PARAM_KEY, shared.data(), shared.size()),
      OSSL_PARAM_construct_octet_string(OSSL_KDF_PARAM_INFO, info.data(), info.size()),
      OSSL_PARAM_construct_end()};
  const Owned<EVP_PKEY_CTX, EVP_PKEY_CTX_free> agreement(EVP_PKEY_CTX_new(own.get(), nullptr));
  const Owned<EVP_KDF, EVP_KDF_free> function(EVP_KDF_fetch(nullptr, OSSL_KDF_NAME_SSKDF, nullptr));
  const Owned<EVP_KDF_CTX, EVP_KDF_CTX_free> derivation(EVP_KDF_CTX_new(function.get()));
  if (!agreement || !derivation || EVP_PKEY_derive_init(agreement.get()) != 1 ||
      EVP_PKEY_derive_set_peer(agreement.get(), other.get()) != 1 ||
      EVP_PKEY_derive(agreement.get(), Writable(shared), &shared_size) != 1 ||
      EVP_KDF_derive(derivation.get(), Writable(key), key.size(), parameters) != 1) {
    return OpenSslError("agreeing on a key");
  }
  return key;
}

}  // namespace

absl::StatusOr<Bytes> DecryptJwe(const std::string& text, const documents::P256Key& key) {
  constexpr size_t kNonceBytes = 12, kTagBytes = 16;
  const std::vector<std::string> parts = absl::StrSplit(text, '.');
  if (parts.size() != 5 || !parts[1].empty())
    return absl::InvalidArgumentError("it is not encrypted with ECDH-ES");
  ASSIGN_OR_RETURN(const Bytes header_text, FromBase64Url(parts[0]));
  ASSIGN_OR_RETURN(const Json header, documents::ReadJson(header_text, "its header"));
  ASSIGN_OR_RETURN(const Bytes nonce, FromBase64Url(parts[2]));
  ASSIGN_OR_RETURN(const Bytes hidden, FromBase64Url(parts[3]));
  ASSIGN_OR_RETURN(Bytes tag, FromBase64Url(parts[4]));
  const std::string name = TextIn(header, "enc");
  if (TextIn(header, "alg") != "ECDH-ES" || (name != "A128GCM" && name != "A256GCM") ||
      header.contains("zip") || header.contains("crit") || nonce.size() != kNonceBytes ||
      tag.size() != kTagBytes) {
    return absl::InvalidArgumentError("it is not encrypted with ECDH-ES and A128GCM or A256GCM");
  }
  const EVP_CIPHER* const cipher = name == "A128GCM" ? EVP_aes_128_gcm() : EVP_aes_256_gcm();
  ASSIGN_OR_RETURN(Bytes content_key, ContentKeyOf(header, key, EVP_CIPHER_get_key_length(cipher)));
  const WipeOnExit wipe(content_key);
  const Owned<EVP_CIPHER_CTX, EVP_CIPHER_CTX_free> context(EVP_CIPHER_CTX_new());
  Bytes plain(hidden.size(), '\0');
  int size = 0;
  const bool is_genuine =
      context && EVP_DecryptInit_ex(context.get(), cipher, nullptr, Data(content_key), Data(nonce)) == 1 &&
      EVP_DecryptUpdate(context.get(), nullptr, &size, Data(parts[0]), static_cast<int>(parts[0].size())) ==
          1 &&
      EVP_DecryptUpdate(context.get(), Writable(plain), &size, Data(hidden),
                        static_cast<int>(hidden.size())) == 1 &&
      EVP_CIPHER_CTX_ctrl(context.get(), EVP_CTRL_AEAD_SET_TAG, kTagBytes, tag.data()) == 1 &&
      EVP_DecryptFinal_ex(context.get(), Writable(plain) + size, &size) == 1;
  ERR_clear_error();
  if (!is_genuine) return absl::InvalidArgumentError("it was altered, or encrypted for another request");
  return plain;
}

}  // namespace symbolon::wallet
