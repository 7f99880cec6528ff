#include "office/vault/records/ended_records.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "base/status_macros.h"
#include "office/rules/hold.h"
#include "office/vault/log/log_export.h"
#include "office/vault/records/causes.h"
#include "office/vault/sources/publications.h"
#include "office/vault/vault_storage.h"

namespace symbolon::office {
namespace {

// A queued pair is the setting "ended_pair ID OTHER_ID", whose value is the other id.
constexpr char kEndedPair[] = "ended_pair";

std::string LateMark(Vault& vault, Act act, AttestationNumber attestation) {
  return fmt::format("{}:{}", ActName(act), RecoveryNotes(vault).ErasureMark(attestation));
}

absl::StatusOr<bool> SpeaksAgainstCopy(Vault& vault, const Version& ended, RecordId copy) {
  ASSIGN_OR_RETURN(Suspension suspension, SuspensionOf(vault, ended.id));
  // Only the number of an erased record is known, and those of registers repeat.
  if (ended.erased) {
    ASSIGN_OR_RETURN(const HeldRecord held, vault.records().Record(copy));
    if (!IsDocument(*held.record.type)) return false;
  }
  suspension.causes.erase(Cause{Cause::kDuplicate});
  if (!suspension.causes.empty() || ended.standing == Standing::kValid) return !suspension.causes.empty();
  ASSIGN_OR_RETURN(const Ending ending, Publications(vault).EndingOf(ended.id));
  ASSIGN_OR_RETURN(const auto grounds, GroundsOfActs(vault, Act::kRevoke, ended.id));
  const auto last = std::ranges::find_if(grounds, [&](const auto& one) { return one.first.Has(ended.id); });
  return ending != Ending::kUndone && (last == grounds.end() || last->second != "duplicate");
}

}  // namespace

absl::Status NoteLateDecisions(Vault& vault, Act act, const std::vector<RecordId>& ids) {
  if (vault.log().author().publication != 0) return absl::OkStatus();
  std::set<std::string> marks;
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
    if (version.standing != Standing::kValid && version.attestation)
      marks.insert(LateMark(vault, act, *version.attestation));
  }
  return marks.empty() ? absl::OkStatus() : AddErasures(std::move(marks), vault.erasures_file());
}

absl::Status RepeatLateDecisions(Vault& vault, RecordWriter& writer, const std::set<std::string>& lines,
                                 const DueChange& version, const RecoveryNotes::Kept& kept) {
  for (const Act act : {Act::kSuspend, Act::kRevoke}) {
    if (act == Act::kSuspend ? kept.has_late_suspension : kept.has_late_revocation) continue;
    if (lines.empty() || !lines.contains(LateMark(vault, act, version.attestation))) continue;
    ASSIGN_OR_RETURN(const Version last, LastAttestedVersion(vault, version.id));
    if (last.id != version.id || last.erased) continue;  // The backup is younger than the decision.
    const OfficeLog::As as(vault.log(), {{Actor::Kind::kConnector, "restore"}});
    RETURN_IF_ERROR(act == Act::kSuspend ? writer.ChangeCauses(act, {{last.id, {Cause{Cause::kRestore}}}})
                                         : Publications(vault).Note(RecordEvent::kRevoked, {last.id}));
  }
  return absl::OkStatus();
}

absl::Status QueueCopiesOfEnded(Vault& vault, const MergeResult& merge) {
  Settings settings(vault.storage().database());
  for (const auto& [kind, id, other] : merge.conflicts) {
    if (kind == MergeConflict::kEnded)
      RETURN_IF_ERROR(settings.Set(fmt::format("{} {} {}", kEndedPair, id, other), other.value()));
  }
  return absl::OkStatus();
}

absl::StatusOr<uint64_t> CountCopiesOfEnded(Vault& vault) {
  if (vault.merged().empty()) return 0;
  ASSIGN_OR_RETURN(const auto pairs, Settings(vault.storage().database()).Numbers(kEndedPair));
  return pairs.size();
}

// Verifiers believe an office's newest attestation, so a new version of the valid copy would overrule the ended one.
absl::StatusOr<bool> SuspendCopiesOfEnded(
    Vault& vault, RecordWriter& writer,
    const std::function<absl::StatusOr<bool>(AttestationNumber)>& has_successor) {
  Settings settings(vault.storage().database());
  ASSIGN_OR_RETURN(const auto pairs, settings.Numbers(kEndedPair));
  if (pairs.empty()) return false;
  const OfficeLog::As as(vault.log(), {{Actor::Kind::kConnector, "merge"}});
  std::vector<CauseChange> changes;
  for (const auto& [ids, other] : pairs) {
    ASSIGN_OR_RETURN(Version copy,
                     LastAttestedVersion(vault, RecordId(std::strtoull(ids.c_str(), nullptr, 10))));
    ASSIGN_OR_RETURN(Version ended, LastAttestedVersion(vault, RecordId(other)));
    ASSIGN_OR_RETURN(const bool is_suspended, vault.records().IsSuspended(copy.attestation));
    if (copy.standing != Standing::kValid || (is_suspended && ended.standing == Standing::kValid))
      std::swap(copy, ended);
    if (copy.standing != Standing::kValid || copy.erased || !ended.attestation) continue;
    ASSIGN_OR_RETURN(const bool objects, SpeaksAgainstCopy(vault, ended, copy.id));
    ASSIGN_OR_RETURN(const bool has_survivor, has_successor(*ended.attestation));
    if (objects && !has_survivor) changes.push_back({copy.id, {Cause{Cause::kDuplicate}}});
  }
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(vault.storage().database()));
  RETURN_IF_ERROR(writer.ChangeCauses(Act::kSuspend, changes));
  for (const auto& pair : pairs)
    RETURN_IF_ERROR(settings.Remove(fmt::format("{} {}", kEndedPair, pair.first)));
  RETURN_IF_ERROR(transaction.Commit());
  return !changes.empty();
}

}  // namespace symbolon::office
