#include "base/hash_many.h"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <memory>

#include "base/sha256.h"

#ifdef SYMBOLON_HAS_IPSEC_MB
#define NO_COMPAT_IMB_API_053  // Its old macros have names such as SHA1 and ENCRYPT.
#include <intel-ipsec-mb.h>
#endif

namespace symbolon {
namespace {

void Sha256OneByOne(std::span<const ByteView> inputs, std::span<Digest> hashes) {
  for (size_t i = 0; i < inputs.size(); ++i) hashes[i] = Sha256(inputs[i]);
}

void HmacOneByOne(const Secret<32>& key, std::span<const ByteView> messages, uint8_t* out) {
  crypto_auth_hmacsha512256_state keyed, state;
  crypto_auth_hmacsha512256_init(&keyed, key.data(), key.size());
  for (const ByteView message : messages) {
    state = keyed;
    crypto_auth_hmacsha512256_update(&state, Data(message), message.size());
    crypto_auth_hmacsha512256_final(&state, out);
    out += sizeof(Digest);
  }
  sodium_memzero(&keyed, sizeof keyed);
  sodium_memzero(&state, sizeof state);
}

#ifdef SYMBOLON_HAS_IPSEC_MB
// The library refuses an empty input for HMAC, and counts an input's length in 16 bits.
bool FitsLanes(ByteView input) {
  constexpr size_t kMostBytes = 60'000;
  return !input.empty() && input.size() <= kMostBytes;
}

void DescribeHash(IMB_HASH_ALG algorithm, ByteView input, uint8_t* out, IMB_JOB& job) {
  job.cipher_mode = IMB_CIPHER_NULL;
  job.cipher_direction = IMB_DIR_ENCRYPT;
  job.chain_order = IMB_ORDER_HASH_CIPHER;
  job.hash_alg = algorithm;
  job.src = Data(input);
  job.hash_start_src_offset_in_bytes = 0;
  job.msg_len_to_hash_in_bytes = input.size();
  job.auth_tag_output = out;
  job.auth_tag_output_len_in_bytes = sizeof(Digest);
}

// Version 1.3 of the library writes one global variable in each call, which all threads contend for. So this makes few calls.
bool Sha256InLanes(IMB_MGR* manager, std::span<const ByteView> inputs, std::span<Digest> hashes) {
  if (manager == nullptr || !std::ranges::all_of(inputs, FitsLanes)) return false;
  size_t done = 0;
  for (size_t i = 0; i < inputs.size(); ++i) {
    DescribeHash(IMB_AUTH_SHA_256, inputs[i], hashes[i].data(), *IMB_GET_NEXT_JOB(manager));
    if (const IMB_JOB* const job = IMB_SUBMIT_JOB(manager)) done += job->status == IMB_STATUS_COMPLETED;
  }
  while (const IMB_JOB* const job = IMB_FLUSH_JOB(manager)) done += job->status == IMB_STATUS_COMPLETED;
  return done == inputs.size();
}

// The library takes an HMAC key as the hashes of its two padded blocks. Version 1.3 has no call that pads them.
Secret<IMB_SHA512_DIGEST_SIZE_IN_BYTES> HashOfPaddedKey(IMB_MGR* manager, const Secret<32>& key,
                                                        uint8_t pad) {
  Secret<IMB_SHA_512_BLOCK_SIZE> block;
  std::fill_n(block.data(), block.size(), pad);
  for (size_t i = 0; i < key.size(); ++i) block.data()[i] ^= key.data()[i];
  Secret<IMB_SHA512_DIGEST_SIZE_IN_BYTES> hash;
  IMB_SHA512_ONE_BLOCK(manager, block.data(), hash.data());
  return hash;
}

bool HmacInLanes(IMB_MGR* manager, const Secret<32>& key, std::span<const ByteView> messages, uint8_t* out) {
  if (manager == nullptr || !std::ranges::all_of(messages, FitsLanes)) return false;
  alignas(16) const auto inner = HashOfPaddedKey(manager, key, 0x36),
                         outer = HashOfPaddedKey(manager, key, 0x5c);
  // NOLINTNEXTLINE(bugprone-invalid-enum-default-initialization): the loop sets all that a hash reads.
  std::array<IMB_JOB, 32> jobs{};
  while (!messages.empty()) {
    const auto count = static_cast<uint32_t>(std::min(jobs.size(), messages.size()));
    for (size_t i = 0; i < count; ++i, out += sizeof(Digest)) {
      DescribeHash(IMB_AUTH_HMAC_SHA_512, messages[i], out, jobs[i]);
      jobs[i].u.HMAC = {inner.data(), outer.data()};
    }
    if (IMB_SUBMIT_HASH_BURST(manager, jobs.data(), count, IMB_AUTH_HMAC_SHA_512) != count) return false;
    messages = messages.subspan(count);
  }
  return true;
}

// The library has other code for each kind of processor. Wrong hashes would fork a ledger, or make papers that never
// verify. So it must agree with OpenSSL and libsodium on this one.
bool AgreesWithOthers(IMB_MGR* manager) {
  constexpr size_t kInputs = 140;
  std::array<char, 2 * kInputs> text{};
  for (size_t i = 0; i < text.size(); ++i) text[i] = static_cast<char>(i);
  std::array<ByteView, kInputs> inputs;
  for (size_t i = 0; i < kInputs; ++i) inputs[i] = ByteView(text.data() + i, 1 + i);
  std::array<Digest, kInputs> found{}, expected{};
  Sha256OneByOne(inputs, expected);
  if (!Sha256InLanes(manager, inputs, found) || found != expected) return false;
  const Secret<32> key(expected[0]);
  HmacOneByOne(key, inputs, reinterpret_cast<uint8_t*>(expected.data()));
  return HmacInLanes(manager, key, inputs, reinterpret_cast<uint8_t*>(found.data())) && found == expected;
}

using Manager = std::unique_ptr<IMB_MGR, decltype(&free_mb_mgr)>;

Manager MakeManager(HashEngine engine) {
  const bool is_wide = engine == HashEngine::kAvx512;
  // The library must wipe what it has held. It asks only the processor, but a virtual machine may have AVX that its
  // system has not enabled.
  const uint64_t needed = IMB_FEATURE_SAFE_DATA | (is_wide ? IMB_CPUFLAGS_AVX512 : IMB_CPUFLAGS_AVX2);
  const bool is_enabled = is_wide ? __builtin_cpu_supports("avx512f") : __builtin_cpu_supports("avx2");
  const bool fits = is_enabled && (imb_get_feature_flags() & needed) == needed;
  Manager manager(fits ? alloc_mb_mgr(IMB_FLAG_SHANI_OFF) : nullptr, free_mb_mgr);
  if (manager == nullptr) return manager;
  (is_wide ? init_mb_mgr_avx512 : init_mb_mgr_avx2)(manager.get());
  if (imb_get_errno(manager.get()) != 0) manager.reset();
  return manager;
}

template <HashEngine kEngine>
IMB_MGR* CheckedManager() {
  thread_local const Manager manager = MakeManager(kEngine);
  static const bool agrees = AgreesWithOthers(manager.get());
  return agrees ? manager.get() : nullptr;
}

// Returns this thread's manager, or null if the engine has none here.
IMB_MGR* ManagerOf(HashEngine engine) {
  if (engine == HashEngine::kOneByOne) return nullptr;
  return engine == HashEngine::kAvx2 ? CheckedManager<HashEngine::kAvx2>()
                                     : CheckedManager<HashEngine::kAvx512>();
}

bool HasShaInstructions() {
  static const bool has = (imb_get_feature_flags() & IMB_FEATURE_SHANI) != 0;
  return has;
}
#else
std::nullptr_t ManagerOf(HashEngine /*engine*/) {
  return nullptr;
}
bool Sha256InLanes(std::nullptr_t, std::span<const ByteView> /*inputs*/, std::span<Digest> /*hashes*/) {
  return false;
}
bool HmacInLanes(std::nullptr_t, const Secret<32>& /*key*/, std::span<const ByteView> /*messages*/,
                 uint8_t* /*out*/) {
  return false;
}
bool HasShaInstructions() {
  return false;
}
#endif

HashEngine WidestEngine() {
  static const HashEngine widest = IsAvailable(HashEngine::kAvx512) ? HashEngine::kAvx512
                                   : IsAvailable(HashEngine::kAvx2) ? HashEngine::kAvx2
                                                                    : HashEngine::kOneByOne;
  return widest;
}

}  // namespace

bool IsAvailable(HashEngine engine) {
  return engine == HashEngine::kOneByOne || ManagerOf(engine) != nullptr;
}

void Sha256Many(std::span<const ByteView> inputs, std::span<Digest> hashes) {
  // Empty lanes cost as much as full ones. With SHA instructions, OpenSSL is as fast as all lanes together.
  constexpr size_t kFewestInputs = 8;
  const bool lanes_pay = inputs.size() >= kFewestInputs && !HasShaInstructions();
  Sha256Many(lanes_pay ? WidestEngine() : HashEngine::kOneByOne, inputs, hashes);
}

void Sha256Many(HashEngine engine, std::span<const ByteView> inputs, std::span<Digest> hashes) {
  if (!Sha256InLanes(ManagerOf(engine), inputs, hashes)) Sha256OneByOne(inputs, hashes);
}

void TruncatedHmacSha512Many(const Secret<32>& key, std::span<const ByteView> messages, uint8_t* out) {
  TruncatedHmacSha512Many(WidestEngine(), key, messages, out);
}

void TruncatedHmacSha512Many(HashEngine engine, const Secret<32>& key, std::span<const ByteView> messages,
                             uint8_t* out) {
  if (!HmacInLanes(ManagerOf(engine), key, messages, out)) HmacOneByOne(key, messages, out);
}

}  // namespace symbolon
