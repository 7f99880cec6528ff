#include "base/memo.h"

#include <gtest/gtest.h>

namespace symbolon {
namespace {

TEST(Memo, RemembersSuccessesUntilItIsFull) {
  Memo<int> memo(2);
  const auto get = [&](uint8_t key, int computed) { return memo.Get(Digest{key}, [&] { return computed; }); };
  EXPECT_EQ(get(1, 0), 0);
  EXPECT_EQ(get(1, 10), 10) << "a failure is not remembered";
  EXPECT_EQ(get(2, 20), 20);
  EXPECT_EQ(get(1, 11), 10);
  EXPECT_EQ(get(3, 30), 30);
  EXPECT_EQ(get(1, 12), 12) << "it has made room";
}

}  // namespace
}  // namespace symbolon
