// Corrections and renewals that need a clerk's decision or a warning.

#include "tests/app/small_office.h"

namespace symbolon::app::walk {
namespace {

using Corrections = SmallOffice;

TEST_F(Corrections, SwappedTwinsNeedADecisionAlsoByTheNameBeforeACorrection) {
  for (const bool was_corrected : {false, true}) {
    const Paper first = Paper().With({{"given_name", "Amara"}}),
                second = first.Again().With({{"given_name", "Bruno"}});
    const Papers swapped = {first.With({{"given_name", "Bruno"}}), second.With({{"given_name", "Amara"}})};
    Publish({first, second});
    if (was_corrected) {
      Do(CorrectRecord{The(first), {"given_name=Yusuf"}});
      EXPECT_EQ(Publish(swapped, "", {.skip_bad = true, .correct = true}).refused, 2U);
      EXPECT_EQ(Value(first, "given_name") + Value(second, "given_name"), "YusufBruno");
    } else {
      EXPECT_EQ(RefusedLines(Publish(swapped, "", {.correct = true})), "2:other_twin 3:other_twin");
      EXPECT_EQ(Publish(swapped, "", {.decide = "valid", .correct = true}).attested, 2U);
    }
  }
}

TEST_F(Corrections, HalfAChangeOfNameGetsAWarning) {
  EXPECT_FALSE(Do(CorrectRecord{The(Add(birth_)), {"family_name=ทอง", "family_name_latin=Thong"}}).warnings);
  const auto warnings = Do(CorrectRecord{The(birth_), {"family_name=บุญมา"}}).warnings.value();
  ASSERT_EQ(ReasonsOf(warnings), "latin_name_unchanged");
  EXPECT_EQ(warnings[0].attribute, "family_name_latin");
}

TEST_F(Corrections, LosingADivorceWaitsForAClerk) {
  const Paper married =
      Born("Lind, Eva")
          .Marriage("Moreau")
          .With({{"party_2_birth_date", "1959-04-15"}, {"dissolution_date", ""}, {"dissolution_kind", ""}});
  const Paper divorced = married.With({{"dissolution_date", "2025-02-22"}, {"dissolution_kind", "divorce"}}),
              duplicate = divorced.Again();
  const TableRequest correct{.correct = true};
  EXPECT_EQ(Publish({duplicate, married}).attested, 2U);
  Do(CorrectRecord{The(duplicate), {"party_2_birth_date=1959-04-16"}});
  EXPECT_THAT(Complaint(RevokeDuplicates{The(duplicate), AttestationOf(married)}),
              HasSubstr("the marriage was dissolved"));
  EXPECT_EQ(Publish({divorced}, "", correct).corrected, 1U);
  EXPECT_THAT(Heard(RevokeDuplicates{The(duplicate), AttestationOf(married)}),
              HasSubstr("party_2_birth_date"));

  const auto expect_held = [](const TableReport& older) {
    EXPECT_EQ(RefusedLines(older), "2:needs_decision");
    EXPECT_THAT(ReasonsOf(older.warnings), HasSubstr("dissolution_removed"));
  };
  expect_held(Do(CheckTable{Rows({married}, "", correct)}));
  expect_held(Publish({married}, "", correct));
  EXPECT_EQ(Publish({married}, "", {.decide = "valid", .correct = true}).attested, 1U);
  Repeat(Rows({divorced}, "", correct));
  Do(RevokeRecords{The(married)});
  EXPECT_EQ(RefusedLines(Publish({married}, "", {.correct = true, .again = true})), "2:needs_decision");
}

TEST_F(Corrections, ARenewedDocumentPutsTheOldOneBeforeAClerk) {
  const Paper holder = Born("Varga, Ilona"), old = Add(holder.Card());
  const Paper renewed = holder.Card("2025-01-01").With({{"replaces_document_number", old.number()}});
  EXPECT_THAT(ReasonsOf(Do(Form(renewed)).warnings), HasSubstr("replaced_document_valid"));
  const auto is_listed = [&] {
    return Encode(Do(ListTasks()).duplicates).dump().find(old.number()) != std::string::npos;
  };
  EXPECT_TRUE(is_listed());
  Do(RevokeRecords{The(old)});
  EXPECT_FALSE(is_listed());
}

}  // namespace
}  // namespace symbolon::app::walk
