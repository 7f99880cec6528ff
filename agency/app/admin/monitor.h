#pragma once
// Repeats the readiness checks while a server runs, and reports the results to load balancers, Prometheus and the log.

#include <absl/synchronization/mutex.h>

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "api/backend.h"
#include "app/core/application.h"
#include "client/periodic_task.h"
#include "client/profile/profile.h"
#include "http/server.h"

namespace symbolon::app {

// Thread-safe. The methods use the latest result and never wait for a check. A stale result is reported as the fault
// `check_overdue`. HTTP responses and metrics contain only reason codes, because fault messages reveal hosts and files.
class Monitor {
 public:
  // `application`, `link` and `provider` must outlive the monitor. Set `has_callers_in_vault` if callers are
  // authenticated against the vault. The server is then not ready to verify until it has opened the vault once.
  Monitor(Application& application, const ClientProfile& profile, const offline::PostLink& link,
          bool has_callers_in_vault, office::OpenIdProvider* provider = nullptr);

  // Answers /ready and /ready/verify with 200 or 503. Returns nullopt for any other path.
  std::optional<http::Response> Readiness(std::string_view path) const;
  // Returns the metrics in the text format of Prometheus.
  std::string Metrics() const;
  // Whether a use of the database would probably wait for a time-out now.
  bool DoubtsDatabase() const;

 private:
  using Faults = std::map<std::string, api::Warning>;  // keyed by reason code

  void Check();
  void LogChanges();
  // Returns the faults that affect changes to records. A server without an office reports FaultsOfVerifying instead.
  Faults FaultsOfChanges() const;
  Faults FaultsOfVerifying() const;
  // Returns FaultsOfChanges, of which only those are urgent for which a load balancer should avoid this server.
  Faults FaultsForLoadBalancer() const;
  Faults AllFaults() const;

  Application& application_;
  const offline::PostLink& link_;
  office::OpenIdProvider* const provider_;
  const bool has_office_;
  const bool has_callers_in_vault_;
  // The time between two checks.
  const std::chrono::seconds pause_;
  mutable absl::Mutex mutex_;
  Faults latest_ ABSL_GUARDED_BY(mutex_);
  std::chrono::steady_clock::time_point checked_ ABSL_GUARDED_BY(mutex_) = std::chrono::steady_clock::now();
  bool has_lost_attestations_ ABSL_GUARDED_BY(mutex_) = false;
  uint64_t unsent_ms_ ABSL_GUARDED_BY(mutex_) = 0;
  uint64_t failovers_ ABSL_GUARDED_BY(mutex_) = 0;
  // Counts the fault `turn_held` (another program holds the signing lock), which can come and go between two scrapes.
  uint64_t turns_held_ ABSL_GUARDED_BY(mutex_) = 0;
  std::string primary_;  // only Check uses it
  Faults logged_;        // only LogChanges uses it
  // The log has a thread of its own, so that it also reports a check that hangs.
  std::optional<PeriodicTask> checking_, logging_;
};

}  // namespace symbolon::app
