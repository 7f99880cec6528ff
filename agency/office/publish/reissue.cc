#include "office/publish/reissue.h"

#include <utility>

#include "base/status_macros.h"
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
    const bool waits = state.named[0].version.undecided.has_value();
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

}  // namespace

absl::Status ReissueAll(Registrar& registrar, Vault& vault, const std::vector<uint64_t>& ids,
                        const std::function<void(uint64_t done)>& on_progress) {
  return ApplyInSteps(registrar, vault, Intent::Of(Act::kReissue, ids), [&](const ApplyStep& step) {
    return ReissueInSteps(step, registrar, vault, ids, on_progress);
  });
}

}  // namespace symbolon::office
