#include "office/executor/begin.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "api/refusal.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/governance/renew_key.h"
#include "client/nodes/patience.h"
#include "office/executor/round.h"
#include "office/rules/recovery.h"
#include "office/vault/log/office_log.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/recovery/fallback.h"

namespace symbolon::office {
namespace {

constexpr size_t kMostListed = 10;

// Without personal data: services write it into their logs.
std::string WhatIsLost(const Lost& lost) {
  uint64_t count = 0;
  std::vector<std::string> numbers, changes;
  for (const LostBatch& batch : lost.batches) {
    count += batch.count;
    const AttestationNumber last = batch.first_attestation + batch.count - 1;
    numbers.push_back(batch.count == 1 ? fmt::format("{}", last)
                                       : fmt::format("{} to {}", batch.first_attestation, last));
  }
  for (const LostChange& change : lost.changes)
    changes.push_back(fmt::format("attestation {} is {} since {}", change.attestation,
                                  ledger::StatusName(change.status), TimeText(change.time_ms)));
  for (std::vector<std::string>* const list : {&numbers, &changes}) {
    if (list->size() > kMostListed) list->resize(kMostListed), list->push_back("...");
  }
  std::vector<std::string> all;
  if (count > 0) {
    all.push_back(fmt::format("Signed with your key, but not in your vault: {} {} ({}), {}.", count,
                              count == 1 ? "attestation" : "attestations", fmt::join(numbers, ", "),
                              WhenSigned(lost)));
  }
  if (!changes.empty()) {
    all.push_back(
        fmt::format("Changed with your key, and your vault does not know it: {} ({}).",
                    lost.changes.size() == 1 ? "1 record" : fmt::format("{} records", lost.changes.size()),
                    fmt::join(changes, ", ")));
  }
  return fmt::format("{}", fmt::join(all, " "));
}

absl::Status FinishEarlierChanges(Registrar& registrar) {
  // The vault has forgotten a batch that the ledger has rejected. That must not keep a record valid.
  absl::Status finished = Executor(registrar).FinishPending().status();
  if (!api::IsRejected(finished) && ReasonOf(finished) != kSigningKeyReplaced) return finished;
  registrar.profile().note("warning: " + std::string(finished.message()));
  return Executor(registrar).FinishPending().status();
}

// Sending what waits is retried for minutes, and a revocation should be stored before that. So this asks only once.
absl::Status CheckOutboxCanBeSent(Registrar& registrar, Vault& vault) {
  ASSIGN_OR_RETURN(const auto batches, vault.outbox().Pending());
  ASSIGN_OR_RETURN(const auto endings, vault.outbox().Due(1));
  ASSIGN_OR_RETURN(const auto suspensions, vault.outbox().DueSuspensions(ledger::kMaxStatusChanges));
  if (batches.empty() && endings.empty() && suspensions.empty()) return absl::OkStatus();
  api::AsOf as_of;
  return registrar.client().GetStatus({0}, {api::Freshness::Mode::kLinearizable, 0}, &as_of).status();
}

// Lost records belong to no office, so the usual advice of a refusal leads nowhere.
absl::Status WithWayToRevokeLost(const absl::Status& status, const Vault& vault) {
  const std::string reason = ReasonOf(status);
  if (reason != "login_needed" && reason != "approval_needed" && reason != kReasonOtherOffice) return status;
  const char* const way =
      vault.is_on_server() ? "The administrator needs no approval, and runs `symbolon records restore "
                             "--database --revoke-lost` "
                             "without --clerk and --office (docs/operating/vault-recovery.md)"
                           : "`symbolon clerk add NAME` without --office adds one (docs/guides/recovery.md)";
  const std::string text =
      fmt::format("{}. Only clerks of the whole agency can ask to revoke lost records, or approve that. {}",
                  std::string(status.message()), way);
  return WithReason(absl::Status(status.code(), text), reason);
}

}  // namespace

std::string WhenSigned(const Lost& lost) {
  std::vector<std::string> times;
  times.reserve(lost.batches.size());
  for (const LostBatch& batch : lost.batches) times.push_back(TimeText(batch.time_ms));
  times.erase(std::unique(times.begin(), times.end()), times.end());
  // The last time tells whether somebody is still at work.
  if (times.size() > kMostListed) {
    times.erase(times.begin() + kMostListed - 1, times.end() - 1);
    times.insert(times.end() - 1, "...");
  }
  return fmt::format("in {} {} signed at {}", lost.batches.size(),
                     lost.batches.size() == 1 ? "batch" : "batches", fmt::join(times, ", "));
}

namespace {

absl::Status ErrorIfLost(const Lost& lost, const Vault& vault) {
  if (lost.empty()) return absl::OkStatus();
  if (vault.is_on_server() && !lost.batches.empty())
    return VaultBehind("it lacks attestations " + WhenSigned(lost));
  const char* const repeat =
      lost.batches.empty() ? " If `status set` or `records revoke --survivor` was interrupted, repeat it."
                           : "";
  const absl::Status stopped = absl::FailedPreconditionError(fmt::format(
      "{} {} If there is no second office: is {} an old copy of the vault, or a new one? Then bring back the "
      "right one, or a backup (symbolon records restore). Have you just restored your newest backup? Then "
      "publish the whole register with --revoke-lost. If it is the right vault, somebody else has your key: "
      "do "
      "at once what docs/operating/runbooks.md says about a stolen key. `symbolon publish` with "
      "--revoke-lost lists "
      "everything, and asks before it revokes what the vault lacks",
      WhatIsLost(lost) + repeat, kSecondOffice, vault.file()));
  return WithReason(stopped, kLostAttestations);
}

}  // namespace

absl::Status CheckNothingLost(Registrar& registrar, const Vault& vault) {
  ASSIGN_OR_RETURN(const Lost lost, Executor(registrar).FindLost());
  return ErrorIfLost(lost, vault);
}

// A restore gives each suspended record a cause of its own, so its vault may lift before it revokes what it lacks.
absl::Status CheckMayLift(Registrar& registrar, Vault& vault) {
  // A node that lags would hide the newest suspension.
  RETURN_IF_ERROR(
      registrar.client().GetStatus({0}, {api::Freshness::Mode::kLinearizable, 0}, nullptr).status());
  ASSIGN_OR_RETURN(const Lost lost, Executor(registrar).FindLost());
  ASSIGN_OR_RETURN(const bool is_recovering,
                   lost.empty() ? false : RecoveryNotes(vault).HasLostBatchToRevoke());
  return is_recovering && lost.changes.empty() ? absl::OkStatus() : ErrorIfLost(lost, vault);
}

absl::StatusOr<Begun> BeginPublishing(Registrar& registrar, Vault& vault, const AskAboutLost& revoke_lost) {
  Begun begun;
  RETURN_IF_ERROR(registrar.CheckClock());
  ASSIGN_OR_RETURN(begun.expired, Executor(registrar).EraseExpired());
  ASSIGN_OR_RETURN(begun.batches, Executor(registrar).FinishPending());
  if (revoke_lost) {
    ASSIGN_OR_RETURN(const Lost lost, Executor(registrar).FindLost());
    if (!lost.empty()) {
      std::string question = WhatIsLost(lost);
      if (!lost.batches.empty())
        question +=
            fmt::format(" {} What is not in your vault will be revoked. This is final.", kSecondOffice);
      if (!lost.changes.empty()) question += " The list says how to repair what was changed.";
      // Nobody knows whose the lost records were. Who has the vault's key may do it with any office's table.
      Author author = vault.log().author();
      if (author.actor.stamp.empty()) author.actor.office = kWholeAgency;
      const OfficeLog::As for_all(vault.log(), std::move(author));
      RETURN_IF_ERROR(WithWayToRevokeLost(CheckIsStateWide(vault.log().actor()), vault));
      RETURN_IF_ERROR(revoke_lost(lost, question));
      RETURN_IF_ERROR(WithWayToRevokeLost(Executor(registrar).Apply(DecideRevokeLost(lost)).status(), vault));
    }
  }
  RETURN_IF_ERROR(CheckNothingLost(registrar, vault));
  return begun;
}

absl::Status BeginChange(Registrar& registrar, Vault& vault, Act act) {
  const bool attests = act == Act::kCorrect || act == Act::kReissue;
  if (attests) return BeginPublishing(registrar, vault).status();
  if (!EndsValidity(act)) {
    RETURN_IF_ERROR(FinishEarlierChanges(registrar));
    return act == Act::kReinstate ? CheckMayLift(registrar, vault) : absl::OkStatus();
  }
  absl::Status finished = CheckOutboxCanBeSent(registrar, vault);
  const bool has_tried = !IsAway(finished);
  if (has_tried) finished = FinishEarlierChanges(registrar);
  if (!IsAway(finished)) return finished;
  // Until a restored vault is compared with the ledger, it cannot tell which version of a record is the newest.
  ASSIGN_OR_RETURN(const bool is_restoring, RecoveryNotes(vault).IsRestoring());
  if (is_restoring) return has_tried ? finished : FinishEarlierChanges(registrar);
  return vault.network().CheckNetwork(registrar.trust().network());
}

}  // namespace symbolon::office
