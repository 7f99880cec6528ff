#include "office/vault/random_bytes.h"

#include <pthread.h>
#include <sodium.h>

#include <cstring>

#include "base/secret.h"

namespace symbolon::office {
namespace {

struct RandomStock {
  Secret<1024> bytes;
  size_t left = 0;
};
thread_local RandomStock random_stock;

}  // namespace

void DrawRandom(std::span<uint8_t> out) {
  // A child must not repeat the secrets and nonces of its parent.
  static const bool survives_fork = pthread_atfork(nullptr, nullptr, [] { random_stock.left = 0; }) == 0;
  auto& [bytes, left] = random_stock;
  if (!survives_fork || out.size() > bytes.size()) return randombytes_buf(out.data(), out.size());
  if (left < out.size()) randombytes_buf(bytes.data(), left = bytes.size());
  left -= out.size();
  std::memcpy(out.data(), bytes.data() + left, out.size());
  sodium_memzero(bytes.data() + left, out.size());
}

}  // namespace symbolon::office
