#pragma once
// Commands that the pages have started. They go on when a page is closed or loaded anew.

#include <chrono>
#include <functional>
#include <list>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "app/core/application.h"
#include "base/monotonic_condition.h"
#include "client/json.h"

namespace symbolon::desk {

// What a job does. It tells its objects, warnings and progress through the options, and returns its exit code.
using Work = std::function<absl::StatusOr<ExitCode>(app::CallOptions)>;

// Each user sees only the own jobs. Thread-safe.
class Jobs {
 public:
  ~Jobs();  // waits for all

  // `about` is for the pages: what they need to show the job again. Returns its number; 0: too many run already.
  uint64_t Start(const app::Principal& user, Work work, Json about);
  // {"job", "about", "done", "exit", "objects", "progress", "total", "warnings"}, and "remarks" about requests for approval if
  // there are any. Waits a moment for the end, or for more progress than `seen`. null: there is no such job any more.
  Json Wait(const app::Principal& user, uint64_t number, uint64_t seen);
  // All, without their objects.
  Json List(const app::Principal& user);
  // Forgets those that ended a while ago.
  void Forget();

 private:
  struct Job {
    uint64_t number = 0;
    std::string owner;  // the user's stamp
    Json about;
    Json objects = Json::array();
    std::vector<std::string> warnings;
    std::vector<app::RequestRemark> remarks;
    uint64_t progress = 0;
    uint64_t total = 0;
    std::optional<int> exit_code;
    std::chrono::steady_clock::time_point progressed, ended;
    std::thread thread;
  };
  void Run(Job& job, const Work& work);
  static Json Describe(const Job& job);

  std::mutex mutex_;
  MonotonicCondition changed_;
  uint64_t last_ = 0;
  std::list<Job> jobs_;
};

}  // namespace symbolon::desk
