#include "office/executor/write_queue.h"

#include <algorithm>
#include <utility>

#include "base/status_macros.h"
#include "client/nodes/connect.h"
#include "client/nodes/patience.h"
#include "office/executor/begin.h"
#include "office/vault/log/office_log.h"
#include "office/vault/staff/staff.h"

namespace symbolon::office {

WriteQueue::WriteQueue(std::string profile_file, OpenVault open_vault, RegistrarOptions options, Dial dial)
    : profile_file_(std::move(profile_file)),
      open_vault_(std::move(open_vault)),
      options_(std::move(options)),
      dial_(std::move(dial)),
      gatherer_(std::bind_front(&WriteQueue::Serve, this), absl::FromChrono(kMutationBeginsWithin)) {}

absl::Status WriteQueue::Lock() {
  if (is_stale_.exchange(false)) registrar_.reset();
  const auto now = std::chrono::steady_clock::now();
  // A restore replaces the file, and a change in the former one would be lost.
  if (registrar_ && now < opened_ + kConnectionLifetime && IsStillUsable(*vault_)) {
    reads_.emplace(vault_->CacheReads());
    return registrar_->Relock();
  }
  const std::string former_url =
      registrar_ && now >= opened_ + kConnectionLifetime ? registrar_->profile().vault_url : "";
  registrar_.reset();
  opened_ = now;
  const Note warn = [this](const std::string& text) {
    options_.note(text);
    for (const Job* const job : jobs_) job->warn(text);
  };
  ASSIGN_OR_RETURN(const ClientProfile profile, LoadProfile(profile_file_, warn));
  const auto is_as_new = [this] {
    const ReadScope reads = vault_->CacheReads();
    return IsStillUsable(*vault_) && vault_->Refresh().ok();
  };
  // Opening a vault on a server takes many round trips.
  if (former_url.empty() || former_url != profile.vault_url || !is_as_new()) {
    ASSIGN_OR_RETURN(vault_, open_vault_());
  }
  reads_.emplace(vault_->CacheReads());
  ASSIGN_OR_RETURN(std::unique_ptr<api::Client> client, dial_ ? dial_(profile) : Connect(profile));
  ASSIGN_OR_RETURN(registrar_, Registrar::Open(profile, *vault_, std::move(client), options_));
  return absl::OkStatus();
}

absl::Status WriteQueue::RunJobs() {
  std::vector<Mutation*> mutations;
  for (const Job* const job : jobs_) {
    if (const auto* const mutation = std::get_if<Mutation*>(&job->task)) mutations.push_back(*mutation);
  }
  Executor(*registrar_).ApplyTogether(mutations);
  reads_.reset();
  absl::Status begun;
  for (const Job* const job : jobs_) {
    const auto* const work = std::get_if<const TurnWork*>(&job->task);
    if (work == nullptr) continue;
    const OfficeLog::As as(vault_->log(), job->author);
    // Work that has failed may have left something pending. But if the network is away, one attempt is enough for all.
    if (begun.ok()) begun = BeginChange(*registrar_, *vault_, Act::kExport);
    job->status = begun;
    // The caller may have been removed while it waited.
    if (job->status.ok()) job->status = Staff(*vault_).CheckLogIn(job->author.actor);
    if (job->status.ok()) job->status = CatchingExceptions([&] { return (**work)(*registrar_, *vault_); });
  }
  return absl::OkStatus();
}

std::chrono::steady_clock::duration WriteQueue::BusyFor() const {
  const auto now = std::chrono::steady_clock::now();
  return now - std::min(now, busy_since_.load());
}

void WriteQueue::Serve(const Gatherer<Job>::Take& take) {
  busy_since_ = std::chrono::steady_clock::now();
  absl::Status served = CatchingExceptions([this] { return Lock(); });
  jobs_ = take();
  if (served.ok()) served = CatchingExceptions([this] { return RunJobs(); });
  reads_.reset();
  if (registrar_) registrar_->Unlock();
  for (const Job* const job : std::exchange(jobs_, {})) {
    if (!served.ok()) job->status = served;
    // The connections or the profile may be stale.
    if (!served.ok() || IsAway(job->status) || absl::IsPermissionDenied(job->status)) registrar_.reset();
  }
  busy_since_ = std::chrono::steady_clock::time_point::max();
}

absl::Status WriteQueue::Await(Job job) {
  RETURN_IF_ERROR(job.author.why.Check());
  // While no node answers, the jobs before this one keep trying. A change of status outwaits them.
  const auto* const mutation = std::get_if<Mutation*>(&job.task);
  Patience patience(mutation != nullptr && !(*mutation)->attests() ? 2 * options_.retry_for_ms : 0);
  do {
    if (gatherer_.Run(job)) return job.status;
  } while (patience.Wait());
  return absl::UnavailableError("earlier calls to the office are still at work: try again");
}

absl::Status WriteQueue::Run(Mutation& mutation) {
  return Await({mutation.author, mutation.warn, mutation.status, &mutation});
}

absl::Status WriteQueue::WithTurn(const Author& author, const TurnWork& work, const Note& warn) {
  absl::Status status;
  return Await({author, warn, status, &work});
}

}  // namespace symbolon::office
