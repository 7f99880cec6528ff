// A question about the past is answered for a local day, and for all versions of a document.

#include <absl/time/time.h>
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "base/error_reason.h"
#include "client/audit/period.h"
#include "client/audit/saved_audit.h"
#include "client/files.h"
#include "client/past/past_status.h"
#include "tests/client/audit_questions.h"

namespace symbolon {
namespace {

using ::testing::ContainsRegex;
using ::testing::Each;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

TEST(AuditPeriod, ADayIsWholeWhenTheClocksChange) {
  const auto hours = [](const std::string& day, const std::string& zone) {
    const Period period = ParsePeriod(day, ParseTimeZone(zone).value()).value();
    return (period.last_ms + 1 - period.first_ms) / kHourOfLedgerMs;
  };
  EXPECT_EQ(hours("2024-10-27", "Europe/Paris"), 25u);
  EXPECT_EQ(hours("2024-03-31", "Europe/Paris"), 23u);
  // Cuba skips and repeats midnight itself.
  EXPECT_EQ(hours("2024-03-10", "America/Havana"), 23u);
  EXPECT_EQ(hours("2024-11-03", "America/Havana"), 25u);
  const absl::TimeZone paris = ParseTimeZone("Europe/Paris").value();
  for (const char* const time : {"2024-10-27T02:30", "2024-03-31T02:30"})
    EXPECT_EQ(ReasonOf(ParsePeriod(time, paris).status()), "clocks_change") << time;
  EXPECT_EQ(TimeText(ParsePeriod("2024-10-27T02:30+01:00", paris)->first_ms), "2024-10-27 01:30:00 UTC");
  for (const char* const name : {"", "Nairobi", "localtime", "Asia/../UTC"})
    EXPECT_EQ(ReasonOf(ParseTimeZone(name).status()), "bad_time_zone") << name;
  EXPECT_THAT(std::string(ParsePeriod("3 May", paris).status().message()),
              ::testing::EndsWith("for the time zone Europe/Paris"));
}

// On each day from 5 October 2024 on, the newest version is suspended and reinstated three times, and then replaced.
class VersionQuestions : public AuditQuestions {
 protected:
  static constexpr uint64_t kNewest = 6;

  void SetUp() override {
    ledger_.AppendBatch(0, 1);
    for (uint64_t number = 0; number < kNewest; ++number) {
      ledger_.Wait(kDayOfLedgerMs);
      for (int i = 0; i < 6; ++i)
        ledger_.AppendStatus(
            0, {{number, i % 2 == 0 ? ledger::Status::kSuspended : ledger::Status::kValid, std::nullopt}});
      ledger_.AppendBatch(0, 1);
      ledger_.AppendStatus(0, {{number, ledger::Status::kRevoked, number + 1}});
    }
    ledger_.Wait(3 * kDayOfLedgerMs);
    Export(ledger_);
  }
  std::vector<std::string> Versions(const std::string& time, uint64_t number) {
    const Json status = StatusAt(time, number);
    std::vector<std::string> versions;
    for (const Json& one : status.at("versions")) {
      versions.push_back(fmt::format("{} {} {}", one.at("is_earlier") == true ? "earlier" : "later",
                                     one.at("attestation").dump(), TextField(one, "status_then")));
    }
    return versions;
  }

  ledger::fixtures::TestLedger ledger_{3, /*issue_all=*/true};
};

TEST_F(VersionQuestions, TheWholeChainIsFollowedAndTheVersionOfThatTimeComesFirst) {
  EXPECT_THAT(Versions("2024-10-05T12:00", 4),
              ElementsAre("earlier 1 valid", "later 6 not_attested", "earlier 3 not_attested",
                          "later 5 not_attested", "earlier 2 not_attested", "earlier 0 replaced"));
  EXPECT_EQ(Versions("2024-10-11", 0).front(), "later 6 valid");
  EXPECT_THAT(TextsOf(StatusAt("2024-10-05T12:00", kNewest)),
              Each(ContainsRegex(
                  "At that time, the ledger held another version of this document. The version asked about "
                  ".attestation 6, the newest.: It was not yet attested.*Earlier version .attestation 1.: It "
                  "was not revoked "
                  "or suspended. THE ISSUER LATER WITHDREW IT. The ledger does not say why")));
}

TEST_F(VersionQuestions, TheChosenVersionsAreInOrderAndTheNewestIsNamed) {
  EXPECT_THAT(TextsOf(StatusAt("2024-10-05T12:00", uint64_t{0})),
              Each(ContainsRegex("It had been replaced. Before: replaced by 1, 5 October 2024 at 00:00.*"
                                 "version .attestation 1.: .*version .attestation 6, the newest.: ")));
}

TEST_F(VersionQuestions, TheCautionNeedsAStatusThatUsesItsPhrase) {
  EXPECT_THAT(TextsOf(StatusAt("2024-10-11", uint64_t{0})), Each(HasSubstr("does not mean valid")));
  for (const char* const day : {"2024-10-01", "2030-01-01"})
    EXPECT_THAT(TextsOf(StatusAt(day, uint64_t{0})), Each(Not(HasSubstr("does not mean valid")))) << day;
}

TEST_F(VersionQuestions, TheIndexOfAnEarlierReleaseGetsItsLinks) {
  const std::vector<std::string> expected = Versions("2024-10-05", kNewest);
  ASSERT_EQ(expected.size(), kNewest);
  const std::string file = request_.state + "/state.audit-cache";
  SavedAudit saved = LoadSavedAudit(file).value().value();
  ASSERT_EQ(saved.chronicle["index"].erase("last_links"), 1u);
  ASSERT_TRUE(SaveAudit(file, saved).ok());
  EXPECT_TRUE(Audit().IsIncremental());
  EXPECT_EQ(Versions("2024-10-05", kNewest), expected);
}

TEST_F(VersionQuestions, TheAnswerFitsOnePageAndTheEvidenceFollows) {
  const Json status = StatusAt("2024-10-07", uint64_t{3}, "Africa/Nairobi");
  const std::string text = PastStatusText(Audit(), Json::array({status}));
  const std::string first_page = text.substr(0, text.find('\f'));
  EXPECT_LE(std::ranges::count(first_page, '\n'), 60);
  EXPECT_THAT(first_page, Not(ContainsRegex("head|hash|symbolon audit")));
  EXPECT_THAT(TextsOf(status),
              Each(ContainsRegex("at times: It was [^.]*suspended. From [^.]*: It had been replaced")));
  EXPECT_THAT(text, HasSubstr("all changes of attestation 6:"));
}

// From 4 October 2024 on, one thing happens each day.
class SuspendedVersionQuestions : public AuditQuestions {
 protected:
  void SetUp() override {
    const auto next_day = [&](const ledger::StatusChange& change) {
      ledger_.Wait(kDayOfLedgerMs);
      ledger_.AppendStatus(0, {change});
    };
    ledger_.AppendBatch(0, 3);
    next_day({0, ledger::Status::kSuspended, std::nullopt});
    // On the 6th, 0 is corrected to 3. A power cut delays the rest of that correction.
    ledger_.Wait(kDayOfLedgerMs);
    ledger_.AppendBatch(0, 1);
    next_day({3, ledger::Status::kSuspended, std::nullopt});
    next_day({0, ledger::Status::kRevoked, 3});
    next_day({3, ledger::Status::kValid, std::nullopt});
    // From the 10th on, 1 turns out to be a duplicate of 2, which is as old.
    next_day({1, ledger::Status::kSuspended, std::nullopt});
    next_day({2, ledger::Status::kSuspended, std::nullopt});
    next_day({1, ledger::Status::kRevoked, 2});
    next_day({3, ledger::Status::kRevoked, std::nullopt});
    ledger_.Wait(kDayOfLedgerMs);
    Export(ledger_);
  }

  ledger::fixtures::TestLedger ledger_{3, /*issue_all=*/true};
};

TEST_F(SuspendedVersionQuestions, TheCorrectionOfASuspendedRecordIsNotValidBeforeItsSuspension) {
  const Json status = StatusAt("2024-10-06T12:00", uint64_t{3});
  EXPECT_EQ(status.at("status_then"), "replacement_pending");
  EXPECT_THAT(TextsOf(status), Each(HasSubstr("had not yet replaced a suspended version")));
  EXPECT_EQ(StatusAt("2024-10-06T12:00", uint64_t{0}).at("versions").at(0).at("applied"), false);
  EXPECT_EQ(StatusAt("2024-10-07T12:00", uint64_t{3}).at("status_then"), "suspended");
  EXPECT_EQ(StatusAt("2024-10-09T12:00", uint64_t{3}).at("status_then"), "valid");
}

TEST_F(SuspendedVersionQuestions, ARecordThatIsKeptForADuplicateKeepsItsPast) {
  EXPECT_EQ(StatusAt("2024-10-10T12:00", uint64_t{2}).at("status_then"), "valid");
}

TEST_F(SuspendedVersionQuestions, TheAnswerNamesTheChangesAroundThePeriod) {
  const std::string text = PastStatusText(Audit(), Json::array({StatusAt("2024-10-07T12:00", uint64_t{3})}));
  EXPECT_THAT(text, ContainsRegex("- Before: suspended, 7 October 2024[^\n]*\n"
                                  "- Later: reinstated, 9 October 2024[^\n]*\n"
                                  "- Later: revoked, 13 October 2024"));
}

}  // namespace
}  // namespace symbolon
