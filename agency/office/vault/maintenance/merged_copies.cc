#include "office/vault/maintenance/merged_copies.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "office/rules/hold.h"
#include "office/vault/audit/logged_acts.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/records/causes.h"
#include "office/vault/sources/publications.h"

namespace symbolon::office {
namespace {

// A queued pair is the setting "ended_pair ID OTHER_ID", whose value is the other id.
constexpr char kEndedPair[] = "ended_pair";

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
  ASSIGN_OR_RETURN(const auto lines, LoggedActs(vault, Act::kRevoke).AboutVersion(ended.id));
  const auto last = std::ranges::find_if(lines, [](const auto& one) { return !one.ground.empty(); });
  return ending != Ending::kUndone && (last == lines.end() || last->ground != "duplicate");
}

}  // namespace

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
