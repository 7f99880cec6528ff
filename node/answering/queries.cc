#include "node/answering/queries.h"

#include <fmt/format.h>

#include <algorithm>

#include "api/refusal.h"
#include "base/status_macros.h"
#include "ledger/checkpoint/cosignature.h"
#include "ledger/proofs/attestation_proof.h"
#include "ledger/proofs/receipt.h"
#include "ledger/proofs/statement.h"
#include "ledger/proofs/tag_proof.h"

namespace symbolon::node {
namespace {

// The two lists are the same but for "unknown", which the register does not hold.
api::AttestationStatus ToApi(const std::optional<ledger::Status>& status) {
  return status ? static_cast<api::AttestationStatus>(*status) : api::AttestationStatus::kUnknown;
}

// In one answer, unless it is about one tag. Each takes some kilobytes, and a client may be slow to take them.
constexpr size_t kMaxMatches = 128;

absl::Status NotProvedYet() {
  return absl::UnavailableError(
      "this node catches up with the others and cannot prove anything yet: ask again, or ask another node");
}

}  // namespace

absl::StatusOr<api::Verified> Queries::Verify(uint64_t attestation_number) const {
  struct Found {
    ReadViewPtr view;
    std::optional<ledger::Status> status;
    ledger::StatusProof proof;
  };
  // Of one moment: the status, and the head that proves it.
  Found found = state_->Read([&](const ledger::State& state, const ReadViewPtr& view) {
    Found out{view, state.StatusOf(attestation_number), {}};
    if (out.status && view->is_proved()) out.proof = state.ProveStatus(attestation_number);
    return out;
  });
  api::Verified out;
  out.status = ToApi(found.status);
  out.as_of = {found.view->applied_index, found.view->applied_time_ms};
  if (!found.status || *found.status == ledger::Status::kVoid) return out;
  if (!found.view->is_proved()) return NotProvedYet();

  ASSIGN_OR_RETURN(storage::CommitmentProof commitment, store_->ProveCommitment(attestation_number));
  ledger::AttestationProof proof;
  proof.attestation_number = attestation_number;
  proof.entry_header = commitment.batch->header;
  proof.commitment_path = std::move(commitment.path);
  ASSIGN_OR_RETURN(proof.ledger_path,
                   store_->InclusionPath(commitment.batch->batch.entry_index, found.view->head_size()));
  proof.status = std::move(found.proof);
  proof.head = found.view->head->signed_head;
  out.proof = ledger::EncodeAttestationProof(proof);
  out.commitment = Bytes(View(commitment.commitment));
  if (*found.status != ledger::Status::kRevoked) return out;
  ASSIGN_OR_RETURN(const std::optional<uint64_t> entry, store_->RevokedBy(attestation_number));
  if (entry) {
    ASSIGN_OR_RETURN(const ledger::Receipt receipt, ReceiptUnder(*entry, found.view));
    out.revocation = ledger::EncodeReceipt(receipt);
  }
  return out;
}

// The time is that of the final head by which this node judges. So a statement promises what the head does.
absl::StatusOr<Bytes> Queries::SignStatement(uint64_t attestation_number) const {
  const auto [view, status] = state_->Read([&](const ledger::State& state, const ReadViewPtr& now) {
    return std::pair(now, state.StatusOf(attestation_number));
  });
  if (!status || *status == ledger::Status::kVoid) return Bytes();
  if (!view->is_proved()) return NotProvedYet();
  const ledger::Membership& members = view->membership->membership;
  const auto& nodes = members.in_force.members;
  const bool votes = std::any_of(nodes.begin(), nodes.end(), [&](const ledger::Member& node) {
    return node.number == keys_.node && node.kind == ledger::NodeKind::kVoter;
  });
  if (!votes) return absl::FailedPreconditionError("only voters sign statements: ask another node");

  ASSIGN_OR_RETURN(const storage::CommitmentProof proof, store_->ProveCommitment(attestation_number));
  ASSIGN_OR_RETURN(const ledger::EntryHeader entry, ledger::DecodeEntryHeader(proof.batch->header));
  ASSIGN_OR_RETURN(const ledger::SignedBatch batch, ledger::DecodeSignedBatch(entry.payload));
  ledger::SignedStatement out;
  out.statement = {attestation_number,
                   proof.commitment,
                   batch.header.issuer,
                   batch.header.record_type,
                   batch.header.version,
                   entry.time_ms,
                   *status,
                   members.voters_index};
  const Bytes bytes = ledger::EncodeStatement(members.network, out.statement);
  out.signatures = {ledger::SignHead(bytes, keys_.node, view->head->time_ms, *keys_.log_key)};
  return ledger::EncodeSignedStatement(members.network, out);
}

std::vector<api::AttestationStatus> Queries::Statuses(const std::vector<uint64_t>& numbers,
                                                      api::AsOf* as_of) const {
  std::vector<api::AttestationStatus> out;
  out.reserve(numbers.size());
  state_->Read([&](const ledger::State& state, const ReadViewPtr& view) {
    *as_of = {view->applied_index, view->applied_time_ms};
    for (const uint64_t number : numbers) out.push_back(ToApi(state.StatusOf(number)));
  });
  return out;
}

absl::StatusOr<std::vector<api::TagMatch>> Queries::FindTags(const std::string& issuer,
                                                             const std::vector<ledger::LookupTag>& tags,
                                                             api::AsOf* as_of) const {
  const ReadViewPtr view = state_->view();
  if (!view->is_proved()) return NotProvedYet();
  *as_of = {view->applied_index, view->applied_time_ms};
  std::vector<api::TagMatch> out;
  for (uint32_t i = 0; i < tags.size(); ++i) {
    ASSIGN_OR_RETURN(const std::vector<storage::TagMatch> found,
                     store_->FindTag(issuer, tags[i], api::kMaxTagMatches));
    for (const storage::TagMatch& match : found) {
      if (match.entry_index > view->head_size()) continue;  // the store may be a little ahead
      if (out.size() >= kMaxMatches && tags.size() > 1) {
        return absl::OutOfRangeError("these tags have too many matches for one answer: ask for fewer tags");
      }
      api::TagMatch& shown = out.emplace_back();
      shown.tag = i;
      shown.attestation_number = match.attestation_number;
      ASSIGN_OR_RETURN(shown.attestation, Verify(match.attestation_number));
      ASSIGN_OR_RETURN(shown.tag_proof, ProveTag(match, view));
    }
  }
  return out;
}

absl::StatusOr<Bytes> Queries::ProveTag(const storage::TagMatch& match, const ReadViewPtr& view) const {
  ASSIGN_OR_RETURN(storage::ProvedTags proved, store_->ProveTags(match));
  ledger::TagProof proof;
  proof.tags = std::move(proved.tags);
  proof.tag_path = std::move(proved.path);
  ASSIGN_OR_RETURN(proof.receipt, ReceiptUnder(match.entry_index, view));
  return ledger::EncodeTagProof(proof);
}

absl::StatusOr<api::NewestHead> Queries::Head() const {
  const ReadViewPtr view = state_->view();
  if (!view->head) return absl::UnavailableError(std::string(api::kNoHeadYet));
  const ledger::SignedHead& head = view->head->signed_head;
  api::NewestHead out;
  out.head = ledger::EncodeSignedHead(view->membership->membership.network, head);
  if (keys_.passed_on) {
    out.checkpoint = keys_.passed_on(head.head.size);
    return out;
  }
  // As a C2SP cosigner this node says when it saw this tree as the largest: when it signed the head.
  const ledger::Checkpoint checkpoint{keys_.origin, head.head.size, head.head.ledger_root};
  std::vector<ledger::NoteSignature> cosignatures;
  for (const ledger::HeadSignature& signature : head.signatures) {
    if (signature.node != keys_.node) continue;
    const uint64_t time_s = std::min(signature.time_ms / 1000, ledger::kMaxCosignatureTime);
    cosignatures.push_back(ledger::Cosign(checkpoint, keys_.cosigning_name, *keys_.cosigning_key, time_s));
  }
  ASSIGN_OR_RETURN(out.checkpoint, ledger::SignCheckpoint(checkpoint, *keys_.log_key, cosignatures));
  return out;
}

uint64_t Queries::HeadTimeMs() const {
  const ReadViewPtr view = state_->view();
  return view->head ? view->head->time_ms : 0;
}

absl::Status Queries::CheckShown(uint64_t size, const char* what) const {
  const uint64_t shown = state_->view()->head_size();
  if (size <= shown) return absl::OkStatus();
  return absl::OutOfRangeError(
      fmt::format("{} {} is past this node's newest final head, of size {}", what, size, shown));
}

absl::StatusOr<std::vector<Digest>> Queries::InclusionProof(uint64_t entry_index, uint64_t tree_size) const {
  RETURN_IF_ERROR(CheckShown(tree_size, "tree size"));
  if (entry_index == 0 || entry_index > tree_size) {
    return absl::InvalidArgumentError(
        fmt::format("entry {} is not in a tree of size {}: entries count from 1", entry_index, tree_size));
  }
  return store_->InclusionPath(entry_index, tree_size);
}

absl::StatusOr<std::vector<Digest>> Queries::ConsistencyProof(uint64_t first_size,
                                                              uint64_t second_size) const {
  RETURN_IF_ERROR(CheckShown(second_size, "tree size"));
  if (first_size > second_size) {
    return absl::InvalidArgumentError(
        fmt::format("first size {} is larger than second size {}", first_size, second_size));
  }
  return store_->ConsistencyPath(first_size, second_size);
}

absl::StatusOr<api::LedgerEntry> Queries::ReadEntry(uint64_t entry_index) const {
  RETURN_IF_ERROR(CheckShown(entry_index, "entry"));
  if (entry_index == 0) return absl::InvalidArgumentError("entries count from 1");
  api::LedgerEntry entry;
  ASSIGN_OR_RETURN(entry.header, store_->Header(entry_index));
  ASSIGN_OR_RETURN(entry.body, store_->Body(entry_index));
  ASSIGN_OR_RETURN(const ledger::Verdict verdict, store_->VerdictOf(entry_index));
  entry.verdict = static_cast<uint32_t>(verdict);
  return entry;
}

absl::StatusOr<Bytes> Queries::Receipt(uint64_t entry_index) const {
  const ReadViewPtr view = state_->view();
  if (entry_index > view->head_size()) return NotProvedYet();
  ASSIGN_OR_RETURN(const ledger::Receipt receipt, ReceiptUnder(entry_index, view));
  return ledger::EncodeReceipt(receipt);
}

absl::StatusOr<ledger::Receipt> Queries::ReceiptUnder(uint64_t entry_index, const ReadViewPtr& view) const {
  ledger::Receipt receipt;
  ASSIGN_OR_RETURN(receipt.entry_header, store_->Header(entry_index));
  ASSIGN_OR_RETURN(receipt.ledger_path, store_->InclusionPath(entry_index, view->head_size()));
  receipt.status_root = view->head->signed_head.head.status_root;
  receipt.head = view->head->signed_head;
  return receipt;
}

}  // namespace symbolon::node
