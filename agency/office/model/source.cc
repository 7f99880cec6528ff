#include "office/model/source.h"

#include <algorithm>

#include "base/encoding.h"
#include "base/sha256.h"

namespace symbolon::office {

std::string LineageOf(std::string_view name) {
  return std::string(IsUnnamed(name) ? name.substr(0, name.find('/')) : name);
}

uint64_t HashOfName(std::string_view name) {
  const Digest hash = Sha256(name);
  return Reader(View(hash), "hash").U64("source");
}

SourceId IdOfSource(std::string_view name) {
  return HashOfName(LineageOf(name));
}

bool Source::HasId(SourceId id) const {
  return id == IdOfSource(name) || std::ranges::count(aliases, id, IdOfSource) > 0;
}

}  // namespace symbolon::office
