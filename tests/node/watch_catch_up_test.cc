#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/upkeep/catch_up_watch.h"

namespace symbolon::node {
namespace {

TEST(CatchUpWatchTest, ANodeThatWasAwayKnowsAtOnceThatItCatchesUp) {
  CatchUpWatch watch(1);
  watch.Look(100);
  watch.OnShown(2, 9000, /*is_final=*/false);
  watch.Look(100);
  EXPECT_THAT(watch.nodes(), testing::IsEmpty()) << "one node can sign any size";
  watch.OnShown(3, 5000, /*is_final=*/true);
  watch.Look(100);
  EXPECT_THAT(watch.nodes(), testing::ElementsAre(1));
  EXPECT_EQ(watch.final_size(), 5000u);
  watch.Look(5000);
  EXPECT_THAT(watch.nodes(), testing::IsEmpty());
}

TEST(CatchUpWatchTest, OthersCatchUpOnlyIfTheyLackWhatHasBeenFinalForLong) {
  CatchUpWatch watch(1);
  for (uint64_t size = 3000; size <= 20'000; size += 1000) {
    watch.Look(size);
    watch.OnShown(2, size - 2000, /*is_final=*/true);
    watch.OnShown(3, 500, /*is_final=*/true);
    EXPECT_FALSE(watch.nodes().contains(2));
  }
  EXPECT_THAT(watch.nodes(), testing::ElementsAre(3));
  watch.OnShown(3, 20'000, /*is_final=*/true);
  EXPECT_THAT(watch.nodes(), testing::IsEmpty());
}

TEST(CatchUpWatchTest, ANodeThatComesBackCatchesUpUntilItShowsThatItHas) {
  CatchUpWatch watch(1);
  watch.OnShown(2, 100, /*is_final=*/true);
  watch.OnShown(3, 5000, /*is_final=*/true);
  for (int second = 0; second < 20; ++second) {
    watch.OnAway(2);
    watch.OnAway(3);
    watch.Look(5000);
  }
  EXPECT_THAT(watch.nodes(), testing::ElementsAre(2));
  watch.OnShown(2, 5000, /*is_final=*/true);
  EXPECT_THAT(watch.nodes(), testing::IsEmpty());
}

}  // namespace
}  // namespace symbolon::node
