#include "office/changes/reissue.h"

#include <utility>

#include "base/status_macros.h"
#include "client/audit/last_export.h"
#include "ledger/entries/batch_limits.h"
#include "office/admission/known.h"
#include "office/executor/begin.h"
#include "office/executor/executor.h"
#include "office/rules/decide.h"
#include "office/rules/recovery.h"
#include "office/tagging/tag_published.h"

namespace symbolon::office {

absl::StatusOr<OldCertificates> FindOldCertificates(Registrar& registrar, Vault& vault) {
  const AttestationNumber first_new = registrar.FirstOfThisKey();
  OldCertificates old;
  for (RecordId last{};;) {
    ASSIGN_OR_RETURN(const std::vector<DueChange> valid,
                     vault.records().Valid(last, ledger::kMaxStatusChanges));
    if (valid.empty()) return old;
    last = valid.back().id;
    std::vector<AttestationNumber> numbers;
    for (const DueChange& version : valid) numbers.push_back(version.attestation);
    api::AsOf as_of;
    ASSIGN_OR_RETURN(const std::vector<api::AttestationStatus> now,
                     registrar.client().GetStatus(Untyped(numbers), {}, &as_of));
    for (size_t i = 0; i < valid.size(); ++i) {
      if (numbers[i] >= first_new) continue;
      ASSIGN_OR_RETURN(const Version version, vault.records().Get(valid[i].id));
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
                            const std::vector<RecordId>& ids,
                            const std::function<void(uint64_t done)>& on_progress) {
  std::vector<HeldRecord> gathered;  // for the next batch, which has one type and one time to be kept
  uint64_t keep_until_ms = 0;
  // A version keeps a later date than that of its batch, at the cost of a row. So mixed dates need no tiny batches.
  constexpr size_t kLeastInBatch = 256;
  const auto publish = [&]() -> absl::Status {
    if (gathered.empty()) return absl::OkStatus();
    RETURN_IF_ERROR(
        step(ChangePlan{.to_attest = std::exchange(gathered, {}), .keep_until_ms = keep_until_ms}).status());
    return registrar.LetOthersWork();
  };
  for (size_t i = 0; i < ids.size();) {
    // Others may have changed it since the ids were gathered.
    ASSIGN_OR_RETURN(const StoredVersion old, ReadStored(vault, ids[i]));
    if (std::optional<HeldRecord> next = DecideRenewal(old, vault.network().is_moving())) {
      const bool fits =
          gathered.empty() ||
          (gathered.size() < ledger::kMaxBatchCount && gathered[0].record.type == next->record.type &&
           (old.keep_until_ms == keep_until_ms || gathered.size() < kLeastInBatch));
      if (!fits) {
        RETURN_IF_ERROR(publish());
        continue;  // others have had a turn, so this one is read again
      }
      keep_until_ms = gathered.empty() ? old.keep_until_ms : std::min(keep_until_ms, old.keep_until_ms);
      gathered.push_back(*std::move(next));
    }
    on_progress(i++);
  }
  return publish();
}

// The valid versions that only the predecessor has attested.
absl::StatusOr<std::vector<RecordId>> LeftBehind(Vault& vault, Reattested& count) {
  std::vector<RecordId> ids;
  for (RecordId last{};;) {
    ASSIGN_OR_RETURN(const std::vector<DueChange> valid, vault.records().Valid(last, ledger::kMaxBatchCount));
    if (valid.empty()) return ids;
    last = valid.back().id;
    for (const DueChange& one : valid) {
      ASSIGN_OR_RETURN(const Version version, vault.records().Get(one.id));
      if (version.erased) continue;
      ASSIGN_OR_RETURN(const bool is_suspended, vault.records().IsSuspended(one.attestation));
      ++(is_suspended ? count.suspended : count.valid);
      if (one.attestation.value() >= kOfPredecessor) ids.push_back(one.id);
    }
  }
}

// The revoked records that only the predecessor has attested. Beside its survivor in another office, a duplicate would look like a
// dispute, because its new revocation cannot name that survivor.
absl::StatusOr<std::vector<RecordId>> RevokedLeftBehind(Registrar& registrar, Vault& vault,
                                                        const LastExport& predecessor) {
  ASSIGN_OR_RETURN(std::vector<RecordId> ids, vault.network().RevokedOnPredecessor());
  if (ids.empty()) return ids;
  ASSIGN_OR_RETURN(const auto duplicates,
                   DuplicatesOfOtherVaults(vault, predecessor, registrar.profile().agency));
  std::erase_if(ids, [&](RecordId id) { return duplicates.contains(id); });
  return ids;
}

}  // namespace

absl::StatusOr<Reattested> Reattest(Registrar& registrar, Vault& vault, const LastExport& predecessor,
                                    const std::function<void(uint64_t done, uint64_t total)>& on_progress) {
  ASSIGN_OR_RETURN(const std::optional<Digest> own, vault.network().Network());
  ASSIGN_OR_RETURN(const std::vector<RecordId> left, vault.network().RevokedOnPredecessor());
  ASSIGN_OR_RETURN(const MoveStart start,
                   DecideMove({own, vault.network().is_moving() || !left.empty(), predecessor.trust.network(),
                               registrar.trust().network(), vault.file(), predecessor.folder}));
  RETURN_IF_ERROR(registrar.CheckClock());
  ASSIGN_OR_RETURN(const RecordId end, vault.records().NextId());
  Reattested count;
  const auto steps = [&](const ApplyStep& step) -> absl::Status {
    if (start == MoveStart::kBegin) RETURN_IF_ERROR(step(BeginMovePlan{&predecessor}).status());
    RETURN_IF_ERROR(BeginPublishing(registrar, vault).status());
    ASSIGN_OR_RETURN(const std::vector<RecordId> ids, LeftBehind(vault, count));
    RETURN_IF_ERROR(
        ReissueInSteps(step, registrar, vault, ids, [&](uint64_t done) { on_progress(done, ids.size()); }));
    ASSIGN_OR_RETURN(const std::vector<RecordId> revoked, RevokedLeftBehind(registrar, vault, predecessor));
    count.revoked = revoked.size();
    RETURN_IF_ERROR(ReissueInSteps(step, registrar, vault, revoked,
                                   [&](uint64_t done) { on_progress(done, revoked.size()); }));
    TagWhatIsDue(vault, registrar);
    return step(EndMovePlan()).status();
  };
  RETURN_IF_ERROR(Executor(registrar).ApplyInSteps({Act::kReissue,
                                                    {{Act::kReissue, end - kFirstRecord}},
                                                    IdRanges::Span(kFirstRecord, end - kFirstRecord)},
                                                   steps));
  return count;
}

absl::Status ReissueAll(Registrar& registrar, Vault& vault, const std::vector<RecordId>& ids,
                        const std::function<void(uint64_t done)>& on_progress) {
  return Executor(registrar).ApplyInSteps(Intent::Of(Act::kReissue, ids), [&](const ApplyStep& step) {
    return ReissueInSteps(step, registrar, vault, ids, on_progress);
  });
}

}  // namespace symbolon::office
