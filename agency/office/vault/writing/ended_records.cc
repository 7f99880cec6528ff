#include "office/vault/writing/ended_records.h"

#include <fmt/format.h>

#include <cstdlib>

#include "base/status_macros.h"
#include "office/vault/records/causes.h"
#include "office/vault/sources/publications.h"

namespace symbolon::office {
namespace {

std::string LateMark(VaultWithSearch& vault, Act act, AttestationNumber attestation) {
  return fmt::format("{}:{}", ActName(act), RecoveryNotes(vault).ErasureMark(attestation));
}

}  // namespace

absl::Status NoteLateDecisions(VaultWithSearch& vault, Act act, const std::vector<RecordId>& ids) {
  if (vault.log().author().publication != 0) return absl::OkStatus();
  std::set<std::string> marks;
  for (const RecordId id : ids) {
    ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
    if (version.standing != Standing::kValid && version.attestation)
      marks.insert(LateMark(vault, act, *version.attestation));
  }
  return marks.empty() ? absl::OkStatus() : AddErasures(std::move(marks), vault.erasures_file());
}

absl::Status RepeatLateDecisions(VaultWithSearch& vault, RecordWriter& writer,
                                 const std::set<std::string>& lines, const DueChange& version,
                                 const RecoveryNotes::Kept& kept) {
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

}  // namespace symbolon::office
