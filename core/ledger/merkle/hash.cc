#include "ledger/merkle/hash.h"

#include <algorithm>
#include <array>

#include "base/hash_many.h"

namespace symbolon::ledger {

void HashPairs(std::span<const Digest> children, std::span<Digest> parents) {
  constexpr size_t kAtOnce = 128, kPairSize = 2 * sizeof(Digest);
  std::array<std::array<char, 1 + kPairSize>, kAtOnce> texts;
  std::array<ByteView, kAtOnce> inputs;
  for (size_t first = 0; first < parents.size(); first += kAtOnce) {
    const size_t count = std::min(kAtOnce, parents.size() - first);
    for (size_t i = 0; i < count; ++i) {
      texts[i][0] = 1;
      std::memcpy(&texts[i][1], &children[2 * (first + i)], kPairSize);
      inputs[i] = ByteView(texts[i].data(), texts[i].size());
    }
    Sha256Many(std::span(inputs).first(count), parents.subspan(first, count));
  }
}

std::span<Digest> HashLevel(std::span<Digest> level) {
  const size_t pairs = level.size() / 2;
  HashPairs(level, level.first(pairs));
  if (level.size() % 2 != 0) level[pairs] = level.back();
  return level.first(level.size() - pairs);
}

}  // namespace symbolon::ledger
