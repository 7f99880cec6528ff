// The part of Registrar that takes a vault from a network that has ended to its successor. The vault may be an old copy, and the
// export may be shorter than the ledger was. So a record stays valid only if neither says otherwise.

#include <fmt/format.h>

#include <map>
#include <set>
#include <utility>

#include "base/status_macros.h"
#include "client/audit/export.h"
#include "client/audit/last_export.h"
#include "client/offices/ownership.h"
#include "ledger/entries/entry_header.h"
#include "office/publish/registrar.h"
#include "office/vault/recovery_notes.h"

namespace symbolon::office {
namespace {

using Office = std::pair<std::string, uint32_t>;  // agency, and its office on the ledger

Office OfficeOfBatch(const ledger::BatchHeader& header) {
  return {header.issuer, ledger::OfficeOfKey(header.key_id)};
}

// All that have signed a batch of the vault.
absl::StatusOr<std::set<Office>> OfficesIn(Vault& vault) {
  ASSIGN_OR_RETURN(std::vector<uint64_t> firsts, vault.Pending());
  for (uint64_t last = 0;;) {
    ASSIGN_OR_RETURN(const std::optional<AttestedBatch> batch, vault.NextBatch(last));
    if (!batch) break;
    firsts.push_back(last = batch->first);
  }
  std::set<Office> offices;
  for (const uint64_t first : firsts) {
    ASSIGN_OR_RETURN(const Bytes bytes, vault.SignedBatchAt(first));
    ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(bytes));
    offices.insert(OfficeOfBatch(batch.header));
  }
  return offices;
}

absl::StatusOr<uint64_t> CountNotValid(ledger::StatusSnapshot& statuses, uint64_t first, uint64_t count) {
  uint64_t not_valid = 0;
  for (uint64_t number = first; number < first + count; ++number) {
    ASSIGN_OR_RETURN(const std::optional<ledger::Status> status, statuses.StatusOf(number));
    if (status == ledger::Status::kRevoked || status == ledger::Status::kSuspended) ++not_valid;
  }
  return not_valid;
}

}  // namespace

absl::Status Registrar::TakeBatchesOf(LastExport& predecessor) {
  RecoveryNotes notes(vault_);
  ASSIGN_OR_RETURN(const std::set<Office> offices, OfficesIn(vault_));
  std::map<Bytes, uint64_t> pending;  // by the signed batch
  ASSIGN_OR_RETURN(const std::vector<uint64_t> firsts, vault_.Pending());
  for (const uint64_t first : firsts) {
    ASSIGN_OR_RETURN(Bytes bytes, vault_.SignedBatchAt(first));
    pending.emplace(std::move(bytes), first);
  }
  ASSIGN_OR_RETURN(ExportReader reader, ExportReader::Open(predecessor.folder));
  const uint64_t size = predecessor.statuses.head().head.size;
  for (uint64_t index = 1; index <= size; ++index) {
    ASSIGN_OR_RETURN(const ExportedEntry entry, reader.Read(index, size));
    const auto header = ledger::DecodeEntryHeader(entry.header);
    if (!header.ok() || header->kind != ledger::Kind::kBatch) continue;
    const auto batch = ledger::DecodeSignedBatch(header->payload);
    if (!batch.ok() || !offices.contains(OfficeOfBatch(batch->header))) continue;
    const uint64_t first = header->first_attestation_number;
    ASSIGN_OR_RETURN(const bool is_known, vault_.KnowsBatchIn(index));
    ASSIGN_OR_RETURN(const std::optional<ledger::Status> status, predecessor.statuses.StatusOf(first));
    if (is_known || status == ledger::Status::kVoid) continue;
    if (const auto own = pending.extract(header->payload)) {
      // No certificate of it will be made, so the entry can stand for its receipt.
      RETURN_IF_ERROR(vault_.Confirm(own.mapped(), entry.header, index, first));
      continue;
    }
    ASSIGN_OR_RETURN(const uint64_t not_valid,
                     CountNotValid(predecessor.statuses, first, batch->header.count));
    RETURN_IF_ERROR(notes.AddHold({index, batch->header.record_type, header->time_ms, not_valid}));
    options_.note(
        fmt::format("the vault lacks the {} records of entry {}: publish them from the register afterwards",
                    batch->header.count, index));
  }
  // The vault that was lost may have made them anew, and revoked their records since.
  ASSIGN_OR_RETURN(const bool is_restoring, notes.IsRestoring());
  for (const auto& [bytes, first] : pending) {
    if (is_restoring) RETURN_IF_ERROR(vault_.Forget(first));
  }
  return absl::OkStatus();
}

absl::Status Registrar::TakeStatusesOf(LastExport& predecessor) {
  const auto statuses_of =
      [&](const std::vector<uint64_t>& numbers) -> absl::StatusOr<std::vector<api::AttestationStatus>> {
    std::vector<api::AttestationStatus> statuses;
    statuses.reserve(numbers.size());
    for (const uint64_t number : numbers) {
      ASSIGN_OR_RETURN(const std::optional<ledger::Status> status, predecessor.statuses.StatusOf(number));
      statuses.push_back(status ? static_cast<api::AttestationStatus>(*status)
                                : api::AttestationStatus::kUnknown);
    }
    return statuses;
  };
  const auto note = [&](uint64_t id, uint64_t attestation, ledger::Status status) -> absl::Status {
    if (status == ledger::Status::kValid) return absl::OkStatus();
    ASSIGN_OR_RETURN(const Version version, vault_.Get(id));
    if (version.standing != Standing::kValid || version.erased) return absl::OkStatus();
    return status == ledger::Status::kSuspended
               ? vault_.SetSuspended(attestation, true)
               : RecoveryNotes(vault_).NoteUndecided(id, ChangeByOthers::kRevoked, status);
  };
  return CatchUpWith(statuses_of, note, 0);
}

absl::Status Registrar::BeginMove(LastExport& predecessor) {
  // Nothing would link those attestations to the vault's records, so revoked ones would come back.
  ASSIGN_OR_RETURN(const uint64_t reached, FollowKeys(api::Freshness::Mode::kLinearizable));
  const ledger::Agency* const agency = trust_->registry().FindAgency(profile_.agency);
  if (agency == nullptr)
    return absl::FailedPreconditionError(profile_.agency + " is no member of this network");
  for (const ledger::BatchKey& key : KeysOfOffice(*agency, OfficeOf(profile_))) {
    ASSIGN_OR_RETURN(const uint64_t next, client_->NextSequence(profile_.agency, key.id));
    if (next == 1) continue;
    return absl::FailedPreconditionError(
        "this office has published on the successor already, from another vault. Use that one, or a backup "
        "of it. A second vault needs "
        "an office of its own: symbolon network add-office");
  }
  RETURN_IF_ERROR(TakeBatchesOf(predecessor));
  RETURN_IF_ERROR(TakeStatusesOf(predecessor));
  RETURN_IF_ERROR(vault_.BeginMove(trust_->network()));
  profile_.merged_offices.clear();
  return vault_.SetChecked(0, reached);
}

}  // namespace symbolon::office
