#include "files/seed_file.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "files/atomic_file.h"
#include "files/key_file.h"

namespace symbolon::files {
namespace {

constexpr size_t kSeedBytes = 32;
constexpr size_t kMostSeeds = 8;  // there should never be more than two

}  // namespace

absl::Status WriteSeedFile(const std::string& path, const std::vector<Secret<32>>& seeds) {
  Bytes bytes;
  bytes.reserve(kSeedBytes * seeds.size());  // no other copy stays in memory
  const WipeOnExit wipe(bytes);
  for (const Secret<32>& seed : seeds) bytes += seed.view();
  return WriteFileAtomically(path, bytes, 0600);
}

absl::StatusOr<std::vector<Secret<32>>> ReadSeedFile(const std::string& path) {
  RETURN_IF_ERROR(CheckPrivate(path));
  ASSIGN_OR_RETURN(Bytes bytes, ReadWholeFile(path, kSeedBytes * kMostSeeds));
  const WipeOnExit wipe(bytes);
  if (bytes.empty() || bytes.size() % kSeedBytes != 0) {
    return absl::InvalidArgumentError(
        fmt::format("{}: has {} bytes, but a seed of look-up keys has {}", path, bytes.size(), kSeedBytes));
  }
  std::vector<Secret<32>> seeds;
  for (size_t at = 0; at < bytes.size(); at += kSeedBytes) {
    std::copy_n(bytes.begin() + static_cast<ptrdiff_t>(at), kSeedBytes, seeds.emplace_back().data());
  }
  return seeds;
}

}  // namespace symbolon::files
