// OpenSSL's contexts can be copied without an allocation, and show their state. Those of EVP cannot.
#define OPENSSL_SUPPRESS_DEPRECATED
#include "base/hash_lanes.h"

#include <openssl/sha.h>
#include <sodium.h>

#include <cstdlib>
#include <cstring>

#include "base/sha256.h"

#ifdef __x86_64__
#include <cpuid.h>
#include <immintrin.h>
#endif

namespace symbolon {
namespace {

constexpr size_t kMostPrefixBytes = 110;  // then the index and the padding fit into the same block

// RFC 2104: the hash after the block of the key.
void AbsorbKey(ByteView key, uint8_t pad, SHA512_CTX& hash) {
  uint8_t block[SHA512_CBLOCK];
  std::memset(block, pad, sizeof block);
  for (size_t i = 0; i < key.size(); ++i) block[i] ^= Data(key)[i];
  SHA512_Init(&hash);
  SHA512_Update(&hash, block, sizeof block);
  sodium_memzero(block, sizeof block);
}

void OneMac(const SHA512_CTX& inner, const SHA512_CTX& outer, ByteView prefix, uint8_t index, Digest& out) {
  uint8_t mac[SHA512_DIGEST_LENGTH];
  SHA512_CTX hash = inner;
  SHA512_Update(&hash, prefix.data(), prefix.size());
  SHA512_Update(&hash, &index, 1);
  SHA512_Final(mac, &hash);
  hash = outer;
  SHA512_Update(&hash, mac, sizeof mac);
  SHA512_Final(mac, &hash);
  std::memcpy(out.data(), mac, out.size());
  sodium_memzero(mac, sizeof mac);
  sodium_memzero(&hash, sizeof hash);
}

#ifdef __x86_64__

// FIPS 180-4 section 4.2.3. The constants of SHA-256 are the upper halves of the first 64.
constexpr uint64_t kRounds512[80] = {
    0x428a2f98d728ae22, 0x7137449123ef65cd, 0xb5c0fbcfec4d3b2f, 0xe9b5dba58189dbbc, 0x3956c25bf348b538,
    0x59f111f1b605d019, 0x923f82a4af194f9b, 0xab1c5ed5da6d8118, 0xd807aa98a3030242, 0x12835b0145706fbe,
    0x243185be4ee4b28c, 0x550c7dc3d5ffb4e2, 0x72be5d74f27b896f, 0x80deb1fe3b1696b1, 0x9bdc06a725c71235,
    0xc19bf174cf692694, 0xe49b69c19ef14ad2, 0xefbe4786384f25e3, 0x0fc19dc68b8cd5b5, 0x240ca1cc77ac9c65,
    0x2de92c6f592b0275, 0x4a7484aa6ea6e483, 0x5cb0a9dcbd41fbd4, 0x76f988da831153b5, 0x983e5152ee66dfab,
    0xa831c66d2db43210, 0xb00327c898fb213f, 0xbf597fc7beef0ee4, 0xc6e00bf33da88fc2, 0xd5a79147930aa725,
    0x06ca6351e003826f, 0x142929670a0e6e70, 0x27b70a8546d22ffc, 0x2e1b21385c26c926, 0x4d2c6dfc5ac42aed,
    0x53380d139d95b3df, 0x650a73548baf63de, 0x766a0abb3c77b2a8, 0x81c2c92e47edaee6, 0x92722c851482353b,
    0xa2bfe8a14cf10364, 0xa81a664bbc423001, 0xc24b8b70d0f89791, 0xc76c51a30654be30, 0xd192e819d6ef5218,
    0xd69906245565a910, 0xf40e35855771202a, 0x106aa07032bbd1b8, 0x19a4c116b8d2d0c8, 0x1e376c085141ab53,
    0x2748774cdf8eeb99, 0x34b0bcb5e19b48a8, 0x391c0cb3c5c95a63, 0x4ed8aa4ae3418acb, 0x5b9cca4f7763e373,
    0x682e6ff3d6b2b8a3, 0x748f82ee5defb2fc, 0x78a5636f43172f60, 0x84c87814a1f0ab72, 0x8cc702081a6439ec,
    0x90befffa23631e28, 0xa4506cebde82bde9, 0xbef9a3f7b2c67915, 0xc67178f2e372532b, 0xca273eceea26619c,
    0xd186b8c721c0c207, 0xeada7dd6cde0eb1e, 0xf57d4f7fee6ed178, 0x06f067aa72176fba, 0x0a637dc5a2c898a6,
    0x113f9804bef90dae, 0x1b710b35131c471b, 0x28db77f523047d84, 0x32caab7b40c72493, 0x3c9ebe0a15c9bebc,
    0x431d67c49c100d4c, 0x4cc5d4becb3e42b6, 0x597f299cfc657e2a, 0x5fcb6fab3ad6faec, 0x6c44198c4a475817};
constexpr auto kRounds256 = [] {
  std::array<uint32_t, 64> rounds{};
  for (size_t i = 0; i < rounds.size(); ++i) rounds[i] = static_cast<uint32_t>(kRounds512[i] >> 32);
  return rounds;
}();

// The same word of four SHA-512 computations.
using Lanes = uint64_t __attribute__((vector_size(32)));
constexpr size_t kLanes = 4;

[[gnu::target("avx2")]] inline Lanes RotateRight(Lanes x, int bits) {
  return x >> bits | x << (64 - bits);
}

// FIPS 180-4 section 6.4.2. `w` is the block, and then has the result in its first eight words. The variables a to h
// change their places in `v` instead of their values.
[[gnu::target("avx2")]] void Compress512(const SHA512_CTX& start, Lanes (&w)[16]) {
  Lanes v[8];
#pragma GCC unroll 8
  for (size_t i = 0; i < 8; ++i) v[i] = Lanes{} + uint64_t{start.h[i]};
  for (size_t round = 0; round < 80; round += 16) {
#pragma GCC unroll 16
    for (size_t t = 0; t < 16; ++t) {
      const Lanes a = v[-t % 8], b = v[(1 - t) % 8], c = v[(2 - t) % 8];
      const Lanes e = v[(4 - t) % 8], f = v[(5 - t) % 8], g = v[(6 - t) % 8];
      const Lanes t1 = v[(7 - t) % 8] + kRounds512[round + t] + w[t] + (g ^ (e & (f ^ g))) +
                       (RotateRight(e, 14) ^ RotateRight(e, 18) ^ RotateRight(e, 41));
      v[(3 - t) % 8] += t1;
      v[(7 - t) % 8] =
          t1 + (b ^ ((a ^ b) & (b ^ c))) + (RotateRight(a, 28) ^ RotateRight(a, 34) ^ RotateRight(a, 39));
      if (round == 64) continue;
      const Lanes x = w[(t + 1) % 16], y = w[(t + 14) % 16];
      w[t] += (RotateRight(x, 1) ^ RotateRight(x, 8) ^ x >> 7) + w[(t + 9) % 16] +
              (RotateRight(y, 19) ^ RotateRight(y, 61) ^ y >> 6);
    }
  }
#pragma GCC unroll 8
  for (size_t i = 0; i < 8; ++i) w[i] = v[i] + uint64_t{start.h[i]};
}

// Returns how many MACs it has made: all but the last three at most.
[[gnu::target("avx2")]] size_t MacsInLanes(const SHA512_CTX& inner, const SHA512_CTX& outer, ByteView prefix,
                                           std::span<Digest> macs) {
  const auto shift_of = [](size_t byte) { return 56 - 8 * (byte % 8); };
  const size_t at = prefix.size();
  uint64_t block[16] = {};
  for (size_t i = 0; i < at; ++i) block[i / 8] |= uint64_t{Data(prefix)[i]} << shift_of(i);
  block[(at + 1) / 8] |= uint64_t{0x80} << shift_of(at + 1);
  block[15] = 8 * (SHA512_CBLOCK + at + 1);
  Lanes w[16];
  size_t done = 0;
  for (; done + kLanes <= macs.size(); done += kLanes) {
    for (size_t i = 0; i < 16; ++i) w[i] = Lanes{} + block[i];
    w[at / 8] |= (Lanes{0, 1, 2, 3} + done) << shift_of(at);
    Compress512(inner, w);
    for (size_t i = 8; i < 16; ++i) w[i] = Lanes{};
    w[8] += uint64_t{1} << 63;
    w[15] += uint64_t{8} * (SHA512_CBLOCK + SHA512_DIGEST_LENGTH);
    Compress512(outer, w);
    for (size_t lane = 0; lane < kLanes; ++lane) {
      for (size_t i = 0; i < 4; ++i) {
        const uint64_t word = __builtin_bswap64(w[i][lane]);
        std::memcpy(macs[done + lane].data() + 8 * i, &word, sizeof word);
      }
    }
  }
  sodium_memzero(w, sizeof w);
  sodium_memzero(block, sizeof block);
  return done;
}

bool HasShaExtensions() {
  unsigned a = 0, b = 0, c = 0, d = 0;
  return __builtin_cpu_supports("sse4.1") && __get_cpuid_count(7, 0, &a, &b, &c, &d) != 0 &&
         (b & bit_SHA) != 0;
}

constexpr size_t kBlock256 = 64;
constexpr size_t kMostBlocks = 4;
using Padded = uint8_t[kMostBlocks * kBlock256];

size_t BlocksOf(ByteView input) {
  return (input.size() + 8) / kBlock256 + 1;
}

// FIPS 180-4 section 5.1.1.
void Pad256(ByteView input, Padded& out) {
  uint8_t* const end = out + BlocksOf(input) * kBlock256;
  std::memset(end - kBlock256, 0, kBlock256);
  std::memset(out + input.size(), 0, 8);  // these may be in the block before
  input.copy(reinterpret_cast<char*>(out), input.size());
  out[input.size()] = 0x80;
  const uint64_t bits = __builtin_bswap64(8 * input.size());
  std::memcpy(end - sizeof bits, &bits, sizeof bits);
}

// Each round waits for the one before it. A second hash fills that time. The instructions want the state as the words
// ABEF and CDGH.
[[gnu::target("sha,sse4.1")]] void Sha256Pair(const Padded* inputs, size_t blocks, Digest* hashes) {
  const __m128i big_endian = _mm_set_epi64x(0x0c0d0e0f08090a0b, 0x0405060700010203);
  __m128i abef[2], cdgh[2], w[2][4];
  abef[0] = abef[1] = _mm_set_epi64x(0x6a09e667bb67ae85, 0x510e527f9b05688c);
  cdgh[0] = cdgh[1] = _mm_set_epi64x(0x3c6ef372a54ff53a, 0x1f83d9ab5be0cd19);
  for (size_t block = 0; block < blocks; ++block) {
    const __m128i abef_before[] = {abef[0], abef[1]}, cdgh_before[] = {cdgh[0], cdgh[1]};
#pragma GCC unroll 16
    for (size_t t = 0; t < 16; ++t) {
#pragma GCC unroll 2
      for (size_t k = 0; k < 2; ++k) {
        __m128i& words = w[k][t % 4];
        if (t < 4) {
          std::memcpy(&words, inputs[k] + kBlock256 * block + 16 * t, sizeof words);
          words = _mm_shuffle_epi8(words, big_endian);
        } else {
          const __m128i last = w[k][(t + 3) % 4], middle = _mm_alignr_epi8(last, w[k][(t + 2) % 4], 4);
          words = _mm_sha256msg2_epu32(_mm_add_epi32(_mm_sha256msg1_epu32(words, w[k][(t + 1) % 4]), middle),
                                       last);
        }
        const __m128i sum =
            _mm_add_epi32(words, _mm_loadu_si128(reinterpret_cast<const __m128i*>(&kRounds256[4 * t])));
        cdgh[k] = _mm_sha256rnds2_epu32(cdgh[k], abef[k], sum);
        abef[k] = _mm_sha256rnds2_epu32(abef[k], cdgh[k], _mm_shuffle_epi32(sum, 0x0e));
      }
    }
#pragma GCC unroll 2
    for (size_t k = 0; k < 2; ++k) {
      abef[k] = _mm_add_epi32(abef[k], abef_before[k]);
      cdgh[k] = _mm_add_epi32(cdgh[k], cdgh_before[k]);
    }
  }
  const __m128i reversed = _mm_set_epi64x(0x0001020304050607, 0x08090a0b0c0d0e0f);
#pragma GCC unroll 2
  for (size_t k = 0; k < 2; ++k) {
    auto* const out = reinterpret_cast<__m128i*>(hashes[k].data());
    _mm_storeu_si128(out, _mm_shuffle_epi8(_mm_unpackhi_epi64(cdgh[k], abef[k]), reversed));
    _mm_storeu_si128(out + 1, _mm_shuffle_epi8(_mm_unpacklo_epi64(cdgh[k], abef[k]), reversed));
  }
}

// Returns how many inputs it has hashed: all but the last at most.
size_t Sha256InPairs(std::span<const ByteView> inputs, std::span<Digest> hashes) {
  Padded padded[2];
  size_t done = 0;
  while (done + 2 <= inputs.size()) {
    const size_t blocks = BlocksOf(inputs[done]);
    if (blocks > kMostBlocks || blocks != BlocksOf(inputs[done + 1])) {
      hashes[done] = Sha256(inputs[done]);
      ++done;
      continue;
    }
    Pad256(inputs[done], padded[0]);
    Pad256(inputs[done + 1], padded[1]);
    Sha256Pair(padded, blocks, &hashes[done]);
    done += 2;
  }
  sodium_memzero(padded, sizeof padded);
  return done;
}

#endif

}  // namespace

void Sha256Each(std::span<const ByteView> inputs, std::span<Digest> hashes) {
  size_t done = 0;
#ifdef __x86_64__
  static const bool has_extensions = HasShaExtensions();
  if (has_extensions) done = Sha256InPairs(inputs, hashes);
#endif
  for (; done < inputs.size(); ++done) hashes[done] = Sha256(inputs[done]);
}

void HmacSha512Series(ByteView key, ByteView prefix, std::span<Digest> macs) {
  if (key.size() > SHA512_CBLOCK || prefix.size() > kMostPrefixBytes || macs.size() > 256) std::abort();
  SHA512_CTX inner, outer;
  AbsorbKey(key, 0x36, inner);
  AbsorbKey(key, 0x5c, outer);
  size_t done = 0;
#ifdef __x86_64__
  if (__builtin_cpu_supports("avx2")) done = MacsInLanes(inner, outer, prefix, macs);
#endif
  for (; done < macs.size(); ++done) OneMac(inner, outer, prefix, static_cast<uint8_t>(done), macs[done]);
  sodium_memzero(&inner, sizeof inner);
  sodium_memzero(&outer, sizeof outer);
}

}  // namespace symbolon
