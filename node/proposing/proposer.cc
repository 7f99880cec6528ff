#include "node/proposing/proposer.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "node/agreement/entry_kind.h"
#include "node/applying/membership_view.h"

namespace symbolon::node {
namespace {

constexpr int64_t kMaxWaitingOfIssuer = 256;

absl::Status NotLeader() {
  return absl::UnavailableError("this node does not lead now: nothing was done, send again");
}

// The batches that were read ahead. What came into the ledger since is still in the store's memory.
class ReadAhead final : public ledger::AttestationSource {
 public:
  ReadAhead(const PreparedTransaction& transaction, const storage::LedgerStore& store)
      : batches_(transaction.batches), store_(store) {}
  absl::StatusOr<std::optional<ledger::BatchRef>> BatchOf(uint64_t attestation_number) const override {
    const auto found = batches_.find(attestation_number);
    if (found == batches_.end()) return store_.BatchOf(attestation_number);
    return found->second;
  }

 private:
  const absl::flat_hash_map<uint64_t, ledger::BatchRef>& batches_;
  const storage::LedgerStore& store_;
};

class NoBatches final : public ledger::AttestationSource {
 public:
  absl::StatusOr<std::optional<ledger::BatchRef>> BatchOf(uint64_t) const override { return std::nullopt; }
};

// `expected`: what its key must use next.
absl::Status CheckSequence(const PreparedTransaction& transaction, uint64_t expected) {
  if (transaction.owner.sequence != expected && transaction.kind == ledger::Kind::kGovernance) {
    return absl::OutOfRangeError(fmt::format(
        "the decision is on version {} of the registry, which has version {} by now: propose anew",
        transaction.owner.sequence - 1, expected - 1));
  }
  if (transaction.owner.sequence != expected) {
    return absl::OutOfRangeError(fmt::format(
        "sequence {} of key {} of {} {}: the next must be {}", transaction.owner.sequence,
        transaction.owner.key_id, transaction.owner.issuer,
        transaction.owner.sequence < expected ? "is used by another transaction" : "leaves a gap", expected));
  }
  return absl::OkStatus();
}

}  // namespace

Proposer::Proposer(const SharedState* state, storage::LedgerStore* store, ledger::SignatureMemo* memo,
                   DecodedCache* decoded, LogTail tail, WallClock clock)
    : state_(state),
      store_(store),
      memo_(memo),
      decoded_(decoded),
      tail_(std::move(tail)),
      clock_(std::move(clock)) {}

absl::Status Proposer::CheckAhead(PreparedTransaction& transaction) const {
  const auto registry =
      state_->Read([](const ledger::State& state, const ReadViewPtr&) { return state.registry_pointer(); });
  ledger::VerifyAhead(transaction.decoded, *registry, *memo_);
  if (transaction.kind == ledger::Kind::kBatch) return Judge(transaction);
  if (transaction.kind == ledger::Kind::kGovernance) transaction.is_doubtful = !Judge(transaction).ok();
  const ledger::SignedStatusTransaction* status = transaction.decoded.status();
  const ledger::SignedTagTransaction* tags = transaction.decoded.tags();
  if (status == nullptr && tags == nullptr) return absl::OkStatus();
  // The rest is judged when everything before it is applied. Whoever has no right to speak for the issuer does not get to
  // wait for that, nor to have the disk read.
  // Without the batches, the rules are looked at up to the signature.
  const auto verdict = FindVerdict(transaction, NoBatches());
  if (verdict.ok() && *verdict >= ledger::Verdict::kUnknownIssuer &&
      *verdict <= ledger::Verdict::kBadSignature) {
    return RejectedError(*verdict);
  }
  if (tags != nullptr) {
    uint64_t number = tags->transaction.first_attestation_number;
    for (const uint64_t end = number + tags->transaction.count; number < end;) {
      ASSIGN_OR_RETURN(const auto batch, store_->BatchOf(number));
      if (!batch) break;
      transaction.batches.emplace(number, *batch);
      number = batch->first_number + batch->count;
    }
    return absl::OkStatus();
  }
  for (const ledger::StatusChange& change : status->transaction.changes) {
    for (const uint64_t number :
         {change.attestation_number, change.successor.value_or(change.attestation_number)}) {
      ASSIGN_OR_RETURN(const auto batch, store_->BatchOf(number));
      if (batch) transaction.batches.emplace(number, *batch);
    }
  }
  return absl::OkStatus();
}

absl::StatusOr<ledger::Verdict> Proposer::FindVerdict(const PreparedTransaction& transaction,
                                                      const ledger::AttestationSource& source) const {
  const auto judge = [&](const ledger::State& state, const ReadViewPtr& view) {
    const ledger::ProposalContext context{.index = view->applied_index + 1,
                                          .time_ms = std::max(clock_(), state.place().time_ms),
                                          .expected_sequence = transaction.owner.sequence};
    return state.Precheck(transaction.decoded, context, source, memo_);
  };
  return state_->Read(judge);
}

absl::Status Proposer::Judge(const PreparedTransaction& transaction) const {
  ASSIGN_OR_RETURN(const ledger::Verdict verdict, FindVerdict(transaction, ReadAhead(transaction, *store_)));
  if (verdict == ledger::Verdict::kIssueTimeInFuture) {
    // Not for good: time passes, and the next leader's clock may have seen it differently already.
    return absl::ResourceExhaustedError(
        "the batch's issue time is after the leader's clock, and nothing was done: look at both clocks, and "
        "send the same bytes again later");
  }
  return verdict == ledger::Verdict::kAccepted ? absl::OkStatus() : RejectedError(verdict);
}

absl::Status Proposer::JudgeAlone(PreparedTransaction& transaction) const {
  ASSIGN_OR_RETURN(const auto existing, FindInLedger(transaction.owner));
  if (existing) return absl::OkStatus();
  RETURN_IF_ERROR(CheckAhead(transaction));
  const uint64_t expected = state_->Read([&](const ledger::State& state, const ReadViewPtr&) {
    return state.ExpectedSequence(transaction.owner.issuer, transaction.owner.key_id);
  });
  RETURN_IF_ERROR(CheckSequence(transaction, expected));
  return Judge(transaction);
}

bool Proposer::IsUsed(const TransactionOwner& owner) const {
  return state_->Read([&](const ledger::State& state, const ReadViewPtr&) {
    return owner.sequence < state.ExpectedSequence(owner.issuer, owner.key_id);
  });
}

absl::StatusOr<std::optional<consensus::LogPosition>> Proposer::FindInLedger(
    const TransactionOwner& owner) const {
  if (!IsUsed(owner)) return std::nullopt;
  ASSIGN_OR_RETURN(const auto used, store_->FindSequence(owner.issuer, owner.key_id, owner.sequence));
  if (!used || used->signed_digest != owner.signed_digest) return std::nullopt;
  ASSIGN_OR_RETURN(const Bytes bytes, store_->Header(used->entry_index));
  ASSIGN_OR_RETURN(const ledger::EntryHeader header, ledger::DecodeEntryHeader(bytes));
  return consensus::LogPosition{consensus::Index(header.index), consensus::Term(header.term)};
}

void Proposer::Propose(consensus::Raft* raft, std::shared_ptr<PreparedTransaction> transaction,
                       PlacementDone done) {
  if (raft == nullptr || raft->role() != consensus::Role::kLeader) return done(NotLeader());
  Waiting item{tail_.last_index(), std::move(transaction), std::move(done)};
  absl::flat_hash_set<Key> waiting_keys;
  for (const Waiting& other : waiting_) waiting_keys.insert(KeyOf(*other.transaction));
  if (IsReady(item, tail_.applied_index(), waiting_keys)) {
    return item.done(Place(*raft, *item.transaction));
  }
  // Anybody can make up decisions. They must not take the place of the one that removes their sender.
  const auto is_issuers = [&](const Waiting& other) {
    return other.transaction->owner.issuer == item.transaction->owner.issuer &&
           other.transaction->is_doubtful == item.transaction->is_doubtful;
  };
  if (std::count_if(waiting_.begin(), waiting_.end(), is_issuers) >= kMaxWaitingOfIssuer) {
    return item.done(
        absl::ResourceExhaustedError("too many transactions of this agency wait: try again later"));
  }
  waiting_.push_back(std::move(item));
}

bool Proposer::IsReady(const Waiting& item, uint64_t applied,
                       const absl::flat_hash_set<Key>& waiting_keys) const {
  const PreparedTransaction& transaction = *item.transaction;
  if (waiting_keys.contains(KeyOf(transaction))) return false;
  if (transaction.kind == ledger::Kind::kBatch) return true;
  return item.after <= applied && !tail_.LastSequence(transaction.owner.issuer, transaction.owner.key_id);
}

absl::StatusOr<std::optional<Placement>> Proposer::FindExisting(
    const PreparedTransaction& transaction) const {
  if (const auto position = tail_.Find(transaction.owner.signed_digest)) return Placement{*position, true};
  ASSIGN_OR_RETURN(const auto position, FindInLedger(transaction.owner));
  if (!position) return std::nullopt;
  return Placement{*position, true};
}

absl::StatusOr<Placement> Proposer::Place(consensus::Raft& raft, PreparedTransaction& transaction) {
  uint64_t expected = state_->Read([&](const ledger::State& state, const ReadViewPtr&) {
    return state.ExpectedSequence(transaction.owner.issuer, transaction.owner.key_id);
  });
  if (const auto last = tail_.LastSequence(transaction.owner.issuer, transaction.owner.key_id)) {
    expected = std::max(expected, *last + 1);
  }
  ASSIGN_OR_RETURN(const auto existing, FindExisting(transaction));
  if (existing) return *existing;
  RETURN_IF_ERROR(CheckSequence(transaction, expected));
  // Now that everything before it is applied.
  if (transaction.kind != ledger::Kind::kBatch) RETURN_IF_ERROR(Judge(transaction));
  if (transaction.decoded.rules > std::max(tail_.place().rules, rules_)) {
    return absl::UnavailableError(
        "a voter cannot be reached, or its version does not know such entries yet: nothing was done; "
        "`symbolon node status` names "
        "the node; send again when it is well");
  }

  const auto make = [&](consensus::Index index, consensus::Term term) {
    return MakeEntry(index, term, std::move(transaction.decoded), std::move(transaction.payload),
                     std::move(transaction.body), transaction.attestation_count);
  };
  const auto position = raft.Propose(make);
  if (position.ok()) return Placement{*position, false};
  if (consensus::IsBusy(position.status())) return position.status();
  return NotLeader();  // or handing over
}

std::shared_ptr<const consensus::EntryData> Proposer::MakeEntry(consensus::Index index, consensus::Term term,
                                                                ledger::DecodedPayload decoded, Bytes payload,
                                                                Bytes body, uint32_t attestation_count) {
  auto entry = std::make_shared<ledger::DecodedEntry>();
  entry->header = ledger::NextHeader(tail_.place(), term.value(), clock_(), decoded.kind, attestation_count,
                                     std::move(payload));
  entry->header.rules = std::max(
      {entry->header.rules, std::min(rules_, ledger::kLastRulesThatBeginByThemselves), decoded.rules});
  auto data = std::make_shared<consensus::EntryData>();
  data->header = ledger::EncodeEntryHeader(entry->header);
  data->body = std::move(body);
  entry->leaf_hash = ledger::EntryLeafHash(data->header);
  entry->header_ok = true;
  entry->payload = std::move(decoded);
  // Known from now on: the next entry is made from this one, before Raft hands either out.
  tail_.Append({.index = index, .term = term, .kind = EntryKindOf(entry->header.kind), .data = data});
  decoded_->Put(data, std::move(entry));
  return data;
}

std::shared_ptr<const consensus::EntryData> Proposer::MakeNoOp(consensus::Index index, consensus::Term term) {
  ledger::DecodedPayload decoded;
  decoded.kind = ledger::Kind::kNoOp;
  return MakeEntry(index, term, std::move(decoded), {}, {}, 0);
}

absl::StatusOr<consensus::LogPosition> Proposer::ProposeConfiguration(
    consensus::Raft& raft, const ledger::Configuration& configuration) {
  const auto make = [&](consensus::Index index, consensus::Term term) {
    Bytes payload = ledger::EncodeConfiguration(configuration);
    ledger::DecodedPayload decoded = ledger::DecodePayload(ledger::Kind::kConfiguration, payload, {});
    return MakeEntry(index, term, std::move(decoded), std::move(payload), {}, 0);
  };
  return raft.ProposeConfiguration(make, ToRaft(configuration));
}

void Proposer::OnAppend(const std::vector<consensus::Entry>& entries) {
  for (const consensus::Entry& entry : entries) tail_.Append(entry);
}

void Proposer::OnApplied(consensus::Raft& raft, uint64_t index) {
  tail_.DropThrough(index);
  if (waiting_.empty()) return;
  if (raft.role() != consensus::Role::kLeader) return OnLost();
  std::deque<Waiting> waiting;
  waiting.swap(waiting_);
  absl::flat_hash_set<Key> waiting_keys;
  for (Waiting& item : waiting) {
    if (IsReady(item, index, waiting_keys)) {
      item.done(Place(raft, *item.transaction));
    } else {
      waiting_keys.insert(KeyOf(*item.transaction));
      waiting_.push_back(std::move(item));
    }
  }
}

void Proposer::OnLost() {
  std::deque<Waiting> waiting;
  waiting.swap(waiting_);
  for (const Waiting& item : waiting) item.done(NotLeader());
}

}  // namespace symbolon::node
