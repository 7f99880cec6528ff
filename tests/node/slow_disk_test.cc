// What goes on while a disk is slow.
#include <gtest/gtest.h>

#include <atomic>
#include <future>

#include "tests/node/test_network.h"
#include "tests/storage/support/simulated_disk.h"

namespace symbolon::test {
namespace {

// A leader that waits for its disk with anything else but apply and the log loses its office under load.
TEST(SlowDisk, NobodyWaitsForWhatApplyWrites) {
  TestNetwork net({.nodes = 1});
  storage::SimulatedDisk disk;
  node::NodeOptions options = net.OptionsFor(0);
  options.disk = &disk;
  const auto node = node::Node::Start(options);
  ASSERT_TRUE(node.ok()) << node.status();
  const auto publish = [&net](const TestBatch& batch) {
    return net.NewClient(0, api::Role::kRegistrar, 0)->SubmitBatch(batch.signed_bytes, batch.body).status();
  };
  const auto publish_meanwhile = [&](uint64_t sequence) {
    return std::async(std::launch::async, publish, net.MakeBatch(0, sequence, 4));
  };
  ASSERT_TRUE(publish(net.MakeBatch(0, 1, 4)).ok());

  disk.HangUnsynced(true);
  auto second = publish_meanwhile(2);
  const auto state = [&] { return (*node)->backend().State(); };
  ASSERT_TRUE(
      Eventually([&] { return disk.hanging() == 1 && state().commit_index > state().applied_index; }));
  // A thread of gRPC judges the next batch, the event loop proposes it, and it is committed.
  const uint64_t before = state().commit_index;
  auto third = publish_meanwhile(3);
  EXPECT_TRUE(Eventually([&] { return state().commit_index > before; }));
  const auto verified = net.NewClient(0, api::Role::kVerifier, 0)->Verify(3, {});
  EXPECT_TRUE(verified.ok()) << verified.status();

  disk.HangUnsynced(false);
  EXPECT_TRUE(second.get().ok());
  EXPECT_TRUE(third.get().ok());
}

// Decisions wait until everything before them is applied. A liar would use this time to keep its own removal out.
TEST(SlowDisk, ForgedDecisionsDoNotTakeThePlaceOfAGoodOne) {
  std::atomic<int> turned_away = 0;
  std::promise<absl::Status> placed;
  TestNetwork net({.nodes = 1});
  storage::SimulatedDisk disk;
  node::NodeOptions options = net.OptionsFor(0);
  options.disk = &disk;
  const auto node = *node::Node::Start(options);
  const auto publish = [&net](uint64_t sequence) {
    const TestBatch batch = net.MakeBatch(0, sequence, 4);
    return net.NewClient(0, api::Role::kRegistrar, 0)->SubmitBatch(batch.signed_bytes, batch.body).status();
  };
  const Bytes good = net.MakeDecision(0, net.Admission(net.MakeNode(0), ledger::NodeKind::kLearner));
  Bytes forged = good;
  forged.back() ^= 1;
  ASSERT_TRUE(publish(1).ok());
  disk.HangUnsynced(true);
  const auto unapplied = std::async(std::launch::async, publish, 2);
  EXPECT_TRUE(Eventually([&] { return disk.hanging() == 1; }));

  constexpr auto kDecision = api::Transaction::Kind::kGovernance;
  constexpr int kPlaces = 256;
  const auto forge = [&] {
    node->backend().Forward({kDecision, forged, {}}, [&](const auto& answer) {
      turned_away += absl::IsResourceExhausted(answer.status());
    });
  };
  for (int i = 0; i < kPlaces; ++i) forge();
  node->backend().Forward({kDecision, good, {}},
                          [&](const auto& answer) { placed.set_value(answer.status()); });
  forge();
  EXPECT_TRUE(Eventually([&] { return turned_away == 1; }));
  disk.HangUnsynced(false);
  EXPECT_EQ(placed.get_future().get(), absl::OkStatus());
}

// Else the machine cannot be shut down.
TEST(SlowDisk, AStopDoesNotWaitForADiskThatHangs) {
  TestNetwork net({.nodes = 1});
  storage::SimulatedDisk disk;
  node::NodeOptions options = net.OptionsFor(0);
  options.disk = &disk;
  options.config.limits.stop_grace_ms = 100;
  const auto node = node::Node::Start(options);
  ASSERT_TRUE(node.ok()) << node.status();
  disk.HangUnsynced(true);
  const auto client = net.NewClient(0, api::Role::kRegistrar, 0);
  auto publishing = std::async(std::launch::async, [&] {
    const TestBatch batch = net.MakeBatch(0, 1, 4);
    return client->SubmitBatch(batch.signed_bytes, batch.body).status();
  });
  ASSERT_TRUE(Eventually([&] { return disk.hanging() == 1; }));
  EXPECT_TRUE(absl::IsDeadlineExceeded((*node)->Stop()));
  EXPECT_TRUE(absl::IsUnavailable(publishing.get()));
  disk.HangUnsynced(false);
}

}  // namespace
}  // namespace symbolon::test
