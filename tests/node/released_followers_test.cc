// scripts/mixed-versions runs the released followers themselves.

#include "node/agreement/released_followers.h"

#include <gmock/gmock.h>

#include <vector>

namespace symbolon::node {
namespace {

using consensus::Index;
using consensus::Term;

TEST(ReleasedFollowersTest, AQuestionIsAnsweredAsFarAsTheLogIsCommitted) {
  ReleasedFollowers released;
  std::vector<uint64_t> told;
  const auto commit = [&](uint64_t index) {
    released.Answer(
        Index(index), [](Index) { return Digest{1}; },
        [&](consensus::NodeId, const consensus::LogRoot& root) { told.push_back(root.last.value()); });
  };
  released.Hear(consensus::NodeId(2), Term(1), {.last = Index(5)});
  released.Hear(consensus::NodeId(2), Term(), {.last = Index(2), .is_kept = true, .kept_in = Term(1)});
  for (const uint64_t index : {3, 3, 7, 8}) commit(index);
  EXPECT_THAT(told, testing::ElementsAre(3, 5));
  released.Hear(consensus::NodeId(2), Term(1), {.last = Index(5)});  // the answer was lost
  commit(8);
  EXPECT_THAT(told, testing::ElementsAre(3, 5, 5));
}

}  // namespace
}  // namespace symbolon::node
