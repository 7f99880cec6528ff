#include "api/internal/openssl.h"

#include <fmt/format.h>
#include <openssl/err.h>
#include <openssl/pem.h>

#include <climits>

#include "base/memo.h"
#include "base/sha256.h"
#include "base/status_macros.h"

namespace symbolon::api::internal {
namespace {

BioPtr ReadOnly(const std::string& text) {
  if (text.size() > INT_MAX) return nullptr;
  return BioPtr(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
}

std::string Contents(BIO* bio) {
  char* data = nullptr;
  const long size = BIO_get_mem_data(bio, &data);
  return {data, static_cast<size_t>(size)};
}

// An encrypted key must fail, not ask at the terminal.
int NoPassword(char*, int, int, void*) {
  return 0;
}

// OpenSSL 3.0 takes about a millisecond to parse a certificate, and a program reads the same few again and again.
template <typename Parse>
X509Ptr ParseOnce(ByteView encoding, ByteView bytes, const Parse& parse) {
  constexpr size_t kRememberedCertificates = 128;
  static auto* const parsed = new Memo<std::shared_ptr<X509>>(kRememberedCertificates);
  const std::shared_ptr<X509> shared = parsed->Get(Sha256({encoding, bytes}), parse);
  ERR_clear_error();
  return X509Ptr(shared && X509_up_ref(shared.get()) == 1 ? shared.get() : nullptr);
}

X509Ptr ReadNextCertificate(BIO* pem) {
  unsigned char* der = nullptr;
  long size = 0;
  if (PEM_bytes_read_bio(&der, &size, nullptr, PEM_STRING_X509, pem, NoPassword, nullptr) != 1) {
    ERR_clear_error();
    return nullptr;
  }
  X509Ptr certificate = ParseOnce("PEM", ByteView(reinterpret_cast<const char*>(der), size), [&] {
    const unsigned char* at = der;
    return X509Ptr(d2i_X509(nullptr, &at, size));
  });
  OPENSSL_free(der);
  return certificate;
}

}  // namespace

absl::StatusOr<X509Ptr> ReadDer(ByteView der) {
  if (der.size() > kMaxCertificateBytes) return absl::InvalidArgumentError("the certificate is too long");
  bool has_surplus = false;
  X509Ptr certificate = ParseOnce("DER", der, [&] {
    const unsigned char* at = Data(der);
    X509Ptr read(d2i_X509(nullptr, &at, static_cast<long>(der.size())));
    has_surplus = read && at != Data(der) + der.size();
    if (has_surplus) read.reset();
    return read;
  });
  if (has_surplus) return absl::InvalidArgumentError("bytes behind the end of the certificate");
  if (!certificate) return absl::InvalidArgumentError("not an X.509 certificate in DER form");
  return certificate;
}

absl::StatusOr<X509Ptr> ReadCertificate(const std::string& pem) {
  const BioPtr bio = ReadOnly(pem);
  X509Ptr certificate = bio ? ReadNextCertificate(bio.get()) : nullptr;
  if (!certificate) {
    return absl::InvalidArgumentError(
        "no X.509 certificate in PEM form found; expected a block that begins with -----BEGIN "
        "CERTIFICATE-----");
  }
  return certificate;
}

absl::StatusOr<ChainPtr> ReadChain(const std::string& pem) {
  const BioPtr bio = ReadOnly(pem);
  ChainPtr chain(sk_X509_new_null());
  if (!bio || !chain) return OpenSslError("reading certificates");
  while (X509* certificate = ReadNextCertificate(bio.get()).release()) {
    if (sk_X509_push(chain.get(), certificate) == 0) {
      X509_free(certificate);
      return OpenSslError("reading certificates");
    }
  }
  ERR_clear_error();
  return chain;
}

absl::StatusOr<KeyPtr> ReadPrivateKey(const std::string& pem) {
  const BioPtr bio = ReadOnly(pem);
  KeyPtr key(bio ? PEM_read_bio_PrivateKey(bio.get(), nullptr, NoPassword, nullptr) : nullptr);
  ERR_clear_error();
  if (!key) {
    return absl::InvalidArgumentError(
        "no private key in PEM form found; expected an unencrypted block that begins with -----BEGIN PRIVATE "
        "KEY-----");
  }
  return key;
}

absl::StatusOr<KeyPtr> ReadPublicKey(const std::string& pem) {
  const BioPtr bio = ReadOnly(pem);
  KeyPtr key(bio ? PEM_read_bio_PUBKEY(bio.get(), nullptr, NoPassword, nullptr) : nullptr);
  ERR_clear_error();
  if (!key) return absl::InvalidArgumentError("no public key in PEM form found");
  return key;
}

absl::StatusOr<RequestPtr> ReadRequest(const std::string& pem) {
  const BioPtr bio = ReadOnly(pem);
  RequestPtr request(bio ? PEM_read_bio_X509_REQ(bio.get(), nullptr, NoPassword, nullptr) : nullptr);
  EVP_PKEY* const key = request ? X509_REQ_get0_pubkey(request.get()) : nullptr;
  const bool is_signed = key != nullptr && X509_REQ_verify(request.get(), key) == 1;
  ERR_clear_error();
  if (!request) {
    return absl::InvalidArgumentError(
        "no signing request in PEM form found; expected a block that begins with -----BEGIN CERTIFICATE "
        "REQUEST-----");
  }
  if (!is_signed)
    return absl::InvalidArgumentError("the signing request was altered: its signature is wrong");
  return request;
}

absl::StatusOr<std::string> WriteRequest(X509_REQ* request) {
  const BioPtr bio(BIO_new(BIO_s_mem()));
  if (!bio || PEM_write_bio_X509_REQ(bio.get(), request) != 1)
    return OpenSslError("writing a signing request");
  return Contents(bio.get());
}

absl::StatusOr<std::string> WriteCertificate(X509* certificate) {
  const BioPtr bio(BIO_new(BIO_s_mem()));
  if (!bio || PEM_write_bio_X509(bio.get(), certificate) != 1) return OpenSslError("writing a certificate");
  return Contents(bio.get());
}

absl::StatusOr<std::string> WritePrivateKey(EVP_PKEY* key) {
  const BioPtr bio(BIO_new(BIO_s_secmem()));  // wiped when freed
  if (!bio || PEM_write_bio_PKCS8PrivateKey(bio.get(), key, nullptr, nullptr, 0, nullptr, nullptr) != 1) {
    return OpenSslError("writing a private key");
  }
  return Contents(bio.get());
}

absl::StatusOr<Digest> SpkiDigestOf(X509* certificate) {
  return SpkiDigestOf(X509_get_X509_PUBKEY(certificate));
}

absl::StatusOr<Digest> SpkiDigestOf(X509_PUBKEY* key) {
  unsigned char* der = nullptr;
  const int size = i2d_X509_PUBKEY(key, &der);
  if (size <= 0) return OpenSslError("encoding a public key");
  const Digest digest = Sha256(ByteView(reinterpret_cast<const char*>(der), static_cast<size_t>(size)));
  OPENSSL_free(der);
  return digest;
}

std::optional<std::string> CommonNameIn(const X509_NAME* subject) {
  const int at = X509_NAME_get_index_by_NID(subject, NID_commonName, -1);
  if (at < 0) return "";
  unsigned char* text = nullptr;
  const int size = ASN1_STRING_to_UTF8(&text, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(subject, at)));
  if (size < 0) return std::nullopt;
  std::string name(reinterpret_cast<const char*>(text), static_cast<size_t>(size));
  OPENSSL_free(text);
  return name;
}

absl::StatusOr<int64_t> ReadTime(const ASN1_TIME* time) {
  const Owned<ASN1_TIME, ASN1_TIME_free> epoch(ASN1_TIME_set(nullptr, 0));
  int days = 0;
  int seconds = 0;
  if (!epoch || ASN1_TIME_diff(&days, &seconds, epoch.get(), time) != 1) {
    ERR_clear_error();
    return absl::InvalidArgumentError("the certificate carries a time that cannot be read");
  }
  return int64_t{days} * 86400 + seconds;
}

}  // namespace symbolon::api::internal
