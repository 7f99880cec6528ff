#include "ledger/state/verdict.h"

#include <gtest/gtest.h>

#include <set>

namespace symbolon::ledger {
namespace {

TEST(Verdict, NumbersAscendAndNamesAreUnique) {
  std::set<std::string_view> names;
  int before = -1;
  for (const VerdictInfo& info : AllVerdicts()) {
    EXPECT_GT(static_cast<int>(info.verdict), before) << info.name;
    before = static_cast<int>(info.verdict);
    EXPECT_TRUE(names.insert(info.name).second) << info.name;
    EXPECT_EQ(VerdictName(info.verdict), info.name);
    EXPECT_EQ(VerdictFromNumber(static_cast<uint16_t>(info.verdict)), info.verdict);
  }
}

TEST(Verdict, UnknownNumbersHaveNoVerdict) {
  EXPECT_FALSE(VerdictFromNumber(999).has_value());
  EXPECT_EQ(VerdictName(static_cast<Verdict>(999)), "unknown_verdict");
}

}  // namespace
}  // namespace symbolon::ledger
