#pragma once
// Compares the vault with all that OpenCRVS has registered, and makes up for triggers that never came (reconciler.h). It may
// run beside the service, and may be ended at any moment.

#include <absl/status/status.h>
#include <absl/time/time.h>

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "office/connectors/event_worker.h"

namespace symbolon::office {

struct SyncOptions {
  OpenRegistrar open_registrar;     // if empty, this is a dry run
  api::Client* ledger = nullptr;    // needed without `open_registrar`
  bool publish_new = true;          // If false, missing registrations are only counted.
  std::optional<absl::Time> since;  // only events in which something has happened since then
  bool attest_revoked = false;      // see Reconciler::Begin
  std::function<void(uint64_t done, uint64_t total)> on_progress = [](uint64_t, uint64_t) {};
};

// Runs the comparison. It reads a known event only if that has changed since its registration. After an error, `summary`
// says what was done until then.
absl::Status SyncWithOpenCrvs(Vault& vault, const OpenCrvsEvents& events, OpenCrvsClient& client,
                              const SyncOptions& options, SyncSummary& summary);

}  // namespace symbolon::office
