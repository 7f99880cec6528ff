#pragma once
// The operation behind `symbolon doctor` and the health page.

#include "app/core/operation.h"
#include "client/checkup/checkup.h"

namespace symbolon::app {

// Checks everything that the client profile's role depends on. For a registrar, that includes its keys, vault, backup
// and status lists. It changes no record, and does not wait for the signing lock. Without a profile, it checks only the
// offline status snapshot that belongs to `trust`.
struct RunCheckup {
  static constexpr Policy kPolicy{"doctor", Right::kVerify, Audit::kNone, kIsUrgent};
  std::string trust{};  // the trust bundle file of an offline verifier
  // The snapshot's maximum age. The default is the verifier's configured limit.
  std::optional<uint64_t> max_age_seconds{};
  // Scans the whole vault for damage. This can take minutes, which is too slow for the web interface's polling.
  bool reads_whole_vault = false;
  SYMBOLON_FIELDS();
  struct Finding : api::Warning {
    std::string topic;
    SYMBOLON_FIELDS(topic, urgent, reason, what, remedy);
  };
  struct Reply {
    bool ok = false;
    std::vector<std::string> topics;
    std::vector<Finding> faults;
    std::vector<Finding> warnings;  // They change neither `ok` nor the exit code.
    std::string metrics;            // the faults for Prometheus
    SYMBOLON_FIELDS(ok, topics, faults, warnings);
    ExitCode exit_code() const { return ok ? kOk : kNotVerified; }
  };
  absl::StatusOr<Reply> Run(Context& context) const;
};

}  // namespace symbolon::app
