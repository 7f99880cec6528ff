#pragma once
// Caches the log-ins that the database has confirmed to this web server, so that their users can still verify documents
// while the database is down.

#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string_view>

#include "base/sha256.h"
#include "office/national/sessions.h"

namespace symbolon::desk {

// Thread-safe. A cached log-in has the idle timeout and the lifetime of a session. Its lifetime starts when this server
// first sees the token.
class RecentLogIns {
 public:
  void Keep(std::string_view token, const office::Actor& user, uint64_t now_ms) {
    const std::lock_guard lock(mutex_);
    entries_.try_emplace(Sha256(token), Entry{user, now_ms, now_ms});
  }

  // Returns the token's user, if cached. With `is_at_work`, it also resets the idle timer.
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
