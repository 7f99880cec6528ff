#include "ledger/state/state.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "ledger/index.h"
#include "ledger/state/rules.h"

namespace symbolon::ledger {
namespace {

// The batch of a number below the attestation count. Together the two sources know all of them.
absl::StatusOr<BatchRef> FindBatch(uint64_t number, const AttestationSource& recent,
                                   const AttestationSource& source) {
  for (const AttestationSource* from : {&recent, &source}) {
    ASSIGN_OR_RETURN(std::optional<BatchRef> batch, from->BatchOf(number));
    if (batch.has_value()) return *std::move(batch);
  }
  return absl::InternalError(
      fmt::format("attestation {}: no batch is known for it, though it has been applied: rebuild the indexes "
                  "from the ledger",
                  number));
}

}  // namespace

absl::StatusOr<State> State::AtGenesis(const Genesis& genesis) {
  ASSIGN_OR_RETURN(const Bytes bytes, EncodeGenesis(genesis));
  State state;
  state.genesis_ = std::make_shared<const Genesis>(genesis);
  state.membership_ = MembershipAtGenesis(genesis, bytes);
  return state;
}

absl::StatusOr<Outcome> State::Apply(const DecodedEntry& entry, const AttestationSource& source,
                                     SignatureMemo* memo) {
  Outcome outcome;
  outcome.verdict = entry.header_ok ? JudgePlace(place_, entry.header) : Verdict::kMalformedHeader;
  if (outcome.verdict == Verdict::kAccepted) {
    const ProposalContext here{place_.index + 1, entry.header.time_ms, std::nullopt};
    ASSIGN_OR_RETURN(outcome.verdict,
                     JudgePayload(entry.payload, entry.header.attestation_count, here, source, memo));
  }
  // Nobody agreed upon the entry with another body than the right one. A verdict here would part this node from
  // all others.
  if (entry.body_fault() != Verdict::kAccepted) {
    return absl::DataLossError(
        fmt::format("entry {}: its body is damaged ({}): fetch the entry from another node", place_.index + 1,
                    std::string(VerdictName(entry.body_fault()))));
  }
  Enact(entry, outcome);
  return outcome;
}

void State::Follow(const DecodedEntry& entry, Verdict verdict) {
  Outcome outcome;
  outcome.verdict = verdict;
  Enact(entry, outcome);
  recent_batches_.Clear();
  sequences_changed_.clear();
  membership_changed_ = false;
  status_.TakeChanges();
}

absl::StatusOr<Verdict> State::Precheck(const DecodedPayload& payload, const ProposalContext& context,
                                        const AttestationSource& source, SignatureMemo* memo) const {
  const SignedBatch* batch = payload.batch();
  const uint32_t count = batch == nullptr ? 0 : batch->header.count;
  ASSIGN_OR_RETURN(const Verdict verdict, JudgePayload(payload, count, context, source, memo));
  return verdict == Verdict::kAccepted ? payload.body_fault : verdict;
}

absl::StatusOr<Verdict> State::JudgePayload(const DecodedPayload& payload, uint32_t attestation_count,
                                            const ProposalContext& context, const AttestationSource& source,
                                            SignatureMemo* memo) const {
  if (payload.fault != Verdict::kAccepted) return payload.fault;
  if (const std::optional<SignedPart> part = SignedPartOf(payload); part.has_value()) {
    const Verdict verdict = JudgeSigned(registry(), network(), *part, context.index, memo);
    if (verdict != Verdict::kAccepted) return verdict;
    const uint64_t expected =
        context.expected_sequence.value_or(ExpectedSequence(part->issuer, part->key_id));
    if (part->sequence != expected) return Verdict::kOutOfSequence;
  }
  if (const SignedBatch* batch = payload.batch(); batch != nullptr) {
    return JudgeBatch(registry(), batch->header, attestation_count, context.time_ms);
  }
  if (const SignedStatusTransaction* status = payload.status(); status != nullptr) {
    return JudgeStatus(status->transaction, source);
  }
  if (const SignedTagTransaction* tags = payload.tags(); tags != nullptr) {
    return JudgeTags(tags->transaction, source);
  }
  if (const Decision* decision = payload.decision(); decision != nullptr) {
    return JudgeDecision(membership_, *decision, memo);
  }
  if (const Configuration* configuration = payload.configuration(); configuration != nullptr) {
    return JudgeConfiguration(membership_, *configuration);
  }
  return Verdict::kAccepted;
}

absl::StatusOr<Verdict> State::JudgeStatus(const StatusTransaction& transaction,
                                           const AttestationSource& source) const {
  // Changes are judged in order. Each sees those before it in the transaction, so no circle of successors arises.
  absl::flat_hash_map<uint64_t, Status> changed;
  const auto status_now = [&](uint64_t number) {
    const auto it = changed.find(number);
    return it == changed.end() ? status_.Get(number) : it->second;
  };
  for (const StatusChange& change : transaction.changes) {
    const uint64_t number = change.attestation_number;
    if (number >= status_.count()) return Verdict::kUnknownAttestation;
    const Status now = status_now(number);
    if (now == Status::kVoid) return Verdict::kAttestationVoid;
    ASSIGN_OR_RETURN(const BatchRef batch, FindBatch(number, recent_batches_, source));
    if (batch.issuer != transaction.issuer) return Verdict::kNotIssuersAttestation;
    if (now == Status::kRevoked) return Verdict::kRevokedIsFinal;
    if (now == change.status) return Verdict::kNoChange;
    if (change.successor.has_value()) {
      const uint64_t successor = *change.successor;
      if (change.status != Status::kRevoked || successor == number) return Verdict::kSuccessorNotAllowed;
      if (successor >= status_.count()) return Verdict::kUnknownSuccessor;
      const Status of_successor = status_now(successor);
      if (of_successor == Status::kVoid || of_successor == Status::kRevoked)
        return Verdict::kSuccessorNotUsable;
      ASSIGN_OR_RETURN(const BatchRef successors, FindBatch(successor, recent_batches_, source));
      if (successors.issuer != transaction.issuer) return Verdict::kNotIssuersSuccessor;
    }
    changed[number] = change.status;
  }
  return Verdict::kAccepted;
}

absl::StatusOr<Verdict> State::JudgeTags(const TagTransaction& transaction,
                                         const AttestationSource& source) const {
  uint64_t number = transaction.first_attestation_number;
  if (number > status_.count() || status_.count() - number < transaction.count) {
    return Verdict::kUnknownAttestation;
  }
  for (const uint64_t end = number + transaction.count; number < end;) {
    if (status_.Get(number) == Status::kVoid) return Verdict::kAttestationVoid;
    ASSIGN_OR_RETURN(const BatchRef batch, FindBatch(number, recent_batches_, source));
    if (batch.issuer != transaction.issuer) return Verdict::kNotIssuersAttestation;
    // Behind the batch, if the source knows where it ends.
    number = std::max(number + 1, batch.first_number + batch.count);
  }
  return Verdict::kAccepted;
}

void State::Enact(const DecodedEntry& entry, Outcome& outcome) {
  outcome.index = place_.index + 1;
  outcome.leaf_hash = entry.leaf_hash;
  ledger_.Append(entry.leaf_hash);
  ConsumeNumbers(entry, outcome);
  if (outcome.verdict == Verdict::kAccepted) ApplyAccepted(entry, outcome);
  place_ = entry.header_ok ? After(place_, entry.header) : AfterMalformed(place_);
}

void State::ConsumeNumbers(const DecodedEntry& entry, Outcome& outcome) {
  if (!entry.header_ok || entry.header.attestation_count == 0) return;
  const bool accepted = outcome.verdict == Verdict::kAccepted;
  const std::optional<SignedPart> part = SignedPartOf(entry.payload);
  // Only registered agencies are remembered, so that no leader can fill memories with names.
  const bool known = part.has_value() && registry().FindAgency(part->issuer) != nullptr;
  const uint32_t count = entry.header.attestation_count;
  outcome.attested = BatchRef{outcome.index, status_.count(), count, known ? part->issuer : "", accepted};
  recent_batches_.Add(*outcome.attested);
  status_.Append(count, accepted ? Status::kValid : Status::kVoid);
}

void State::ApplyAccepted(const DecodedEntry& entry, Outcome& outcome) {
  outcome.sequence = SequencePlaceOf(entry.payload);
  if (outcome.sequence.has_value()) {
    const std::pair<std::string, uint32_t> key(outcome.sequence->issuer, outcome.sequence->key_id);
    sequences_[key] = outcome.sequence->sequence;
    sequences_changed_.insert(key);
  }
  if (const SignedStatusTransaction* status = entry.payload.status(); status != nullptr) {
    for (const StatusChange& change : status->transaction.changes) {
      status_.Set(change.attestation_number, change.status);
    }
  }
  const size_t history = membership_.history.size();
  if (const Decision* decision = entry.payload.decision(); decision != nullptr) {
    membership_ = AfterDecision(membership_, *decision, outcome.index, entry.leaf_hash);
  } else if (const Configuration* configuration = entry.payload.configuration(); configuration != nullptr) {
    membership_ = AfterConfiguration(membership_, *configuration, outcome.index, entry.leaf_hash);
  }
  outcome.membership_changed = membership_.history.size() != history;
  membership_changed_ |= outcome.membership_changed;
}

Head State::MakeHead() {
  return {.size = TreeSizeAfter(place_.index),
          .ledger_root = ledger_.Root(),
          .status_root = status_.Root(),
          .status_count = status_.count(),
          .voters_index = membership_.voters_index,
          .voters_digest = membership_.voters_digest,
          .registry_digest = membership_.registry_digest};
}

uint64_t State::ExpectedSequence(std::string_view issuer, uint32_t key_id) const {
  const auto it = sequences_.find(std::pair<std::string, uint32_t>(issuer, key_id));
  return it == sequences_.end() ? 1 : it->second + 1;
}

std::optional<Status> State::StatusOf(uint64_t attestation_number) const {
  if (attestation_number >= status_.count()) return std::nullopt;
  return status_.Get(attestation_number);
}

}  // namespace symbolon::ledger
