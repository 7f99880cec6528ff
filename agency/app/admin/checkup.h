#pragma once
// The operation behind `symbolon doctor` and the health page.

#include "app/core/operation.h"
#include "client/checkup/checkup.h"

namespace symbolon::app {

// Checks all that the profile's role depends on. For a registrar, that includes its keys, vault, backup and status lists.
// It changes no record, and does not wait for the batch key. Without a profile, it checks only the snapshot of `trust`.
struct RunCheckup {
  static constexpr Policy kPolicy{"doctor", Right::kVerify, Audit::kNone, kIsUrgent};
  std::string trust{};                        // the trust bundle of an offline post
  std::optional<uint64_t> max_age_seconds{};  // the snapshot's maximum age; none: the post's policy
  bool reads_whole_vault = false;  // finds damage, but can take minutes; the desk asks too often for that
  SYMBOLON_FIELDS();
  struct Finding : api::Warning {
    std::string topic;
    SYMBOLON_FIELDS(topic, urgent, reason, what, remedy);
  };
  struct Reply {
    bool ok = false;
    std::vector<std::string> topics;
    std::vector<Finding> faults;
    std::string metrics;  // the faults for Prometheus
    SYMBOLON_FIELDS(ok, topics, faults);
    ExitCode exit_code() const { return ok ? kOk : kNotVerified; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
