#include "node/answering/asked_witness.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/status_macros.h"
#include "ledger/checkpoint/add_checkpoint.h"
#include "ledger/checkpoint/text_lines.h"
#include "ledger/proofs/trust.h"

namespace symbolon::node {
namespace {

constexpr int kRequestsOfOneExchange = 3;

absl::Status WitnessContradicts() {
  return absl::FailedPreconditionError(
      "it has cosigned another ledger before, which this one does not continue");
}

// Only the witness's own word is a contradiction, whatever code another error has.
absl::Status NoCosignature(const absl::Status& why) {
  return absl::UnavailableError(why.message());
}

}  // namespace

absl::StatusOr<std::vector<ledger::NoteSignature>> AskedWitness::Ask(const ledger::SignedNote& note,
                                                                     const Head& head, uint64_t now_ms) {
  auto cosignatures = Exchange(note, head, now_ms);
  if (!cosignatures.ok()) {
    failures_ = std::min(failures_ + 1, kLastingFailures);
    last_failure_ = std::string(cosignatures.status().message());
    contradicts_ |= absl::IsFailedPrecondition(cosignatures.status());
    return cosignatures;
  }
  failures_ = 0;
  contradicts_ = false;
  unreached_size_ = 0;
  ledger::SignedNote cosigned = note;
  cosigned.signatures.insert(cosigned.signatures.end(), cosignatures->begin(), cosignatures->end());
  cosigned_ = ledger::FormatNote(cosigned).value_or(cosigned_);
  return cosignatures;
}

// This node may merely lag behind the one that has asked before. But voters never sign a smaller head after a larger one.
absl::Status AskedWitness::WitnessIsAhead(const Head& head, uint64_t now_ms) {
  const uint64_t known_size = std::exchange(known_size_, 0);
  if (head.size >= unreached_size_) {
    unreached_size_ = known_size;
    unreached_since_ms_ = std::max(now_ms, head.signed_ms);
  }
  if (head.signed_ms > unreached_since_ms_ + ledger::kClocksDifferMs) return WitnessContradicts();
  return absl::UnavailableError("it has cosigned a larger ledger already");
}

// A witness that knows another size says which. Other nodes may ask it, too.
absl::StatusOr<std::vector<ledger::NoteSignature>> AskedWitness::Exchange(const ledger::SignedNote& note,
                                                                          const Head& head, uint64_t now_ms) {
  const uint64_t size = head.size;
  for (int requests = 0; requests < kRequestsOfOneExchange; ++requests) {
    if (known_size_ > size) return WitnessIsAhead(head, now_ms);
    const auto proof = known_size_ == 0 ? ledger::Proof() : prove_(known_size_, size);
    if (!proof.ok()) return NoCosignature(proof.status());
    ASSIGN_OR_RETURN(Bytes body, ledger::FormatAddCheckpoint({known_size_, *proof, note}));
    const absl::StatusOr<http::Answer> answer = post_(std::move(body));
    if (!answer.ok()) return NoCosignature(answer.status());
    if (answer->status == 200) {
      known_size_ = size;
      const auto cosignatures = ledger::ParseCosignatures(note.text, answer->body, key_);
      return cosignatures.ok() ? cosignatures : NoCosignature(cosignatures.status());
    }
    if (answer->status == 422) return WitnessContradicts();
    if (answer->status != 409)
      return absl::UnavailableError(fmt::format("it answers with HTTP status {}", answer->status));
    const auto known = ledger::ParseDecimal(answer->body.substr(0, answer->body.find('\n')));
    if (!known) return absl::UnavailableError("it answers with HTTP status 409, but names no size");
    // The request had the right size, so the witness knows another root for it.
    if (*known == known_size_ && *known == size) return WitnessContradicts();
    known_size_ = *known;
  }
  return absl::UnavailableError("it keeps answering with HTTP status 409");
}

std::optional<api::Warning> AskedWitness::Warning() const {
  if (contradicts_) {
    return api::Warning{
        .urgent = true,
        .what = fmt::format("The witness {} has cosigned a ledger that contradicts this node's.", name()),
        .remedy = "Read docs/operating/disputes.md#a-witness-contradicts, and call the other agencies.",
        .reason = "witness_contradicts"};
  }
  if (failures_ < kLastingFailures) return std::nullopt;
  return api::Warning{
      .what = fmt::format("The witness {} does not cosign: {}.", name(), last_failure_),
      .remedy = "Check [[witness]] in node.toml, and ask its operator whether it has this node's key.",
      .reason = "witness_fails"};
}

}  // namespace symbolon::node
