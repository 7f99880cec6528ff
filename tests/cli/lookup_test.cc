#include "cli/lookup.h"

#include <gtest/gtest.h>

#include "client/audit/journal.h"

namespace symbolon::cli {
namespace {

using Kind = LookupFinding::Kind;

identity::PresentationResult RecordThatIs(ledger::Status status) {
  identity::PresentationFacts facts;
  facts.status = status;
  identity::VerifyOptions now;
  return {JudgeStatus(facts, now), "", std::move(facts)};
}

LookupFinding Has(std::vector<ledger::Status> statuses) {
  LookupFinding finding{"BGD-ORG", Kind::kFound};
  for (const ledger::Status status : statuses) finding.records.push_back(RecordThatIs(status));
  return finding;
}

// A script that goes by the exit code must never take "one valid record" for granted.
TEST(LookupAnswer, OnlyOneValidRecordIsSuccess) {
  using ledger::Status;
  const LookupFinding nobody{"THA-DOPA", Kind::kNone}, away{"THA-DOPA", Kind::kNotAnswered},
      refused{"THA-DOPA", Kind::kRefused};
  const std::pair<std::vector<LookupFinding>, int> cases[] = {
      {{Has({Status::kValid})}, 0},
      {{Has({Status::kRevoked, Status::kValid})}, 0},  // the certificate was issued again
      {{Has({Status::kValid}), nobody}, 0},
      {{Has({Status::kValid}), refused}, 0},
      {{Has({Status::kValid}), away}, 4},
      {{nobody}, 1},
      {{Has({Status::kRevoked})}, 1},
      {{Has({Status::kSuspended})}, 1},
      {{nobody, away}, 3},
      {{nobody, refused}, 3},
      {{Has({Status::kValid, Status::kSuspended})}, 4},
      {{Has({Status::kValid}), Has({Status::kValid})}, 4},
  };
  for (const auto& [findings, code] : cases) {
    EXPECT_EQ(ExitCodeOf(SumUp(findings)), code) << ToJson(findings).dump();
  }
}

TEST(JournalSums, WhoHasAskedMostComesFirst) {
  JournalSums sums;
  const auto ask = [&](const char* agency, uint64_t day, uint16_t questions, ledger::LookupOutcome outcome) {
    ledger::JournalLine line;
    line.asker = agency;
    line.time_ms = day * ledger::kMsOfDay + 1;
    line.questions = questions;
    line.outcome = outcome;
    sums.Add(line);
  };
  ask("PHL-PSA", 1, 3, ledger::LookupOutcome::kEvaluated);
  ask("VNM-XNC", 1, 60, ledger::LookupOutcome::kEvaluated);
  ask("VNM-XNC", 2, 64, ledger::LookupOutcome::kEvaluated);
  ask("VNM-XNC", 2, 64, ledger::LookupOutcome::kBudgetUsedUp);
  const auto rows = sums.Sorted();
  ASSERT_EQ(rows.size(), 2u);
  EXPECT_EQ(std::get<0>(rows[0].first), "VNM-XNC");
  EXPECT_EQ(rows[0].second.asked, 124u);
  EXPECT_EQ(rows[0].second.refused, 64u);
  EXPECT_EQ(rows[0].second.by_day, (std::map<uint32_t, uint64_t>{{1, 60}, {2, 64}}));
}

}  // namespace
}  // namespace symbolon::cli
