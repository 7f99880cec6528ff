// One real node among four voters, after a leader has sent each of them other entries. The test speaks for the other three.

#include <gtest/gtest.h>

#include <algorithm>
#include <mutex>

#include "ledger/state/place.h"
#include "node/agreement/entry_kind.h"
#include "node/agreement/vote_signing.h"
#include "node/proposing/log_tail.h"
#include "tests/node/forwarding_peer.h"
#include "tests/node/test_network.h"

namespace symbolon::test {
namespace {

class SameLogTest : public testing::Test {
 protected:
  using Index = consensus::Index;
  using NodeId = consensus::NodeId;
  using Term = consensus::Term;

  // No-ops of these terms. Logs of different times differ in every entry.
  struct Log {
    Log(std::vector<uint64_t> terms, uint64_t time_ms) {
      for (const uint64_t term : terms) {
        const auto header = ledger::NextHeader(tail.place(), term, time_ms, ledger::Kind::kNoOp, 0, Bytes());
        entries.push_back({Index(header.index), Term(term), node::EntryKindOf(header.kind),
                           std::make_shared<const consensus::EntryData>(
                               consensus::EntryData{ledger::EncodeEntryHeader(header), Bytes()})});
        tail.Append(entries.back());
      }
    }
    consensus::LogRoot Root(bool is_kept) const {
      return {entries.back().index, *tail.RootAt(entries.back().index), is_kept};
    }
    node::LogTail tail{ledger::Place()};
    std::vector<consensus::Entry> entries;
  };

  struct Listener final : ForwardingPeer {
    Listener(std::unique_ptr<api::Peer> peer, SameLogTest* t) : ForwardingPeer(std::move(peer)), test(t) {}
    void Send(const consensus::Message& message) override {
      const std::lock_guard lock(test->mutex_);
      test->said_.push_back(message);
    }
    SameLogTest* const test;
  };

  SameLogTest() {
    for (int i = 1; i < net_.size(); ++i) others_.push_back(*node::LoadNodeFiles(net_.OptionsFor(i).config));
    node::NodeOptions options = net_.OptionsFor(0);
    options.create_store = true;
    options.config.consensus.election_delay_ticks = 2000;
    options.make_peer = [this, make = options.make_peer](api::PeerOptions peer) {
      return std::unique_ptr<api::Peer>(new Listener(*make(std::move(peer)), this));
    };
    node_ = *node::Node::Start(std::move(options));
  }

  // Node `term` + 1 was elected by the three others, and sends its whole log.
  void Lead(uint64_t term, const Log& log, uint64_t commit = 0, uint64_t match = 0) {
    auto proof = std::make_shared<consensus::VoteProof>();
    proof->ballot = {consensus::Ballot::Kind::kVote, Term(term), NodeId(term + 1), {}};
    for (const node::NodeFiles& voter : others_) {
      const auto signing = node::VoteSigning(net_.network(), &voter.log_key, nullptr);
      proof->signatures.push_back({NodeId(proof->signatures.size() + 2), signing.sign(proof->ballot)});
    }
    const consensus::AppendRequest append{{}, log.entries, Index(commit), 0, Index(match)};
    node_->backend().Deliver({NodeId(term + 1), NodeId(1), Term(term), append, 1, proof});
  }
  void Tell(uint64_t from, uint64_t term, const consensus::LogRoot& root) {
    node_->backend().Deliver({NodeId(from), NodeId(1), Term(term), root, 1});
  }

  template <typename Body>
  bool HasSaid(const std::function<bool(const Body&)>& matches) {
    const std::lock_guard lock(mutex_);
    return std::ranges::any_of(said_, [&](const consensus::Message& message) {
      const auto* body = std::get_if<Body>(&message.body);
      return body != nullptr && matches(*body);
    });
  }
  bool HasTold(const consensus::LogRoot& root) {
    return HasSaid<consensus::LogRoot>(
        [&](const auto& said) { return said.root == root.root && said.is_kept == root.is_kept; });
  }
  int64_t CountRoots() {
    const std::lock_guard lock(mutex_);
    return std::ranges::count_if(
        said_, [](const auto& said) { return std::holds_alternative<consensus::LogRoot>(said.body); });
  }
  // Sends the log until the node has it.
  bool Takes(uint64_t term, const Log& log, uint64_t commit = 0) {
    return Eventually([&] {
      Lead(term, log, commit);
      return HasTold(log.Root(false));
    });
  }
  bool Logged(const std::string& text) { return net_.LogLines().find(text) != std::string::npos; }

  TestNetwork net_{{.nodes = 4, .tick_ms = 10, .transport = Transport::kLocal}};
  std::vector<node::NodeFiles> others_;
  std::mutex mutex_;
  std::vector<consensus::Message> said_;
  std::unique_ptr<node::Node> node_;
};

// The liar falls silent afterwards. So the two others need this node for a majority.
TEST_F(SameLogTest, ANodeThatRefusesLeadersKeepsOnlyWhatAnotherVoterKeepsInTheEnd) {
  const Log first({1, 1}, 10), next({1, 2, 2}, 10);
  ASSERT_TRUE(Takes(1, first, /*commit=*/2));
  Tell(4, 1, first.Root(false));
  ASSERT_TRUE(Eventually([&] { return HasTold(first.Root(true)); }));
  const consensus::LogRoot seconded = Log({1}, 10).Root(true);
  EXPECT_TRUE(Eventually([&] {
    Tell(4, 0, seconded);
    Tell(2, 0, {Index(0), Digest{1}, true});  // the liar disputes an earlier root in each tick
    Lead(2, next);
    return HasTold(next.Root(false)) && HasTold(seconded);
  }));
  EXPECT_TRUE(Logged("which this node keeps")) << "it refuses that leader first";
}

TEST_F(SameLogTest, ALiarThatSecondsANodeHoldsItOnlyUntilTwoLeadersInsist) {
  const Log first({1}, 10), next({2}, 10);
  ASSERT_TRUE(Takes(1, first, /*commit=*/1));
  Tell(4, 1, first.Root(false));
  ASSERT_TRUE(Eventually([&] { return HasTold(first.Root(true)); }));
  const auto is_taken_in = [&](uint64_t term) {
    Tell(2, 0, first.Root(true));
    Lead(term, next);
    return HasTold(next.Root(false));
  };
  // The node repeats what it keeps to three voters in every third tick. So this waits for about twelve election timeouts.
  ASSERT_TRUE(Eventually([&] {
    return is_taken_in(2) || CountRoots() > 12 * net_.OptionsFor(0).config.consensus.election_ticks;
  }));
  EXPECT_FALSE(is_taken_in(2)) << "this leader may be the liar";
  EXPECT_TRUE(Eventually([&] { return is_taken_in(3); }));
}

TEST_F(SameLogTest, AnOutvotedNodeFirstDropsWhatItsLeaderHasNotSent) {
  ASSERT_TRUE(Takes(1, Log({1, 1}, 10)));
  ASSERT_TRUE(Takes(2, Log({1}, 10)));
  for (const uint64_t voter : {2, 4}) Tell(voter, 0, Log({1, 2}, 10).Root(true));
  ASSERT_TRUE(Eventually([&] { return Logged("entries_replaced"); }));
  EXPECT_TRUE(Logged(R"("entries_replaced","from":2)")) << net_.LogLines();
}

TEST_F(SameLogTest, ANodeThatHasDroppedWhatItAcknowledgedAsksItsLeaderToBeginAgain) {
  const Log log({1}, 10);
  ASSERT_TRUE(Takes(1, log));
  for (const uint64_t voter : {3, 4}) Tell(voter, 0, Log({1}, 20).Root(true));
  EXPECT_TRUE(Eventually([&] {
    Lead(1, log, /*commit=*/0, /*match=*/1);
    return HasSaid<consensus::AppendReply>([](const auto& reply) { return reply.recovering; });
  }));
  EXPECT_TRUE(Takes(1, Log({1, 1}, 10)));
}

}  // namespace
}  // namespace symbolon::test
