#include "client/verdict/join.h"

#include <gtest/gtest.h>

#include <optional>
#include <type_traits>

namespace symbolon {
namespace {

using ledger::Verdict;

TEST(Join, OfTwoDoubtsAFindingIsNamedBeforeAMissingAnswer) {
  const VerdictParts visa{{PaperReason::kRecordExpired, "", std::nullopt},
                          {{PaperReason::kOfficeNotAsked, "the passport", VerdictPart::kMissing}}};
  EXPECT_EQ(Join(visa)->reason, PaperReason::kRecordExpired);
}

TEST(Join, AMissingPartIsNeitherGreenNorRed) {
  for (const PaperReason reason : {Verdict::kAccepted, Verdict::kBadSignature}) {
    const VerdictParts parts{{PaperReason::kAccepted, "", std::nullopt},
                             {{reason, "", VerdictPart::kMissing}}};
    EXPECT_EQ(Join(parts)->answer(), identity::Answer::kStatusUnknown);
  }
}

// A front can neither make a verdict of its own, nor change one.
static_assert(!std::is_constructible_v<JoinedVerdict, identity::PresentationResult>);
static_assert(!std::is_assignable_v<decltype((JoinedVerdict()->reason)), PaperReason>);

}  // namespace
}  // namespace symbolon
