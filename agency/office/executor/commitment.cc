#include "office/executor/commitment.h"

#include <memory>

#include "base/status_macros.h"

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

// The library must wipe what it has held. It has other code for each kind of processor, and wrong salts would make papers
// that never verify, so it must also agree with libsodium here.
bool InitializeForSalts(IMB_MGR* manager) {
  constexpr uint64_t kNeeded = IMB_CPUFLAGS_AVX2 | IMB_FEATURE_SAFE_DATA;
  if (manager == nullptr || (imb_get_feature_flags() & kNeeded) != kNeeded) return false;
  init_mb_mgr_auto(manager, nullptr);
  if (imb_get_errno(manager) != 0) return false;
  const identity::RecordSecret sample(Digest{1, 2, 3});
  const std::optional<identity::Salts> salts = SaltsBy(manager, sample, {});
  return salts && salts->view() == identity::SaltDeriver(sample, {}).All().view();
}

std::optional<identity::Salts> SaltsAtOnce(const identity::RecordSecret& secret, identity::TypeId type) {
  thread_local const std::unique_ptr<IMB_MGR, decltype(&free_mb_mgr)> manager(alloc_mb_mgr(0), free_mb_mgr);
  thread_local const bool is_usable = InitializeForSalts(manager.get());
  return is_usable ? SaltsBy(manager.get(), secret, type) : std::nullopt;
}
#else
std::optional<identity::Salts> SaltsAtOnce(const identity::RecordSecret& /*secret*/,
                                           identity::TypeId /*type*/) {
  return std::nullopt;
}
#endif

}  // namespace

absl::StatusOr<Digest> CommitmentOf(const identity::Record& record, const identity::RecordSecret& secret) {
  using identity::RecordTree;
  const std::optional<identity::Salts> salts = SaltsAtOnce(secret, identity::TypeIdOf(*record.type));
  ASSIGN_OR_RETURN(const RecordTree tree,
                   salts ? RecordTree::FromSalts(record, *salts) : RecordTree::Build(record, secret));
  return tree.commitment();
}

bool DerivesSaltsAtOnce() {
  return SaltsAtOnce({}, {}).has_value();
}

}  // namespace symbolon::office
