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

}  // namespace
}  // namespace symbolon::node
