// What a member may say to this node, whatever proof it has of its term.

#include "node/agreement/message_guard.h"

#include "tests/consensus/locked_node.h"

namespace symbolon::node {
namespace {

TEST(MessageGuardTest, ARemovalIsBelievedOnlyWithTheDecision) {
  bool decided = false;
  MessageGuard guard({.was_removed = [&decided] { return decided; }});
  consensus::TestNode node;
  const LogTail tail(ledger::Place(), nullptr);
  const consensus::Message message =
      consensus::Msg(2, 1, 0, consensus::Removed{.position = consensus::At(5, 1)});
  EXPECT_FALSE(guard.Admit(node.raft(), tail, message).ok());
  decided = true;
  EXPECT_TRUE(guard.Admit(node.raft(), tail, message).ok());
}

// Otherwise nobody would judge these entries: the tail leaves other branches to Raft, and Raft compares no committed root.
TEST(MessageGuardTest, WithLocksNoEntriesFollowAFalseRootOfWhatIsCommitted) {
  consensus::LockedNode one;
  const std::vector log = {consensus::MakeEntry(1, 1)};
  ASSERT_TRUE(one.Append(1, log).ok());
  ASSERT_TRUE(one.Ask(1, {.proof = ProofOf(EndOf(log))}).ok());
  LogTail tail(ledger::Place(), nullptr);
  tail.Append(log.front());
  const auto admits = [&](const Digest& root, std::vector<consensus::Entry> entries) {
    consensus::Message message = consensus::AppendFrom(2, 1, consensus::At(1, 1), std::move(entries));
    std::get<consensus::AppendRequest>(message.body).root = root;
    return MessageGuard({.was_removed = nullptr}).Admit(one.raft(), tail, message).ok();
  };
  EXPECT_TRUE(admits(tail.RootAt(consensus::Index(1)).value(), {}));
  EXPECT_FALSE(admits(Digest{1}, {consensus::MakeEntry(2, 1, "no header")}));
}

// The same with f = 0, where Raft compares no root at all.
TEST(MessageGuardTest, WithoutLocksALogThatPartsWithinATermIsRefusedAndOnlyItsAuthorIsAccused) {
  consensus::TestNode node;
  const consensus::Entry entry = consensus::MakeEntry(1, 1);
  ASSERT_TRUE(node.Step(consensus::AppendFrom(2, 1, consensus::At(0, 0), {entry})).ok());
  LogTail tail(ledger::Place(), nullptr);
  tail.Append(entry);
  const auto admit = [&](uint64_t leader, uint64_t term) {
    consensus::Message message = consensus::AppendFrom(leader, term, consensus::At(1, 1), {});
    std::get<consensus::AppendRequest>(message.body).root = Digest{1};
    return MessageGuard({.was_removed = nullptr}).Admit(node.raft(), tail, message).status();
  };
  EXPECT_TRUE(consensus::IsTwoLogs(admit(2, 1)));
  EXPECT_FALSE(admit(3, 2).ok());
  EXPECT_FALSE(consensus::IsTwoLogs(admit(3, 2)));
}

}  // namespace
}  // namespace symbolon::node
