#include "client/verify/join.h"

#include <gtest/gtest.h>

#include <optional>

namespace symbolon {
namespace {

using ledger::Verdict;

TEST(JoinPart, OfTwoDoubtsAFindingIsNamedBeforeAMissingAnswer) {
  identity::PresentationResult visa{Verdict::kRecordExpired, "", std::nullopt};
  JoinPart(visa, {Verdict::kOfficeNotAsked, "the passport", VerdictPart::kMissing});
  EXPECT_EQ(visa.reason, Verdict::kRecordExpired);
}

TEST(JoinPart, AMissingPartIsNeitherGreenNorRed) {
  for (const Verdict reason : {Verdict::kAccepted, Verdict::kBadSignature}) {
    identity::PresentationResult verdict{Verdict::kAccepted, "", std::nullopt};
    JoinPart(verdict, {reason, "", VerdictPart::kMissing});
    EXPECT_EQ(verdict.answer(), identity::Answer::kStatusUnknown);
  }
}

}  // namespace
}  // namespace symbolon
