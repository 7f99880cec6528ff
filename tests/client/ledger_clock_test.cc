#include "client/nodes/ledger_clock.h"

#include <gtest/gtest.h>

#include "client/files.h"
#include "tests/client/test_node.h"

namespace symbolon {
namespace {

constexpr int64_t kDayMs = 86'400'000;

// Three of four voters have signed its head, with clocks that are ahead by these times.
class BareMajority : public SilentNode {
 public:
  absl::StatusOr<LedgerClock> ReadWith(const std::vector<int64_t>& errors_ms) {
    head_ = ledger_.SignedNow({});
    for (uint64_t node = 1; node <= errors_ms.size(); ++node)
      head_.signatures.push_back(ledger_.Sign(head_.head, node, NowMs() + errors_ms[node - 1]));
    ledger::Trust trust = *ledger::Trust::FromGenesis(ledger_.network().genesis_bytes());
    return ReadLedgerClock(*this, trust);
  }

  absl::StatusOr<api::NewestHead> Head() override {
    api::NewestHead newest;
    newest.head = ledger::EncodeSignedHead(ledger_.network().id(), head_);
    return newest;
  }
  absl::StatusOr<api::Verified> Verify(uint64_t, api::Freshness) override { return api::Verified(); }

 private:
  ledger::fixtures::TestLedger ledger_{4};
  ledger::SignedHead head_;
};

TEST(LedgerClock, OneWrongVoterDoesNotMakeThisClockLookWrong) {
  BareMajority node;
  EXPECT_EQ(node.ReadWith({0, -3 * kDayMs, 0}).value().error_ms, 0);
  EXPECT_EQ(node.ReadWith({0, 3 * kDayMs, 0}).value().error_ms, 0);
  EXPECT_GE(node.ReadWith({-3 * kDayMs, -3 * kDayMs, 0}).value().error_ms, 3 * kDayMs);
}

}  // namespace
}  // namespace symbolon
