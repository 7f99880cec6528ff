#include "node/answering/node_spans.h"

#include <gtest/gtest.h>

namespace symbolon::node {
namespace {

using NodeSpanList = std::vector<api::NodeSpan>;

TEST(SpanKeeper, ClaimsNothingForATimeInWhichTheNodeDidNotRun) {
  SpanKeeper keeper;
  keeper.Note({{"A", "answering"}}, 1'000);
  keeper.Note({{"A", "answering"}}, 2'000);
  keeper.Note({{"A", "away"}}, 3'000);
  keeper.Note({{"A", "away"}}, 4'000);
  keeper.Note({{"A", "away"}}, 60'000);
  EXPECT_EQ(keeper.All(), (NodeSpanList{{"A", "answering", 1'000, 3'000},
                                        {"A", "away", 3'000, 4'000},
                                        {"A", "away", 60'000, 60'000}}));
}

TEST(SpanKeeper, ForgetsTheFutureWhenTheClockIsSetBack) {
  SpanKeeper keeper;
  keeper.Note({{"A", "leading"}}, 90'000);
  keeper.Note({{"A", "away"}}, 1'000);
  EXPECT_EQ(keeper.All(), (NodeSpanList{{"A", "away", 1'000, 1'000}}));
}

TEST(SpanKeeper, StaysSmall) {
  SpanKeeper keeper;
  for (uint64_t second = 0; second < 1'000; ++second)
    keeper.Note({{"A", second % 2 == 0 ? "away" : "answering"}, {"B", "leading"}}, second * 1'000);
  EXPECT_EQ(keeper.All().size(), SpanKeeper::kMostOfNode + 1);
  keeper.Note({}, 2 * SpanKeeper::kKeptMs);
  EXPECT_TRUE(keeper.All().empty());
}

}  // namespace
}  // namespace symbolon::node
