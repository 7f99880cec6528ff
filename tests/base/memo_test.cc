#include "base/memo.h"

#include <absl/status/statusor.h>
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

TEST(Memo, DoesNotRememberAnError) {
  Memo<absl::StatusOr<int>> memo(2);
  EXPECT_FALSE(memo.Get(Digest{}, [] { return absl::NotFoundError("none"); }).ok());
  EXPECT_EQ(memo.Get(Digest{}, [] { return 1; }).value(), 1);
  EXPECT_EQ(memo.Get(Digest{}, [] { return 2; }).value(), 1);
}

}  // namespace
}  // namespace symbolon
