#include "office/vault/database/upgrade_progress.h"

#include <fmt/format.h>

#include "files/systemd.h"

namespace symbolon::office {

UpgradeProgress::~UpgradeProgress() {
  ends_.Notify();
  if (step_ != nullptr) database_.SetDeadlines(true);
}

void UpgradeProgress::Begin(const char* step, uint64_t total) {
  done_ = 0;
  total_ = total;
  if (step_.exchange(step) != nullptr) return;
  database_.SetDeadlines(false);
  if (note_) reporter_ = std::jthread([this] { Report(); });
}

void UpgradeProgress::Report() {
  for (int seconds = 1; !ends_.WaitForNotificationWithTimeout(absl::Seconds(seconds)); seconds = 10) {
    files::NotifySystemd("EXTEND_TIMEOUT_USEC=600000000");
    const uint64_t done = done_, total = total_;
    note_(fmt::format("upgrading the vault: {}{}", step_.load(),
                      total == 0 ? "" : fmt::format(", {} of {}", done, total)));
  }
}

}  // namespace symbolon::office
