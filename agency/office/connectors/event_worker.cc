#include "office/connectors/event_worker.h"

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "client/files.h"
#include "office/changes/change_records.h"
#include "office/executor/executor.h"

namespace symbolon::office {
namespace {

constexpr size_t kEventsPerRound = 200;
constexpr uint64_t kOneMinuteMs = 60'000;
constexpr uint64_t kOneHourMs = 60 * kOneMinuteMs;
constexpr uint64_t kOneDayMs = 24 * kOneHourMs;
constexpr uint64_t kDecidedWithinMs = 30 * kOneDayMs;  // OpenCRVS never ends a request that has failed

}  // namespace

absl::Status EventWorker::Work(Vault& vault, const OpenRegistrar& open_registrar, SyncSummary& done) {
  const uint64_t now_ms = NowMs();
  // After the clock has been put back, the events would wait until it shows their times again.
  if (now_ms < latest_ms_) RETURN_IF_ERROR(queue_.RetryAll(now_ms));
  latest_ms_ = now_ms;
  ASSIGN_OR_RETURN(const std::vector<QueuedEvent> due, queue_.Due(now_ms, kEventsPerRound));
  if (due.empty()) return absl::OkStatus();
  const absl::StatusOr<std::unique_ptr<Registrar>> registrar = open_registrar();
  absl::Status begun = registrar.status();
  if (registrar.ok()) {
    Reconciler reconciler(vault, events_, **registrar, done.records);
    begun = reconciler.Begin();
    if (begun.ok()) {
      read_offline_.clear();
      EventReader reader(vault, events_, client_);
      absl::Status followed = Follow(due, reader, reconciler, done);
      has_missed_flag_ |= reader.has_missed_flag();
      return followed;
    }
  }
  RETURN_IF_ERROR(NoteRevocationsOffline(vault));
  return begun;
}

absl::Status EventWorker::Follow(const std::vector<QueuedEvent>& due, EventReader& reader,
                                 Reconciler& reconciler, SyncSummary& done) {
  struct Taken {
    const QueuedEvent* event;
    uint64_t again_ms;    // within how long to look again; 0: never
    std::string problem;  // to show meanwhile
  };
  std::vector<Taken> taken;
  absl::Status asked;
  for (const QueuedEvent& event : due) {
    absl::StatusOr<RegisteredEvent> found = reader.Read(event.id);
    if (!found.ok()) {
      // A scope that is too narrow hides many events, until somebody changes it.
      const uint64_t at_most_ms = absl::IsNotFound(found.status()) ? 10 * kOneMinuteMs : kOneMinuteMs;
      RETURN_IF_ERROR(PostponeFor(event, at_most_ms, std::string(found.status().message()), done));
      if (!ConcernsAllEvents(found.status())) continue;
      asked = found.status();
      break;
    }
    // OpenCRVS sends no trigger when a request is accepted later.
    const bool undecided = found->undecided && NowMs() < event.since_ms + kDecidedWithinMs;
    taken.push_back({&event, !undecided ? 0 : found->revocation_undecided ? kOneHourMs : kOneDayMs, ""});
    if (!found->seal_doubt.empty()) {
      taken.back().again_ms = kOneHourMs;
      // It is normal that the search lags by a second.
      if (NowMs() > event.since_ms + kOneMinuteMs)
        taken.back().problem = "it may be sealed: " + found->seal_doubt;
    }
    RETURN_IF_ERROR(reconciler.Take(event.id, *std::move(found)));
  }
  const absl::Status finished = reconciler.Finish();
  for (const auto& [event, again_ms, doubt] : taken) {
    if (const auto problem = reconciler.problems().find(event->id); problem != reconciler.problems().end()) {
      const uint64_t at_most_ms = !finished.ok() ? kOneMinuteMs : again_ms != 0 ? again_ms : kOneDayMs;
      RETURN_IF_ERROR(PostponeFor(*event, at_most_ms, problem->second, done));
    } else if (finished.ok()) {
      RETURN_IF_ERROR(again_ms != 0 ? PostponeFor(*event, again_ms, doubt, done) : queue_.Remove(*event));
    }
  }
  return finished.ok() ? asked : finished;
}

// Paper credentials are signed without our network, so they must end without it. OpenCRVS notes each reading in the record:
// an event is read once for each trigger, unless it has more to say.
absl::Status EventWorker::NoteRevocationsOffline(Vault& vault) {
  ASSIGN_OR_RETURN(const std::vector<QueuedEvent> due,
                   queue_.Due(NowMs(), read_offline_.size() + kEventsPerRound));
  for (const QueuedEvent& event : due) {
    if (read_offline_[event.id] == event.told) continue;
    const absl::StatusOr<documents::Json> json = client_.GetEvent(event.id);
    const absl::StatusOr<RegisteredEvent> found = json.ok() ? events_.Read(*json) : json.status();
    if (ConcernsAllEvents(found.status())) break;
    if (found.ok() && found->state == RegisteredEvent::State::kRevoked)
      RETURN_IF_ERROR(NoteRevocation(vault, *found->type, found->row.key));
    const bool may_say_more =
        found.ok() && found->revocation_undecided && NowMs() < event.since_ms + kOneHourMs;
    if (!may_say_more) read_offline_[event.id] = event.told;
  }
  return absl::OkStatus();
}

// For as long again as it has waited.
absl::Status EventWorker::PostponeFor(const QueuedEvent& event, uint64_t at_most_ms,
                                      const std::string& problem, SyncSummary& done) {
  if (!problem.empty() && problem != event.problem) done.problems[event.id] = problem;
  const uint64_t now = NowMs();
  latest_ms_ = std::max(latest_ms_, now);
  const uint64_t age = now > event.since_ms ? now - event.since_ms : 0;
  return queue_.Postpone(event, now + std::clamp<uint64_t>(age, 1000, at_most_ms), problem);
}

}  // namespace symbolon::office
