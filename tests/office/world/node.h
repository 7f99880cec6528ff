#pragma once
// The ledger's real state machine behind a client, with the answers of node/proposing/proposer.cc.

#include <functional>
#include <map>
#include <utility>

#include "api/refusal.h"
#include "base/status_macros.h"
#include "tests/client/test_node.h"
#include "tests/office/world/machine.h"

namespace symbolon::world {

struct Network {
  ledger::fixtures::TestLedger ledger;
  std::map<Bytes, uint64_t> entry_of_transaction{};
  // Told of what the ledger has accepted from an office.
  std::function<void(const ledger::EntryHeader&)> on_entry{};
};

class SubmittingNode : public SilentNode {
 public:
  explicit SubmittingNode(Network& network) : network_(network), ledger_(network.ledger) {}

  absl::StatusOr<api::Submitted> SubmitBatch(const Bytes& bytes, const Bytes& body) override {
    const ledger::BatchHeader header = ledger::DecodeSignedBatch(bytes)->header;
    return Submit({ledger::Kind::kBatch, bytes, body, header.count}, header);
  }
  absl::StatusOr<api::Submitted> SubmitStatus(const Bytes& bytes) override {
    return Submit({ledger::Kind::kStatus, bytes, "", 0},
                  ledger::DecodeSignedStatusTransaction(bytes)->transaction);
  }
  absl::StatusOr<uint64_t> NextSequence(const std::string& issuer, uint32_t key) override {
    return ledger_.state().ExpectedSequence(issuer, key);
  }
  absl::StatusOr<std::vector<api::AttestationStatus>> GetStatus(const std::vector<uint64_t>& numbers,
                                                                api::Freshness, api::AsOf* as_of) override {
    if (as_of != nullptr) as_of->applied_index = ledger_.entries().size();
    std::vector<api::AttestationStatus> all;
    for (const uint64_t number : numbers) {
      const auto status = ledger_.state().StatusOf(number);
      all.push_back(status ? static_cast<api::AttestationStatus>(*status) : api::AttestationStatus::kUnknown);
    }
    return all;
  }
  absl::StatusOr<api::Verified> Verify(uint64_t number, api::Freshness) override {
    api::Verified answer;
    answer.status = GetStatus({number}, {}, nullptr)->front();
    if (answer.status != api::AttestationStatus::kRevoked) return answer;
    for (const auto& entry : ledger_.entries()) {
      const ledger::EntryHeader header = *ledger::DecodeEntryHeader(entry.header);
      if (header.kind != ledger::Kind::kStatus || entry.outcome.verdict != ledger::Verdict::kAccepted)
        continue;
      const auto sent = ledger::DecodeSignedStatusTransaction(header.payload);
      for (const ledger::StatusChange& change : sent->transaction.changes) {
        if (change.attestation_number == number && change.status == ledger::Status::kRevoked)
          answer.revocation = EncodeReceipt(ledger_.MakeReceipt(header.index));
      }
    }
    return answer;
  }
  absl::Status ReadEntries(uint64_t first, uint64_t,
                           const std::function<absl::Status(api::LedgerEntry)>& take) override {
    for (size_t i = first - 1; i < ledger_.entries().size(); ++i) {
      const auto& entry = ledger_.entries()[i];
      RETURN_IF_ERROR(take({entry.header, entry.body, static_cast<uint32_t>(entry.outcome.verdict)}));
    }
    return absl::OkStatus();
  }

 protected:
  static absl::Status Power() {
    return TheMachine().HasPower() ? absl::OkStatus() : absl::CancelledError("no power");
  }

  absl::StatusOr<api::Submitted> Submit(const ledger::fixtures::TestTransaction& transaction,
                                        const auto& signer) {
    const uint64_t sequence = signer.sequence;
    RETURN_IF_ERROR(Power());
    const bool existing = network_.entry_of_transaction.contains(transaction.payload);
    if (!existing) {
      if (sequence != ledger_.state().ExpectedSequence(signer.issuer, signer.key_id))
        return absl::OutOfRangeError("another sequence is next");
      const ledger::EntryHeader header = ledger_.Next(transaction);
      const auto decoded = ledger::DecodeEntry(EncodeEntryHeader(header), transaction.body);
      ASSIGN_OR_RETURN(const ledger::Verdict verdict,
                       ledger_.state().Precheck(decoded.payload, {header.index, header.time_ms, sequence},
                                                ledger_.attestations(), nullptr));
      if (verdict == ledger::Verdict::kIssueTimeInFuture)
        return absl::ResourceExhaustedError("send it again later");
      if (verdict != ledger::Verdict::kAccepted)
        return api::WithRefusalReason(
            absl::FailedPreconditionError("rejected: " + std::string(VerdictName(verdict))));
      ledger_.Append(transaction);
      network_.entry_of_transaction[transaction.payload] = header.index;
      network_.on_entry(header);
    }
    RETURN_IF_ERROR(Power());
    const uint64_t index = network_.entry_of_transaction[transaction.payload];
    return api::Submitted{
        .receipt = EncodeReceipt(ledger_.MakeReceipt(index)), .existing = existing, .entry_index = index};
  }

 private:
  Network& network_;
  ledger::fixtures::TestLedger& ledger_;
};

}  // namespace symbolon::world
