#include "node/journal/journal_keeper.h"

#include <fmt/format.h>

#include "base/status_macros.h"

namespace symbolon::node {

std::shared_ptr<Journal> JournalKeeper::journal() const {
  const absl::MutexLock lock(&mutex_);
  return journal_;
}

absl::Status JournalKeeper::failure() const {
  const absl::MutexLock lock(&mutex_);
  return failure_;
}

std::optional<uint64_t> JournalKeeper::lines() const {
  if (!failure().ok()) return std::nullopt;
  return journal()->durable_lines();
}

uint32_t JournalKeeper::failed_day() const {
  const absl::MutexLock lock(&mutex_);
  return failed_day_;
}

absl::Status JournalKeeper::Open() {
  {
    const absl::MutexLock lock(&mutex_);
    const bool shares_attempt = is_opening_;
    mutex_.Await(absl::Condition(
        +[](bool* is_opening) { return !*is_opening; }, &is_opening_));
    if (failure_.ok() || absl::IsDataLoss(failure_) || shares_attempt) return failure_;
    is_opening_ = true;
  }
  absl::StatusOr<std::unique_ptr<Journal>> opened = OpenAnew();
  const absl::MutexLock lock(&mutex_);
  is_opening_ = false;
  failure_ = opened.status();
  if (opened.ok()) journal_ = *std::move(opened);
  return failure_;
}

// The failed journal writes nothing any more, even if other threads still hold it.
absl::StatusOr<std::unique_ptr<Journal>> JournalKeeper::OpenAnew() const {
  const std::shared_ptr<const Journal> failed = journal();
  ASSIGN_OR_RETURN(std::unique_ptr<Journal> opened, Journal::Open(disk_, folder_, sign_));
  if (failed != nullptr && opened->durable_lines() < failed->durable_lines()) {
    return absl::DataLossError(fmt::format("{} has {} lines, but {} were acknowledged", folder_,
                                           opened->durable_lines(), failed->durable_lines()));
  }
  // Opening reads only the newest file, which in a journal that is ahead is not today's.
  if (const uint32_t day = failed_day(); day != 0) RETURN_IF_ERROR(opened->CheckCanCount(day));
  return opened;
}

absl::StatusOr<Journal::Noted> JournalKeeper::Note(ledger::JournalLine line, uint32_t per_day,
                                                   uint64_t known) {
  RETURN_IF_ERROR(Open());
  const std::shared_ptr<Journal> used = journal();
  const auto day = static_cast<uint32_t>(line.time_ms / ledger::kMsOfDay);
  absl::StatusOr<Journal::Noted> noted = used->Note(std::move(line), per_day, known);
  if (!noted.ok() && used->has_failed()) {
    const absl::MutexLock lock(&mutex_);
    if (journal_ == used) failure_.Update(noted.status());
    failed_day_ = day;
  }
  return noted;
}

absl::StatusOr<api::JournalPages> JournalKeeper::Pages(uint32_t first_day, uint32_t last_day) const {
  const absl::MutexLock lock(&mutex_);
  if (journal_ == nullptr) return failure_;
  // The pages keep their journal alive.
  return [journal = journal_, pages = journal_->Pages(first_day, last_day)] { return pages(); };
}

}  // namespace symbolon::node
