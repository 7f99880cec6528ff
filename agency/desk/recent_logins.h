#pragma once
// The log-ins that the vault has confirmed to this desk. While the database is down, they still count for verifying papers.

#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string_view>

#include "base/sha256.h"
#include "office/national/sessions.h"

namespace symbolon::desk {

// Thread-safe. A log-in runs out as a session does, counted from the first request that this desk has seen of it.
class RecentLogIns {
 public:
  void Keep(std::string_view token, const office::Actor& user, uint64_t now_ms) {
    const std::lock_guard lock(mutex_);
    entries_.try_emplace(Sha256(token), Entry{user, now_ms, now_ms});
  }

  // `is_at_work` prolongs the log-in.
  std::optional<office::Actor> Use(std::string_view token, uint64_t now_ms, bool is_at_work) {
    const std::lock_guard lock(mutex_);
    const auto found = entries_.find(Sha256(token));
    if (found == entries_.end()) return std::nullopt;
    if (is_at_work) found->second.used_ms = now_ms;
    return found->second.user;
  }

  void Forget(std::string_view token) {
    const std::lock_guard lock(mutex_);
    entries_.erase(Sha256(token));
  }

  void ForgetOld(uint64_t now_ms) {
    const std::lock_guard lock(mutex_);
    std::erase_if(entries_, [&](const auto& one) {
      return now_ms >= one.second.used_ms + office::kSessionIdleMs ||
             now_ms >= one.second.first_ms + office::kSessionLastsMs;
    });
  }

 private:
  struct Entry {
    office::Actor user;
    uint64_t first_ms = 0, used_ms = 0;
  };

  std::mutex mutex_;
  std::map<Digest, Entry> entries_;
};

}  // namespace symbolon::desk
