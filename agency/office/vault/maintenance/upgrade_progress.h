#pragma once
// Reports how far the upgrade of a vault has come, in whole lines that also suit a system log.

#include <absl/synchronization/notification.h>

#include <atomic>
#include <thread>

#include "client/observer.h"
#include "office/vault/database/database.h"

namespace symbolon::office {

// From the first step until this object's end, the database has no deadlines. A line comes after a second, and then every
// ten seconds, also while a single statement runs. Each line extends systemd's start timeout by ten minutes.
class UpgradeProgress {
 public:
  // `note` may be empty. It is called on another thread.
  UpgradeProgress(Database& database, symbolon::Note note) : database_(database), note_(std::move(note)) {}
  ~UpgradeProgress();
  UpgradeProgress(const UpgradeProgress&) = delete;
  UpgradeProgress& operator=(const UpgradeProgress&) = delete;

  // `step` must be a literal. A step that cannot count has the total 0.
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
