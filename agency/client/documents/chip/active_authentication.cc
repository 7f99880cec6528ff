#include "client/documents/chip/active_authentication.h"

#include <absl/cleanup/cleanup.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/rsa.h>
#include <openssl/x509.h>

#include <algorithm>
#include <array>

#include "base/openssl.h"
#include "client/documents/chip/data_group_1.h"
#include "client/documents/chip/tlv.h"

namespace symbolon::documents {
namespace {

constexpr ByteView kDataGroup15Tag = "\x6f";
constexpr ByteView kSuccess("\x90\x00", 2);  // An app may pass this status word on with the response.
constexpr int kMinRsaKeyBytes = 128, kMostEmptyBytes = 4;
constexpr char kPartialRecoveryHeader = '\x6a';

struct Iso9796Trailer {
  ByteView bytes;
  size_t hash_bytes;
};
// The first two trailers mean SHA-1, and the others SHA-2.
constexpr auto kIso9796Trailers = std::to_array<Iso9796Trailer>(
    {{"\xbc", 20}, {"\x33\xcc", 20}, {"\x38\xcc", 28}, {"\x34\xcc", 32}, {"\x36\xcc", 48}, {"\x35\xcc", 64}});

using BigNumber = Owned<BIGNUM, BN_free>;

BigNumber BigNumberOf(ByteView bytes) {
  return BigNumber(BN_bin2bn(Data(bytes), static_cast<int>(bytes.size()), nullptr));
}

unsigned char* WritableData(Bytes& bytes) {
  return reinterpret_cast<unsigned char*>(bytes.data());
}

// Returns the signed block without leading zeros, or nothing if the response is no number below the modulus.
Bytes RecoverRsaBlock(EVP_PKEY* key, ByteView response) {
  const Owned<EVP_PKEY_CTX, EVP_PKEY_CTX_free> context(EVP_PKEY_CTX_new_from_pkey(nullptr, key, nullptr));
  Bytes block(static_cast<size_t>(EVP_PKEY_get_size(key)), '\0');
  size_t size = block.size();
  if (!context || EVP_PKEY_verify_recover_init(context.get()) != 1 ||
      EVP_PKEY_CTX_set_rsa_padding(context.get(), RSA_NO_PADDING) <= 0 ||
      EVP_PKEY_verify_recover(context.get(), WritableData(block), &size, Data(response), response.size()) !=
          1)
    return "";
  const BigNumber number = BigNumberOf(ByteView(block).substr(0, size));
  BIGNUM* read = nullptr;
  EVP_PKEY_get_bn_param(key, OSSL_PKEY_PARAM_RSA_N, &read);
  const BigNumber modulus(read);
  if (!number || !modulus) return "";
  // Every trailer is even. By annex B.4 of ISO/IEC 9796-2, a chip may send the modulus minus its signature instead.
  if (BN_is_odd(number.get()) == 1 && BN_sub(number.get(), modulus.get(), number.get()) != 1) return "";
  block.resize(static_cast<size_t>(BN_bn2bin(number.get(), WritableData(block))));
  return block;
}

// Returns the length of the block's header, or 0 if it has none. ISO/IEC 9796-2 pads the header with nibbles B.
size_t HeaderBytesOf(ByteView block) {
  if (block.starts_with(kPartialRecoveryHeader)) return 1;
  const size_t last = block.starts_with('\x6b') ? block.find_first_not_of('\xbb', 1) : ByteView::npos;
  return last != ByteView::npos && block[last] == '\xba' ? last + 1 : 0;
}

// The block has a header, random bytes of the chip, the hash of those bytes and the challenge, and a trailer. Some
// chips leave its first bytes empty.
bool HasRsaSigned(EVP_PKEY* key, ByteView challenge, ByteView response) {
  const Bytes block = RecoverRsaBlock(key, response);
  const size_t header = HeaderBytesOf(block);
  if (std::ssize(block) < EVP_PKEY_get_bits(key) / 8 - kMostEmptyBytes || header == 0) return false;
  return std::ranges::any_of(kIso9796Trailers, [&](const Iso9796Trailer& trailer) {
    if (!block.ends_with(trailer.bytes) || block.size() < header + trailer.hash_bytes + trailer.bytes.size())
      return false;
    const size_t hash_at = block.size() - trailer.bytes.size() - trailer.hash_bytes;
    const Bytes message = block.substr(header, hash_at - header).append(challenge);
    return block.substr(hash_at, trailer.hash_bytes) == HashOfLength(message, trailer.hash_bytes);
  });
}

// The plain form of BSI TR-03111 has the two numbers one after the other.
Bytes EcdsaPlainAsDer(ByteView plain) {
  const Owned<ECDSA_SIG, ECDSA_SIG_free> signature(ECDSA_SIG_new());
  const size_t half = plain.size() / 2;
  BigNumber r = BigNumberOf(plain.substr(0, half)), s = BigNumberOf(plain.substr(half));
  if (!signature || !r || !s) return "";
  ECDSA_SIG_set0(signature.get(), r.release(), s.release());
  Bytes der(static_cast<size_t>(std::max(i2d_ECDSA_SIG(signature.get(), nullptr), 0)), '\0');
  unsigned char* end = WritableData(der);
  if (!der.empty()) i2d_ECDSA_SIG(signature.get(), &end);
  return der;
}

// Only data group 14 names the hash, and callers need not send that group. A copy cannot sign with any of these hashes.
bool HasEcdsaSigned(EVP_PKEY* key, ByteView challenge, ByteView response) {
  for (const Bytes& der : {EcdsaPlainAsDer(response), Bytes(response)}) {
    for (const EVP_MD* hash : {EVP_sha256(), EVP_sha384(), EVP_sha512(), EVP_sha224(), EVP_sha1()}) {
      const Owned<EVP_MD_CTX, EVP_MD_CTX_free> context(EVP_MD_CTX_new());
      if (context && EVP_DigestVerifyInit(context.get(), nullptr, hash, nullptr, key) == 1 &&
          EVP_DigestVerify(context.get(), Data(der), der.size(), Data(challenge), challenge.size()) == 1)
        return true;
    }
  }
  return false;
}

// Returns the length that an ECDSA signature in DER states for itself, or 0 if the response does not begin like one.
size_t StatedDerBytes(ByteView response) {
  const size_t header = response.starts_with("\x30\x81") ? 3 : 2;
  if (!response.starts_with('\x30') || response.size() <= header || response[header] != '\x02') return 0;
  return header + static_cast<uint8_t>(response[header - 1]);
}

bool IsCutResponse(EVP_PKEY* key, bool is_rsa, ByteView response) {
  const auto longest = static_cast<size_t>(EVP_PKEY_get_size(key));
  if (is_rsa) return response.size() < longest;
  if (const size_t stated = StatedDerBytes(response); stated != 0 && stated <= longest)
    return response.size() < stated;
  const int plain_bytes = 2 * ((EVP_PKEY_get_bits(key) + 7) / 8);
  return std::ssize(response) < plain_bytes;
}

}  // namespace

absl::Status VerifyChipResponse(ByteView data_group_15, ByteView challenge, ByteView response) {
  const absl::Cleanup forget_errors = [] { ERR_clear_error(); };
  const ByteView key_info = TlvValue(data_group_15, kDataGroup15Tag);
  const unsigned char* at = Data(key_info);
  const Owned<EVP_PKEY, EVP_PKEY_free> key(
      key_info.empty() ? nullptr : d2i_PUBKEY(nullptr, &at, static_cast<long>(key_info.size())));
  const bool is_rsa = key && EVP_PKEY_is_a(key.get(), "RSA") == 1;
  if (!key || (!is_rsa && EVP_PKEY_is_a(key.get(), "EC") != 1))
    return absl::UnimplementedError("data group 15 has no readable RSA or ECDSA key");
  if (is_rsa && EVP_PKEY_get_size(key.get()) < kMinRsaKeyBytes)
    return absl::UnimplementedError("the chip's RSA key has fewer than 1,024 bits");
  const auto is_signature = [&](ByteView bytes) {
    return std::ssize(bytes) <= EVP_PKEY_get_size(key.get()) &&
           (is_rsa ? HasRsaSigned(key.get(), challenge, bytes) : HasEcdsaSigned(key.get(), challenge, bytes));
  };
  // An app may pass on a status word, a leading zero or padding with the response.
  const ByteView without_end =
      response.substr(0, response.size() - std::min(response.size(), kSuccess.size()));
  const ByteView trimmed = is_rsa ? response.substr(response.starts_with('\0') ? 1 : 0)
                                  : response.substr(0, StatedDerBytes(response));
  if (std::ranges::any_of(std::array{response, without_end, trimmed}, is_signature)) return absl::OkStatus();
  // Australia's chips cut their response unless the reader asks for extended length. A forger gains nothing by a cut
  // one, because he can also send none.
  if (IsCutResponse(key.get(), is_rsa, response.ends_with(kSuccess) ? without_end : response))
    return absl::OutOfRangeError("the response is cut off: read the chip again, with extended length");
  return absl::UnauthenticatedError("the chip's key has not signed this challenge");
}

}  // namespace symbolon::documents
