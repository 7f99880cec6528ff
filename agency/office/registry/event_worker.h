#pragma once
// Works off the queue of events: reads each from OpenCRVS, and lets the ledger follow (reconciler.h).

#include <absl/status/status.h>

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "office/registry/event_queue.h"
#include "office/registry/opencrvs_client.h"
#include "office/registry/opencrvs_event.h"
#include "office/registry/reconciler.h"

namespace symbolon::office {

// Others work with the same batch key, so a registrar is opened only while there is something to do.
using OpenRegistrar = std::function<absl::StatusOr<std::unique_ptr<Registrar>>()>;

// An event leaves the queue only when the ledger has followed it. Not thread-safe.
class EventWorker {
 public:
  // What is passed by reference must outlive the worker.
  EventWorker(Vault& vault, EventQueue& queue, const OpenCrvsEvents& events, OpenCrvsClient client,
              OpenRegistrar open_registrar)
      : vault_(vault),
        queue_(queue),
        events_(events),
        client_(std::move(client)),
        open_registrar_(std::move(open_registrar)) {}

  struct Done {
    Reconciled records;
    EventProblems new_problems;
  };
  // Handles events that are due. With an error some stay in the queue: call it again after a while. `done` is right then, too.
  absl::Status Work(Done& done);

 private:
  absl::StatusOr<RegisteredEvent> Read(const std::string& event);
  absl::Status Follow(const std::vector<QueuedEvent>& due, Reconciler& reconciler, Done& done);
  absl::Status NoteRevocationsOffline();
  absl::Status PostponeFor(const QueuedEvent& event, uint64_t at_most_ms, const std::string& problem,
                           Done& done);

  Vault& vault_;
  EventQueue& queue_;
  const OpenCrvsEvents& events_;
  OpenCrvsClient client_;
  const OpenRegistrar open_registrar_;
  std::map<std::string, uint64_t> read_offline_;  // events, and how often OpenCRVS had told of them then
};

}  // namespace symbolon::office
