// The part of Registrar that compares the vault with the ledger: after a loss, a restore or a theft.

#include <algorithm>
#include <map>
#include <utility>

#include "base/status_macros.h"
#include "client/offices/ownership.h"
#include "client/patience.h"
#include "client/revocation.h"
#include "ledger/entries/batch.h"
#include "ledger/entries/entry_header.h"
#include "ledger/entries/status_change.h"
#include "office/publish/registrar.h"

namespace symbolon::office {

// With another office's vault, all of our own records would look lost.
absl::Status Registrar::CheckVaultIsOurs() {
  if (vault_is_ours_) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::optional<AttestedBatch> batch, vault_.NextBatch(0));
  if (!batch) return absl::OkStatus();
  absl::Status own = CheckOwnAttestations(profile_, *client_, trust_->registry(), {batch->first_attestation});
  const ledger::Agency* const agency = trust_->registry().FindAgency(profile_.agency);
  vault_is_ours_ = own.ok() && agency != nullptr && HasOffices(*agency);  // else nothing was asked
  if (!absl::IsFailedPrecondition(own)) return own;
  return Annotate(own, vault_.file() + " is not this office's vault; move it away");
}

// Transactions of one key are numbered without gaps, so counting shows whether the vault lacks any. All keys that the office ever had
// count: a thief may have used one that was replaced since.
absl::StatusOr<Lost> Registrar::FindLost() {
  Lost lost;
  ASSIGN_OR_RETURN(lost.checked, FollowKeys(api::Freshness::Mode::kAny));
  const ledger::Agency* const agency = trust_->registry().FindAgency(profile_.agency);
  if (agency == nullptr) return lost;
  RETURN_IF_ERROR(CheckVaultIsOurs());
  uint64_t made = 0, first_entry = ledger::kOpenEnd;
  for (const ledger::BatchKey& key : KeysOfOffice(*agency, OfficeOf(profile_))) {
    first_entry = std::min(first_entry, key.valid_from);
    ASSIGN_OR_RETURN(const uint64_t next, client_->NextSequence(profile_.agency, key.id));
    made += next - 1;
  }
  ASSIGN_OR_RETURN(const uint64_t known, vault_.KnownSequence());
  if (made < known) return lost;  // the node lags behind
  lost.transactions = made - known;
  // A node lets only a few offices of an agency read the ledger at once.
  for (Patience patience(options_.retry_for_ms); lost.transactions > 0;) {
    absl::Status read = ReadLost(first_entry, lost);
    if (read.ok()) break;
    if (!absl::IsResourceExhausted(read) || !patience.Wait()) return read;
    lost.batches.clear();
  }
  if (lost.empty()) RETURN_IF_ERROR(vault_.SetChecked(made, lost.checked));
  return lost;
}

absl::Status Registrar::ReadLost(uint64_t first_entry, Lost& lost) {
  const auto is_ours = [&](const auto& signed_part) {
    return signed_part.issuer == profile_.agency &&
           ledger::OfficeOfKey(signed_part.key_id) == OfficeOf(profile_);
  };
  std::map<uint64_t, LostChange> newest;  // by attestation
  ASSIGN_OR_RETURN(const uint64_t checked, vault_.CheckedEntry());
  first_entry = std::max(first_entry, checked + 1);
  RETURN_IF_ERROR(client_->ReadEntries(first_entry, 0, [&](const api::LedgerEntry& entry) -> absl::Status {
    const auto header = ledger::DecodeEntryHeader(entry.header);
    if (!header.ok() || entry.verdict != 0) return absl::OkStatus();
    if (header->kind == ledger::Kind::kBatch) {
      const auto batch = ledger::DecodeSignedBatch(header->payload);
      if (!batch.ok() || !is_ours(batch->header)) return absl::OkStatus();
      ASSIGN_OR_RETURN(const bool known, vault_.KnowsBatchIn(header->index));
      if (known) return absl::OkStatus();
      lost.batches.push_back({header->index, header->first_attestation_number, batch->header.count,
                              header->time_ms, Bytes(header->payload)});
    }
    if (header->kind == ledger::Kind::kStatus) {
      const auto signed_changes = ledger::DecodeSignedStatusTransaction(header->payload);
      if (!signed_changes.ok() || !is_ours(signed_changes->transaction)) return absl::OkStatus();
      for (const ledger::StatusChange& change : signed_changes->transaction.changes) {
        newest[change.attestation_number] = {0, change.attestation_number, change.status, header->time_ms};
      }
    }
    return absl::OkStatus();
  }));
  for (auto& [attestation, change] : newest) {
    ASSIGN_OR_RETURN(const std::optional<uint64_t> id, vault_.ByAttestation(attestation));
    if (!id) continue;
    ASSIGN_OR_RETURN(const Version version, vault_.Get(*id));
    if (version.standing != Standing::kValid || version.erased) continue;
    ASSIGN_OR_RETURN(const bool suspended, vault_.IsSuspended(attestation));
    if (change.status == (suspended ? ledger::Status::kSuspended : ledger::Status::kValid)) continue;
    change.id = *id;
    lost.changes.push_back(change);
  }
  return absl::OkStatus();
}

absl::Status Registrar::RevokeLost(const Lost& lost) {
  for (const LostBatch& batch : lost.batches) {
    for (uint32_t i = 0; i < batch.count; i += ledger::kMaxStatusChanges) {
      std::vector<ledger::StatusChange> changes;
      for (uint32_t j = i; j < std::min<uint32_t>(batch.count, i + ledger::kMaxStatusChanges); ++j) {
        changes.push_back({batch.first_attestation + j, ledger::Status::kRevoked, std::nullopt});
      }
      RETURN_IF_ERROR(ChangeStatus(std::move(changes)));
    }
    RETURN_IF_ERROR(vault_.AddLost(batch.signed_batch, batch.count, batch.entry_index,
                                   batch.first_attestation, batch.time_ms));
  }
  ASSIGN_OR_RETURN(const uint64_t known, vault_.KnownSequence());
  return vault_.SetChecked(known + lost.transactions, lost.checked);
}

// A key is valid from the entry behind the decision on.
uint64_t Registrar::FirstOfThisKey() const {
  const ledger::Agency* const agency = trust_->registry().FindAgency(profile_.agency);
  const ledger::BatchKey* const key =
      agency == nullptr ? nullptr : agency->FindBatchKey(profile_.batch_key_id);
  for (const Bytes& decision : trust_->followed()) {
    const auto header = ledger::DecodeEntryHeader(decision);
    if (key != nullptr && header.ok() && header->index + 1 == key->valid_from) {
      return header->first_attestation_number;
    }
  }
  return 0;
}

absl::StatusOr<Registrar::CaughtUp> Registrar::CatchUp() {
  CaughtUp done;
  for (uint64_t last = 0;;) {
    ASSIGN_OR_RETURN(const std::vector<DueChange> valid, vault_.Valid(last, ledger::kMaxStatusChanges));
    if (valid.empty()) return done;
    last = valid.back().id;
    std::vector<uint64_t> numbers;
    numbers.reserve(valid.size());
    for (const DueChange& version : valid) numbers.push_back(version.attestation);
    api::AsOf as_of;
    const api::Freshness fresh{api::Freshness::Mode::kLinearizable, 0};
    ASSIGN_OR_RETURN(const std::vector<api::AttestationStatus> now,
                     client_->GetStatus(numbers, fresh, &as_of));
    std::vector<DueChange> revoked;
    for (size_t i = 0; i < valid.size(); ++i) {
      if (now[i] != api::AttestationStatus::kRevoked) {
        RETURN_IF_ERROR(vault_.SetSuspended(numbers[i], now[i] == api::AttestationStatus::kSuspended));
        continue;
      }
      ASSIGN_OR_RETURN(const api::Verified answer, client_->Verify(numbers[i], fresh));
      const auto revocation = ReadRevocation(answer.revocation, *trust_, profile_.agency, numbers[i]);
      if (revocation && revocation->successor) {
        RETURN_IF_ERROR(vault_.Drop(valid[i].id));
        ++done.replaced;
        continue;
      }
      RETURN_IF_ERROR(vault_.Decide(valid[i].id, Standing::kToErase));
      revoked.push_back(valid[i]);
    }
    RETURN_IF_ERROR(vault_.SetDone(revoked));
    done.erased += revoked.size();
  }
}

}  // namespace symbolon::office
