#include "ledger/proofs/path.h"

#include <cstdlib>

#include "ledger/merkle/proof.h"
#include "ledger/merkle/tree_math.h"

namespace symbolon::ledger {

void WritePath(std::span<const Digest> path, Writer& out) {
  if (path.size() > 0xff) std::abort();  // no tree is so deep
  out.U8(static_cast<uint8_t>(path.size()));
  for (const Digest& hash : path) out.Fixed(hash);
}

std::vector<Digest> ReadPath(Reader& in, const char* field) {
  std::vector<Digest> path;
  const uint8_t count = in.U8(field);
  if (in.CanHold(count, sizeof(Digest), field)) path.reserve(count);
  for (uint8_t i = 0; i < count && in.ok(); ++i) path.push_back(in.Fixed32(field));
  return path;
}

Checked<Digest> RootOfPath(const Digest& leaf_hash, uint64_t index, uint64_t size,
                           std::span<const Digest> path, Verdict outside, const std::string& part) {
  if (index >= size) return Refusal{outside, part};
  const size_t length = InclusionProofLength(index, size);
  if (path.size() < length) return Refusal{Verdict::kMissingHash, part};
  if (path.size() > length) return Refusal{Verdict::kExtraHash, part};
  return *RootFromInclusion(leaf_hash, index, size, path);  // fails for a wrong length only
}

}  // namespace symbolon::ledger
