#include "office/executor/vault_watch.h"

#include <algorithm>

#include "base/error_reason.h"
#include "client/files.h"
#include "client/nodes/connect.h"
#include "client/nodes/patience.h"
#include "client/nodes/receipt_check.h"
#include "client/profile/ownership.h"
#include "ledger/entries/entry_header.h"
#include "office/executor/executor.h"

namespace symbolon::office {
namespace {

constexpr int kWatchTimeoutMs = 2000;

struct SignedByOffice {
  std::map<uint64_t, Bytes> batches{};                     // by entry
  std::map<AttestationNumber, ledger::Status> statuses{};  // the newest of each

  void Add(const ClientProfile& profile, const api::LedgerEntry& entry) {
    const auto is_ours = [&](const auto& part) {
      return part.issuer == profile.agency && ledger::OfficeOfKey(part.key_id) == OfficeOf(profile);
    };
    const auto header = ledger::DecodeEntryHeader(entry.header);
    if (!header.ok() || entry.verdict != 0) return;
    if (header->kind == ledger::Kind::kBatch) {
      const auto batch = ledger::DecodeSignedBatch(header->payload);
      if (batch.ok() && is_ours(batch->header)) batches[header->index] = header->payload;
    } else if (header->kind == ledger::Kind::kStatus) {
      const auto changes = ledger::DecodeSignedStatusTransaction(header->payload);
      if (!changes.ok() || !is_ours(changes->transaction)) return;
      for (const ledger::StatusChange& change : changes->transaction.changes)
        statuses[AttestationNumber(change.attestation_number)] = change.status;
    }
  }
};

}  // namespace

// Counting settles the usual case. A kill can leave a transaction uncounted, so only the entries prove a loss.
absl::StatusOr<bool> VaultWatch::CompareWithLedger(ClientProfile profile, Vault& vault, uint64_t last_lost) {
  profile.note = NoNote;
  ASSIGN_OR_RETURN(ledger::Trust trust, LoadTrust(profile));
  RETURN_IF_ERROR(vault.network().CheckNetwork(trust.network()));
  if (!client_) {
    ASSIGN_OR_RETURN(client_, Connect(profile, kWatchTimeoutMs));
  }
  RETURN_IF_ERROR(FollowMembers(*client_, trust).status());
  const ledger::Agency* const agency = trust.registry().FindAgency(profile.agency);
  if (agency == nullptr || profile.batch_key_id == 0) return false;
  uint64_t made = 0;
  for (const ledger::BatchKey& key : KeysOfOffice(*agency, OfficeOf(profile))) {
    ASSIGN_OR_RETURN(const uint64_t next, client_->NextSequence(profile.agency, key.id));
    made += next - 1;
  }
  ASSIGN_OR_RETURN(const std::vector<RecordId> pending, vault.outbox().Pending());
  ASSIGN_OR_RETURN(const uint64_t known, vault.network().KnownSequence());
  if (made <= known + pending.size() || harmless_ == std::pair(made, known)) return false;
  // Neither another office's profile nor another state's node may stop the servers.
  ASSIGN_OR_RETURN(const std::optional<AttestedBatch> first, vault.records().NextBatch(kNoRecord));
  for (const MergedVault& merged : vault.merged()) profile.merged_offices.push_back(merged.ledger_office);
  if (first)
    RETURN_IF_ERROR(
        CheckOwnAttestations(profile, *client_, trust.registry(), {first->first_attestation.value()}));
  RETURN_IF_ERROR(client_->GetStatus({0}, {api::Freshness::Mode::kLinearizable, 0}, nullptr).status());
  const std::string node = client_->NodeName();
  if (!DoubtedAgency(profile, trust.registry(), node).empty())
    return absl::UnavailableError("no own node answers");
  ASSIGN_OR_RETURN(const uint64_t checked, vault.network().CheckedEntry());
  ASSIGN_OR_RETURN(const auto reader, ConnectTo(profile, node));
  SignedByOffice all;
  RETURN_IF_ERROR(
      reader->ReadEntries(std::max(checked, last_lost) + 1, 0, [&](const api::LedgerEntry& entry) {
        all.Add(profile, entry);
        return absl::OkStatus();
      }));
  ASSIGN_OR_RETURN(const bool lacks, Fallback(vault).LacksAnyOf(all.batches, all.statuses, known));
  if (!lacks) harmless_ = {made, known};
  return lacks;
}

bool VaultWatch::IsLedgerAhead(const ClientProfile& profile, Vault& vault, uint64_t last_lost,
                               std::chrono::seconds max_age) {
  const std::unique_lock lock(comparing_, std::try_to_lock);
  if (!lock || (compared_ && std::chrono::steady_clock::now() < *compared_ + max_age)) return false;
  const absl::StatusOr<bool> is_ahead = CompareWithLedger(profile, vault, last_lost);
  if (!is_ahead.ok()) client_.reset();
  if (!is_ahead.value_or(false)) compared_ = std::chrono::steady_clock::now();
  return is_ahead.value_or(false);
}

absl::Status VaultWatch::Rejoin(const ClientProfile& profile, Vault& vault) {
  constexpr int kWaitForOtherCallerMs = 5000;
  std::unique_lock lock(rejoining_, std::defer_lock);
  for (Patience patience(kWaitForOtherCallerMs); !lock.try_lock() && patience.Wait();) {
  }
  if (!lock)
    return WithReason(absl::UnavailableError("this server repeats what the vault had lost: try again"),
                      "vault_behind");
  ASSIGN_OR_RETURN(const FallbackState state, Fallback(vault).State());
  if (!state.must_repeat) return absl::OkStatus();
  const OfficeLog::As as(vault.log(), {{Actor::Kind::kConnector, "restore"}});
  ASSIGN_OR_RETURN(auto client, Connect(profile, kWatchTimeoutMs));
  ASSIGN_OR_RETURN(const auto registrar,
                   Registrar::Open(profile, vault, std::move(client), {.retry_for_ms = 0}));
  RETURN_IF_ERROR(Executor(*registrar).RepeatErasures());
  RETURN_IF_ERROR(Fallback(vault).Rejoin(state.recovery));
  Executor(*registrar).FinishPending().IgnoreError();  // Without a node, the next change sends it.
  return absl::OkStatus();
}

absl::StatusOr<FallbackState> VaultWatch::Check(const ClientProfile& profile, Vault& vault,
                                                std::chrono::seconds max_age) {
  if (!vault.is_on_server()) return FallbackState();
  ASSIGN_OR_RETURN(const FallbackState state, Fallback(vault).State());
  if (state.is_marked || state.lacks_seen || IsLedgerAhead(profile, vault, state.last_lost, max_age)) {
    if (!state.is_marked) Fallback(vault).MarkBehind(state).IgnoreError();  // The next check tries again.
    return VaultBehind(state.lacks_seen
                           ? "its database has lost changes that this server has seen"
                           : "its database has lost changes, or somebody else signs with its key");
  }
  if (state.must_repeat) RETURN_IF_ERROR(Rejoin(profile, vault));
  if (recovery_ != state.recovery) on_recovery_();
  recovery_ = state.recovery;
  return state;
}

bool VaultWatch::IsCurrent(Vault& vault) {
  const absl::StatusOr<FallbackState> state = Fallback(vault).State();
  return state.ok() && state->is_current() && state->recovery == recovery_;
}

}  // namespace symbolon::office
