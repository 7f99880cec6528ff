#pragma once
// Serialises the changes of a server's many callers. Mutations that arrive together share one batch.

#include <absl/status/statusor.h>

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "base/gatherer.h"
#include "office/executor/executor.h"
#include "office/vault/database/read_scope.h"

namespace symbolon::office {

// How long a server reuses its connections to nodes. It then reloads its profile and reconnects, to pick up a new
// certificate or key.
inline constexpr std::chrono::seconds kConnectionLifetime{10};
inline constexpr std::chrono::seconds kMutationBeginsWithin{30};

// Work that needs exclusive use of the office's signing key (the batch key). While it runs, nobody else changes a
// record.
using TurnWork = std::function<absl::Status(Registrar&, Vault&)>;

// The queue locks the batch key only while it has work, so commands and other servers can use the key in between. An
// exception in a mutation or a TurnWork fails only that call. Thread-safe.
class WriteQueue {
 public:
  using OpenVault = std::function<absl::StatusOr<std::unique_ptr<Vault>>()>;
  using Dial = std::function<absl::StatusOr<std::unique_ptr<api::Client>>(const ClientProfile&)>;

  // Without `dial`, the queue connects to the nodes that the profile names.
  WriteQueue(std::string profile_file, OpenVault open_vault, RegistrarOptions options, Dial dial = nullptr);

  // Carries out the mutation and returns its status, or Unavailable if it cannot begin within kMutationBeginsWithin.
  // A change of status waits twice as long as the registrar retries, if that is longer.
  absl::Status Run(Mutation& mutation);
  // Waits in the queue like Run, finishes the changes that earlier processes left pending, and runs `work` as `author`.
  // All other callers wait meanwhile, so `work` should be short, and must not use the queue. `work` and `warn` may run
  // on another caller's thread.
  absl::Status WithTurn(const Author& author, const TurnWork& work, const Note& warn = NoNote);
  // Returns for how long the present batch of callers has waited for the turn, or kept it. It is zero without callers.
  std::chrono::steady_clock::duration BusyFor() const;
  // Makes later calls use a newly opened vault.
  void Reopen() { is_stale_ = true; }

 private:
  struct Job {
    const Author& author;
    const Note& warn;
    absl::Status& status;
    std::variant<Mutation*, const TurnWork*> task;
  };

  // Queues the job, and waits for its result.
  absl::Status Await(Job job);
  // Locks the batch key, runs all waiting jobs, and unlocks the key.
  void Serve(const Gatherer<Job>::Take& take);
  absl::Status Lock();
  absl::Status RunJobs();

  const std::string profile_file_;
  const OpenVault open_vault_;
  const RegistrarOptions options_;
  const Dial dial_;
  std::atomic<bool> is_stale_ = false;
  std::atomic<std::chrono::steady_clock::time_point> busy_since_{
      std::chrono::steady_clock::time_point::max()};
  // Only the thread that runs Serve uses the members from `vault_` to `jobs_`.
  std::unique_ptr<Vault> vault_;
  std::optional<ReadScope> reads_;  // set from taking the signing lock until the mutations finish
  std::unique_ptr<Registrar> registrar_;
  std::chrono::steady_clock::time_point opened_;
  std::vector<Job*> jobs_;
  Gatherer<Job> gatherer_;
};

}  // namespace symbolon::office
