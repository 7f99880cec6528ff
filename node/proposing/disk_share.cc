#include "node/proposing/disk_share.h"

#include <fmt/format.h>

#include <chrono>

namespace symbolon::node {
namespace {

constexpr std::chrono::hours kDay{24};

}  // namespace

absl::Status DiskShare::Check(const std::string& agency, uint64_t free_bytes, MonotonicTime now) {
  const std::lock_guard lock(mutex_);
  if (begin_ == kAtOnce || now - begin_ >= kDay) {
    begin_ = now;
    share_ = free_bytes / kShares;
    taken_.clear();
  }
  const auto taken = taken_.find(agency);
  if (taken == taken_.end() || taken->second < share_) return absl::OkStatus();
  return absl::ResourceExhaustedError(
      fmt::format("{} has published {} MiB in a day, its share of the leader's disk: go on tomorrow, or have "
                  "the nodes given more disk",
                  agency, taken->second >> 20));
}

void DiskShare::Add(const std::string& agency, uint64_t bytes) {
  const std::lock_guard lock(mutex_);
  taken_[agency] += bytes;
}

}  // namespace symbolon::node
