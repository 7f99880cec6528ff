#include "node/agreement/log_writer.h"

#include <algorithm>
#include <chrono>
#include <iterator>

#include "base/status_macros.h"

namespace symbolon::node {
namespace {

constexpr std::chrono::milliseconds kSpaceRetry(200);

}  // namespace

LogWriter::LogWriter(Runtime* runtime, storage::RaftLog* log, Callbacks callbacks)
    : runtime_(runtime),
      log_(log),
      callbacks_(std::move(callbacks)),
      worker_(runtime->NewWorker(WorkerKind::kLogWriter, [this] { return Turn(); })) {}

LogWriter::~LogWriter() {
  Stop();
}

void LogWriter::Start() {
  worker_->Start();
}

void LogWriter::Stop() {
  {
    std::lock_guard lock(mutex_);
    closed_ = true;
    queue_.clear();
  }
  worker_->Stop();
}

void LogWriter::Enqueue(Job job) {
  {
    std::lock_guard lock(mutex_);
    if (closed_) return;
    const bool is_empty = !job.write.hard_state && job.write.append.empty();
    if (waits_for_space_ && is_empty && !queue_.empty()) {
      if (job.write.locks) queue_.back().write.locks = std::move(job.write.locks);  // they only rise
      queue_.back().token = job.token;  // its answers are lost, as messages may be: the leader asks again
      return;
    }
    queue_.push_back(std::move(job));
  }
  worker_->Wake();
}

MonotonicTime LogWriter::Turn() {
  std::vector<Job> jobs;
  {
    std::lock_guard lock(mutex_);
    jobs.swap(queue_);
  }
  if (jobs.empty()) return kNever;
  const absl::Status status = Carry(&jobs);
  waits_for_space_ = absl::IsResourceExhausted(status) && log_->failure().ok();
  if (status.ok()) return kNever;
  {
    std::lock_guard lock(mutex_);
    if (closed_) return kNever;
    if (waits_for_space_) {
      queue_.insert(queue_.begin(), std::make_move_iterator(jobs.begin()),
                    std::make_move_iterator(jobs.end()));
      return runtime_->Now() + kSpaceRetry;
    }
    // A sync that failed once may seem to succeed the next time although the data is gone: the first failure
    // is the last word (LV-14).
    closed_ = true;
    queue_.clear();
  }
  callbacks_.failed(status);
  return kNever;
}

// Leaves the jobs as they were when it fails.
absl::Status LogWriter::Carry(std::vector<Job>* jobs) {
  std::vector<storage::LogWrite> writes;
  writes.reserve(jobs->size());
  size_t entries = 0;
  for (Job& job : *jobs) {
    entries += job.write.append.size();
    writes.push_back(std::move(job.write));
  }
  const MonotonicTime begin = runtime_->Now();
  if (const absl::Status status = log_->Persist(writes); !status.ok()) {
    for (size_t i = 0; i < writes.size(); ++i) (*jobs)[i].write = std::move(writes[i]);
    return status;
  }
  if (entries != 0)
    callbacks_.written(entries, std::chrono::duration<double>(runtime_->Now() - begin).count());
  std::vector<consensus::Message> messages;
  for (Job& job : *jobs) std::ranges::move(job.messages, std::back_inserter(messages));
  callbacks_.send(messages);
  if (jobs->back().token.value() != 0) callbacks_.persisted(jobs->back().token);
  return absl::OkStatus();
}

}  // namespace symbolon::node
