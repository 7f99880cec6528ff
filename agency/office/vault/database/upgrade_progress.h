#pragma once
// Reports how far the upgrade of a vault has come, in whole lines that also suit a system log.

#include <absl/synchronization/notification.h>

#include <atomic>
#include <thread>

#include "client/observer.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

// Reports a progress line after one second and then every ten seconds, even while a single SQL statement runs. Each
// line extends systemd's start timeout by ten minutes. Database timeouts are off from the first Begin until
// destruction.
class UpgradeProgress {
 public:
  // The callback `note` receives the lines on another thread. It may be empty.
  UpgradeProgress(Database& database, symbolon::Note note) : database_(database), note_(std::move(note)) {}
  ~UpgradeProgress();
  UpgradeProgress(const UpgradeProgress&) = delete;
  UpgradeProgress& operator=(const UpgradeProgress&) = delete;

  // Starts a step. `step` must be a string literal. `total` is 0 if the amount of work is unknown.
  void Begin(const char* step, uint64_t total = 0);
  void Advance(uint64_t done) { done_ = done; }

 private:
  void Report();

  Database& database_;
  const symbolon::Note note_;
  std::atomic<const char*> step_ = nullptr;
  std::atomic<uint64_t> done_ = 0, total_ = 0;
  absl::Notification ends_;
  std::jthread reporter_;
};

}  // namespace symbolon::office
