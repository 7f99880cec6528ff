#include <gtest/gtest.h>

#include "api/status_list_numbers.h"
#include "base/text_encoding.h"
#include "tests/node/test_network.h"

namespace symbolon::node {
namespace {

TEST(StatusListsTest, OnlyListsThatTheCallerLacksAreSent) {
  test::TestNetwork network({.nodes = 1});
  ASSERT_TRUE(network.StartAll().ok());
  network.AwaitAll();
  const auto registrar = network.NewClient(0, api::Role::kRegistrar, 0);
  ASSERT_EQ(registrar->PutStatusList(0, "same"), absl::OkStatus());
  ASSERT_EQ(registrar->PutStatusList(1, "new"), absl::OkStatus());
  const Bytes same = api::ListFingerprint("same"), known = api::ListFingerprint("old") + same;
  const auto post = network.NewClient(0, api::Role::kVerifier, 0);
  const auto kind = api::SnapshotPart::Kind::kStatusLists;
  EXPECT_EQ(post->ReadSnapshot({kind, 0, known}).value(), "0 =" + ToHex(same) + "\n1 new\n");
  EXPECT_EQ(post->ReadSnapshot({kind, 0}).value(), "0 same\n1 new\n");
}

TEST(StatusListsTest, AnyNodeNamesTheFirstChangeThatAListLacks) {
  test::TestNetwork network({.nodes = 1});
  ASSERT_TRUE(network.StartAll().ok());
  network.AwaitAll();
  const auto office = network.NewClient(0, api::Role::kRegistrar, 0);
  const test::TestBatch batch = network.MakeBatch(0, 1, 30);
  ASSERT_TRUE(office->SubmitBatch(batch.signed_bytes, batch.body).ok());
  const auto revoke = [&](uint64_t sequence, uint64_t one, uint64_t other) {
    const auto status = ledger::Status::kRevoked;
    return office->SubmitStatus(network.MakeStatus(0, sequence, {{one, status, {}}, {other, status, {}}}))
        .value()
        .entry_index;
  };
  const auto missed = [&](const api::ListScope& list) {
    const auto answer =
        office->ReadSnapshot({.kind = api::SnapshotPart::Kind::kMissedChange, .scope = &list});
    return api::MissedChange::Decode(answer.value()).value().entry;
  };
  const std::string& agency = network.agency(0);
  const uint64_t first = revoke(2, 9, 20);
  EXPECT_EQ(missed({agency, 0, 0, 10, first}), 0U);
  const uint64_t second = revoke(3, 0, 21);
  EXPECT_EQ(missed({agency, 0, 0, 10, first}), second);
  EXPECT_EQ(missed({agency, 0, 0, 10, first - 1}), first);
  EXPECT_EQ(missed({agency, 0, 10, 20, 0}), 0U) << "another list of the office";
  EXPECT_EQ(missed({agency, 1, 0, 30, 0}), 0U) << "another office";
  EXPECT_EQ(missed({"TST-B1", 0, 0, 30, 0}), 0U) << "another agency";
}

}  // namespace
}  // namespace symbolon::node
