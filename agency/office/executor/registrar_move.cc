// The part of Registrar that takes a vault from a network that has ended to its successor. The vault may be an old copy, and the
// lost nodes may have had entries that the export lacks. So a record stays valid only if neither says otherwise.

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/status_macros.h"
#include "client/audit/export.h"
#include "client/audit/last_export.h"
#include "client/profile/ownership.h"
#include "ledger/entries/entry_header.h"
#include "office/executor/registrar.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/writing/record_writer.h"

namespace symbolon::office {
namespace {

using Office = std::pair<std::string, uint32_t>;  // agency, and its office on the ledger

Office OfficeOfBatch(const ledger::BatchHeader& header) {
  return {header.issuer, ledger::OfficeOfKey(header.key_id)};
}

// All that have signed a batch of the vault.
absl::StatusOr<std::set<Office>> OfficesIn(Vault& vault) {
  ASSIGN_OR_RETURN(std::vector<RecordId> firsts, vault.outbox().Pending());
  for (RecordId last{};;) {
    ASSIGN_OR_RETURN(const std::optional<AttestedBatch> batch, vault.records().NextBatch(last));
    if (!batch) break;
    firsts.push_back(last = batch->first);
  }
  std::set<Office> offices;
  for (const RecordId first : firsts) {
    ASSIGN_OR_RETURN(const Bytes bytes, vault.records().SignedBatchAt(first));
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

// What the statuses at the end do not tell.
struct StatusHistory {
  std::map<uint64_t, uint64_t> successors;
  std::map<uint64_t, bool> was_suspended;  // before any revocation
  std::set<uint64_t> own_successors;       // in batches of the vault's offices
};

absl::StatusOr<StatusHistory> ReadStatusHistory(const LastExport& predecessor,
                                                const std::set<Office>& offices) {
  StatusHistory history;
  std::map<uint64_t, uint64_t> batches;  // counts, by the first attestation
  ASSIGN_OR_RETURN(ExportReader reader, ExportReader::Open(predecessor.folder));
  const uint64_t size = predecessor.statuses.head().head.size;
  for (uint64_t index = 1; index <= size; ++index) {
    ASSIGN_OR_RETURN(const ExportedEntry entry, reader.Read(index, size));
    const auto header = ledger::DecodeEntryHeader(entry.header);
    if (!header.ok() || std::ranges::binary_search(predecessor.rejected, index)) continue;
    if (header->kind == ledger::Kind::kBatch) {
      ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(header->payload));
      if (offices.contains(OfficeOfBatch(batch.header)))
        batches[header->first_attestation_number] = batch.header.count;
    }
    if (header->kind != ledger::Kind::kStatus) continue;
    ASSIGN_OR_RETURN(const auto changes, ledger::DecodeSignedStatusTransaction(header->payload));
    if (offices.empty() || changes.transaction.issuer != offices.begin()->first) continue;
    for (const auto& [number, status, successor] : changes.transaction.changes) {
      if (status != ledger::Status::kRevoked)
        history.was_suspended[number] = status == ledger::Status::kSuspended;
      if (!successor) continue;
      history.successors[number] = *successor;
      auto batch = batches.upper_bound(*successor);
      if (batch == batches.begin()) continue;
      --batch;
      if (*successor - batch->first < batch->second) history.own_successors.insert(*successor);
    }
  }
  return history;
}

// As Registrar::NoteChangeByOthers does after an ordinary restore.
absl::Status NoteEndedOnPredecessor(Vault& vault, RecordWriter& writer, RecordId id,
                                    AttestationNumber attestation, const StatusHistory& history,
                                    ledger::StatusSnapshot& statuses) {
  const auto next = history.successors.find(attestation.value());
  auto change = ChangeByOthers::kRevoked;
  if (next != history.successors.end()) {
    ASSIGN_OR_RETURN(const std::optional<RecordId> known,
                     vault.records().ByAttestation(AttestationNumber(next->second)));
    change = !known && history.own_successors.contains(next->second) ? ChangeByOthers::kReplaced
                                                                     : ChangeByOthers::kDuplicate;
  }
  // Who undoes a revocation does not mean to lift a suspension before it.
  bool stays_suspended = false;
  uint64_t newest = attestation.value();
  for (;; newest = history.successors.at(newest)) {
    if (history.was_suspended.contains(newest)) stays_suspended = history.was_suspended.at(newest);
    if (change != ChangeByOthers::kReplaced || !history.successors.contains(newest)) break;
  }
  if (stays_suspended) RETURN_IF_ERROR(writer.SetSuspended(attestation, true));
  ASSIGN_OR_RETURN(const std::optional<ledger::Status> status, statuses.StatusOf(newest));
  return writer.NoteUndecided(id, change, status.value_or(ledger::Status::kRevoked));
}

}  // namespace

absl::StatusOr<std::set<RecordId>> DuplicatesOfOtherVaults(Vault& vault, const LastExport& predecessor,
                                                           const std::string& agency) {
  ASSIGN_OR_RETURN(const StatusHistory history, ReadStatusHistory(predecessor, {Office(agency, 0)}));
  const auto find = [&](uint64_t number) {
    return vault.records().ByAttestation(AttestationNumber(number + kOfPredecessor));
  };
  std::set<RecordId> ids;
  for (const auto& [number, successor] : history.successors) {
    ASSIGN_OR_RETURN(const std::optional<RecordId> id, find(number));
    ASSIGN_OR_RETURN(const std::optional<RecordId> survivor, find(successor));
    if (id && !survivor) ids.insert(*id);
  }
  return ids;
}

absl::Status Registrar::TakeBatchesOf(LastExport& predecessor) {
  RecoveryNotes notes(vault_);
  ASSIGN_OR_RETURN(const std::set<Office> offices, OfficesIn(vault_));
  std::map<Bytes, RecordId> pending;  // by the signed batch
  ASSIGN_OR_RETURN(const std::vector<RecordId> firsts, vault_.outbox().Pending());
  for (const RecordId first : firsts) {
    ASSIGN_OR_RETURN(Bytes bytes, vault_.records().SignedBatchAt(first));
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
    ASSIGN_OR_RETURN(const bool is_known, vault_.network().KnowsBatchIn(index));
    ASSIGN_OR_RETURN(const std::optional<ledger::Status> status, predecessor.statuses.StatusOf(first));
    if (is_known || status == ledger::Status::kVoid) continue;
    if (const auto own = pending.extract(header->payload)) {
      // No certificate of it will be made, so the entry can stand for its receipt.
      RETURN_IF_ERROR(writer_->Confirm(own.mapped(), entry.header, index, AttestationNumber(first)));
      continue;
    }
    ASSIGN_OR_RETURN(const uint64_t not_valid,
                     CountNotValid(predecessor.statuses, first, batch->header.count));
    RETURN_IF_ERROR(writer_->AddHold({index, batch->header.record_type, header->time_ms, not_valid}));
    options_.note(
        fmt::format("the vault lacks the {} records of entry {}: afterwards, publish the register with "
                    "--skip-bad, and decide what `symbolon records waiting` lists",
                    batch->header.count, index));
  }
  // The vault that was lost may have made them anew, and revoked their records since.
  ASSIGN_OR_RETURN(const bool is_restoring, notes.IsRestoring());
  for (const auto& [bytes, first] : pending) {
    if (is_restoring) RETURN_IF_ERROR(writer_->Forget(first));
  }
  return absl::OkStatus();
}

absl::Status Registrar::TakeStatusesOf(LastExport& predecessor) {
  ASSIGN_OR_RETURN(const std::set<Office> offices, OfficesIn(vault_));
  ASSIGN_OR_RETURN(const StatusHistory history, ReadStatusHistory(predecessor, offices));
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
  const auto note = [&](RecordId id, AttestationNumber attestation, ledger::Status status) -> absl::Status {
    if (status == ledger::Status::kValid) return absl::OkStatus();
    ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
    if (version.standing != Standing::kValid || version.erased) return absl::OkStatus();
    return status == ledger::Status::kSuspended
               ? writer_->SetSuspended(attestation, true)
               : NoteEndedOnPredecessor(vault_, *writer_, id, attestation, history, predecessor.statuses);
  };
  return CatchUpWith(statuses_of, note, kNoRecord);
}

absl::Status Registrar::BeginMove(LastExport predecessor) {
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
  RETURN_IF_ERROR(writer_->BeginMove(trust_->network()));
  profile_.merged_offices.clear();
  return writer_->SetChecked(0, reached);
}

}  // namespace symbolon::office
