#include "office/executor/registrar.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "api/refusal.h"
#include "base/error_reason.h"
#include "base/status_macros.h"
#include "client/files.h"
#include "client/governance/renew_key.h"
#include "client/nodes/connect.h"
#include "client/nodes/patience.h"
#include "client/nodes/receipt_check.h"
#include "client/nodes/status_change.h"
#include "client/profile/ownership.h"
#include "files/atomic_file.h"
#include "files/lock.h"
#include "files/token.h"
#include "identity/commit.h"
#include "identity/record_tree.h"
#include "identity/visa.h"
#include "ledger/entries/batch.h"
#include "ledger/entries/status_change.h"
#include "ledger/state/verdict.h"
#include "office/executor/lookup_tags.h"
#include "office/executor/publish_lists.h"
#include "office/rules/issuer.h"
#include "office/vault/outbox/tag_limits.h"
#include "office/vault/outbox/tag_notes.h"
#include "office/vault/records/read_ahead.h"
#include "office/vault/records/recovery_notes.h"
#include "office/vault/writing/record_writer.h"

namespace symbolon::office {
namespace {

constexpr char kWithdrawn[] = "withdrawn";

bool IsEndedKey(const absl::Status& status) {
  return api::IsRejectedAs(status, ledger::Verdict::kKeyNotValid);
}

// After a rotation the caller has done nothing wrong, and a decision in the outbox takes effect once the key is here.
absl::Status WithNextStep(const absl::Status& rejected, const ClientProfile& profile,
                          const ledger::Trust& trust) {
  if (!IsEndedKey(rejected)) return rejected;
  const absl::Status has_key = CheckHasRenewedKey(profile, trust.registry());
  return has_key.ok() ? Annotate(rejected, "the agency has stopped this office")
                      : Annotate(has_key, std::string(rejected.message()));
}

absl::StatusOr<std::vector<ReadyRecord>> MakeAllReady(const Vault& vault, std::vector<HeldRecord> records) {
  std::vector<ReadyRecord> all;
  all.reserve(records.size());
  for (HeldRecord& held : records) {
    ASSIGN_OR_RETURN(ReadyRecord ready, MakeReady(vault, std::make_unique<HeldRecord>(std::move(held))));
    all.push_back(std::move(ready));
  }
  return all;
}

// Without its tags, the paper of such a version would match only an earlier record, which may be revoked.
absl::StatusOr<bool> RepeatsANumber(Vault& vault, const VaultBatch& batch) {
  if (vault.network().is_moving()) return false;  // The earlier records are on another network.
  for (size_t i = 0; i < batch.records.size(); ++i) {
    // What a clerk had to accept may repeat an erased record, whose number is filed under a former office.
    if (batch.records[i].replaces || !batch.records[i].overrides.empty()) return true;
    if (batch.keys[i].not_before == kAfterAllRecords) continue;
    ASSIGN_OR_RETURN(const auto earlier, vault.search().WithNumberKey(batch.keys[i].number.value_or(0)));
    if (!earlier.empty()) return true;
  }
  return false;
}

// A replaced match tells a verifier that there is a newer version. A revoked one does not, so its return cannot wait for tags.
absl::Status CheckMayLackTags(Vault& vault, const VaultBatch& batch, const absl::Status& why_untagged) {
  for (size_t i = 0; i < batch.records.size(); ++i) {
    ASSIGN_OR_RETURN(auto earlier, vault.search().WithNumberKey(batch.keys[i].number.value_or(0)));
    if (const auto replaced = batch.records[i].replaces) earlier = {*replaced};
    for (const RecordId id : earlier) {
      ASSIGN_OR_RETURN(const bool is_red, TagLimits(vault).FindsAsRevoked(id));
      if (is_red)
        return Annotate(why_untagged,
                        "a revoked record cannot return without tags, because look-ups would call its new "
                        "paper revoked. Run the command again when tags can be made");
    }
  }
  return absl::OkStatus();
}

// Positions in a batch say nothing about the order in the register.
std::vector<uint32_t> Shuffled(size_t count) {
  std::vector<uint32_t> words(count);
  randombytes_buf(words.data(), count * sizeof(uint32_t));
  size_t used = 0;
  return identity::RandomPermutation(static_cast<uint32_t>(count),
                                     [&] { return used < count ? words[used++] : randombytes_random(); });
}

absl::StatusOr<Digest> CommitmentOf(const identity::Record& record, const identity::RecordSecret& secret) {
  ASSIGN_OR_RETURN(const identity::RecordTree tree, identity::RecordTree::Build(record, secret));
  return tree.commitment();
}

}  // namespace

absl::StatusOr<ReadyRecord> MakeReady(const Vault& vault, std::unique_ptr<HeldRecord> held) {
  randombytes_buf(held->secret.data(), held->secret.size());
  // An eVisa's commitment names its issuer's state, so it is made with the batch.
  ASSIGN_OR_RETURN(const Digest commitment,
                   IsEvisa(*held->record.type) ? Digest() : CommitmentOf(held->record, held->secret));
  RecordKeys keys = vault.search().KeysOf(*held, held->office);
  return ReadyRecord{std::move(held), commitment, std::move(keys)};
}

absl::StatusOr<std::unique_ptr<Registrar>> Registrar::Open(const ClientProfile& profile, Vault& vault,
                                                           std::unique_ptr<api::Client> client,
                                                           RegistrarOptions options) {
  auto registrar = std::unique_ptr<Registrar>(new Registrar(profile, vault, std::move(options)));
  ASSIGN_OR_RETURN(registrar->trust_, LoadTrust(profile));
  RETURN_IF_ERROR(registrar->LoadKey());
  const std::string folder = Path(profile.batch_key_file).parent_path() / ".";
  registrar->key_folder_ = files::FileDescriptor(open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!registrar->key_folder_.valid()) return files::ErrnoStatus(errno, "opening", folder);
  RETURN_IF_ERROR(registrar->LockKey(/*quietly=*/false));
  registrar->client_ = std::move(client);
  return registrar;
}

absl::Status Registrar::LockKey(bool quietly) {
  ReadAhead(vault_).Turn();
  RETURN_IF_ERROR(WaitForKey(quietly));
  has_key_ = true;
  ++turns_;
  RETURN_IF_ERROR(vault_.Reload());
  profile_.merged_offices.clear();
  for (const MergedVault& merged : vault_.merged()) {
    if (!merged.is_of_predecessor) profile_.merged_offices.push_back(merged.ledger_office);
  }
  return absl::OkStatus();
}

// Transactions of one key are numbered without gaps, so two programs would take each other's numbers. The lock goes with the
// process. It is on the key's folder, where a renewed key lies, too. Who is next holds a lock on the key: otherwise a program that
// lets others work would take the folder back before they wake up.
absl::Status Registrar::WaitForKey(bool quietly) {
  constexpr char kOthersWork[] = "another command works with the same batch key: waiting for our turn";
  if (vault_.is_on_server()) {
    ASSIGN_OR_RETURN(const bool is_free, quietly ? false : vault_.TakeTurn(/*waits=*/false));
    if (!is_free && !quietly) options_.note(kOthersWork);
    return is_free ? absl::OkStatus() : vault_.TakeTurn(/*waits=*/true).status();
  }
  const std::string& key = profile_.batch_key_file;
  const files::FileDescriptor next(open(key.c_str(), O_RDONLY | O_CLOEXEC));
  if (!next.valid()) return files::ErrnoStatus(errno, "opening", key);
  RETURN_IF_ERROR(files::WaitForLock(next.get(), key));
  if (flock(key_folder_.get(), LOCK_EX | LOCK_NB) == 0) return absl::OkStatus();
  if (!quietly) options_.note(kOthersWork);
  return files::WaitForLock(key_folder_.get(), key);
}

// The office may have replaced its key since this program read the profile (symbolon member renew-key).
absl::Status Registrar::LoadKey() {
  ASSIGN_OR_RETURN(const uint32_t renewed, FindRenewedKey(profile_, trust_->registry()));
  if (renewed != 0) {
    profile_.batch_key_file = RenewedKeyFile(profile_, renewed);
    profile_.batch_key_id = renewed;
  }
  ASSIGN_OR_RETURN(key_, LoadBatchKey(profile_));
  return absl::OkStatus();
}

// Returns the entry up to which the node knows the ledger. After the leader has refused something, the node must know what the
// leader knows.
absl::StatusOr<uint64_t> Registrar::FollowKeys(api::Freshness::Mode mode) {
  api::AsOf as_of;
  RETURN_IF_ERROR(client_->GetStatus({0}, {mode, 0}, &as_of).status());
  const std::string asked = client_->NodeName();
  RETURN_IF_ERROR(FollowMembers(*client_, *trust_).status());
  RETURN_IF_ERROR(LoadKey());
  // With a false index, every later search would pass over what a thief has signed.
  if (!DoubtedAgency(profile_, trust_->registry(), asked).empty()) return vault_.network().CheckedEntry();
  return as_of.applied_index;
}

void Registrar::Unlock() {
  if (!std::exchange(has_key_, false)) return;
  flock(key_folder_.get(), LOCK_UN);
  vault_.EndTurn();
}

absl::Status Registrar::WithoutKey(const std::function<absl::Status()>& work) {
  Unlock();
  absl::Status done = work();
  done.Update(Relock());
  return done;
}

absl::Status Registrar::LetOthersWork() {
  return WithoutKey(absl::OkStatus);
}

std::vector<ledger::LookupKey> Registrar::LookupKeys() const {
  const ledger::Agency* const agency = trust_->registry().FindAgency(profile_.agency);
  return agency == nullptr ? std::vector<ledger::LookupKey>() : agency->lookup.keys;
}

// Tags can be added later, so no birth waits for them.
absl::StatusOr<ledger::BatchBody> Registrar::MakeBody(std::vector<Digest> commitments,
                                                      std::vector<EarlyTags> early, VaultBatch& batch) {
  const std::vector<HeldRecord>& records = batch.records;
  ASSIGN_OR_RETURN(const bool tags_now,
                   profile_.tags_later&& records.size() > 1 ? RepeatsANumber(vault_, batch) : true);
  if (!tags_now || std::ranges::any_of(records, IsTaggedAfterStatus))
    return ledger::BatchBody(std::move(commitments));
  ASSIGN_OR_RETURN(const std::vector<OfficeLookupKey> keys,
                   LoadLookupKeys(profile_, *trust_, records[0].record.type->type));
  if (keys.empty()) return ledger::BatchBody(std::move(commitments));
  std::vector<const identity::Record*> contents;
  std::vector<ByteView> numbers;
  std::vector<TagScope> scopes;
  TagLimits limits(vault_);
  for (const HeldRecord& held : records) {
    contents.push_back(&held.record);
    numbers.emplace_back(held.number);
    ASSIGN_OR_RETURN(scopes.emplace_back(), limits.ScopeOfNew(held));
  }
  const uint64_t mark = MarkOfKeys(vault_, LookupKeys());
  std::vector<std::vector<ledger::LookupTag>> known(early.size());
  for (size_t i = 0; i < early.size(); ++i) {
    if (early[i].keys == mark) known[i] = std::move(early[i].tags);
  }
  ASSIGN_OR_RETURN(MadeTags made,
                   MakeLookupTags(keys, contents, std::move(numbers), std::move(scopes), std::move(known)));
  if (made.left_out.ok()) batch.tagged_with = mark;
  // With some of its tags, nodes would call the batch searchable, and a replaced match would be red.
  ASSIGN_OR_RETURN(const bool needs_all, made.left_out.ok() ? false : RepeatsANumber(vault_, batch));
  if (needs_all) RETURN_IF_ERROR(CheckMayLackTags(vault_, batch, made.left_out));
  if (!made.left_out.ok() && !std::exchange(told_of_tags_, true)) {
    profile_.note(fmt::format(
        "the records are published, but look-ups will miss them until you run `symbolon records tag`: {}",
        std::string(made.left_out.message())));
  }
  if (made.lists[0].empty() || needs_all) return ledger::BatchBody(std::move(commitments));
  return ledger::BatchBody::WithTags(std::move(commitments), std::move(made.lists));
}

absl::StatusOr<VaultBatch> Registrar::Make(std::vector<ReadyRecord> records, uint64_t sequence,
                                           bool shuffles) {
  if (records.empty() || records.size() > ledger::kMaxBatchCount)
    return absl::InvalidArgumentError(fmt::format("a batch has 1 to {} records", ledger::kMaxBatchCount));
  const identity::RecordType* const type = records[0].held->record.type;
  VaultBatch batch;
  batch.records.reserve(records.size());
  std::vector<Digest> commitments;
  std::vector<EarlyTags> early;
  std::vector<uint32_t> order = Shuffled(records.size());
  if (!shuffles) std::ranges::sort(order);
  for (const uint32_t i : order) {
    if (records[i].held->record.type != type)
      return absl::InvalidArgumentError("a batch has records of one type");
    const HeldRecord& held = *records[i].held;
    if (!held.replaces) RETURN_IF_ERROR(CheckIsIssuedBy(trust_->registry(), profile_.agency, held.record));
    ASSIGN_OR_RETURN(
        commitments.emplace_back(),
        IsEvisa(*type) ? CommitmentOf(AsTravelDocument(held.record, identity::StateOfAgency(profile_.agency)),
                                      held.secret)
                       : records[i].commitment);
    early.push_back(std::move(records[i].early));
    batch.keys.push_back(std::move(records[i].keys));
    batch.records.push_back(std::move(*records[i].held));
    records[i].held.reset();  // while it is in the cache
  }
  ASSIGN_OR_RETURN(const ledger::BatchBody body, MakeBody(std::move(commitments), std::move(early), batch));

  batch.time_ms = Now();
  ledger::BatchHeader header;
  header.network = trust_->network();
  header.issuer = profile_.agency;
  header.key_id = profile_.batch_key_id;
  header.sequence = sequence;
  header.record_type = type->type;
  header.version = type->version;
  header.count = static_cast<uint32_t>(records.size());
  header.commitment_root = CommitmentRoot(body);
  header.tag_root = TagRoot(body);
  const uint64_t granularity = trust_->registry().issue_time_granularity_s;
  header.issue_time_s = batch.time_ms / 1000 / granularity * granularity;
  batch.signed_batch = ledger::SignBatch(header, *key_);
  RETURN_IF_ERROR(key_->Failure());
  batch.body = ledger::EncodeBatchBody(body);
  return batch;
}

absl::StatusOr<PublishedBatch> Registrar::AttestReady(std::vector<ReadyRecord> records,
                                                      uint64_t keep_until_ms, std::optional<Cause> to_suspend,
                                                      std::vector<uint64_t> requests) {
  // The agency may have new keys for look-ups.
  const auto sequence = AskPatiently(options_.retry_for_ms, [&]() -> absl::StatusOr<uint64_t> {
    RETURN_IF_ERROR(FollowMembers(*client_, *trust_).status());
    return client_->NextSequence(profile_.agency, profile_.batch_key_id);
  });
  RETURN_IF_ERROR(sequence.status());
  ASSIGN_OR_RETURN(VaultBatch batch, Make(std::move(records), *sequence, /*shuffles=*/true));
  batch.keep_until_ms = keep_until_ms;
  batch.to_suspend = to_suspend;
  batch.requests = std::move(requests);
  RETURN_IF_ERROR(writer_->Add(batch));
  const absl::StatusOr<PublishedBatch> published = SendAndConfirm(batch);
  RETURN_IF_ERROR(WithReasonUnsent(published.status()));
  // The callers of a server read their new versions next. A table has no ReadScope, so this costs it nothing.
  for (size_t i = 0; i < batch.records.size(); ++i) ReadAhead(vault_).Version(batch.first + i);
  return published;
}

// The node may lie, and bring the first batch into the ledger as well. Without its secrets nobody can show its records, not
// even after they were revoked in the second batch.
absl::Status Registrar::MakeAnew(VaultBatch& batch, uint64_t sequence) {
  // The vault that was lost has made it anew already, and may have revoked its records since.
  ASSIGN_OR_RETURN(const bool is_restoring, RecoveryNotes(vault_).IsRestoring());
  if (is_restoring) {
    RETURN_IF_ERROR(writer_->Forget(batch.first));
    return WithReason(absl::AbortedError("a batch of the backup has never reached the ledger"), kWithdrawn);
  }
  const RecordId old = batch.first;
  const uint64_t keep_until_ms = batch.keep_until_ms;
  const std::optional<Cause> to_suspend = batch.to_suspend;
  for (HeldRecord& held : batch.records) held.is_revoked_in_register = to_suspend == Cause{Cause::kOpenCrvs};
  ASSIGN_OR_RETURN(std::vector<ReadyRecord> ready, MakeAllReady(vault_, std::move(batch.records)));
  // The log says by their ids whose records they are.
  ASSIGN_OR_RETURN(batch, Make(std::move(ready), sequence, /*shuffles=*/false));
  batch.keep_until_ms = keep_until_ms;
  batch.to_suspend = to_suspend;
  return writer_->Add(batch, old);
}

// Sends the same bytes until there is a definite answer. If they are in the ledger already, the node gives the receipt that
// exists.
absl::StatusOr<api::Submitted> Registrar::Send(VaultBatch& batch) {
  Patience patience(options_.retry_for_ms);
  bool surely_taken = false;
  while (true) {
    ASSIGN_OR_RETURN(const ledger::SignedBatch header, ledger::DecodeSignedBatch(batch.signed_batch));
    const uint64_t sequence = header.header.sequence;
    // The nodes would let it wait until that time, and all later transactions of the key with it.
    if (head_ms_ != 0 && header.header.issue_time_s * 1000 > Now() + 2 * ledger::kClocksDifferMs) {
      RETURN_IF_ERROR(MakeAnew(batch, sequence));
      continue;
    }
    absl::StatusOr<api::Submitted> answer = client_->SubmitBatch(batch.signed_batch, batch.body);
    if (api::IsRejected(answer.status())) {
      if (IsEndedKey(answer.status())) {
        RETURN_IF_ERROR(FollowKeys(api::Freshness::Mode::kLinearizable).status());
      }
      if (header.header.key_id != profile_.batch_key_id) {
        ASSIGN_OR_RETURN(const uint64_t next, client_->NextSequence(profile_.agency, profile_.batch_key_id));
        RETURN_IF_ERROR(MakeAnew(batch, next));
        continue;
      }
      RETURN_IF_ERROR(writer_->Forget(batch.first));
      return Annotate(
          WithNextStep(answer.status(), profile_, *trust_),
          fmt::format("none of the {} records in batch {} was attested", batch.records.size(), sequence));
    }
    if (answer.ok() || !MayPass(answer.status())) return answer;
    if (absl::IsOutOfRange(answer.status())) {
      // The node counts what it has applied. Past this number, the number is used for good: by these bytes (then sending
      // them once more gives the receipt) or by others.
      const auto next = client_->NextSequence(profile_.agency, profile_.batch_key_id);
      if (next.ok() && *next > sequence && !surely_taken) {
        surely_taken = true;
        continue;
      }
      if (next.ok() && *next != sequence) {
        options_.note(fmt::format("batch {} is made anew as batch {}: {}", sequence, *next,
                                  std::string(answer.status().message())));
        RETURN_IF_ERROR(MakeAnew(batch, *next));
      }
      surely_taken = false;
    } else {
      options_.note(fmt::format("not yet: {}; trying again", std::string(answer.status().message())));
    }
    if (!patience.Wait()) {
      return AsUnsent(answer.status(),
                      "gave up for now; nothing is lost, run the same command again. One batch");
    }
  }
}

absl::StatusOr<PublishedBatch> Registrar::SendAndConfirm(VaultBatch& batch) {
  ASSIGN_OR_RETURN(const api::Submitted submitted, Send(batch));
  const auto entry = AskPatiently(
      options_.retry_for_ms, [&] { return CheckReceipt(submitted, batch.signed_batch, *client_, *trust_); });
  RETURN_IF_ERROR(entry.status());
  RETURN_IF_ERROR(writer_->Confirm(batch.first, submitted.receipt, entry->index,
                                   AttestationNumber(entry->first_attestation_number), batch.tagged_with));
  ASSIGN_OR_RETURN(const ledger::SignedBatch header, ledger::DecodeSignedBatch(batch.signed_batch));
  return PublishedBatch{header.header.sequence, entry->index,
                        AttestationNumber(entry->first_attestation_number), header.header.count,
                        submitted.existing};
}

absl::StatusOr<std::vector<PublishedBatch>> Registrar::Finish() {
  RETURN_IF_ERROR(CheckVaultIsOurs());
  std::vector<PublishedBatch> finished;
  ASSIGN_OR_RETURN(const std::vector<RecordId> pending, vault_.outbox().Pending());
  if (!pending.empty() && head_ms_ == 0) ReadClock().IgnoreError();  // sending waits for the network
  // Their commit may have been cut short while it waited for the standby.
  if (!pending.empty()) RETURN_IF_ERROR(vault_.AwaitStandby());
  for (const RecordId first : pending) {
    ASSIGN_OR_RETURN(VaultBatch batch, vault_.outbox().PendingBatch(first));
    ASSIGN_OR_RETURN(const ledger::SignedBatch header, ledger::DecodeSignedBatch(batch.signed_batch));
    if (header.header.network != trust_->network()) {  // the predecessor has never had it
      ASSIGN_OR_RETURN(const uint64_t next, client_->NextSequence(profile_.agency, profile_.batch_key_id));
      RETURN_IF_ERROR(MakeAnew(batch, next));
    } else if (const uint32_t office = ledger::OfficeOfKey(header.header.key_id);
               office != OfficeOf(profile_)) {
      return absl::FailedPreconditionError(fmt::format(
          "{} is not this office's vault; move it away: it is that of office {}", vault_.file(), office));
    }
    const absl::StatusOr<PublishedBatch> sent = SendAndConfirm(batch);
    if (ReasonOf(sent.status()) == kWithdrawn) continue;
    ASSIGN_OR_RETURN(finished.emplace_back(), sent);
  }
  RETURN_IF_ERROR(CatchUp());
  RETURN_IF_ERROR(
      AsUnsent(FlushOutbox(), "nothing new was accepted, so repeat this later. An earlier change"));
  SignDueLists();
  return finished;
}

absl::StatusOr<std::vector<api::AttestationStatus>> Registrar::StatusesNow(
    const std::vector<uint64_t>& numbers) {
  if (numbers.empty()) return std::vector<api::AttestationStatus>();
  api::AsOf as_of;
  bool has_told = false;
  return AskPatiently(options_.retry_for_ms, [&] {
    auto now = client_->GetStatus(numbers, {api::Freshness::Mode::kLinearizable, 0}, &as_of);
    if (!now.ok() && MayPass(now.status()) && !std::exchange(has_told, true))
      options_.note(fmt::format("not yet: {}; trying again", std::string(now.status().message())));
    return now;
  });
}

// What a thief has revoked must not make the ledger refuse the transaction: it would be tried again for ever.
absl::StatusOr<std::vector<uint64_t>> Registrar::ChangeStatus(std::vector<ledger::StatusChange> changes) {
  constexpr auto kRevoked = api::AttestationStatus::kRevoked;
  std::erase_if(changes, [](const ledger::StatusChange& change) {
    return change.attestation_number >= kOfPredecessor;
  });
  std::vector<uint64_t> numbers, successors;
  for (const ledger::StatusChange& change : changes) {
    numbers.push_back(change.attestation_number);
    if (change.successor) successors.push_back(*change.successor);
  }
  Patience patience(options_.retry_for_ms);
  while (true) {
    ASSIGN_OR_RETURN(const auto now, StatusesNow(numbers));
    ASSIGN_OR_RETURN(const auto of_successors, StatusesNow(successors));
    std::vector<ledger::StatusChange> missing;
    std::vector<uint64_t> revoked;
    for (size_t i = 0, next = 0; i < changes.size(); ++i) {
      ledger::StatusChange change = changes[i];
      if (change.successor && of_successors[next++] == kRevoked) change.successor.reset();
      if (now[i] == static_cast<api::AttestationStatus>(change.status)) continue;
      now[i] == kRevoked ? revoked.push_back(numbers[i]) : missing.push_back(change);
    }
    if (missing.empty()) return revoked;
    std::ranges::sort(missing, {}, &ledger::StatusChange::attestation_number);
    const size_t count = std::min(missing.size(), most_changes_);
    const bool is_all = count == missing.size();
    missing.resize(count);
    const absl::Status sent =
        SubmitStatusChange(
            profile_, *client_, *trust_, std::move(missing), options_.retry_for_ms,
            // A failover must not forget the decision. And if the turn was lost, others may have decided otherwise since.
            [this] { return vault_.AwaitStandby(); })
            .status();
    if (sent.ok()) {
      RETURN_IF_ERROR(vault_.network().CountTransaction());
      if (is_all) return revoked;
      patience = Patience(options_.retry_for_ms);
      continue;
    }
    if (ReasonOf(sent) == files::kTokenMessageLimit && count > 1) {
      most_changes_ = count / 2;
      continue;
    }
    if (const uint32_t refused = profile_.batch_key_id; IsEndedKey(sent)) {
      RETURN_IF_ERROR(FollowKeys(api::Freshness::Mode::kLinearizable).status());
      if (profile_.batch_key_id != refused) continue;
    }
    if (!absl::IsOutOfRange(sent) || !patience.Wait()) return WithNextStep(sent, profile_, *trust_);
  }
}

absl::Status Registrar::TellSuspensions() {
  while (true) {
    ASSIGN_OR_RETURN(const auto due, vault_.outbox().DueSuspensions(ledger::kMaxStatusChanges));
    if (due.empty()) return absl::OkStatus();
    std::vector<ledger::StatusChange> changes;
    for (const AttestationNumber attestation : due) {
      ASSIGN_OR_RETURN(const bool suspended, vault_.records().IsSuspended(attestation));
      changes.push_back({attestation.value(), suspended ? ledger::Status::kSuspended : ledger::Status::kValid,
                         std::nullopt});
    }
    ASSIGN_OR_RETURN(const std::vector<uint64_t> revoked, ChangeStatus(changes));
    for (const AttestationNumber attestation : AttestationNumber::From(revoked)) {
      ASSIGN_OR_RETURN(const std::optional<RecordId> id, vault_.records().ByAttestation(attestation));
      if (id) RETURN_IF_ERROR(NoteChangeByOthers(*id, attestation, ledger::Status::kRevoked));
    }
    RETURN_IF_ERROR(writer_->SetSuspensionsDone(changes));
  }
}

void Registrar::SignDueLists() {
  const absl::Status status = PublishDueLists(*this, vault_);
  if (!status.ok()) {
    profile_.note(
        fmt::format("warning: wallets and seals keep their old status until the status lists are signed "
                    "(symbolon signer lists). A running desk, service or connector keeps trying: {}",
                    std::string(status.message())));
  }
}

absl::Status Registrar::FlushOutbox() {
  RETURN_IF_ERROR(TellSuspensions());
  while (true) {
    ASSIGN_OR_RETURN(const std::vector<DueChange> due, vault_.outbox().Due(ledger::kMaxStatusChanges));
    if (due.empty()) return absl::OkStatus();
    std::vector<ledger::StatusChange> changes;
    for (const DueChange& change : due) {
      changes.push_back({change.attestation.value(), ledger::Status::kRevoked, Untyped(change.successor)});
    }
    RETURN_IF_ERROR(ChangeStatus(std::move(changes)).status());
    RETURN_IF_ERROR(writer_->SetDone(due));
  }
}

}  // namespace symbolon::office
