#include "office/publish/reissue.h"

#include <utility>

#include "base/status_macros.h"
#include "client/files.h"
#include "ledger/entries/batch_limits.h"
#include "office/vault/approvals.h"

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
      if (version.erased) continue;
      if (now[i] == api::AttestationStatus::kSuspended) {
        ++old.suspended;
      } else {
        old.ids.push_back(version.id);
      }
    }
  }
}

absl::Status ReissueAll(Registrar& registrar, Vault& vault, const std::vector<uint64_t>& ids,
                        const std::function<void(uint64_t done)>& on_progress) {
  RETURN_IF_ERROR(Approvals(vault, NowMs()).Permit(Intent::Of(Act::kReissue, ids)));
  std::vector<HeldRecord> gathered;  // for the next batch, which has one type and one time to be kept
  uint64_t keep_until_ms = 0;
  const auto publish = [&]() -> absl::Status {
    if (gathered.empty()) return absl::OkStatus();
    RETURN_IF_ERROR(registrar.Attest(std::exchange(gathered, {}), keep_until_ms).status());
    RETURN_IF_ERROR(registrar.TellDecisions());
    return registrar.LetOthersWork();
  };
  for (size_t i = 0; i < ids.size(); ++i) {
    ASSIGN_OR_RETURN(const Version version, vault.Get(ids[i]));
    if (version.standing != Standing::kValid || version.erased) continue;  // others have worked meanwhile
    ASSIGN_OR_RETURN(HeldRecord held, vault.Record(ids[i]));
    ASSIGN_OR_RETURN(const uint64_t keep, vault.KeepUntil(ids[i]));
    const bool fits =
        gathered.empty() || (gathered.size() < ledger::kMaxBatchCount &&
                             gathered[0].record.type == held.record.type && keep == keep_until_ms);
    if (!fits) RETURN_IF_ERROR(publish());
    keep_until_ms = keep;
    held.replaces = ids[i];
    gathered.push_back(std::move(held));
    on_progress(i);
  }
  return publish();
}

}  // namespace symbolon::office
