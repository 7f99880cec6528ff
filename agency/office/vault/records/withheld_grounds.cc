#include "office/vault/records/withheld_grounds.h"

#include "base/status_macros.h"
#include "office/vault/log/log_line_facts.h"
#include "office/vault/log/stored_objections.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/causes.h"

namespace symbolon::office {
namespace {

absl::StatusOr<bool> MayReadGrounds(VaultWithRecords& vault, RecordId id) {
  const absl::StatusOr<Access> access = vault.records().AccessTo(id);
  // Only another office's record is decrypted for this, and its damage must not stop this office's lists.
  if (!absl::IsDataLoss(access.status())) RETURN_IF_ERROR(access.status());
  return access.ok() && *access == Access::kChange;
}

// A line names the attributes of all records that were corrected together. Its author has changed none outside their own
// jurisdiction, so only a line from an office above the reader's needs a look at each record.
absl::StatusOr<bool> IsOnlyAboutJurisdiction(VaultWithRecords& vault, const LogLine& line) {
  ASSIGN_OR_RETURN(const bool is_within, Offices(vault).IsWithin(line.office, vault.log().office()));
  if (is_within) return true;
  for (const RecordId id : RangesIn(line.records).First(SIZE_MAX)) {
    ASSIGN_OR_RETURN(const bool may_read, MayReadGrounds(vault, id));
    if (!may_read) return false;
  }
  return true;
}

}  // namespace

absl::Status WithholdGrounds(VaultWithRecords& vault, Evidence& evidence) {
  evidence.withholds_grounds = false;
  if (evidence.grounds.empty() || HasWholeVault(vault.log().actor())) return absl::OkStatus();
  std::optional<RecordId> id = evidence.id;
  if (evidence.id == kNoRecord) {
    if (!evidence.attestation) return absl::OkStatus();
    ASSIGN_OR_RETURN(id, vault.records().ByAttestation(*evidence.attestation));
  }
  ASSIGN_OR_RETURN(const bool may_read, id ? MayReadGrounds(vault, *id) : false);
  evidence.withholds_grounds = !may_read;
  return absl::OkStatus();
}

absl::Status WithholdGrounds(VaultWithRecords& vault, Objections& objections) {
  for (Objection& one : objections) RETURN_IF_ERROR(WithholdGrounds(vault, one.evidence));
  return absl::OkStatus();
}

absl::StatusOr<std::string> VisibleObjections(VaultWithRecords& vault, const std::string& stored) {
  Objections objections = DecodeObjections(stored);
  RETURN_IF_ERROR(WithholdGrounds(vault, objections));
  return WithoutWithheldGrounds(stored, std::move(objections));
}

absl::Status WithholdGrounds(VaultWithRecords& vault, Access access, LogLine& line) {
  const std::optional<Act> act = ActNamed(line.act);
  if (access != Access::kChange) {
    line.ground = line.reason = line.salt = line.commitment = line.successors = "";
    line.hash = {};  // With the hash of the line before, it would confirm a guess of the withheld fields.
    if (act == Act::kCorrect || act == Act::kOverride || act == Act::kSuspend || act == Act::kReinstate)
      line.detail.clear();
  } else if (act == Act::kOverride) {  // Its objections are about other records.
    ASSIGN_OR_RETURN(line.detail, VisibleObjections(vault, line.detail));
  } else if (act == Act::kCorrect) {
    ASSIGN_OR_RETURN(const bool is_own, IsOnlyAboutJurisdiction(vault, line));
    if (is_own) return absl::OkStatus();
    line.detail.clear();
    line.hash = {};
  }
  return absl::OkStatus();
}

absl::StatusOr<std::vector<std::string>> VisibleCauses(VaultWithRecords& vault, RecordId id) {
  ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault, id));
  std::vector<std::string> names = CauseNames(suspension.causes);
  ASSIGN_OR_RETURN(const bool may_read, MayReadGrounds(vault, id));
  if (!may_read && std::erase_if(names, [](const std::string& name) { return name != "death"; }) > 0)
    names.emplace(names.begin(), "withheld");
  return names;
}

}  // namespace symbolon::office
