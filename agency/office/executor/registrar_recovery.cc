// The part of Registrar that compares the vault with the ledger: after a loss, a restore or a theft.

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include "base/sha256.h"
#include "base/status_macros.h"
#include "client/documents/status_list.h"
#include "client/nodes/patience.h"
#include "client/nodes/successors.h"
#include "client/profile/ownership.h"
#include "ledger/entries/batch.h"
#include "ledger/entries/entry_header.h"
#include "ledger/entries/status_change.h"
#include "office/executor/registrar.h"
#include "office/vault/audit/logged_acts.h"
#include "office/vault/log/office_log.h"
#include "office/vault/offices/offices.h"
#include "office/vault/records/causes.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/recovery/fallback.h"
#include "office/vault/recovery/fraud_marks.h"
#include "office/vault/writing/ended_records.h"
#include "office/vault/writing/record_writer.h"

namespace symbolon::office {
namespace {

// Others have decided, and their own lines are lost.
OfficeLog::As AsLedger(OfficeLog& log) {
  Author ledger = log.author();
  ledger.actor = {Actor::Kind::kConnector, "ledger (restore by " + log.actor().name + ")", "", log.office()};
  return {log, std::move(ledger)};
}

// A vault that only moves to a successor network has lost nothing, so a restriction that its own log has lifted stays lifted.
absl::Status RestrictAgain(Vault& vault, RecordWriter& writer, RecordId id, bool only_moves) {
  ASSIGN_OR_RETURN(id, vault.records().NewestVersionOf(id));
  const absl::StatusOr<HeldRecord> held = vault.records().Record(id);
  if (!held.ok() || held->is_restricted)
    return absl::IsNotFound(held.status()) ? absl::OkStatus() : held.status();
  ASSIGN_OR_RETURN(const auto liftings,
                   only_moves ? LoggedActs(vault, Act::kUnrestrict).About(id) : LoggedActs::Lines());
  if (!liftings.empty()) return absl::OkStatus();
  const OfficeLog::As as(vault.log(), {{Actor::Kind::kConnector, "restore"}});
  return writer.Restrict(id, true);
}

// This server may have corrected a record before it learnt of its erasure. A version with a mark of its own gets its turn later.
absl::Status AddSuccessorOfErased(Vault& vault, const std::set<std::string>& erasures, RecordId id,
                                  std::vector<RecordId>& erased) {
  ASSIGN_OR_RETURN(id, vault.records().NewestVersionOf(id));
  ASSIGN_OR_RETURN(const Version newest, vault.records().Get(id));
  const bool has_mark =
      newest.attestation && erasures.contains(RecoveryNotes(vault).ErasureMark(*newest.attestation));
  if (!has_mark && std::ranges::count(erased, id) == 0) erased.push_back(id);
  return absl::OkStatus();
}

// A record that was attested again after its revocation has no link to its old version. The last entry with such an attestation,
// if it or a successor was suspended; 0: there is none.
uint64_t LastUnlinkedSuspended(const std::vector<LostBatch>& batches,
                               const std::map<AttestationNumber, LostChange>& newest,
                               const std::map<AttestationNumber, bool>& was_suspended) {
  std::map<AttestationNumber, AttestationNumber> before;
  for (const auto& [attestation, change] : newest) {
    if (change.successor) before[*change.successor] = attestation;
  }
  uint64_t last = 0;
  for (const auto& [attestation, suspended] : was_suspended) {
    if (!suspended) continue;
    AttestationNumber first = attestation;
    while (before.contains(first)) first = before[first];
    const auto after = std::ranges::upper_bound(batches, first, {}, &LostBatch::first_attestation);
    if (after != batches.begin() && first - after[-1].first_attestation < after[-1].count)
      last = std::max(last, after[-1].entry_index);
  }
  return last;
}

// That cause already stands for whatever the vault may have lost.
absl::StatusOr<bool> LacksCauseOfRestore(Vault& vault, RecordId id) {
  ASSIGN_OR_RETURN(const Suspension suspension, SuspensionOf(vault, id));
  return !HasCause(suspension.causes, Cause::kRestore);
}

}  // namespace

// With another office's vault, all of our own records would look lost.
absl::Status Registrar::CheckVaultIsOurs() {
  if (!(options_.moves_vault && vault_.network().is_moving() &&
        vault_.network().Network().value_or(std::nullopt) == trust_->network()))
    RETURN_IF_ERROR(vault_.network().CheckNetwork(trust_->network()));
  if (vault_is_ours_) return absl::OkStatus();
  ASSIGN_OR_RETURN(const std::optional<AttestedBatch> batch, vault_.records().NextBatch(kNoRecord));
  if (!batch) return absl::OkStatus();
  absl::Status own =
      CheckOwnAttestations(profile_, *client_, trust_->registry(), {batch->first_attestation.value()});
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
  ASSIGN_OR_RETURN(const uint64_t known, vault_.network().KnownSequence());
  if (made < known) return lost;  // the node lags behind
  lost.transactions = made - known;
  // A node lets only a few offices of an agency read the ledger at once.
  for (Patience patience(options_.retry_for_ms); lost.transactions > 0;) {
    absl::Status read = ReadLost(first_entry, lost);
    if (read.ok()) break;
    if (!absl::IsResourceExhausted(read) || !patience.Wait()) return read;
    lost.batches.clear();
  }
  if (!lost.empty()) return lost;
  RETURN_IF_ERROR(writer_->SetChecked(made, lost.checked));
  if (lost.transactions > 0) SignDueLists();
  return lost;
}

absl::Status Registrar::ReadLost(uint64_t first_entry, Lost& lost) {
  const auto is_ours = [&](const auto& signed_part) {
    return signed_part.issuer == profile_.agency &&
           ledger::OfficeOfKey(signed_part.key_id) == OfficeOf(profile_);
  };
  std::map<AttestationNumber, LostChange> newest;   // by attestation
  std::vector<uint64_t> entries;                    // with our batches and changes
  std::map<AttestationNumber, bool> was_suspended;  // before any revocation
  std::vector<uint64_t> known = {0};                // the next entries with batches of the vault
  lost.latest.clear();
  ASSIGN_OR_RETURN(const uint64_t checked, vault_.network().CheckedEntry());
  first_entry = std::max(first_entry, checked + 1);
  RETURN_IF_ERROR(client_->ReadEntries(first_entry, 0, [&](const api::LedgerEntry& entry) -> absl::Status {
    const auto header = ledger::DecodeEntryHeader(entry.header);
    if (!header.ok() || entry.verdict != 0) return absl::OkStatus();
    if (header->kind == ledger::Kind::kBatch) {
      const auto batch = ledger::DecodeSignedBatch(header->payload);
      if (!batch.ok() || !is_ours(batch->header)) return absl::OkStatus();
      entries.push_back(header->index);
      if (!known.empty() && known.back() < header->index) {
        ASSIGN_OR_RETURN(known, RecoveryNotes(vault_).KnownEntries(header->index));
      }
      if (std::ranges::binary_search(known, header->index)) return absl::OkStatus();
      lost.batches.push_back({header->index, AttestationNumber(header->first_attestation_number),
                              batch->header.count, header->time_ms, Bytes(header->payload),
                              batch->header.record_type});
    }
    if (header->kind == ledger::Kind::kStatus) {
      const auto signed_changes = ledger::DecodeSignedStatusTransaction(header->payload);
      if (!signed_changes.ok() || !is_ours(signed_changes->transaction)) return absl::OkStatus();
      entries.push_back(header->index);
      for (const ledger::StatusChange& change : signed_changes->transaction.changes) {
        lost.latest.push_back({kNoRecord, AttestationNumber(change.attestation_number), change.status,
                               header->time_ms, AttestationNumber::From(change.successor), header->index});
        newest[AttestationNumber(change.attestation_number)] = lost.latest.back();
        if (change.status != ledger::Status::kRevoked)
          was_suspended[AttestationNumber(change.attestation_number)] =
              change.status == ledger::Status::kSuspended;
      }
    }
    return absl::OkStatus();
  }));
  if (entries.size() > lost.transactions) {
    const uint64_t first = entries[entries.size() - lost.transactions];
    // A vault that went on working after it fell back lacks others than the last transactions.
    uint64_t from = lost.batches.empty() ? first : std::min(first, lost.batches[0].entry_index);
    for (const AttestationNumber attestation : caught_up_.changed) {
      if (newest.contains(attestation)) from = std::min(from, newest[attestation].entry_index);
    }
    std::erase_if(lost.latest, [&](const LostChange& change) { return change.entry_index < from; });
  }
  for (LostBatch& batch : lost.batches)
    batch.not_valid = std::distance(newest.lower_bound(batch.first_attestation),
                                    newest.lower_bound(batch.first_attestation + batch.count));
  const uint64_t unlinked = LastUnlinkedSuspended(lost.batches, newest, was_suspended);
  ASSIGN_OR_RETURN(const auto undecided, RecoveryNotes(vault_).Undecided());
  for (const auto& [id, change] : undecided) {
    if (unlinked == 0) break;
    ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
    const OfficeLog::As as_ledger = AsLedger(vault_.log());
    if (version.standing == Standing::kEnded && !newest.contains(*version.attestation))
      RETURN_IF_ERROR(writer_->SetSuspended(*version.attestation, true));
  }
  ASSIGN_OR_RETURN(const auto versions, RecoveryNotes(vault_).ChangedBy(newest));
  std::set<AttestationNumber> lifted_elsewhere;
  for (const LostChange& change : lost.latest) {
    if (change.status == ledger::Status::kValid) lifted_elsewhere.insert(change.attestation);
  }
  std::set<std::pair<const MergedVault*, uint64_t>> due_lists;
  for (const auto& [attestation, found] : versions) {
    const auto& [version, suspended] = found;
    LostChange& change = newest.at(attestation);
    // Also if nobody is asked about it: its list may have been signed between two changes.
    const auto [merged, place] = PlaceOfId(vault_.merged(), version.id);
    if (due_lists.emplace(merged, place / documents::kRecordsPerList).second)
      RETURN_IF_ERROR(vault_.outbox().MarkListDue(version.id));
    // Who undoes a revocation does not mean to lift a suspension before it.
    if (change.status == ledger::Status::kRevoked &&
        (version.undecided || version.standing == Standing::kValid)) {
      bool stays_suspended = false;
      for (auto at = newest.find(attestation); at != newest.end();
           at = at->second.successor ? newest.find(*at->second.successor) : newest.end()) {
        if (was_suspended.contains(at->first)) stays_suspended = was_suspended[at->first];
        const LostChange& last = at->second;
        stays_suspended |=
            last.status == ledger::Status::kRevoked && !last.successor && last.entry_index < unlinked;
      }
      const OfficeLog::As as_ledger = AsLedger(vault_.log());
      if (stays_suspended) RETURN_IF_ERROR(writer_->SetSuspended(attestation, true));
    }
    if (version.standing != Standing::kValid || version.erased || version.undecided == change.status)
      continue;
    const bool agrees = change.status == (suspended ? ledger::Status::kSuspended : ledger::Status::kValid);
    ASSIGN_OR_RETURN(change.is_suspended_anew, agrees && suspended && lifted_elsewhere.contains(attestation)
                                                   ? LacksCauseOfRestore(vault_, version.id)
                                                   : false);
    if (agrees && !change.is_suspended_anew) continue;
    change.id = version.id;
    lost.changes.push_back(change);
  }
  return absl::OkStatus();
}

absl::Status Registrar::RevokeLost(const Lost& lost) {
  // First, because afterwards the ledger calls them all revoked.
  for (const LostChange& change : lost.changes) {
    RETURN_IF_ERROR(NoteChangeByOthers(change.id, change.attestation, change.status));
    const OfficeLog::As as_ledger = AsLedger(vault_.log());
    if (change.is_suspended_anew)
      RETURN_IF_ERROR(writer_->ChangeCauses(Act::kSuspend, {{change.id, {Cause{Cause::kRestore}}}}));
  }
  for (const LostBatch& batch : lost.batches)
    RETURN_IF_ERROR(writer_->AddHold({batch.entry_index, batch.record_type, batch.time_ms, batch.not_valid}));
  for (const LostBatch& batch : lost.batches) {
    for (uint32_t i = 0; i < batch.count; i += ledger::kMaxStatusChanges) {
      std::vector<ledger::StatusChange> changes;
      for (uint32_t j = i; j < std::min<uint32_t>(batch.count, i + ledger::kMaxStatusChanges); ++j) {
        changes.push_back({batch.first_attestation.value() + j, ledger::Status::kRevoked, std::nullopt});
      }
      RETURN_IF_ERROR(ChangeStatus(std::move(changes)).status());
    }
    RETURN_IF_ERROR(writer_->AddLost(batch.signed_batch, batch.count, batch.entry_index,
                                     batch.first_attestation, batch.time_ms));
  }
  if (vault_.is_on_server()) RETURN_IF_ERROR(Fallback(vault_).NoteLostAreRevoked());
  ASSIGN_OR_RETURN(const uint64_t known, vault_.network().KnownSequence());
  return writer_->SetChecked(known + lost.transactions, lost.checked);
}

// A key is valid from the entry behind the decision on.
AttestationNumber Registrar::FirstOfThisKey() const {
  const ledger::Agency* const agency = trust_->registry().FindAgency(profile_.agency);
  const ledger::BatchKey* const key =
      agency == nullptr ? nullptr : agency->FindBatchKey(profile_.batch_key_id);
  for (const Bytes& decision : trust_->followed()) {
    const auto header = ledger::DecodeEntryHeader(decision);
    if (key != nullptr && header.ok() && header->index + 1 == key->valid_from) {
      return AttestationNumber(header->first_attestation_number);
    }
  }
  return AttestationNumber(0);
}

absl::StatusOr<bool> Registrar::IsLost(AttestationNumber attestation) {
  ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault_.records().ByAttestation(attestation));
  if (id) return false;
  const absl::Status own =
      CheckOwnAttestations(profile_, *client_, trust_->registry(), {attestation.value()});
  if (!absl::IsFailedPrecondition(own)) RETURN_IF_ERROR(own);
  return own.ok();
}

// Only a suspension is taken over: it makes nothing valid, and destroys nothing.
absl::Status Registrar::NoteChangeByOthers(RecordId id, AttestationNumber attestation,
                                           ledger::Status status) {
  ASSIGN_OR_RETURN(const bool suspended, vault_.records().IsSuspended(attestation));
  if (status == (suspended ? ledger::Status::kSuspended : ledger::Status::kValid)) return absl::OkStatus();
  ASSIGN_OR_RETURN(const Version version, vault_.records().Get(id));
  if (version.standing != Standing::kValid || version.erased) return absl::OkStatus();
  const OfficeLog::As as_ledger = AsLedger(vault_.log());
  caught_up_.changed.insert(attestation);
  const bool has_ended = status == ledger::Status::kRevoked;
  auto change = has_ended ? ChangeByOthers::kRevoked : ChangeByOthers::kReinstated;
  if (has_ended) {
    ASSIGN_OR_RETURN(const NewestVersion newest,
                     FollowSuccessors(*client_, *trust_, profile_.agency, attestation.value(),
                                      {api::Freshness::Mode::kLinearizable, 0}));
    if (newest.first_successor) {
      ASSIGN_OR_RETURN(const bool is_lost, IsLost(AttestationNumber(*newest.first_successor)));
      change = is_lost ? ChangeByOthers::kReplaced : ChangeByOthers::kDuplicate;
      if (is_lost) status = newest.status;
      if (is_lost) ++caught_up_.replaced;
    }
  }
  if (status == ledger::Status::kSuspended) RETURN_IF_ERROR(writer_->SetSuspended(attestation, true));
  if (status == ledger::Status::kSuspended && !has_ended) return absl::OkStatus();
  return writer_->NoteUndecided(id, change, status);
}

absl::Status Registrar::CatchUp() {
  RecoveryNotes notes(vault_);
  ASSIGN_OR_RETURN(const std::optional<RecordId> after, notes.RestoringAfter());
  if (!after) return absl::OkStatus();
  ASSIGN_OR_RETURN(const bool resumes, notes.HasProgress());
  if (resumes) RETURN_IF_ERROR(StatusesNow({0}).status());  // A node that lags would tell old sequences.
  RETURN_IF_ERROR(FollowMembers(*client_, *trust_).status());
  // What an interrupted run has compared still holds, unless the agency has signed since, or more erasures are known.
  // The ledger lets the key of any office change our attestations.
  Digest basis = Sha256({View(trust_->network()), fmt::to_string(*after)});
  ASSIGN_OR_RETURN(const std::set<std::string> erasures, notes.Erasures());
  for (const std::string& line : erasures) basis = Sha256({View(basis), line});
  if (const ledger::Agency* const agency = trust_->registry().FindAgency(profile_.agency)) {
    for (const ledger::BatchKey& key : agency->batch_keys) {
      const auto ask = [&] { return client_->NextSequence(profile_.agency, key.id); };
      ASSIGN_OR_RETURN(const uint64_t next, AskPatiently(options_.retry_for_ms, ask));
      basis = Sha256({View(basis), fmt::format("{} {}", key.id, next)});
    }
  }
  ASSIGN_OR_RETURN(const RecordId done, notes.Progress(basis));
  return CatchUpWith(std::bind_front(&Registrar::StatusesNow, this),
                     std::bind_front(&Registrar::NoteChangeByOthers, this), std::max(*after, done), basis);
}

absl::Status Registrar::CatchUpWith(
    const std::function<absl::StatusOr<std::vector<api::AttestationStatus>>(const std::vector<uint64_t>&)>&
        statuses_of,
    const std::function<absl::Status(RecordId id, AttestationNumber attestation, ledger::Status)>& note,
    RecordId after, const std::optional<Digest>& basis) {
  RecoveryNotes notes(vault_);
  ASSIGN_OR_RETURN(const std::set<std::string> erasures, notes.Erasures());
  if (!note && erasures.empty()) return absl::OkStatus();
  RETURN_IF_ERROR(writer_->BlockErasedNumbers(erasures));
  ASSIGN_OR_RETURN(const bool is_restoring, notes.IsRestoring());
  for (RecordId last = after;;) {
    ASSIGN_OR_RETURN(const std::vector<DueChange> some,
                     vault_.records().Attested(last, ledger::kMaxStatusChanges));
    if (some.empty()) return note ? writer_->EndRestoring() : absl::OkStatus();
    last = some.back().id;
    std::vector<uint64_t> numbers;
    std::vector<RecordId> erased;
    numbers.reserve(some.size());
    for (const DueChange& version : some) numbers.push_back(version.attestation.value());
    ASSIGN_OR_RETURN(const auto now, note ? statuses_of(numbers) : std::vector<api::AttestationStatus>());
    ASSIGN_OR_RETURN(const auto all_kept, notes.KeptBetween(some.front().id, last));
    for (size_t i = 0; i < some.size(); ++i) {
      const RecoveryNotes::Kept& kept = all_kept.at(some[i].id);
      const auto own =
          kept.is_suspended ? api::AttestationStatus::kSuspended : api::AttestationStatus::kValid;
      if (kept.is_unrestricted && erasures.contains(notes.RestrictionMark(some[i].attestation)))
        RETURN_IF_ERROR(RestrictAgain(vault_, *writer_, some[i].id, /*only_moves=*/note && !is_restoring));
      const bool erases = kept.is_stored && erasures.contains(notes.ErasureMark(some[i].attestation));
      if (erases && kept.is_erased)
        RETURN_IF_ERROR(AddSuccessorOfErased(vault_, erasures, some[i].id, erased));
      if (kept.is_erased) continue;
      if (erases) {
        erased.push_back(some[i].id);
        caught_up_.changed.insert(some[i].attestation);
      } else if (note && kept.is_valid && now[i] != own && now[i] <= api::AttestationStatus::kSuspended) {
        RETURN_IF_ERROR(note(some[i].id, some[i].attestation, static_cast<ledger::Status>(now[i])));
      }
      RETURN_IF_ERROR(RepeatLateDecisions(vault_, *writer_, erasures, some[i], kept));
      RETURN_IF_ERROR(RepeatFraud(vault_, erasures, some[i]));
    }
    const OfficeLog::As as_ledger = AsLedger(vault_.log());
    RETURN_IF_ERROR(writer_->Erase(erased));
    caught_up_.erased += erased.size();
    if (basis && some.size() == ledger::kMaxStatusChanges) RETURN_IF_ERROR(notes.NoteProgress(*basis, last));
  }
}

}  // namespace symbolon::office
