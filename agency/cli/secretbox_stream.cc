#include "cli/secretbox_stream.h"

namespace symbolon::cli {
namespace {

constexpr size_t kSalsaBlockBytes = 64;
constexpr unsigned char kZeroNonce[crypto_stream_xsalsa20_NONCEBYTES] = {};

}  // namespace

// A secretbox takes the first bytes of XSalsa20's key stream as the key of Poly1305, and encrypts with the rest.
SecretboxStream::SecretboxStream(const Secret<32>& key) : key_(key.Clone()) {
  Bytes first(crypto_onetimeauth_KEYBYTES, '\0');
  const WipeOnExit wipe(first);
  ApplyKeyStream(first);
  crypto_onetimeauth_init(&authenticator_, Data(first));
}

SecretboxStream::~SecretboxStream() {
  sodium_memzero(&authenticator_, sizeof authenticator_);
}

// libsodium begins only at a whole block of the key stream.
void SecretboxStream::ApplyKeyStream(Bytes& piece) {
  const size_t skipped = position_ % kSalsaBlockBytes;
  Bytes blocks(skipped + piece.size(), '\0');
  const WipeOnExit wipe(blocks);
  piece.copy(blocks.data() + skipped, piece.size());
  crypto_stream_xsalsa20_xor_ic(reinterpret_cast<unsigned char*>(blocks.data()), Data(blocks), blocks.size(),
                                kZeroNonce, position_ / kSalsaBlockBytes, key_.data());
  blocks.copy(piece.data(), piece.size(), skipped);
  position_ += piece.size();
}

void SecretboxStream::Encrypt(Bytes& piece) {
  ApplyKeyStream(piece);
  crypto_onetimeauth_update(&authenticator_, Data(piece), piece.size());
}

void SecretboxStream::Decrypt(Bytes& piece) {
  crypto_onetimeauth_update(&authenticator_, Data(piece), piece.size());
  ApplyKeyStream(piece);
}

Bytes SecretboxStream::Tag() {
  Bytes tag(kTagBytes, '\0');
  crypto_onetimeauth_final(&authenticator_, reinterpret_cast<unsigned char*>(tag.data()));
  return tag;
}

bool SecretboxStream::HasTag(ByteView tag) {
  return tag.size() == kTagBytes && crypto_verify_16(Data(Tag()), Data(tag)) == 0;
}

}  // namespace symbolon::cli
