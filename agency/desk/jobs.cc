#include "desk/jobs.h"

#include <algorithm>
#include <ranges>

namespace symbolon::desk {
namespace {

constexpr size_t kMostAtOnce = 64, kMostResultsOfUser = 100, kMostWarnings = 20;
constexpr auto kProgressEvery = std::chrono::milliseconds(100);
constexpr auto kWait = std::chrono::seconds(2);
// A result can have personal data, so it does not stay for long. What pages want to show again when they are loaded anew has
// none, and stays for a working day.
constexpr auto kKept = std::chrono::minutes(10);
constexpr auto kKeptForPages = std::chrono::hours(12);

}  // namespace

Jobs::~Jobs() {
  for (Job& job : jobs_) {
    if (job.thread.joinable()) job.thread.join();
  }
}

uint64_t Jobs::Start(const app::Principal& user, Work work, Json about) {
  const std::lock_guard lock(mutex_);
  const auto running = std::ranges::count_if(jobs_, [](const Job& job) { return !job.exit_code; });
  if (static_cast<size_t>(running) >= kMostAtOnce) return 0;
  auto results = jobs_ | std::views::filter([&](const Job& job) {
                   return job.exit_code && job.about.is_null() && job.owner == user.actor().stamp;
                 });
  if (static_cast<size_t>(std::ranges::distance(results)) >= kMostResultsOfUser) {
    const auto oldest = std::ranges::min_element(results, {}, &Job::ended).base();
    if (oldest->thread.joinable()) oldest->thread.join();
    jobs_.erase(oldest);
  }
  Job& job = jobs_.emplace_back();
  job.number = ++last_;
  job.owner = user.actor().stamp;
  job.about = std::move(about);
  job.thread = std::thread([this, &job, to_do = std::move(work)] { Run(job, to_do); });
  return job.number;
}

void Jobs::Run(Job& job, const Work& work) {
  app::CallOptions options;
  options.emit = [&](const Json& object) {
    const std::lock_guard lock(mutex_);
    job.objects.push_back(object);
  };
  options.warn = [&](const std::string& text) {
    const std::lock_guard lock(mutex_);
    if (job.warnings.size() < kMostWarnings && std::ranges::count(job.warnings, text) == 0)
      job.warnings.push_back(text);
  };
  options.remark = [&](const app::RequestRemark& remark) {
    const std::lock_guard lock(mutex_);
    job.remarks.push_back(remark);
  };
  options.progress = [&](std::string_view stage, uint64_t done, uint64_t total) {
    const std::lock_guard lock(mutex_);
    const auto now = std::chrono::steady_clock::now();
    if (stage.empty() || (done != total && now < job.progressed + kProgressEvery)) return;
    job.progressed = now;
    job.progress = done;
    job.total = total;
    changed_.NotifyAll();
  };
  absl::StatusOr<ExitCode> result;
  try {
    result = work(options);
  } catch (...) {
    result = absl::InternalError("this has failed on an error in this program: please report it");
  }
  if (!result.ok()) options.emit(ErrorJson(result.status()));
  const std::lock_guard lock(mutex_);
  job.exit_code = result.ok() ? *result : ExitCodeOf(result.status());
  job.ended = std::chrono::steady_clock::now();
  changed_.NotifyAll();
}

Json Jobs::Describe(const Job& job) {
  return {{"job", job.number},
          {"about", job.about},
          {"done", job.exit_code.has_value()},
          {"exit", job.exit_code.value_or(0)},
          {"progress", job.progress},
          {"total", job.total},
          {"warnings", job.warnings}};
}

Json Jobs::Wait(const app::Principal& user, uint64_t number, uint64_t seen) {
  const std::lock_guard lock(mutex_);
  const auto deadline = std::chrono::steady_clock::now() + kWait;
  std::list<Job>::iterator job;
  for (bool is_in_time = true;; is_in_time = changed_.WaitUntil(mutex_, deadline)) {
    job = std::ranges::find(jobs_, number, &Job::number);
    if (job == jobs_.end() || job->owner != user.actor().stamp) return nullptr;
    if (job->exit_code || job->progress > seen || !is_in_time) break;
  }
  Json found = Describe(*job);
  if (job->exit_code) {
    found["objects"] = job->objects;
    if (!job->remarks.empty()) found["remarks"] = app::Encode(job->remarks);
    if (job->thread.joinable())
      job->thread.join();  // it has nothing left to do, but keeps its memory until then
  }
  return found;
}

Json Jobs::List(const app::Principal& user) {
  const std::lock_guard lock(mutex_);
  Json all = Json::array();
  for (const Job& job : jobs_) {
    if (job.owner == user.actor().stamp) all.push_back(Describe(job));
  }
  return all;
}

void Jobs::Forget() {
  const std::lock_guard lock(mutex_);
  const auto now = std::chrono::steady_clock::now();
  std::erase_if(jobs_, [&](Job& job) {
    const auto kept = job.about.is_null() ? std::chrono::seconds(kKept) : std::chrono::seconds(kKeptForPages);
    if (!job.exit_code || now - job.ended < kept) return false;
    if (job.thread.joinable()) job.thread.join();
    return true;
  });
}

}  // namespace symbolon::desk
