#pragma once
// Repeats the readiness checks while a desk or a service runs. It reports them to load balancers, Prometheus and the log.

#include <absl/synchronization/mutex.h>

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "api/backend.h"
#include "app/core/application.h"
#include "client/periodic_task.h"
#include "client/profile.h"
#include "http/server.h"

namespace symbolon::app {

// Thread-safe. No method waits for a check: each uses the latest result, and one that is too old is the fault
// `check_overdue`. Routes and metrics give only reason codes, because a fault's sentence names hosts and files.
class Monitor {
 public:
  // `application`, `link` and `provider` must outlive this.
  // With `has_callers_in_vault`, nobody can verify before the vault was opened once.
  Monitor(Application& application, const ClientProfile& profile, const offline::PostLink& link,
          bool has_callers_in_vault, office::OpenIdProvider* provider = nullptr);

  // Answers /ready and /ready/verify with 200 or 503, and no other path.
  std::optional<http::Response> Readiness(std::string_view path) const;
  // Returns the metrics in the text format of Prometheus.
  std::string Metrics() const;
  // Whether a use of the database would probably wait for a time-out now.
  bool DoubtsDatabase() const;

 private:
  using Faults = std::map<std::string, api::Warning>;  // keyed by reason code

  void Check();
  void LogChanges();
  Faults FaultsOfActs() const;
  Faults FaultsOfVerifying() const;
  Faults AllFaults() const;

  Application& application_;
  const offline::PostLink& link_;
  office::OpenIdProvider* const provider_;
  const bool has_office_;
  const bool has_callers_in_vault_;
  const std::chrono::seconds pause_;
  mutable absl::Mutex mutex_;
  Faults latest_ ABSL_GUARDED_BY(mutex_);
  std::chrono::steady_clock::time_point checked_ ABSL_GUARDED_BY(mutex_) = std::chrono::steady_clock::now();
  uint64_t failovers_ ABSL_GUARDED_BY(mutex_) = 0;
  // Counts the fault `turn_held`, which can begin and end between two scrapes.
  uint64_t turns_held_ ABSL_GUARDED_BY(mutex_) = 0;
  std::string primary_;  // only Check uses it
  Faults logged_;        // only LogChanges uses it
  // The log has a thread of its own, so that it also reports a check that hangs.
  std::optional<PeriodicTask> checking_, logging_;
};

}  // namespace symbolon::app
