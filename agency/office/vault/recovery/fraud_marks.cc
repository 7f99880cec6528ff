#include "office/vault/recovery/fraud_marks.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "base/status_macros.h"
#include "office/vault/audit/logged_acts.h"
#include "office/vault/base/vault_storage.h"
#include "office/vault/cases/cases.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/recovery_notes.h"

namespace symbolon::office {
namespace {

// The file is a sorted set that only grows, so a counter of fixed width orders the lines about one attestation.
struct FraudMark {
  std::string prefix;
  uint64_t counter = 0;
  bool stands = false;
};

FraudMark LastFraudMark(VaultWithSearch& vault, const std::set<std::string>& lines, Act act,
                        AttestationNumber attestation) {
  FraudMark mark{fmt::format("fraud:{}:{}:", ActName(act), RecoveryNotes(vault).ErasureMark(attestation))};
  for (auto line = lines.lower_bound(mark.prefix); line != lines.end() && line->starts_with(mark.prefix);
       ++line) {
    mark.counter = std::strtoull(line->c_str() + mark.prefix.size(), nullptr, 10);
    mark.stands = line->ends_with(":on");
  }
  return mark;
}

absl::Status RepeatFraudFinding(VaultWithSearch& vault, Act act, RecordId id) {
  ASSIGN_OR_RETURN(const Version last, LastAttestedVersion(vault, id));
  ASSIGN_OR_RETURN(Suspension suspension, SuspensionOf(vault, id));
  const bool stands = act == Act::kRevoke ? last.standing != Standing::kValid : !suspension.causes.empty();
  if (last.id != id || last.erased || !stands) return absl::OkStatus();
  ASSIGN_OR_RETURN(const LoggedActs::Lines logged, LoggedActs(vault, act).About(id));
  const bool is_logged = std::ranges::any_of(logged, [](const auto& line) { return line.ground == "fraud"; });
  const bool has_cause =
      HasCause(suspension.causes, Cause::kFraud) || (is_logged && HasCause(suspension.causes, Cause::kTable));
  if (act == Act::kRevoke ? is_logged : has_cause) return absl::OkStatus();
  const OfficeLog::As as(vault.log(), {{Actor::Kind::kConnector, "restore"}, {"fraud"}});
  RETURN_IF_ERROR(OpenCasesForFraud(vault, {id}));
  ASSIGN_OR_RETURN(Transaction transaction, Transaction::Begin(vault.storage().database()));
  if (act == Act::kSuspend) {  // The record is suspended already, so the ledger needs no change.
    suspension.causes.insert(Cause{Cause::kFraud});
    ASSIGN_OR_RETURN(const RecordIdentity record, vault.records().IdentityOf(id));
    RETURN_IF_ERROR(RetireFormerCauses(vault.storage().database()));
    RETURN_IF_ERROR(StoreCauses(vault, record, suspension));
  }
  RETURN_IF_ERROR(vault.log().Add({act, IdRanges::Span(id, 1)}));
  return transaction.Commit();
}

}  // namespace

// A backup may end at any version of a record, so each one is marked. Servers have their own files but share the log,
// whose length therefore orders their lines.
absl::Status NoteFraud(VaultWithSearch& vault, Act act, const std::vector<RecordId>& ids) {
  if (ids.empty()) return absl::OkStatus();
  const bool stands = act != Act::kReinstate;
  ASSIGN_OR_RETURN(const std::set<std::string> lines, RecoveryNotes(vault).Erasures());
  ASSIGN_OR_RETURN(const LogHead head, vault.log().Head());
  std::set<std::string> marks;
  for (const RecordId record : ids) {
    ASSIGN_OR_RETURN(const std::vector<RecordId> versions, vault.records().AllVersions(record));
    for (const RecordId id : versions) {
      ASSIGN_OR_RETURN(const Version version, vault.records().Get(id));
      if (!version.attestation) continue;
      const FraudMark last = LastFraudMark(vault, lines, stands ? act : Act::kSuspend, *version.attestation);
      if (stands || last.stands)
        marks.insert(fmt::format("{}{:012}:{}", last.prefix, std::max(head.lines, last.counter + 1),
                                 stands ? "on" : "off"));
    }
  }
  return marks.empty() ? absl::OkStatus() : AddErasures(std::move(marks), vault.erasures_file());
}

absl::StatusOr<bool> LiftsLastPossibleFraud(VaultWithSearch& vault, const CauseChange& lifted) {
  const auto may_be_fraud = [](const Cause& cause) {
    return cause.kind == Cause::kFraud || cause.kind == Cause::kTable;
  };
  if (std::ranges::none_of(lifted.causes, may_be_fraud)) return false;
  ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault, lifted.id));
  return std::ranges::none_of(suspension.causes, [&](const Cause& cause) {
    return may_be_fraud(cause) && !lifted.causes.contains(cause);
  });
}

absl::Status RepeatFraud(VaultWithSearch& vault, const std::set<std::string>& lines,
                         const DueChange& version) {
  if (lines.empty()) return absl::OkStatus();
  for (const Act act : {Act::kSuspend, Act::kRevoke}) {
    if (LastFraudMark(vault, lines, act, version.attestation).stands)
      RETURN_IF_ERROR(RepeatFraudFinding(vault, act, version.id));
  }
  return absl::OkStatus();
}

}  // namespace symbolon::office
