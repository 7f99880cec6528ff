#pragma once
// Commands that the pages have started. They go on when a page is closed or loaded anew.

#include <chrono>
#include <condition_variable>
#include <functional>
#include <list>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "client/json.h"
#include "office/vault/staff.h"

namespace symbolon::desk {

// Runs a command of this program. `take` gets each object that it says, and {"progress": done, "total": ...}. Returns the exit
// code.
using RunCommand = std::function<int(std::vector<std::string> arguments, const office::DeskUser& user,
                                     const std::function<void(const Json&)>& take)>;

// Each user sees only the own jobs. Thread-safe.
class Jobs {
 public:
  explicit Jobs(RunCommand run) : run_(std::move(run)) {}
  ~Jobs();  // waits for all

  // `about` is for the pages: what they need to show the job again. Returns its number; 0: too many run already.
  uint64_t Start(const office::DeskUser& user, std::vector<std::string> arguments, Json about);
  // {"job", "about", "done", "exit", "objects", "progress", "total"}. Waits a moment for the end, or for more progress than
  // `seen`. null: there is no such job any more.
  Json Wait(const office::DeskUser& user, uint64_t number, uint64_t seen);
  // All, without their objects.
  Json List(const office::DeskUser& user);
  // Forgets those that ended a while ago.
  void Forget();

 private:
  struct Job {
    uint64_t number = 0;
    std::string owner;  // the user's stamp
    Json about;
    Json objects = Json::array();
    uint64_t progress = 0;
    uint64_t total = 0;
    std::optional<int> exit_code;
    std::chrono::steady_clock::time_point ended;
    std::thread thread;
  };
  static Json Describe(const Job& job);

  const RunCommand run_;
  std::mutex mutex_;
  std::condition_variable changed_;
  uint64_t last_ = 0;
  std::list<Job> jobs_;
};

}  // namespace symbolon::desk
