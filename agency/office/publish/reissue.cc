#include "office/publish/reissue.h"

#include <utility>

#include "base/status_macros.h"
#include "client/audit/last_export.h"
#include "ledger/entries/batch_limits.h"
#include "office/publish/apply.h"
#include "office/publish/known.h"
#include "office/rules/decide.h"

namespace symbolon::office {

absl::StatusOr<OldCertificates> FindOldCertificates(Registrar& registrar, Vault& vault) {
  const uint64_t first_new = registrar.FirstOfThisKey();
  OldCertificates old;
  for (uint64_t last = 0;;) {
    ASSIGN_OR_RETURN(const std::vector<DueChange> valid, vault.Valid(last, ledger::kMaxStatusChanges));
    if (valid.empty()) return old;
    last = valid.back().id;
    std::vector<uint64_t> numbers;
    for (const DueChange& version : valid) numbers.push_back(version.attestation);
    api::AsOf as_of;
    ASSIGN_OR_RETURN(const std::vector<api::AttestationStatus> now,
                     registrar.client().GetStatus(numbers, {}, &as_of));
    for (size_t i = 0; i < valid.size(); ++i) {
      if (numbers[i] >= first_new) continue;
      ASSIGN_OR_RETURN(const Version version, vault.Get(valid[i].id));
      if (version.erased || version.undecided) continue;
      if (now[i] == api::AttestationStatus::kSuspended) {
        ++old.suspended;
      } else {
        old.ids.push_back(version.id);
      }
    }
  }
}

namespace {

absl::Status ReissueInSteps(const ApplyStep& step, Registrar& registrar, Vault& vault,
                            const std::vector<uint64_t>& ids,
                            const std::function<void(uint64_t done)>& on_progress) {
  std::vector<HeldRecord> gathered;  // for the next batch, which has one type and one time to be kept
  uint64_t keep_until_ms = 0;
  const auto publish = [&]() -> absl::Status {
    if (gathered.empty()) return absl::OkStatus();
    RETURN_IF_ERROR(
        step({.to_attest = std::exchange(gathered, {}), .keep_until_ms = keep_until_ms}).status());
    return registrar.LetOthersWork();
  };
  for (size_t i = 0; i < ids.size();) {
    ChangeState state;
    ASSIGN_OR_RETURN(state.named.emplace_back(), ReadStored(vault, ids[i]));
    StoredVersion& old = state.named[0];
    // A move takes suspended records along, whoever has suspended them. They stay so.
    const bool waits =
        old.version.undecided && !(vault.is_moving() && old.version.standing == Standing::kValid);
    if (vault.is_moving()) old.in_register = InRegister::kValid;
    // Others may have worked meanwhile.
    if (auto decided = Decide({Act::kReissue, {ids[i]}}, std::move(state), registrar.Now());
        decided.ok() && !waits) {
      HeldRecord& next = decided->plan.to_attest[0];
      const bool fits = gathered.empty() || (gathered.size() < ledger::kMaxBatchCount &&
                                             gathered[0].record.type == next.record.type &&
                                             decided->plan.keep_until_ms == keep_until_ms);
      if (!fits) {
        RETURN_IF_ERROR(publish());
        continue;  // others have had a turn, so this one is read again
      }
      keep_until_ms = decided->plan.keep_until_ms;
      gathered.push_back(std::move(next));
    }
    on_progress(i++);
  }
  return publish();
}

// The valid versions that only the predecessor has attested.
absl::StatusOr<std::vector<uint64_t>> LeftBehind(Vault& vault, Reattested& count) {
  std::vector<uint64_t> ids;
  for (uint64_t last = 0;;) {
    ASSIGN_OR_RETURN(const std::vector<DueChange> valid, vault.Valid(last, ledger::kMaxBatchCount));
    if (valid.empty()) return ids;
    last = valid.back().id;
    for (const DueChange& one : valid) {
      ASSIGN_OR_RETURN(const Version version, vault.Get(one.id));
      if (version.erased) continue;
      ASSIGN_OR_RETURN(const bool is_suspended, vault.IsSuspended(one.attestation));
      ++(is_suspended ? count.suspended : count.valid);
      if (one.attestation >= kOfPredecessor) ids.push_back(one.id);
    }
  }
}

}  // namespace

absl::StatusOr<Reattested> Reattest(Registrar& registrar, Vault& vault, LastExport& predecessor,
                                    const std::function<void(uint64_t done, uint64_t total)>& on_progress) {
  ASSIGN_OR_RETURN(const std::optional<Digest> own, vault.Network());
  const bool has_begun = own == registrar.trust().network();
  if (!own || (has_begun && !vault.is_moving())) {
    return absl::FailedPreconditionError(
        vault.file() + " has no records that wait for this network. Is it the predecessor's vault?");
  }
  if (!has_begun && own != predecessor.trust.network()) {
    return absl::InvalidArgumentError(predecessor.folder +
                                      " is not an export of the network that the vault belongs to");
  }
  RETURN_IF_ERROR(registrar.CheckClock());
  ASSIGN_OR_RETURN(const uint64_t end, vault.NextId());
  Reattested count;
  const auto steps = [&](const ApplyStep& step) -> absl::Status {
    if (!has_begun) RETURN_IF_ERROR(step({.predecessor = &predecessor}).status());
    RETURN_IF_ERROR(BeginPublishing(registrar, vault).status());
    ASSIGN_OR_RETURN(const std::vector<uint64_t> ids, LeftBehind(vault, count));
    RETURN_IF_ERROR(
        ReissueInSteps(step, registrar, vault, ids, [&](uint64_t done) { on_progress(done, ids.size()); }));
    return step({.ends_move = true}).status();
  };
  RETURN_IF_ERROR(ApplyInSteps(
      registrar, vault, {Act::kReissue, {{Act::kReissue, end - 1}}, IdRanges::Span(1, end - 1)}, steps));
  return count;
}

absl::Status ReissueAll(Registrar& registrar, Vault& vault, const std::vector<uint64_t>& ids,
                        const std::function<void(uint64_t done)>& on_progress) {
  return ApplyInSteps(registrar, vault, Intent::Of(Act::kReissue, ids), [&](const ApplyStep& step) {
    return ReissueInSteps(step, registrar, vault, ids, on_progress);
  });
}

}  // namespace symbolon::office
