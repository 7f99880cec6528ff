#pragma once
// Clients whose node is in memory.

#include "api/client.h"
#include "tests/ledger/fixtures.h"

namespace symbolon {

// Answers nothing but who its members are; tests override what they ask.
class SilentNode : public api::Client {
 public:
  std::string NodeName() const override { return "AAA-REG-1"; }
  absl::StatusOr<api::MembershipState> Membership(uint64_t) override { return api::MembershipState{}; }
  absl::StatusOr<api::Submitted> SubmitBatch(const Bytes&, const Bytes&) override { return None(); }
  absl::StatusOr<api::Submitted> SubmitStatus(const Bytes&) override { return None(); }
  absl::StatusOr<api::Submitted> SubmitTags(const Bytes&, const Bytes&) override { return None(); }
  absl::StatusOr<api::Submitted> SubmitDecision(const Bytes&) override { return None(); }
  absl::StatusOr<uint64_t> NextSequence(const std::string&, uint32_t) override { return None(); }
  absl::StatusOr<api::Verified> Verify(uint64_t, api::Freshness) override { return None(); }
  absl::Status VerifyMany(const std::vector<uint64_t>&, api::Freshness,
                          const std::function<void(size_t, absl::StatusOr<api::Verified>)>&) override {
    return None();
  }
  absl::StatusOr<std::vector<api::AttestationStatus>> GetStatus(const std::vector<uint64_t>&, api::Freshness,
                                                                api::AsOf*) override {
    return None();
  }
  absl::Status PutStatusList(uint64_t, const Bytes&) override { return None(); }
  absl::StatusOr<std::vector<Bytes>> SignStatements(const std::vector<uint64_t>&) override { return None(); }
  absl::StatusOr<api::LookupAnswer> Evaluate(const api::LookupQuestion&) override { return None(); }
  absl::StatusOr<std::vector<api::TagMatch>> FindTags(const std::string&,
                                                      const std::vector<ledger::LookupTag>&, api::Freshness,
                                                      api::AsOf*) override {
    return None();
  }
  absl::Status ReadJournal(uint32_t, uint32_t,
                           const std::function<absl::Status(api::JournalPage)>&) override {
    return None();
  }
  absl::StatusOr<Bytes> Genesis() override { return None(); }
  absl::StatusOr<api::NewestHead> Head() override { return None(); }
  absl::StatusOr<std::vector<Digest>> InclusionProof(uint64_t, uint64_t) override { return None(); }
  absl::StatusOr<std::vector<Digest>> ConsistencyProof(uint64_t, uint64_t) override { return None(); }
  absl::Status ReadEntries(uint64_t, uint64_t,
                           const std::function<absl::Status(api::LedgerEntry)>&) override {
    return None();
  }
  absl::StatusOr<api::NodeState> State() override { return None(); }

 private:
  static absl::Status None() { return absl::UnimplementedError("not asked here"); }
};

// Keeps a ledger, and answers submissions with the truth or with a lie.
class TestNode : public SilentNode {
 public:
  explicit TestNode(size_t agencies = 3) : ledger(agencies) {}

  ledger::fixtures::TestLedger ledger;
  // A submission is dropped, and acknowledged with the receipt of this entry.
  std::optional<uint64_t> lies_with;

  absl::StatusOr<api::Submitted> SubmitStatus(const Bytes& transaction) override {
    return Take({ledger::Kind::kStatus, transaction, "", 0});
  }
  absl::StatusOr<api::Submitted> SubmitDecision(const Bytes& decision) override {
    return Take({ledger::Kind::kGovernance, decision, "", 0});
  }
  absl::StatusOr<uint64_t> NextSequence(const std::string& issuer, uint32_t key_id) override {
    return ledger.state().ExpectedSequence(issuer, key_id);
  }
  absl::StatusOr<api::MembershipState> Membership(uint64_t after_index) override {
    api::MembershipState members;
    for (const uint64_t index : ledger.state().membership().history) {
      if (index > after_index) members.headers.push_back(ledger.entries()[index - 1].header);
    }
    return members;
  }

 private:
  absl::StatusOr<api::Submitted> Take(const ledger::fixtures::TestTransaction& transaction) {
    if (!lies_with && ledger.Append(transaction).verdict != ledger::Verdict::kAccepted) {
      return absl::FailedPreconditionError("rejected");
    }
    const uint64_t index = lies_with.value_or(ledger.entries().size());
    return api::Submitted{.receipt = EncodeReceipt(ledger.MakeReceipt(index)), .entry_index = index};
  }
};

}  // namespace symbolon
