#include "office/format0/format0_import.h"

#include <algorithm>
#include <span>
#include <utility>

#include "base/encoding.h"
#include "base/error_reason.h"
#include "base/sha256.h"
#include "base/status_macros.h"
#include "office/admission/admitter.h"
#include "office/admission/known.h"
#include "office/executor/begin.h"
#include "office/executor/executor.h"
#include "office/tagging/tag_published.h"
#include "office/vault/approvals/approvals.h"
#include "office/vault/notices/protected_people.h"
#include "office/vault/outbox/tag_limits.h"
#include "office/vault/records/recovery_notes.h"

namespace symbolon::office {
namespace {

struct InVault {
  bool known = false;
  std::optional<AttestationNumber> valid;  // the attestation, if it has not ended
  bool is_equal = false;                   // that version has the same values
  RecordId id{};
};

// Without their slots: a table now makes a single name the family name, and format 0 did not.
std::vector<ByteView> ValuesInOrder(const identity::Record& record) {
  std::vector<ByteView> values;
  for (const std::optional<Bytes>& value : record.values) {
    if (value) values.emplace_back(*value);
  }
  return values;
}

// By the search words: a table may have given the record its number with the parts, which a credential does not have.
absl::StatusOr<InVault> LookInVault(Vault& vault, const Format0File& file, const identity::Record& record) {
  InVault found;
  ASSIGN_OR_RETURN(const std::vector<RecordId> ids, vault.search().Find(file.number, SIZE_MAX));
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const HeldRecord held, vault.records().Record(id));
    if (held.record.type != file.type || held.record.values[file.type->key_slot] != file.number) continue;
    const bool is_valid = held.standing == Standing::kValid;
    if (!MayBeSamePerson(held.record, record)) {
      if (!is_valid || held.number != file.number || file.status == ledger::Status::kRevoked) continue;
      return absl::FailedPreconditionError(file.path +
                                           ": in the vault, its number belongs to another person");
    }
    found.known = true;
    if (!is_valid) continue;
    ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
    return InVault{true, version.attestation, ValuesInOrder(held.record) == ValuesInOrder(record), id};
  }
  if (!found.known) {
    ASSIGN_OR_RETURN(found.known, vault.search().HasErased(*file.type, file.number));
    ASSIGN_OR_RETURN(const std::vector<Candidate> spelled, CandidatesFor(vault, *file.type, file.number));
    found.known |= std::ranges::any_of(spelled, [](const Candidate& one) { return !one.stored.held; });
    ASSIGN_OR_RETURN(const auto before_merge, vault.search().KeysBeforeMerge(record, file.number));
    for (const auto& [key, is_close] : before_merge) {
      ASSIGN_OR_RETURN(const std::vector<RecordId> erased, vault.search().WithNumberKey(key));
      found.known |= is_close && !erased.empty();
    }
  }
  return found;
}

absl::StatusOr<identity::Format0Credential> ReadAgain(const Format0File& file) {
  ASSIGN_OR_RETURN(identity::Format0Credential old, ReadFormat0File(file.path));
  if (old.attestation_number == file.attestation) return old;
  return absl::FailedPreconditionError(file.path + " changed while it was being imported");
}

// The files have one type and one status.
absl::Status ImportAlike(const ApplyStep& step, Vault& vault, std::span<const Format0File> alike,
                         uint64_t keep_until_ms, RecordId first_imported, Format0Imported& done) {
  const ledger::Status status = alike[0].status;
  const bool is_revoked = status == ledger::Status::kRevoked;
  const bool is_suspended = status == ledger::Status::kSuspended;
  std::vector<Bytes> numbers;
  std::vector<HeldRecord> fresh;
  std::vector<CauseChange> suspensions;
  Admitter admitter(vault);
  for (const Format0File& file : alike) {
    ASSIGN_OR_RETURN(identity::Format0Credential old, ReadAgain(file));
    RETURN_IF_ERROR(ProtectedPeople(vault).Add({{&old.record}}));
    ASSIGN_OR_RETURN(const InVault here, LookInVault(vault, file, old.record));
    ASSIGN_OR_RETURN(const auto noted, vault.register_notes().StatusInFormat0(*file.type, file.number));
    numbers.push_back(file.number);
    // Once it is noted, the office's own decisions count: a second run does not undo a reinstatement.
    if (here.valid && noted != status && (is_suspended || (is_revoked && here.is_equal))) {
      suspensions.push_back({here.id, {Cause{Cause::kUnknown}}});
      if (is_suspended) ++done.suspended;
    }
    if (is_revoked) {
      ++done.revoked;
      if (here.valid && here.is_equal) done.to_revoke.push_back(*here.valid);
    } else if (here.known) {
      ++done.before;
    } else {
      ASSIGN_OR_RETURN(const Admission admission,
                       admitter.Judge(old.record, file.number, {}, {.decision = ledger::Status::kValid}));
      // What the old network had side by side is imported as it was.
      if (std::ranges::any_of(admission.objections,
                              [&](const Objection& one) { return one.evidence.id < first_imported; })) {
        return WithReason(
            absl::FailedPreconditionError(
                file.path + ": this person has a revoked or suspended record. Import the others "
                            "without this file, and decide about it with `symbolon records add`"),
            kNeedsDecision);
      }
      fresh.push_back({.number = file.number, .record = std::move(old.record)});
      MarkAdmitted(admission, fresh.back());
      fresh.back().overrides.clear();  // No clerk has decided that, so `records check` asks one.
    }
  }
  const InitialStatus initial = is_suspended ? InitialStatus::kSuspended : InitialStatus::kValid;
  ASSIGN_OR_RETURN(const Applied applied,
                   step(ChangePlan{.statuses = {.to_suspend = std::move(suspensions)},
                                   .format0 = {{alike[0].type, std::move(numbers), status}},
                                   .to_attest = std::move(fresh),
                                   .keep_until_ms = keep_until_ms,
                                   .initial_status = initial}));
  done.attested += applied.batch.count;
  if (is_suspended) done.suspended += applied.batch.count;
  return absl::OkStatus();
}

// The files have one type, and are revoked. A number that the vault knows is left alone: it may be erased, or on a good paper.
absl::Status AttestRevokedFiles(const ApplyStep& step, Vault& vault, std::span<const Format0File> alike,
                                uint64_t keep_until_ms, bool is_confirmed, Format0Imported& done) {
  ChangePlan plan{.keep_until_ms = keep_until_ms};
  for (const Format0File& file : alike) {
    ASSIGN_OR_RETURN(identity::Format0Credential old, ReadAgain(file));
    ASSIGN_OR_RETURN(const InVault here, LookInVault(vault, file, old.record));
    ASSIGN_OR_RETURN(const std::vector<Candidate> others, CandidatesFor(vault, *file.type, file.number));
    if (here.known || !others.empty() || MayBeErasedUnseen(vault, old.record, file.number)) continue;
    plan.to_attest.push_back(
        {.number = file.number, .record = std::move(old.record), .standing = Standing::kToRevoke});
  }
  (is_confirmed ? done.revoked_attested : done.revoked_unconfirmed) += plan.to_attest.size();
  return is_confirmed ? step(std::move(plan)).status() : absl::OkStatus();
}

// Counts every file: what the vault has already shows only when they are read.
Intent IntentToImport(const std::vector<Format0File>& all, bool attests_revoked) {
  Intent intent{Act::kPublish, {{Act::kPublish, all.size()}}, {}, {"credentials of format 0"}};
  Digest digest{};
  for (const Format0File& file : all) {
    if (file.status != ledger::Status::kValid) ++intent.counts[Act::kSuspend];
    if (attests_revoked && file.status == ledger::Status::kRevoked) ++intent.counts[Act::kRevoke];
    digest = Sha256(Writer()
                        .Fixed(digest)
                        .U64(file.attestation)
                        .U8(static_cast<uint8_t>(file.status))
                        .Raw(file.number)
                        .bytes());
  }
  intent.content = View(digest);
  return intent;
}

}  // namespace

absl::StatusOr<Format0Imported> ImportFormat0(Registrar& registrar, Vault& vault,
                                              std::vector<Format0File> all, uint64_t keep_years,
                                              bool attest_revoked,
                                              const std::function<void(uint64_t)>& on_progress) {
  RETURN_IF_ERROR(BeginPublishing(registrar, vault).status());
  ASSIGN_OR_RETURN(const std::vector<RowHold> holds, RecoveryNotes(vault).Holds());
  if (!holds.empty())
    return absl::FailedPreconditionError(
        "lost records wait for a decision: finish that first (symbolon records waiting)");
  const Digest mapping = Sha256("format 0");
  ASSIGN_OR_RETURN(const bool is_confirmed, attest_revoked ? true : TagLimits(vault).IsConfirmed(mapping));
  const Intent intent = IntentToImport(all, is_confirmed);
  // The valid ones come last. If the run ends early, a table can then no longer make the others valid.
  const auto kind = [](const Format0File& file) { return std::pair(file.status, file.type->type); };
  std::stable_sort(all.begin(), all.end(), [&](const auto& a, const auto& b) { return kind(a) > kind(b); });
  const uint64_t keep_until_ms = KeepUntilMs(registrar, keep_years);
  Format0Imported done;
  ASSIGN_OR_RETURN(const RecordId first_imported, vault.records().NextId());
  const auto steps = [&](const ApplyStep& step) -> absl::Status {
    std::vector<std::span<const Format0File>> revoked;
    for (size_t first = 0, end = 0; first < all.size(); first = end) {
      while (end < all.size() && end - first < ledger::kMaxStatusChanges &&
             kind(all[end]) == kind(all[first]))
        ++end;
      RETURN_IF_ERROR(ImportAlike(step, vault, std::span(all).subspan(first, end - first), keep_until_ms,
                                  first_imported, done));
      if (all[first].status == ledger::Status::kRevoked) revoked.emplace_back(&all[first], end - first);
      on_progress(end);
    }
    // They are attested after all others, and so hinder none.
    if (attest_revoked) RETURN_IF_ERROR(TagLimits(vault).Confirm(mapping));
    for (const auto alike : revoked)
      RETURN_IF_ERROR(AttestRevokedFiles(step, vault, alike, keep_until_ms, is_confirmed, done));
    return absl::OkStatus();
  };
  RETURN_IF_ERROR(Executor(registrar).ApplyInSteps(intent, steps));
  TagWhatIsDue(vault, registrar);
  return done;
}

}  // namespace symbolon::office
