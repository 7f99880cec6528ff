#pragma once
// Works off the queue of events: reads each from OpenCRVS, and lets the ledger follow (reconciler.h).

#include <absl/status/status.h>

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "office/connectors/event_reader.h"
#include "office/connectors/opencrvs_client.h"
#include "office/connectors/opencrvs_event.h"
#include "office/connectors/reconciler.h"
#include "office/vault/sources/event_queue.h"
#include "office/vault/vault.h"

namespace symbolon::office {

// Others work with the same batch key, so a registrar is opened only while there is something to do.
using OpenRegistrar = std::function<absl::StatusOr<std::unique_ptr<Registrar>>()>;

// An event leaves the queue only when the ledger has followed it. Not thread-safe.
class EventWorker {
 public:
  // What is passed by reference must outlive the worker.
  EventWorker(EventQueue& queue, const OpenCrvsEvents& events, OpenCrvsClient client)
      : queue_(queue), events_(events), client_(std::move(client)) {}

  // Handles events that are due. With an error some stay in the queue: call it again after a while. `done` is right then, too.
  // It gets only the problems that are new.
  absl::Status Work(Vault& vault, const OpenRegistrar& open_registrar, SyncSummary& done);

  // Tells whether the client's scopes have ever kept this worker from learning whether an event is sealed.
  bool has_missed_flag() const { return has_missed_flag_; }

 private:
  absl::Status Follow(const std::vector<QueuedEvent>& due, EventReader& reader, Reconciler& reconciler,
                      SyncSummary& done);
  absl::Status NoteRevocationsOffline(Vault& vault);
  absl::Status PostponeFor(const QueuedEvent& event, uint64_t at_most_ms, const std::string& problem,
                           SyncSummary& done);

  EventQueue& queue_;
  const OpenCrvsEvents& events_;
  OpenCrvsClient client_;
  bool has_missed_flag_ = false;
  // The latest time by which this worker has selected or postponed events.
  uint64_t latest_ms_ = 0;
  std::map<std::string, uint64_t> read_offline_;  // events, and how often OpenCRVS had told of them then
};

}  // namespace symbolon::office
