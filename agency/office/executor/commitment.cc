#include "office/executor/commitment.h"

#include <memory>
#include <span>

#include "base/status_macros.h"
#include "ledger/merkle/hash.h"

#ifdef SYMBOLON_HAS_IPSEC_MB
#define NO_COMPAT_IMB_API_053  // Its old macros have names such as SHA1 and ENCRYPT.
#include <intel-ipsec-mb.h>
#endif

namespace symbolon::office {
namespace {

using identity::kSlotCount;

#ifdef SYMBOLON_HAS_IPSEC_MB
// The library takes an HMAC key as the hashes of its two padded blocks. Version 1.3 has no call that pads them.
Secret<IMB_SHA512_DIGEST_SIZE_IN_BYTES> HashOfPaddedKey(IMB_MGR* manager, const identity::RecordSecret& key,
                                                        uint8_t pad) {
  Secret<IMB_SHA_512_BLOCK_SIZE> block;
  std::fill_n(block.data(), block.size(), pad);
  for (size_t i = 0; i < key.size(); ++i) block.data()[i] ^= key.data()[i];
  Secret<IMB_SHA512_DIGEST_SIZE_IN_BYTES> hash;
  IMB_SHA512_ONE_BLOCK(manager, block.data(), hash.data());
  return hash;
}

std::optional<identity::Salts> SaltsBy(IMB_MGR* manager, const identity::RecordSecret& secret,
                                       identity::TypeId type) {
  alignas(16) const auto inner = HashOfPaddedKey(manager, secret, 0x36),
                         outer = HashOfPaddedKey(manager, secret, 0x5c);
  identity::Salts salts;
  std::array<identity::SaltInput, kSlotCount> inputs{};
  // NOLINTNEXTLINE(bugprone-invalid-enum-default-initialization): the loop sets all that a hash reads.
  std::array<IMB_JOB, kSlotCount> jobs{};
  for (size_t slot = 0; slot < kSlotCount; ++slot) {
    inputs[slot] = identity::SaltInputOf(type, static_cast<uint8_t>(slot));
    IMB_JOB& job = jobs[slot];
    job.cipher_mode = IMB_CIPHER_NULL;
    job.hash_alg = IMB_AUTH_HMAC_SHA_512;
    job.u.HMAC = {inner.data(), outer.data()};
    job.src = inputs[slot].data();
    job.msg_len_to_hash_in_bytes = inputs[slot].size();
    job.auth_tag_output = salts.data() + slot * sizeof(Digest);
    job.auth_tag_output_len_in_bytes = sizeof(Digest);
  }
  if (IMB_SUBMIT_HASH_BURST(manager, jobs.data(), kSlotCount, IMB_AUTH_HMAC_SHA_512) != kSlotCount)
    return std::nullopt;
  return salts;
}

// Hashes the parts of `text`, which end at `ends`.
bool HashParts(IMB_MGR* manager, const Bytes& text, std::span<const size_t> ends, Digest* hashes) {
  size_t done = 0, begin = 0;
  for (const size_t end : ends) {
    IMB_JOB* job = IMB_GET_NEXT_JOB(manager);
    job->cipher_mode = IMB_CIPHER_NULL;
    job->cipher_direction = IMB_DIR_ENCRYPT;
    job->chain_order = IMB_ORDER_HASH_CIPHER;
    job->hash_alg = IMB_AUTH_SHA_256;
    job->src = reinterpret_cast<const uint8_t*>(&text[begin]);
    job->hash_start_src_offset_in_bytes = 0;
    job->msg_len_to_hash_in_bytes = end - std::exchange(begin, end);
    job->auth_tag_output = hashes++->data();
    job->auth_tag_output_len_in_bytes = sizeof(Digest);
    for (job = IMB_SUBMIT_JOB(manager); job != nullptr; job = IMB_GET_COMPLETED_JOB(manager))
      done += job->status == IMB_STATUS_COMPLETED;
  }
  while (const IMB_JOB* const job = IMB_FLUSH_JOB(manager)) done += job->status == IMB_STATUS_COMPLETED;
  return done == ends.size();
}

// Only the two widest levels of the tree fill the library's lanes. Unusual values are left to RecordTree, which names the fault.
std::optional<Digest> RootBy(IMB_MGR* manager, const identity::Record& record, const identity::Salts& salts) {
  constexpr size_t kMostValueBytes = 200, kMostLeafBytes = 2 * kMostValueBytes;
  Bytes text;
  text.reserve(kSlotCount * kMostLeafBytes);  // A growing text would leave copies that nobody wipes.
  const WipeOnExit wipe(text);
  std::array<size_t, kSlotCount> ends{};
  std::array<Digest, kSlotCount> hashes{};
  for (const identity::Slot& slot : record.type->slots) {
    const std::optional<ByteView> value = record.values[slot.number];
    if (value &&
        (value->empty() || value->size() > kMostValueBytes || slot.type == identity::ValueType::kReserved))
      return std::nullopt;
    Digest& salt = hashes[slot.number];  // The leaf's hash overwrites it.
    std::copy_n(salts.data() + slot.number * salt.size(), salt.size(), salt.data());
    text += '\0';
    identity::AppendAttributeLeaf(identity::TypeIdOf(*record.type), slot.number, salt, slot.name, value,
                                  text);
    ends[slot.number] = text.size();
  }
  if (!HashParts(manager, text, ends, hashes.data())) return std::nullopt;
  Bytes pairs;
  for (size_t i = 0; i < kSlotCount / 2; ++i)
    ends[i] = pairs.append(1, '\1').append(View(hashes[2 * i])).append(View(hashes[2 * i + 1])).size();
  if (!HashParts(manager, pairs, std::span(ends).first(kSlotCount / 2), hashes.data())) return std::nullopt;
  for (size_t width = kSlotCount / 4; width > 0; width /= 2) {
    for (size_t i = 0; i < width; ++i) hashes[i] = ledger::NodeHash(hashes[2 * i], hashes[2 * i + 1]);
  }
  return hashes[0];
}

// The library must wipe what it has held. It has other code for each kind of processor, and wrong hashes would make papers
// that never verify, so it must also agree with libsodium and OpenSSL here.
bool InitializeManager(IMB_MGR* manager) {
  constexpr uint64_t kNeeded = IMB_CPUFLAGS_AVX2 | IMB_FEATURE_SAFE_DATA;
  if (manager == nullptr || (imb_get_feature_flags() & kNeeded) != kNeeded) return false;
  init_mb_mgr_auto(manager, nullptr);
  if (imb_get_errno(manager) != 0) return false;
  const identity::RecordSecret sample(Digest{1, 2, 3});
  const identity::Record record(*identity::FindRecordType("birth"));
  const std::optional<identity::Salts> salts = SaltsBy(manager, sample, identity::TypeIdOf(*record.type));
  return salts &&
         RootBy(manager, record, *salts) == identity::RecordTree::Build(record, sample)->commitment();
}

IMB_MGR* UsableManager() {
  // The library asks only the processor. A virtual machine may have AVX that its system has not enabled.
  if (!__builtin_cpu_supports("avx2")) return nullptr;
  thread_local const std::unique_ptr<IMB_MGR, decltype(&free_mb_mgr)> manager(alloc_mb_mgr(0), free_mb_mgr);
  thread_local const bool is_usable = InitializeManager(manager.get());
  return is_usable ? manager.get() : nullptr;
}

std::optional<identity::Salts> SaltsAtOnce(const identity::RecordSecret& secret, identity::TypeId type) {
  return UsableManager() != nullptr ? SaltsBy(UsableManager(), secret, type) : std::nullopt;
}

// A processor with instructions for SHA-256 is faster with OpenSSL.
std::optional<Digest> RootAtOnce(const identity::Record& record, const identity::Salts& salts) {
  static const bool pays = (imb_get_feature_flags() & IMB_FEATURE_SHANI) == 0;
  return pays ? RootBy(UsableManager(), record, salts) : std::nullopt;
}
#else
std::optional<identity::Salts> SaltsAtOnce(const identity::RecordSecret& /*secret*/,
                                           identity::TypeId /*type*/) {
  return std::nullopt;
}
std::optional<Digest> RootAtOnce(const identity::Record& /*record*/, const identity::Salts& /*salts*/) {
  return std::nullopt;
}
#endif

}  // namespace

absl::StatusOr<Digest> CommitmentOf(const identity::Record& record, const identity::RecordSecret& secret) {
  using identity::RecordTree;
  const std::optional<identity::Salts> salts = SaltsAtOnce(secret, identity::TypeIdOf(*record.type));
  if (const std::optional<Digest> root = salts ? RootAtOnce(record, *salts) : std::nullopt) return *root;
  ASSIGN_OR_RETURN(const RecordTree tree,
                   salts ? RecordTree::FromSalts(record, *salts) : RecordTree::Build(record, secret));
  return tree.commitment();
}

bool UsesMultiBufferHashing() {
  return SaltsAtOnce({}, {}).has_value();
}

}  // namespace symbolon::office
