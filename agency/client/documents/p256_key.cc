#include "client/documents/p256_key.h"

#include <openssl/bio.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/param_build.h>
#include <openssl/pem.h>

#include <utility>

#include "base/openssl.h"
#include "base/secret.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "files/key_file.h"
#include "files/token.h"

namespace symbolon::documents {
namespace {

constexpr size_t kMaxKeyFile = 64 << 10;
constexpr int kCoordinateBytes = 32;

using Bio = Owned<BIO, BIO_free_all>;
using DigestContext = Owned<EVP_MD_CTX, EVP_MD_CTX_free>;
using EcdsaSignature = Owned<ECDSA_SIG, ECDSA_SIG_free>;
using Number = Owned<BIGNUM, BN_free>;

// An encrypted key must fail, not ask at the terminal.
int RefuseToAsk(char*, int, int, void*) {
  return 0;
}

std::string TextOf(BIO* bio) {
  char* data = nullptr;
  const long size = BIO_get_mem_data(bio, &data);
  return {data, static_cast<size_t>(size)};
}

// X.509 and OpenSSL write a signature in DER; ES256 writes the two numbers one after the other.
absl::StatusOr<Bytes> FromDer(ByteView der) {
  const unsigned char* at = Data(der);
  const EcdsaSignature signature(d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(der.size())));
  Bytes both(2 * kCoordinateBytes, '\0');
  auto* out = reinterpret_cast<unsigned char*>(both.data());
  if (!signature || BN_bn2binpad(ECDSA_SIG_get0_r(signature.get()), out, kCoordinateBytes) < 0 ||
      BN_bn2binpad(ECDSA_SIG_get0_s(signature.get()), out + kCoordinateBytes, kCoordinateBytes) < 0) {
    return OpenSslError("writing a signature");
  }
  return both;
}

Bytes ToDer(ByteView both) {
  const EcdsaSignature signature(ECDSA_SIG_new());
  const int half = static_cast<int>(both.size() / 2);
  Number r(BN_bin2bn(Data(both), half, nullptr));
  Number s(BN_bin2bn(Data(both) + half, half, nullptr));
  if (!signature || !r || !s || ECDSA_SIG_set0(signature.get(), r.get(), s.get()) != 1) return "";
  (void)r.release();
  (void)s.release();
  unsigned char* der = nullptr;
  const int size = i2d_ECDSA_SIG(signature.get(), &der);
  if (size <= 0) return "";
  Bytes bytes(reinterpret_cast<const char*>(der), static_cast<size_t>(size));
  OPENSSL_free(der);
  return bytes;
}

}  // namespace

absl::StatusOr<P256Key> P256Key::Wrap(EVP_PKEY* key) {
  std::shared_ptr<EVP_PKEY> owned(key, EVP_PKEY_free);
  char group[32] = "";
  size_t length = 0;
  const bool fits = key != nullptr && EVP_PKEY_get_group_name(key, group, sizeof group, &length) == 1 &&
                    std::string_view(group) == "prime256v1";
  ERR_clear_error();
  if (!fits) return absl::InvalidArgumentError("not a key on the curve P-256");
  return P256Key(std::move(owned));
}

absl::StatusOr<P256Key> P256Key::Generate() {
  EVP_PKEY* key = EVP_EC_gen("P-256");
  if (key == nullptr) return OpenSslError("generating a key");
  return Wrap(key);
}

absl::StatusOr<P256Key> P256Key::Parse(const std::string& text) {
  if (text.starts_with(files::kTokenScheme)) {
    std::string uri = text.substr(0, text.find_first_of("\r\n"));
    const WipeOnExit wipe(uri);  // it may hold a PIN
    ASSIGN_OR_RETURN(const files::TokenEcdsaKey token, files::OpenTokenEcdsaKey(uri));
    const ByteView point = token.point;
    if (point.size() != 1 + 2 * kCoordinateBytes)
      return absl::InvalidArgumentError("not a key on the curve P-256");
    ASSIGN_OR_RETURN(P256Key key,
                     FromPoint(point.substr(1, kCoordinateBytes), point.substr(1 + kCoordinateBytes)));
    key.token_ = std::make_shared<files::TokenEcdsaKey>(token);
    return key;
  }
  const Bio bio(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
  EVP_PKEY* key = bio ? PEM_read_bio_PrivateKey(bio.get(), nullptr, RefuseToAsk, nullptr) : nullptr;
  if (key != nullptr) return Wrap(key);
  ERR_clear_error();
  return absl::InvalidArgumentError(
      "neither an unencrypted private key in PEM form nor the pkcs11: URI of one");
}

absl::StatusOr<P256Key> P256Key::ReadFile(const std::string& path) {
  RETURN_IF_ERROR(files::CheckPrivate(path));
  ASSIGN_OR_RETURN(std::string text, files::ReadWholeFile(path, kMaxKeyFile));
  const WipeOnExit wipe(text);
  auto key = Parse(text);
  if (!key.ok()) return Annotate(key.status(), path);
  return key;
}

absl::StatusOr<P256Key> P256Key::FromPoint(ByteView x, ByteView y) {
  if (x.size() != kCoordinateBytes || y.size() != kCoordinateBytes) {
    return absl::InvalidArgumentError("a coordinate of P-256 has 32 bytes");
  }
  Bytes point = "\x04";  // uncompressed
  point.append(x).append(y);
  std::string group = "P-256";
  const OSSL_PARAM parameters[] = {
      OSSL_PARAM_construct_utf8_string(OSSL_PKEY_PARAM_GROUP_NAME, group.data(), 0),
      OSSL_PARAM_construct_octet_string(OSSL_PKEY_PARAM_PUB_KEY, point.data(), point.size()),
      OSSL_PARAM_construct_end()};
  const Owned<EVP_PKEY_CTX, EVP_PKEY_CTX_free> context(EVP_PKEY_CTX_new_from_name(nullptr, "EC", nullptr));
  EVP_PKEY* key = nullptr;
  if (!context || EVP_PKEY_fromdata_init(context.get()) != 1 ||
      EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_PUBLIC_KEY, const_cast<OSSL_PARAM*>(parameters)) != 1) {
    ERR_clear_error();
    return absl::InvalidArgumentError("not a point of P-256");
  }
  return Wrap(key);
}

absl::StatusOr<Bytes> P256Key::Sign(ByteView message) const {
  ASSIGN_OR_RETURN(const Bytes der, SignInDer(message));
  return FromDer(der);
}

absl::StatusOr<Bytes> P256Key::SignInDer(ByteView message) const {
  if (token_) {
    ASSIGN_OR_RETURN(const Signature signature, token_->sign(Sha256(message)));
    if (Verify(message, View(signature))) return ToDer(View(signature));
    return absl::FailedPreconditionError("the token's signature does not fit its public key");
  }
  const DigestContext context(EVP_MD_CTX_new());
  size_t size = 0;
  if (!context || EVP_DigestSignInit(context.get(), nullptr, EVP_sha256(), nullptr, key_.get()) != 1 ||
      EVP_DigestSign(context.get(), nullptr, &size, Data(message), message.size()) != 1) {
    return OpenSslError("preparing to sign a document");
  }
  Bytes der(size, '\0');
  if (EVP_DigestSign(context.get(), reinterpret_cast<unsigned char*>(der.data()), &size, Data(message),
                     message.size()) != 1) {
    return OpenSslError("signing a document");
  }
  der.resize(size);
  return der;
}

bool P256Key::Verify(ByteView message, ByteView signature) const {
  return VerifyRawEcdsa(key_.get(), EVP_sha256(), message, signature);
}

bool VerifyRawEcdsa(EVP_PKEY* key, const EVP_MD* hash, ByteView message, ByteView signature) {
  if (std::ssize(signature) != 2 * ((EVP_PKEY_get_bits(key) + 7) / 8)) return false;
  const Bytes der = ToDer(signature);
  const DigestContext context(EVP_MD_CTX_new());
  const bool good =
      !der.empty() && context && EVP_DigestVerifyInit(context.get(), nullptr, hash, nullptr, key) == 1 &&
      EVP_DigestVerify(context.get(), Data(der), der.size(), Data(message), message.size()) == 1;
  ERR_clear_error();
  return good;
}

absl::StatusOr<std::string> P256Key::PrivatePem() const {
  const Bio bio(BIO_new(BIO_s_secmem()));  // wiped when freed
  if (!bio ||
      PEM_write_bio_PKCS8PrivateKey(bio.get(), key_.get(), nullptr, nullptr, 0, nullptr, nullptr) != 1) {
    return OpenSslError("writing a private key");
  }
  return TextOf(bio.get());
}

absl::StatusOr<std::string> P256Key::PublicPem() const {
  const Bio bio(BIO_new(BIO_s_mem()));
  if (!bio || PEM_write_bio_PUBKEY(bio.get(), key_.get()) != 1) return OpenSslError("writing a public key");
  return TextOf(bio.get());
}

}  // namespace symbolon::documents
